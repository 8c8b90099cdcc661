"""Answers the call ``Evaluate(Pod, LimitRanges, NodeState)``, for the service, the library and every command.

Start reading at :mod:`.call`, which has the one entry, and go on to :mod:`.steps`. They use these folders:

- :mod:`.doubts` adds the warnings about the input, and says what is not checked.
- :mod:`.nodes` writes the answer about a node.
- :mod:`.caching` keeps responses for similar requests.
- :mod:`.updates` checks an update against the house rules for new objects.
"""
