"""The rejections that a search meets, in a form that can be compared across changes and containers."""

from collections.abc import Hashable
from typing import NamedTuple, Self

from podlaw.analysis.fixes.amounts import AmountValues, are_different_containers
from podlaw.analysis.fixes.trials import FindingGroup, Trials
from podlaw.engine.verdict import Finding


class Rejection(NamedTuple):
    """A finding that a fix has to solve, and the holder and resource that it is about."""

    finding: Finding
    group: FindingGroup

    @property
    def check(self) -> Hashable:
        """What has failed, such as the cpu maximum in one item of a LimitRange. It is equal for all containers."""
        explanation = self.finding.explanation
        constraint = explanation.get("limitRange"), explanation.get("item"), explanation.get("resource")
        return self.finding.name, self.finding.rule.case, constraint

    @property
    def key(self) -> Hashable:
        """A value that is equal for the same rejection before and after a change."""
        explanation = self.finding.explanation
        return self.group, self.check, explanation.get("at"), explanation.get("subject")

    @property
    def is_about_total(self) -> bool:
        """Whether it is about a resource but no single holder, such as the sum of all cpu limits."""
        return self.group.holder is None and bool(self.group.resource)

    def is_related_to(self, other: Self) -> bool:
        """Whether solving one can cause the other: not if they are about different containers or resources."""
        if are_different_containers(self.group.holder, other.group.holder):
            return False
        resource, other_resource = self.group.resource, other.group.resource
        return resource == other_resource or not resource or not other_resource


class RejectionLog:
    """Tries changes for one search, and keeps all rejections that they meet in ``findings``."""

    def __init__(self, trials: Trials) -> None:
        self.findings: list[Finding] = []
        self._trials = trials

    def try_changes(self, changes: AmountValues) -> list[Rejection]:
        """Log and return the rejections that remain after changes."""
        findings = self._trials.rejections(self._trials.verdict(changes))
        self.findings += findings
        return [Rejection(finding, self._trials.group_of(finding)) for finding in findings]
