"""Tells the rejections that may be due to one rule's default from those that stand whatever that rule does.

Suppose that a rule would set a memory request, but cannot read the annotation with its size. A quota then rejects the
Pod for lacking that request, which is in doubt. A rejection of its CPU limit, or of its name, is certain.

If the rule is undecided because of a variable, nothing is wrong with the manifest, so a rejection that its default can
prevent is left out. A trial that applies the default shows which those are. If the default's value is unknown too, they
are the rejections about the same container, or about the whole Pod.
"""

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from functools import cache
from typing import Final

from podlaw.engine.runtime.effects import Effects, PendingDenial
from podlaw.engine.runtime.facts import FactRecord
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.values.records import Record
from podlaw.engine.verdict import HOUSE_CAUSES, UNDECIDED_DEFAULTS, Finding, RuleReference

_ELEMENT: Final = re.compile(r"[\w.]+\[\d+\]")
"""The start of a path that leads into an element of a list, such as ``spec.containers[0]``."""


class Influence(Record, frozen=True):
    """The later rules that can see what one rule sets, by the names of their findings; see ``rule_influence.py``."""

    rules: frozenset[str]
    resources: frozenset[str] | None
    """The only resources whose quantities can change; None if any can."""
    per_resource: frozenset[str]
    """Those of the ``rules`` that check each resource by itself."""

    def reaches(self, finding: Finding, schema: FactSchema) -> bool:
        """Whether a finding may depend on what the rule sets."""
        if self.resources is None or finding.name not in self.per_resource:
            return finding.name in self.rules
        resource = finding.explanation.get("resource", "")
        # Any quantity may decide whether an object is counted, as it does for a quota of BestEffort Pods.
        may_be_count = schema.unit_of.get(resource) in (None, "objects") and "at" not in finding.explanation
        return resource in self.resources or not resource or may_be_count


def mark_doubtful(effects: Effects, influences: Mapping[str, Influence]) -> list[PendingDenial]:
    """Return the denials. One that an undecided rule may prevent names that rule, in its summary and explanation."""
    undecided_rules = sorted({case.action.reference.finding for case in effects.undecided_cases} & influences.keys())
    marked = []
    for denial in effects.denials:
        finding = denial.finding
        if causes := [rule for rule in undecided_rules if influences[rule].reaches(finding, effects.fact_schema)]:
            summary = f"{finding.summary}; the undecided rule {causes[0]} may prevent this"
            explanation = {**finding.explanation, UNDECIDED_DEFAULTS: ", ".join(causes)}
            finding = replace(finding, summary=summary, explanation=explanation)
        marked.append(replace(denial, finding=finding))
    return marked


def mark_house_causes(effects: Effects, run_without: Callable[[RuleReference | None], Effects]) -> list[PendingDenial]:
    """Return the denials. One that is due to a value of a house rule names that rule, in its summary and explanation.

    ``run_without`` evaluates the object again, while one house rule sets no values; with None, none of them does.
    """

    @cache
    def find_remaining(skipped: RuleReference | None) -> set[tuple[object, ...]]:
        return set(map(_identify, run_without(skipped).denials))

    marked = []
    for denial in effects.denials:
        finding, identity = denial.finding, _identify(denial)
        if identity not in find_remaining(None):
            needed = [rule for rule in effects.house_changes if identity not in find_remaining(rule)]
            causes = needed or effects.house_changes  # none is needed if several lead to the denial on their own
            names = ", ".join(dict.fromkeys(rule.finding for rule in causes))
            summary = f"{finding.summary}; caused by the house default {names}"
            finding = replace(finding, summary=summary, explanation={**finding.explanation, HOUSE_CAUSES: names})
        marked.append(replace(denial, finding=finding))
    return marked


def drop_preventable(
    effects: Effects, influences: Mapping[str, Influence], run_trial: Callable[[], Effects]
) -> list[PendingDenial]:
    """Return the denials without those that a variable can prevent. ``run_trial`` applies the undecided defaults."""
    is_in_doubt = [any(_list_causes(denial, effects, influences)) for denial in effects.denials]
    if not any(is_in_doubt):
        return effects.denials

    trial = run_trial()
    lasting = {
        _identify(denial)
        for denial in trial.denials
        if not any(target is None or _is_about(denial, target) for _, target in _list_causes(denial, trial, influences))
    }
    return [
        denial
        for denial, needs_proof in zip(effects.denials, is_in_doubt, strict=True)
        if not needs_proof or _identify(denial) in lasting
    ]


def _list_causes(
    denial: PendingDenial, effects: Effects, influences: Mapping[str, Influence]
) -> Iterator[tuple[str, FactRecord | None]]:
    """Yield the rules that wait for a variable and reach a denial, each with the fact that it would change."""
    for rule, target in effects.undecided_targets:
        if rule in influences and influences[rule].reaches(denial.finding, effects.fact_schema):
            yield rule, target


def _is_about(denial: PendingDenial, target: FactRecord) -> bool:
    """Whether a denial is about a fact or its whole object, rather than about another part of that object."""
    paths = [fact.path for fact in denial.row if isinstance(fact, FactRecord) and fact.root == target.root]
    if element := _ELEMENT.match(denial.finding.explanation.get("at") or denial.finding.field):
        paths.append(element[0])
    parts = [f"{path}." for path in paths if path]
    if not parts or not target.path:
        return True
    return any(part.startswith(f"{target.path}.") or f"{target.path}.".startswith(part) for part in parts)


def _identify(denial: PendingDenial) -> tuple[object, ...]:
    """Return what two runs have in common if they reject for the same reason. The amounts may differ."""
    row = ((fact.root, fact.path) if isinstance(fact, FactRecord) else repr(fact) for fact in denial.row)
    finding = denial.finding
    return finding.name, finding.rule.case, finding.field, finding.explanation.get("resource"), *row
