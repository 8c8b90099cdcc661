"""Cuts an answer about a Pod down to what the facet ``onNode`` promises."""

from typing import Final

from podlaw.v1 import policy_pb2 as pb

_DETAILS: Final = ("rule", "comparisons", "object", "stage", "type")


def shorten(verdict: pb.Verdict, *, keeps_details: bool) -> None:
    """Remove repetitions, the terms of sums and, unless ``keeps_details``, how each finding came about.

    That a finding is from a house rule stays.
    """
    verdict.ClearField("order")
    verdict.ClearField("has_namespace_rules")
    on_node = verdict.on_node
    if verdict.HasField("on_node"):
        on_node.ClearField("findings")
    if on_node.fit.fits == pb.DECISION_YES:
        on_node.fit.ClearField("resources")
    if on_node.HasField("storage"):
        storage = on_node.storage
        del storage.budget_terms[:], storage.usage_terms[:], storage.uses[:]
        if not storage.ByteSize():
            on_node.ClearField("storage")
    for finding in () if keeps_details else verdict.findings:
        is_house = finding.rule.house
        for name in _DETAILS:
            finding.ClearField(name)
        if is_house:
            finding.rule.house = True
        if not finding.changes:  # with changes, it has their risk
            finding.ClearField("explanation")
