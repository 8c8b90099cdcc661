"""Tools for rule authors. To understand a command, start with its function:

    podlaw rules check        checks.check
    podlaw rules test         policy_tests.run_tests, then coverage.coverage
    podlaw rules mutants      mutants.mutants; mutation.Mutation tests each of them
    podlaw rules diff         rule_changes.rule_changes, then counterexamples.counterexamples
    podlaw rules try          expression_trial.ExpressionTrial
    podlaw rules vocabulary   vocabulary.vocabulary, or word_search.search for one word

``hints_about`` in ``cli/commands/check.py`` collects the hints. :mod:`.editing` does the work of the language server.
"""

import _podlaw_moved  # noqa: F401 - keeps the old names of moved modules
