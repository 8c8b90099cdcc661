"""Turns calls and their answers into *cases*, the format of recordings and of the decision log.

Start reading at :mod:`.logs.logged`, which makes a case of a call that the server has answered. It gets the answers
from :mod:`.answering`, and hides values with :mod:`.masking`. :mod:`podlaw.conformance` reads and replays cases.
"""
