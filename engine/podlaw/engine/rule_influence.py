"""Follows what a rule sets through the later rules, to find the findings that can depend on it."""

from collections.abc import Callable, Iterable, Sequence

from podlaw.engine.checker.checked_rules import Access, CheckedRule
from podlaw.engine.checker.reachability import named
from podlaw.engine.checker.rules import ANY_FIELD
from podlaw.engine.checker.terms import Term
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.runtime.influence import Influence
from podlaw.engine.syntax.effects import Deny, Fill


def name_of(rule: CheckedRule) -> str:
    """Return the name of a rule's findings."""
    return rule.rule.finding(rule.rule_set.name)


def find_influences(
    rules: Sequence[CheckedRule], tree: PolicyTree, is_wanted: Callable[[CheckedRule], bool]
) -> dict[str, Influence]:
    """Return the influence of each wanted rule that sets something. The ``rules`` are in the order of the policy."""
    names = dict.fromkeys(name_of(rule) for rule in rules if rule.writes and is_wanted(rule))
    return {name: _follow(name, rules, tree) for name in names}


def _follow(name: str, rules: Sequence[CheckedRule], tree: PolicyTree) -> Influence:
    changed: set[Access] = set()
    reached = []
    for rule in rules:
        sees_change = bool(changed) and (ANY_FIELD in rule.reads or not changed.isdisjoint(rule.reads))
        if sees_change or name_of(rule) == name:
            reached.append(rule)
            changed |= rule.writes

    # Kubernetes' own rules never derive one resource from another, but a house rule or a replacement may.
    own_rules = [rule for rule in reached if tree.is_house(rule.rule) or rule.added_reads or name_of(rule) == name]
    names = frozenset(map(name_of, reached))
    return Influence(names, _list_changed_resources(own_rules), per_resource=names.difference(map(name_of, own_rules)))


def _list_changed_resources(rules: Iterable[CheckedRule]) -> frozenset[str] | None:
    """Return the resources that rules set; None if they can set any, or leave something else for later rules."""
    resources = set()
    for rule in rules:
        for case in rule.cases:
            if isinstance(case.effect, Deny):
                continue
            resource = constant_key(case.effect.target) if isinstance(case.effect, Fill) else None
            if resource is None:
                return None
            resources.add(resource)
    return frozenset(resources)


def constant_key(target: Term) -> str | None:
    """Return ``cpu`` for the target ``container.limits["cpu"]``; None if it has no key, or a computed one."""
    _owner, *keys = map(named, target.parts)
    return str(keys[0].data) if keys and keys[0].operation == "constant" else None
