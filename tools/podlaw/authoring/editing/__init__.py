"""What an editor needs to know about a rules folder whose text is unsaved or half-written.

Start with ``OpenFolder.update`` in :mod:`.open_folder` for problems, and with ``suggestions`` in :mod:`.suggestions`
for completion.
"""
