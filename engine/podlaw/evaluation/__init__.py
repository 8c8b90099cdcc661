"""Answers the call ``Evaluate(Pod, LimitRanges, NodeState)``, for the service, the library and every command.

Start reading at :mod:`.call`, which has the one entry, and go on to :mod:`.steps` and :mod:`.checks`. They use:

- :mod:`.doubts`, which finds what the rules could not see, and takes back what depends on it.
- :mod:`.nodes`, which writes the answer about a node.
- :mod:`.caching`, which keeps responses for similar requests.
- :mod:`.updates`, which checks an update against the house rules for new objects.
"""
