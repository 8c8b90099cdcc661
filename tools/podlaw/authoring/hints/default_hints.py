"""Finds house defaults that would work differently in a cluster than in podlaw's verdict.

A *house default* is a house rule that sets a value. In a cluster, the mutating webhook applies it. That happens at one
fixed point of admission, and the API server may call the webhook again with its own result.

Some differences get no hint. If a rule removes a default of a LimitRange, the real Pod's annotation
``kubernetes.io/limit-ranger`` still mentions that default. And up to Kubernetes 1.36, the API server may compute
missing pod-level requests before it calls the webhook, whereas in ``podlaw evaluate`` a rule finds them absent.
"""

from collections.abc import Iterator
from contextlib import suppress
from typing import Final

from podlaw.authoring.testing.example_files import all_examples
from podlaw.authoring.testing.example_inputs import given_inputs
from podlaw.engine.checker.dependencies import words_in
from podlaw.engine.errors import EvaluationFault, Problem, RequestError, UnsupportedRequest
from podlaw.engine.house_defaults import MUTATIONS
from podlaw.engine.policy import Policy
from podlaw.engine.syntax.effects import Fill
from podlaw.engine.syntax.rule_tree import Example
from podlaw.engine.verdict import Request

_BEFORE_WEBHOOKS: Final = "injection"
"""The last stage that runs before mutating webhooks."""


def default_hints(policy: Policy) -> Iterator[Problem]:
    """Yield a hint for each rule that runs where no webhook does, and for each example that is not idempotent."""
    tree = policy.rules.tree
    sources = list(enumerate(tree.sources(operation=policy.operations[0])))
    shipped = [(number, source) for number, source in sources if not tree.is_house(source.rule)]
    # Webhooks run between two shipped rules: the last of that stage, and the first that reacts to their changes.
    first = max((number for number, source in shipped if source.stage == _BEFORE_WEBHOOKS), default=-1)
    last = next((number for number, source in shipped if MUTATIONS in words_in(source.rule.bindings)), len(sources))

    house_files = tree.house_files
    for number, source in sources:
        sets_value = any(isinstance(case.effect, Fill) for case in source.rule.cases)
        if sets_value and source.rule_set.place.file in house_files:
            if not first < number < last:
                message = f"hint: a mutating webhook cannot set a value in stage `{source.stage}`"
                yield source.rule.place.problem(message, f"run the rule in a stage with `after: {_BEFORE_WEBHOOKS}`")
            for example in all_examples(tree, source.rule):
                yield from _check_idempotence(policy, example)


def _check_idempotence(policy: Policy, example: Example) -> Iterator[Problem]:
    """Evaluate an example, then its result; yield a hint for each value that a house rule changes the second time."""
    inputs, _ = given_inputs(policy.rules.tree.fact_schema, example.given)
    with suppress(RequestError, UnsupportedRequest, EvaluationFault):  # the check of the examples reports these
        once = policy.evaluate(Request(inputs))
        twice = policy.evaluate(Request(inputs | {name: once.objects[name] for name in once.patches}))
        before = {value.path: value.value for value in once.values}
        for value in twice.values:
            if value.origin.rule and value.origin.rule.house and before.get(value.path) != value.value:
                message = f"hint: a second call of the webhook changes {value.path} to {value.value}"
                yield example.place.problem(message, f"{value.origin.rule.place} reads a value that is set after that")
