"""Keeps an audit from judging a logged call by values that the log does not have.

A log masks what the rules that answered cannot read, and a typed message never had some fields. A rule that needs such
a value is *blind*. Its findings mean nothing, and neither do those that depend on a default which it sets.
"""

from collections.abc import Mapping, Sequence
from functools import cache, partial
from typing import Any, NamedTuple

from podlaw.audit.objects import Found
from podlaw.audit.question import Question
from podlaw.cases.answering.request_messages import request_message
from podlaw.conformance.case_files.format import Case
from podlaw.conformance.masked_reads import MaskedReads, describe_masked, may_lack_values
from podlaw.engine import Policy, Request
from podlaw.engine.dependent_findings import DependentFindings
from podlaw.engine.questions import minor_of
from podlaw.engine.verdict import UNDECIDED_RULE, UNREADABLE_FIELD
from podlaw.evaluation.call import evaluate
from podlaw.evaluation.doubts.lost_reads import find_logged_lost_reads
from podlaw.evaluation.doubts.possible_rejections import drop_doubts
from podlaw.evaluation.doubts.withdrawal import withdraw_rejection
from podlaw.manifests.json_path import items_at
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import LIMIT_RANGE, Subject
from podlaw.messages.responses.field_reads import field_reads_by_rule
from podlaw.messages.responses.outcome import rejections_among, why_not_checked
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.ignoring import drop_ignored
from podlaw.workloads.old_defaults import without_defaults
from podlaw.workloads.versions import read_verdict


class BlindRules(NamedTuple):
    """The rules that need a value which a logged call lacks, and why the call is therefore not checked."""

    names: tuple[str, ...]
    reason: str


class LoggedCalls:
    """Evaluates logged calls again on all sides of an audit."""

    def __init__(self, question: Question) -> None:
        self._question = question
        self._compare_logs_with = cache(_Reads)

    def ask_sides(self, found: Found, namespace: Documents) -> list[Answer]:
        """Return the answer of each side. ``namespace`` has the constraints for a call that was logged without any."""
        subject = found.subject
        inputs = namespace.state.inputs_for(subject) | dict(found.beside)
        ranges = [Subject(LIMIT_RANGE, value, "", found.namespace) for value in items_at(inputs, "limitRanges")]
        missing = "" if "limitRanges" in found.beside else namespace.state.why_not_checked(subject)

        answers = []
        doubt = ""
        for side in self._question.sides:
            policy, options = self._question.policy(side), self._question.options(side, found.cluster)
            reads = self._compare_logs_with(policy, minor_of(policy.outline, options.kubernetes))
            blind = reads.find_blind_rules(found, inputs)
            sent = inputs | {"limitRanges": [item.value for item in side.apply_proposal(ranges, found.namespace)]}
            if found.has_old_defaults:
                sent["pod"] = without_defaults(sent["pod"], policy, options.kubernetes)
            request = request_message(Request(sent))
            request.MergeFrom(options)

            silenced_rules = blind.names if blind else ()
            response = evaluate(request, policy, silenced_rules=silenced_rules)
            drop_doubts(response, namespace.ignored)
            response.reason = why_not_checked(response.verdict)  # not the message of a rejection
            if blind:
                reads.keep_certain(response, blind, inputs)
                doubt = doubt or blind.reason
            verdict = drop_ignored(response.verdict, namespace.ignored)
            trace = partial(_ask_for_trace, request, policy, silenced_rules)
            answers.append(
                Answer(subject, [], verdict, why_not_checked=response.reason or missing, ask_for_trace=trace)
            )
        return _keep_new_rejection(answers, doubt) if doubt and len(answers) > 1 else answers


def _ask_for_trace(request: pb.EvaluateRequest, policy: Policy, silenced_rules: tuple[str, ...]) -> Sequence[pb.Firing]:
    request.trace = pb.TRACE_LEVEL_FIRINGS
    return evaluate(request, policy, silenced_rules=silenced_rules).verdict.trace


def _keep_new_rejection(answers: Sequence[Answer], reason: str) -> list[Answer]:
    """Reduce a comparison for which a log lacks values to what is certain: that the last side rejects the object."""
    old, new = answers
    if new.refused and old.refused:
        return [new, new]  # no other difference is certain
    if new.refused:
        return [old, new]
    return [Answer(answer.subject, [], pb.Verdict(allowed=True), why_not_checked=reason) for answer in answers]


class _Reads:
    """Compares the logged creations of objects with what one policy reads in one Kubernetes version."""

    def __init__(self, policy: Policy, minor: str) -> None:
        self._policy = policy
        self._minor = minor
        self._masked_reads = MaskedReads.for_policy(policy, ())
        self._reads_by_rule = field_reads_by_rule(policy, minor)
        self._dependent_findings = DependentFindings(policy, minor)

    def find_blind_rules(self, found: Found, inputs: dict[str, Any]) -> BlindRules | None:
        """Return the blind rules for the inputs of a logged object; None if the log has all that the rules read."""
        lost_reads = find_logged_lost_reads(self._policy, inputs, found.typed)
        names = [read.rule for read in lost_reads]

        case = Case("", self._minor, inputs, expect={}, file="", line=0)
        masked_paths = []
        if self._reads_by_rule and found.logged_by != self._policy.digest and may_lack_values(case):
            for name, reads in self._reads_by_rule:
                if paths := self._masked_reads.find_used_paths(case, reads):
                    names.append(name)
                    masked_paths += paths
        if not names:
            return None
        return BlindRules(tuple(dict.fromkeys(names)), describe_masked(masked_paths) or lost_reads[0].description)

    def keep_certain(self, response: pb.EvaluateResponse, blind: BlindRules, inputs: Mapping[str, Any]) -> None:
        """Keep only the findings that hold whatever the blind rules do. The response then never admits."""
        verdict = response.verdict
        findings = read_verdict(verdict).findings
        independent = self._dependent_findings.drop(findings, blind.names, inputs)
        for message, finding in zip(verdict.findings[:], findings, strict=True):
            if finding not in independent or _may_be_about_mask(message, blind):
                verdict.findings.remove(message)
        if not rejections_among(verdict.findings):
            withdraw_rejection(verdict)
            response.reason = blind.reason


def _may_be_about_mask(finding: pb.Finding, blind: BlindRules) -> bool:
    """Whether a finding calls a value unreadable, and names no rule that has seen the real values."""
    explanation = finding.explanation.more
    return UNREADABLE_FIELD in explanation and explanation.get(UNDECIDED_RULE) in (None, *blind.names)
