"""Compares the answers that the service gives to a request under two policies."""

import json
from dataclasses import replace
from functools import partial

from podlaw.analysis.policy_differences import Difference, are_alike, difference, result_of
from podlaw.conformance.case_files.format import Case
from podlaw.conformance.service_calls import ServiceCalls
from podlaw.engine import Policy, Request
from podlaw.engine.verdict import Finding, Verdict
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.versions import read_finding, read_value, read_verdict


class AnswerComparison:
    """Asks both policies. A decision log has many equal requests, which are answered only once."""

    def __init__(self, old: Policy, new: Policy) -> None:
        self._old = old
        self._new = new
        self._known: dict[str, Difference] = {}

    def compare(self, request: Request, case: Case | None) -> Difference:
        """Return both answers to a request; ``case`` is the line of a log that it comes from."""
        key = repr((request, case and case.typed))
        if key in self._known:
            return self._known[key]

        old_calls, new_calls = ServiceCalls(self._old, case), ServiceCalls(self._new, case)
        before = result_of(partial(old_calls.verdict, request, _read_verdict))
        after = result_of(partial(new_calls.verdict, request, _read_verdict))
        if time := old_calls.supplied_time or new_calls.supplied_time:
            request = replace(request, inputs={**request.inputs, "time": time})

        if are_alike(before, after):
            result = Difference(before, after, ())
        else:
            result = difference(self._old, self._new, request, (before, after))
        if not time:
            self._known[key] = result
        return result


def _read_verdict(message: pb.Verdict) -> Verdict:
    """Return the parts of a verdict that are compared, each with the name of its rule."""
    subject = "pod" if message.HasField("pod") else "persistentVolumeClaim"
    return replace(
        read_verdict(message),
        findings=tuple(map(_read_named_finding, message.findings)),
        values=tuple(map(read_value, message.values)),
        removed=tuple(map(read_value, message.removed)),
        patches={subject: json.loads(message.json_patch or "[]")},
    )


def _read_named_finding(message: pb.Finding) -> Finding:
    finding = read_finding(message)
    rule_set, _, rule = message.name.partition("/")  # the service's own findings have a name, but no rule
    return replace(finding, rule=replace(finding.rule, ruleset=rule_set, rule=rule, named_in_full=True))
