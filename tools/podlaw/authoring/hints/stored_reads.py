"""Finds rules that claim `CREATE`, but read a stored object such as ``oldPod``. Without it, they do not apply."""

from collections.abc import Iterator

from podlaw.engine import Policy, Problem
from podlaw.engine.compiler import lower_policy
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.minors import ADDED_BELOW
from podlaw.engine.syntax.rule_tree import Rule
from podlaw.engine.values.minors import covers, in_order

_CREATE = "CREATE"
_HINT = "a definition that it uses counts, too: give CREATE a rule of its own, or take it out of `on`"


def creation_hints(policy: Policy) -> Iterator[Problem]:
    """Yield a hint for each such rule of the folder."""
    tree = policy.rules.tree
    checked_policy = policy.rules.check_main()
    inputs = tree.fact_schema.inputs
    stored_objects = [name for name in inputs if inputs[name].needed_on and _CREATE not in inputs[name].needed_on]

    for source in tree.sources(operation=_CREATE):
        rule = source.rule
        if not tree.is_own(rule.place.file):
            continue
        if tree.is_house(rule) and set(rule.on) <= {_CREATE}:
            continue  # it would take effect nowhere, which is a problem
        reads, _ = checked_policy.touched[checked_policy.digests.of(rule)]
        for name in stored_objects:
            if ("input", name) in reads:
                yield from _check_versions(tree, rule, name)


def _check_versions(tree: PolicyTree, rule: Rule, stored_object: str) -> Iterator[Problem]:
    """Yield the hint about a rule, with the versions in which it needs the stored object unless these are all."""
    minors = [minor for minor in in_order(tree.policy.minors) if covers(rule.since, rule.until, minor)]
    affected = []
    for minor in minors:
        checked_rules = lower_policy(tree.with_rules([rule]), minor, definitions=()).rules
        if any(stored_object in checked.shape.inputs for checked in checked_rules):
            affected.append(minor)
    if ADDED_BELOW.keys() >= set(affected):
        return  # there, the shipped rules about device claims skip new Pods on purpose

    versions = "" if affected == minors else f" in Kubernetes {', '.join(affected)}"
    message = f"hint: `{rule.name}` never applies on CREATE{versions}, because it reads `{stored_object}`"
    yield rule.place.problem(message, _HINT)
