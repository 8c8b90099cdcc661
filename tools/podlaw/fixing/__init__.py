"""Writes the safe fixes of rejected objects into the files that people edit.

Start at :meth:`podlaw.fixing.plans.FixPlanner.plan`, which takes the steps in order. The package uses these words:

- A *proposal* is the set of changes in files that one object needs.
- A *draft* is the input with changes that are not saved yet.
- A *dependent* of a line is an object, unit or file that takes a value from it.
- A *run* is the result of rendering and evaluating a draft.
- An *objection* says why a proposal is not written. Most come from the rules in ``rules/fixes``.
- The *home* of a change is the place where a person should make it instead.
"""
