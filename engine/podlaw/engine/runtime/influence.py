"""Tells the rejections that may be due to one rule's default from those that stand whatever that rule does.

Suppose that a rule would set a memory request, but cannot read the annotation with its size. A quota then rejects the
Pod for lacking that request, which is in doubt. A rejection of its CPU limit, or of its name, is certain.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace

from podlaw.engine.runtime.effects import Effects, PendingDenial
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.values.variable_texts import VariableText
from podlaw.engine.verdict import UNDECIDED_DEFAULTS, Finding


@dataclass(frozen=True, slots=True)
class Influence:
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
    """Return the denials. One that an undecided rule may prevent names that rule, in its summary and explanation.

    If that rule is undecided because of a variable, nothing is wrong with the manifest, so the denial is left out.
    """
    undecided_rules = sorted({case.action.reference.finding for case in effects.undecided_cases} & influences.keys())
    awaiting_variables = {
        case.action.reference.finding for case in effects.undecided_cases if isinstance(case.cause, VariableText)
    }
    marked = []
    for denial in effects.denials:
        finding = denial.finding
        if causes := [rule for rule in undecided_rules if influences[rule].reaches(finding, effects.fact_schema)]:
            if not awaiting_variables.isdisjoint(causes):
                continue
            summary = f"{finding.summary}; the undecided rule {causes[0]} may prevent this"
            explanation = {**finding.explanation, UNDECIDED_DEFAULTS: ", ".join(causes)}
            finding = replace(finding, summary=summary, explanation=explanation)
        marked.append(replace(denial, finding=finding))
    return marked
