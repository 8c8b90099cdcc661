"""Runs one example of a rule on one version of Kubernetes."""

from collections.abc import Container, Iterator
from dataclasses import replace

from podlaw.authoring.testing.example_inputs import default_operation, given_inputs, sidecar_hint
from podlaw.authoring.testing.example_policies import ExamplePolicies
from podlaw.authoring.testing.expectations import RuleResult, check_expectation
from podlaw.authoring.testing.unknown_names import SchemaCursor
from podlaw.engine.checker.dependencies import words_in
from podlaw.engine.errors import EvaluationFault, Problem, RequestError, UnsupportedRequest
from podlaw.engine.evaluator import CHANGED_RULE_SETS
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.missing_inputs.trials import without_guesses
from podlaw.engine.policy import Policy
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.rule_tree import Example, Rule, Source
from podlaw.engine.syntax.yaml_nodes import Mapping, plain_value
from podlaw.engine.verdict import Request

NOT_YOURS = "this is a fault of podlaw, not of the example: please report it"


def run_example(
    policies: ExamplePolicies, tree: PolicyTree, source: Source, example: Example, minor: str
) -> list[Problem]:
    """Return the problems of one example, which runs without the defaults of other house rules unless it asks for them.

    :raises PolicyError: if the rules or the tables of the example have errors.
    """

    def run_without(left_out: list[Source]) -> list[Problem]:
        policy = policies.of(example, left_out)
        return list(example_problems(policy, tree.fact_schema, source, example, minor))

    other_defaults = [] if example.with_defaults else policies.other_defaults(source)
    problems = run_without(other_defaults)
    if not problems or not other_defaults:
        return problems

    problems_with_defaults = run_without([])
    if problems_with_defaults:
        return problems
    if not tree.folders:
        # Up to 0.3.0, examples always ran with the defaults. That must still pass in a folder which 0.3.0 could
        # load: one that extends no other extension.
        return []
    hint = (
        "it passes with the values that other house rules set: give them in the example, or add `with defaults: true`"
    )
    return [replace(problem, hint=hint) for problem in problems]


def example_problems(
    policy: Policy, fact_schema: FactSchema, source: Source, example: Example, minor: str
) -> Iterator[Problem]:
    """Evaluate an example with exactly this policy, and yield a problem for each expectation that is not met."""
    inputs, problem = given_inputs(fact_schema, example.given)
    if problem is not None:
        yield problem
        return
    if CHANGED_RULE_SETS in fact_schema.inputs:  # an example is about its own rule, whatever else was changed
        inputs = {CHANGED_RULE_SETS: [], **inputs}
    inputs = without_guesses(inputs, fact_schema)

    operation, _, subresource = (example.on or default_operation(source.rule, policy.operations)).partition("/")
    try:
        request = Request(inputs, minor, operation, subresource, question=example.question, trace=True)
        verdict = policy.evaluate(request)
    except (RequestError, UnsupportedRequest) as error:
        if not _expects_error(example, error):
            yield example.place.problem(f"the example cannot be evaluated: {error}")
        return
    except EvaluationFault as error:
        yield example.place.problem(f"the example cannot be evaluated: {error}", NOT_YOURS)
        return

    is_built_in = not policy.rules.tree.is_house(source.rule)
    result = RuleResult(fact_schema, source, verdict, pins_spelling=is_built_in)
    advice = ""
    for keyword, node in example.expected:
        if mismatch := check_expectation(result, keyword, plain_value(node)):
            advice = mismatch.hint or advice  # a later mismatch may have the same cause
            hints = unread_field_hint(fact_schema, example.given) or advice, sidecar_hint(fact_schema, example.given)
            hint = "; ".join(filter(None, hints))
            hint = hint or ("" if result.firings else _unknown_input_hint(fact_schema, source.rule, inputs))
            yield node.place.problem(f"rule `{source.rule.name}` {mismatch.message}", hint)


def _expects_error(example: Example, error: Exception) -> bool:
    """Whether an example lists exactly this error under ``refuses``."""
    messages = next((plain_value(node) for word, node in example.expected if word == "refuses"), None)
    return messages is not None and isinstance(error, RequestError) and "; ".join(messages) == str(error)


def _unknown_input_hint(fact_schema: FactSchema, rule: Rule, inputs: Container[str]) -> str:
    """Return a hint if a rule names an object such as the Namespace, which is unknown unless the example gives it."""
    for name in sorted(words_in((rule.bindings, rule.lets, rule.when, rule.cases))):
        declared = fact_schema.inputs.get(name)
        if declared and declared.unknown_when_absent and declared.type.kind and name not in inputs:
            return f"the rule reads `{name}`, which is unknown in this example: add `{name}: {{}}` under `given`"
    return ""


def unread_field_hint(fact_schema: FactSchema, given: Mapping) -> str:
    """Return a hint about the first field that no rule can read, usually for its wrong path; "" if there is none."""
    # Only the keys directly under each entry of `given` are checked.
    for key, node in given.entries:
        name, *steps = fact_schema.shorthands.get(key.value) or key.value.split(".")
        if name not in fact_schema.inputs or not isinstance(node, Mapping):
            continue
        for child in node.keys():  # noqa: SIM118 - it is no dictionary
            if not SchemaCursor(fact_schema, fact_schema.inputs[name].type).is_read((*steps, child)):
                return f"no rule reads `{'.'.join((name, *steps, child))}`: {_advise(fact_schema, key.value, child)}"
    return ""


def _advise(fact_schema: FactSchema, key: str, child: str) -> str:
    """Say where a field belongs. Under a shorthand such as `container`, authors expect that of the whole container."""
    if path := fact_schema.shorthands.get(key):
        name, *steps = path
        if steps and SchemaCursor(fact_schema, fact_schema.inputs[name].type).is_read((*steps[:-1], child)):
            return (
                f"`{key}` stands for `{'.'.join(path)}`, so write `{'.'.join(path[:-1])}: {{{child}: ...}}` beside it"
            )
    return "objects are written as in Kubernetes, with `metadata` and `spec`"
