"""Finds house rules whose findings do not reach every output, or cannot be told apart there."""

from collections.abc import Iterator
from typing import Final

from podlaw.engine.errors import Problem
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.rule_tree import Rule

_SILENT_SUBPOLICIES: Final = ("fixes", "diagnosis")
"""The subpolicies whose findings are never shown: podlaw reads only their conclusions."""


def unreported_rules(tree: PolicyTree) -> Iterator[Problem]:
    """Yield a problem for each house rule with findings that no command shows."""
    for subtree in (tree.parts[name] for name in _SILENT_SUBPOLICIES if name in tree.parts):
        for source in subtree.sources():
            if subtree.is_house(source.rule) and _has_findings(source.rule):
                message = f"nothing shows the findings of stage `{source.stage}`"
                yield source.rule.place.problem(message, "write `stage: warnings`, or a stage of yours with a `code`")


def finding_hints(tree: PolicyTree) -> Iterator[Problem]:
    """Yield a hint for rules that share the name of their findings."""
    for subpolicy in (tree, *tree.parts.values()):
        first_by_finding: dict[str, Rule] = {}
        for source in subpolicy.sources():
            rule = source.rule
            if not subpolicy.is_house(rule) or not _has_findings(rule):
                continue
            finding = rule.finding(source.rule_set.name)
            other = first_by_finding.setdefault(finding, rule)
            if other.name != rule.name:
                message = f"hint: `{other.name}` and `{rule.name}` both have the finding `{finding}`"
                yield rule.place.problem(message, "let their names differ in a letter or digit")


def _has_findings(rule: Rule) -> bool:
    return any(case.effect.kind in ("deny", "warn") for case in rule.cases)
