"""Finds rules that are valid, but probably do not do what their author wants.

Start with ``hints_about`` in ``cli/commands/check.py``, which collects the hints. Most modules here look for one kind
of mistake, and :mod:`.stored_reads` is a short example. Hints about the values that rules use are in
:mod:`podlaw.authoring.values`.

Two modules serve other parts of the report: :mod:`.unused` finds declarations that nothing uses, and
:mod:`.enforcement_points` says where each house rule takes effect.
"""
