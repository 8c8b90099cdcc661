"""Decides on which versions of Kubernetes an example runs.

By default, these are the versions of its rule. ``since`` and ``until`` narrow them, and ``kubernetes`` names a single
version instead. An example that gives a field is skipped on the versions that do not have this field yet.
"""

from collections.abc import Iterator

from podlaw.authoring.testing.example_files import all_examples
from podlaw.authoring.testing.example_inputs import given_inputs
from podlaw.engine.errors import Problem
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.policy import Policy
from podlaw.engine.runtime.later_fields import later_paths, without_paths
from podlaw.engine.syntax.minors import ADDED_BELOW, EMPTY_HINT
from podlaw.engine.syntax.rule_tree import Example, Rule, Source
from podlaw.engine.syntax.types import innermost
from podlaw.engine.syntax.yaml_nodes import Mapping as Keys
from podlaw.engine.values.minors import covers, in_order
from podlaw.engine.values.own_names import resolved

BOTH_KINDS_OF_VERSIONS = "`kubernetes` cannot be used together with `since` or `until`"


def examples_of(tree: PolicyTree, minor: str = "") -> Iterator[tuple[Source, Example]]:
    """Yield the examples with their rules: all, or only those that apply to a minor version.

    An example that names this version applies even if its rule does not. Those of an extended policy are left out: they
    show what its rules do alone.
    """
    for source in tree.sources():
        if not tree.is_own(source.rule.place.file):
            continue
        for example in all_examples(tree, source.rule):
            if not minor or _applies_to(source.rule, example, minor):
                yield source, example


def list_tested_minors(policy: Policy, rule: Rule, example: Example) -> Iterator[str]:
    """Yield the minor versions on which an example runs."""
    for minor in policy.minors:
        if _applies_to(rule, example, minor) and not is_skipped(policy.rules.tree, example, minor):
            yield minor


def _applies_to(rule: Rule, example: Example, minor: str) -> bool:
    """Whether an example names a minor version, or else both its range and that of its rule contain it."""
    if example.kubernetes:
        return example.kubernetes == minor
    return covers(rule.since, rule.until, minor) and covers(example.since, example.until, minor)


def is_skipped(tree: PolicyTree, example: Example, minor: str) -> bool:
    """Whether an example needs a later minor version, and does not ask for this one."""
    if minor in (example.kubernetes, example.since):
        return False
    return needs_later_version(tree, example.given, minor)


def needs_later_version(tree: PolicyTree, given: Keys, minor: str) -> bool:
    """Whether to skip an example or test on a minor version, usually because it gives a field that came later."""
    if tree.extends and minor in ADDED_BELOW:
        return True  # the folder may come from a release that did not have this version

    fact_schema = tree.fact_schema
    inputs, _ = given_inputs(fact_schema, given)
    for name, value in inputs.items():
        declaration = fact_schema.inputs[resolved(name, fact_schema.inputs)]
        type_ = innermost(declaration.type)
        paths = later_paths(fact_schema.kinds[type_.name], minor) if type_.kind else []
        items = value if isinstance(value, list) else [value]
        if any(without_paths(item, paths) is not item for item in items):
            return True
    return False


def check_versions(policy: Policy, rule: Rule, example: Example) -> Iterator[Problem]:
    """Yield a problem if an example names an unknown version, or has a range that is ignored or empty."""
    if example.kubernetes and example.kubernetes not in policy.minors:
        hint = f"known: {', '.join(in_order(policy.minors))}"
        yield example.place.problem(f"the policy does not answer for {example.kubernetes}", hint)

    if not example.since and not example.until:
        return
    if example.kubernetes:
        yield example.place.problem(BOTH_KINDS_OF_VERSIONS, "keep one of them")
    elif not any(list_tested_minors(policy, rule, example)):
        hint = f"{EMPTY_HINT}; for a version outside those of the rule, write `kubernetes`"
        yield example.place.problem("the example runs on no version of Kubernetes", hint)
