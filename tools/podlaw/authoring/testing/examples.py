"""Reports the examples of a folder's rules that are missing or fail.

An example has its inputs under ``given``, and expectations such as ``denies`` or ``fills``::

    - given: {container: {requests: {cpu: 1}}}
      denies: [no limit]

A failure is an error, unless only a version of Kubernetes that is new to the folder fails. Then it can be a warning.
"""

from collections.abc import Callable, Iterator
from dataclasses import replace

from podlaw.authoring.testing.example_policies import ExamplePolicies
from podlaw.authoring.testing.example_runner import run_example
from podlaw.authoring.testing.example_versions import check_versions, examples_of, list_tested_minors
from podlaw.authoring.testing.incremental_examples import FailedExample, find_failed_examples
from podlaw.authoring.testing.new_versions import explain_outdated, find_last_passing
from podlaw.engine.compiler import SoundPolicy
from podlaw.engine.errors import Problem
from podlaw.engine.policy import Policy
from podlaw.engine.syntax.yaml_nodes import Sequence, plain_value
from podlaw.engine.values.minors import in_order

Warn = Callable[[Problem], None]


def check_examples(policy: Policy, sound: SoundPolicy, warn: Warn | None = None) -> list[Problem]:
    """Return the problems of all examples: missing, for an unknown minor version, or failed.

    ``sound`` is the same policy after checking. ``warn`` gets each example that only a new version of Kubernetes fails.
    Without it, such an example is a problem, too.
    """
    tree = policy.rules.tree
    problems: list[Problem] = []
    for rule in tree.rules():
        if tree.is_own(rule.place.file) and not rule.examples:
            hint = "add `examples:` with `given:` and what it denies, fills or concludes"
            problems.append(rule.place.problem(f"rule `{rule.name}` has no example", hint))
    for source, example in examples_of(tree):
        problems += check_versions(policy, source.rule, example)

    for failed in find_failed_examples(policy, sound):
        tested_minors = list_tested_minors(policy, failed.source.rule, failed.example)
        last_passing = find_last_passing(policy, failed.first_minor, tested_minors)
        if not last_passing:
            problems += _list_problems(policy, failed)
            continue
        problem = _describe_outdated(policy, failed, last_passing)
        if warn is None:
            problems.append(problem)
        else:
            warn(replace(problem, message=f"warning: {problem.message}"))
    return sorted(problems)


def _list_problems(policy: Policy, failed: FailedExample) -> Iterator[Problem]:
    """Yield the problems of an example. Each says on which minor versions it exists, unless these are all."""
    for problem, minors in failed.minors_by_problem.items():
        if len(minors) == len(policy.minors):
            yield problem
        else:
            yield replace(problem, message=f"on {', '.join(in_order(minors))}, {problem.message}")


def _describe_outdated(policy: Policy, failed: FailedExample, last_passing: str) -> Problem:
    """Return the problem of an example that only new versions fail."""
    failure = "; ".join(problem.message for problem in sorted(_list_problems(policy, failed)))
    leaking_rule = failed.source.rule.name if _stopped_rejecting(policy, failed) else ""
    message, hint = explain_outdated(failure, "example", leaking_rule, last_passing, failed.first_minor)
    return failed.example.place.problem(message, hint)


def _stopped_rejecting(policy: Policy, failed: FailedExample) -> bool:
    """Whether an example expects a rejection, and its rule rejects nothing on the first version that fails."""
    example = failed.example
    denials = dict(example.expected).get("denies")
    if denials is None or not plain_value(denials):
        return False
    without_denials = replace(example, expected=(("denies", Sequence((), denials.place)),))
    policies = ExamplePolicies(policy, policy.rules.tree.house_files)
    return not run_example(policies, policy.rules.tree, failed.source, without_denials, failed.first_minor)
