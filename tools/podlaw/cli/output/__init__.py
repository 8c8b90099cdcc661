"""Formats the output of commands. Start at :mod:`.evaluate_text` for text, and at :mod:`.formats` for the rest.

Functions named ``*_lines`` produce lines without line ends, and share these parameters:

- ``style``: the width and colours of the terminal.
- ``detail``: the number of `-v` options. At 0, objects with the same cause share an entry, and long lists are cut.
- ``room``: how many rows a list may take before it is cut.
- ``sign``: the name of the mark before a heading: "admitted", "refused", "warning", or "error" for what is not checked.
"""
