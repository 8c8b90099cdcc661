"""Runs the examples of rules, and the tests that authors write for a whole policy.

For examples, start with ``check_examples`` in :mod:`.examples`. It runs each one through :mod:`.example_runner`, and
:mod:`.expectations` judges the result. For tests, start with ``run_tests`` in :mod:`.policy_tests`.

Coverage is measured in :mod:`podlaw.authoring.mutating.coverage`.
"""
