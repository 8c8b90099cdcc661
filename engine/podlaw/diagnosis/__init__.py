"""The parts of ``podlaw why``, which compares what a cluster reports about its objects with what the rules predict.

Start at ``_diagnose`` in ``cli/commands/why.py``, which calls them in order.
:mod:`.saved` uses the same parts to explain the evictions and kills in an export.
A *diagnosis* is the answer of the rules about an object, together with its symptoms and their causes.
"""
