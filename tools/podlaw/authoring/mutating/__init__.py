"""Finds gaps in the tests of a policy, with mutants and with coverage.

For ``podlaw rules mutants``, start with :mod:`.mutants`, which makes copies of the rules with one change each.
:mod:`.mutation` runs the examples and tests against each copy, and :mod:`.accounting` runs the recorded cases.

For the coverage that ``podlaw rules test`` reports, start with :mod:`.coverage`.
Both tools learn what the rules did from :mod:`.observer`.
"""
