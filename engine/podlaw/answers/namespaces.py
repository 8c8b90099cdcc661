"""Asks the rules about each namespace as a whole, and finds the object that each finding is about.

The objects of a namespace are its *members*. Each is sent with its templates: the Pods and claims that it creates,
which admission has already evaluated one by one. The rules then add up their replicas against the quotas. A finding
with the root ``objects[2]`` goes back to the third member.
"""

import json
import re
from collections import defaultdict
from collections.abc import Callable, Collection, Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Final

from podlaw.answers.ignoring import is_ignored
from podlaw.answers.namespace_request import evaluated_template, namespace_object, namespace_request
from podlaw.answers.resizes import Resize, resizes_in
from podlaw.engine.verdict import is_undecided_check
from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.kinds import shipped_kinds
from podlaw.manifests.state import EVERYWHERE, ClusterState, is_surrounding
from podlaw.manifests.stored_pods import is_stored
from podlaw.manifests.subjects import CLAIM, LIMIT_RANGE, LIMITING, QUOTA, Subject
from podlaw.manifests.trimmed_pods import with_stand_in_uid
from podlaw.manifests.undecodable import undecodable
from podlaw.messages.outcome import is_rejected
from podlaw.messages.request_builder import request_with
from podlaw.messages.undecided import is_about_unreadable_field
from podlaw.v1 import policy_pb2 as pb

Evaluated = tuple[Subject, pb.Verdict | None]
Evaluate = Callable[[pb.EvaluateRequest], pb.Verdict | list[tuple[str, str]]]
"""Returns the verdict on a request, or its errors as pairs of a field and a text."""

APPLY: Final = "apply"
CONTROLLERS: Final = "controllers"
"""The stages of the findings: what the API server rejects at once, and what runs short later."""

_ROOT: Final = re.compile(r"(?P<input>objects|resourceQuotas|limitRanges)\[(?P<index>\d+)\]\.?(?P<rest>.*)", re.DOTALL)
_NODE: Final = "Node"
_NOT_CHECKED: Final = "notChecked"
_SHORTAGE: Final = "shortage"
_NEEDS: Final = "quotaNeeds"


@dataclass(slots=True)
class Member:
    """An object of a namespace, its findings, and why it is not checked.

    ``positions`` are those of its Pods and claims, or its own, among the evaluated subjects.
    """

    subject: Subject
    positions: list[int] = field(default_factory=list)
    findings: list[pb.Finding] = field(default_factory=list)
    why_not_checked: str = ""
    is_undecodable: bool = False


class Namespaces:
    """The objects of a state by namespace; :meth:`check` gives them their findings."""

    def __init__(
        self,
        state: ClusterState,
        evaluated: Sequence[Evaluated],
        evaluate: Evaluate,
        node_count: int = 0,
        ignored: Container[str] = (),
    ) -> None:
        """Group the objects of a state, and link them to their ``evaluated`` subjects.

        A finding whose name is ``ignored`` never leaves an object unchecked.
        """
        self._state = state
        self._evaluated = evaluated
        self._evaluate = evaluate
        self._ignored = ignored
        self._node_count = node_count or len({subject.name for subject in state.objects if subject.kind == _NODE})
        self._validates_templates = True

        verdicts = [verdict for _, verdict in evaluated if verdict is not None]
        self._kubernetes = verdicts[0].kubernetes if verdicts else ""
        self._has_house_rules = any(verdict.has_namespace_rules for verdict in verdicts)

        self.members: dict[str, list[Member]] = defaultdict(list)
        self._by_name: dict[tuple[str, ...], list[Member]] = defaultdict(list)
        for subject in state.objects:
            if subject.kind not in ("", _NODE) and not is_surrounding(subject):
                self._add_member(subject)
        for position, (subject, _) in enumerate(evaluated):
            self._find_or_add_member(subject).positions.append(position)

    def _add_member(self, subject: Subject) -> Member:
        member = Member(subject)
        if subject.source:
            _reject_if_undecodable(member)
        self.members[subject.namespace].append(member)
        self._by_name[subject.namespace, subject.kind, subject.name, subject.place].append(member)
        return member

    def _find_or_add_member(self, subject: Subject) -> Member:
        """Return the object that a subject is, or is created by."""
        if subject.owner is not None:
            subject = replace(subject, kind=subject.owner.kind, value=subject.owner.manifest, owner=None)
        for member in reversed(self._by_name[subject.namespace, subject.kind, subject.name, subject.place]):
            path = member.subject.path
            is_inside = subject.path[: len(path)] == path
            if is_inside and subject.source is member.subject.source:
                return member
        return self._add_member(replace(subject, path=()))

    @property
    def names(self) -> list[str]:
        """The names of the namespaces."""
        return [name for name in self.members if name != EVERYWHERE]

    @property
    def autoscalers(self) -> Iterator[Subject]:
        """The autoscalers whose workloads are evaluated."""
        for members in self.members.values():
            workloads = {(member.subject.kind, member.subject.name) for member in members if member.positions}
            for member in members:
                target = _autoscaler_target(member)
                if target and (text_at(target, "kind"), text_at(target, "name")) in workloads:
                    yield member.subject

    def checked(self, after_fixes: Collection[str] = ()) -> Iterator[Member]:
        """Check each namespace that has a ResourceQuota, workload or claim; yield the objects with something to report.

        House rules about namespaces see every namespace, and objects of all kinds.
        With ``after_fixes``, check only these namespaces, and take their templates to be valid.
        """
        self._validates_templates = not after_fixes
        relevant = {subject.namespace for subject, _ in self._evaluated if subject.owner or subject.kind == CLAIM}
        for name in after_fixes or self.names:
            has_autoscaler = any(map(_autoscaler_target, self.members[name]))
            if self._has_house_rules or name in relevant or has_autoscaler or self._state.constraints_in(name, QUOTA):
                self.check(name)
        return (
            member
            for members in self.members.values()
            for member in members
            if member.findings or member.why_not_checked
        )

    def check(self, namespace: str) -> list[dict[str, str]]:
        """Ask about one namespace, and return the quota that it needs. Malformed objects are not checked."""
        quotas = self._state.constraints_in(namespace, QUOTA)
        members = [member for member in self.members[namespace] if not member.is_undecodable]
        if not quotas and not self._has_house_rules:
            members = _relevant_without_quotas(members)
        if not members:
            return []

        # A list in place of a verdict holds errors. If they are about some objects, try once more without those.
        verdict = self._ask(namespace, members)
        if isinstance(verdict, list) and _mark_malformed(members, verdict):
            members = [member for member in members if not member.why_not_checked]
            verdict = self._ask(namespace, members) if members else pb.Verdict()
        if isinstance(verdict, list):
            reason = ": ".join(filter(None, verdict[0]))
            for member in members:
                member.why_not_checked = f"its namespace as a whole could not be evaluated: {reason}"
            return []

        self._distribute_findings(namespace, members, verdict)
        self._check_resizes(namespace, members, verdict)
        conclusions = verdict.conclusions.more
        return json.loads(conclusions[_NEEDS].json) if _NEEDS in conclusions else []

    def _distribute_findings(self, namespace: str, members: Sequence[Member], verdict: pb.Verdict) -> None:
        """Give each finding to its object. One that says "not checked" sets its ``why_not_checked`` instead."""
        for finding in verdict.findings:
            carrier = self._find_carrier(finding, namespace, members)
            if carrier is None:
                continue
            if is_about_unreadable_field(finding):  # the reader knows the object, but not its position in the request
                finding.summary = finding.summary.removeprefix(f"{finding.root}.")

            if is_undecided_check(finding.explanation.more):
                carrier.why_not_checked = carrier.why_not_checked or finding.summary
            elif _NOT_CHECKED not in finding.explanation.more:
                _attach(finding, carrier)
            elif not is_ignored(finding.name, self._ignored):
                carrier.why_not_checked = carrier.why_not_checked or finding.summary

    def _check_resizes(self, namespace: str, members: Sequence[Member], verdict: pb.Verdict) -> None:
        """Evaluate each Pod at both bounds of its VerticalPodAutoscaler, then the namespace with the largest Pods."""
        largest_pods: dict[int, Evaluated] = {}  # by the position of the Pod that each replaces
        largest_resizes: dict[int, Resize] = {}  # by the index of their member
        warned_members: set[int] = set()
        for resize in resizes_in(verdict):
            member = members[resize.member]
            position = self._template_positions(member)[resize.template]
            subject, old_verdict = self._evaluated[position]
            pod = resize.apply(subject, old_verdict or pb.Verdict())
            new_verdict = self._evaluate_subject(pod)
            if new_verdict is None or resize.member in warned_members:
                continue

            if rejection := next(resize.rejections(new_verdict, old_verdict), None):
                warned_members.add(resize.member)
                _attach(resize.warn_of_rejection(rejection), member)
            elif resize.is_largest and self._state.constraints_in(namespace, QUOTA):
                new_verdict.ClearField("findings")  # so that the Pod counts as admitted
                largest_pods[position] = pod, new_verdict
                largest_resizes[resize.member] = resize

        if largest_pods:
            at_largest = self._ask(namespace, members, largest_pods)
            if not isinstance(at_largest, list):
                _warn_of_new_shortages(at_largest, members, largest_resizes)

    def _evaluate_subject(self, subject: Subject) -> pb.Verdict | None:
        """Return the verdict of admission on a Pod or claim; None if the request has errors."""
        options = pb.EvaluateRequest(kubernetes=self._kubernetes)
        verdict = self._evaluate(request_with(self._state.inputs_for_creation(subject), options))
        return None if isinstance(verdict, list) else verdict

    def _find_carrier(self, finding: pb.Finding, namespace: str, members: Sequence[Member]) -> Member | None:
        """Return the object to report a finding with; None if the finding is to be dropped."""
        if root := _ROOT.match(finding.root):
            index = int(root["index"])
            if root["input"] != "objects":
                kind = QUOTA if root["input"] == "resourceQuotas" else LIMIT_RANGE
                return self._find_or_add_member(self._state.constraints_in(namespace, kind)[index])
            if index < len(members):
                return members[index]

            # After the members, the request has stand-ins, of which the rules saw only the name, and the Namespace.
            is_about_namespace = finding.rule.house and finding.object.name == namespace
            if not is_about_namespace:
                return None

        # A finding about no single object names its namespace, and goes to the most suitable member.
        finding.summary = f"namespace {namespace}: {finding.summary}"
        return max(reversed(members), key=self._suitability)

    def _suitability(self, member: Member) -> tuple[bool, ...]:
        """Rank an object as the carrier of a finding about its namespace: an admitted workload is best."""
        verdicts = [self._evaluated[position][1] for position in member.positions]
        has_no_errors = None not in verdicts
        is_admitted = all(verdict is not None and not is_rejected(verdict) for verdict in verdicts)
        is_evaluated = bool(verdicts)
        return has_no_errors, is_admitted, is_evaluated, member.subject.kind not in LIMITING

    def _ask(
        self, namespace: str, members: Sequence[Member], resized: Mapping[int, Evaluated] | None = None
    ) -> pb.Verdict | list[tuple[str, str]]:
        """Ask the rules about these members; ``resized`` replaces some of their Pods, by position."""
        if resized:
            objects = [self._build_resized_object(member, resized) for member in members]
        else:
            objects = [self._build_object(member) for member in members]

        # The rules must know of each object that takes an unknown amount of room, even if it is not among the members.
        malformed = (
            member.subject for member in self.members[namespace] if member.why_not_checked and member.positions
        )
        unknown = {subject.object_key: subject for subject in (*self._state.unknown_users[namespace], *malformed)}
        for member, sent in zip(members, objects, strict=True):
            if member.subject.object_key in unknown:
                sent.unknown_usage = True
        member_keys = {member.subject.object_key for member in members}
        objects += (_stand_in(subject) for key, subject in unknown.items() if key not in member_keys)

        request = namespace_request(self._state, namespace, objects, self._kubernetes)
        request.node_count = self._node_count
        if any(map(_autoscaler_target, members)):
            request.ClearField("facets")  # older copies of the rules know no facet for resized Pods
        return self._evaluate(request)

    def _build_resized_object(self, member: Member, resized: Mapping[int, Evaluated]) -> pb.NamespaceObject:
        """Return an object for the rules, with resized Pods in place of its own."""
        sent = self._build_object(member)
        for number, position in enumerate(self._template_positions(member)):
            if position in resized:
                # The usage of the quotas includes the former Pods of a stored object, so this is an update.
                if is_stored(member.subject.value) and not sent.HasField("stored"):
                    sent.stored.CopyFrom(self._build_object(member))
                subject, verdict = resized[position]
                sent.templates[number].CopyFrom(evaluated_template(subject, verdict or pb.Verdict()))
        return sent

    def _build_object(self, member: Member) -> pb.NamespaceObject:
        """Return an object for the rules; for an update, with the stored one."""
        sent = namespace_object(member.subject.kind, with_stand_in_uid(member.subject), self._build_templates(member))
        sent.unknown_usage = any(self._has_unknown_usage(position) for position in member.positions)

        if previous := self._state.previous.get(member.subject.object_key):
            sent.stored.CopyFrom(namespace_object(member.subject.kind, previous.value))
            for subject in self._state.as_admitted.get(member.subject.object_key, previous.subjects):
                verdict = self._evaluate_subject(replace(subject, may_exist=True))
                if verdict is not None:
                    sent.stored.templates.append(evaluated_template(subject, verdict))
        return sent

    def _has_unknown_usage(self, position: int) -> bool:
        subject, verdict = self._evaluated[position]
        if subject.kind in LIMITING:
            return False
        return verdict is None or self._state.has_unknown_usage(subject)

    def _build_templates(self, member: Member) -> Iterator[pb.EvaluatedTemplate]:
        for position in self._template_positions(member):
            subject, verdict = self._evaluated[position]
            if verdict is not None:
                yield evaluated_template(subject, verdict, self._evaluate_without_defaults(subject, verdict))

    def _template_positions(self, member: Member) -> list[int]:
        """Return the positions of an object's Pods and claims that have a verdict."""
        positions = []
        for position in member.positions:
            subject, verdict = self._evaluated[position]
            if verdict is not None and subject.kind not in LIMITING:
                positions.append(position)
        return positions

    def _evaluate_without_defaults(self, subject: Subject, verdict: pb.Verdict) -> pb.Verdict | None:
        """Return the verdict on a template as it is written; None if it needs no validation.

        The API server validates the template of a workload before any LimitRange gives its Pods defaults.
        """
        is_template_in_file = subject.owner is not None and subject.source is not None
        if not is_template_in_file or subject.counts_anyway or not self._validates_templates:
            return None
        if not verdict.conclusions.annotation:  # LimitRanger annotates each Pod that gets a default
            return verdict

        options = pb.EvaluateRequest(kubernetes=self._kubernetes, facets=["annotation"])
        as_written = self._evaluate(request_with(ClusterState().inputs_for_creation(subject), options))
        return None if isinstance(as_written, list) else as_written


def shortages_among(findings: Iterable[pb.Finding]) -> list[str]:
    """Return what findings say about room for all replicas, without the advice that follows."""
    return [finding.explanation.more[_SHORTAGE] for finding in findings if _SHORTAGE in finding.explanation.more]


def _reject_if_undecodable(member: Member) -> None:
    """Reject an object for the first field that the API server cannot decode, if it has one."""
    problem = next(undecodable(member.subject, shipped_kinds()), None)
    if problem is None:
        return

    name, path, text = problem
    summary = f"`kubectl apply` itself rejects this {member.subject.kind}: {text}"
    rejection = pb.Finding(
        name=name, severity=pb.SEVERITY_REFUSED, summary=summary, message=text, field=path, stage=APPLY, reported=True
    )
    member.is_undecodable = True
    _attach(rejection, member)


def _warn_of_new_shortages(verdict: pb.Verdict, members: Sequence[Member], resizes: dict[int, Resize]) -> None:
    """Warn each resized member of the first quota that it newly exceeds. This consumes its entry in ``resizes``."""
    for finding in verdict.findings:
        root = _ROOT.match(finding.root)
        if root is None or root["input"] != "objects" or not finding.explanation.at_least:
            continue
        index = int(root["index"])
        if index in resizes and not _is_known(finding, members[index]):
            _attach(resizes.pop(index).warn_of_shortage(finding), members[index])


def _is_known(finding: pb.Finding, member: Member) -> bool:
    """Whether an object already has a finding of this name about the same key of a quota."""
    key = finding.name, finding.explanation.subject, finding.explanation.resource
    return any((old.name, old.explanation.subject, old.explanation.resource) == key for old in member.findings)


def _stand_in(subject: Subject) -> pb.NamespaceObject:
    """Return only the name of an object that takes room, but is malformed or in another namespace."""
    metadata = {"name": subject.name, "uid": text_at(subject.value, "metadata", "uid")}
    sent = namespace_object(subject.kind, {"metadata": metadata})
    sent.unknown_usage = True
    return sent


def _autoscaler_target(member: Member) -> Any:
    """Return the reference of an autoscaler to its workload."""
    return at(member.subject.value, ("spec", "scaleTargetRef")) or at(member.subject.value, ("spec", "targetRef"))


def _relevant_without_quotas(members: Sequence[Member]) -> list[Member]:
    """Return the objects that are evaluated, the autoscalers, and their targets."""
    references = list(map(_autoscaler_target, members))
    targets = {(text_at(reference, "kind"), text_at(reference, "name")) for reference in references if reference}
    return [
        member
        for member, reference in zip(members, references, strict=True)
        if member.positions or reference or (member.subject.kind, member.subject.name) in targets
    ]


def _mark_malformed(members: Sequence[Member], errors: Sequence[tuple[str, str]]) -> bool:
    """Mark each object that an error is about as not checked; return whether there is one."""
    for path, text in errors:
        root = _ROOT.match(path)
        if root is None or root["input"] != "objects":
            continue
        index = int(root["index"])
        if index < len(members):
            members[index].why_not_checked = f"{root['rest']} {text}".strip()
    return any(member.why_not_checked for member in members)


def _attach(finding: pb.Finding, member: Member) -> None:
    """Add a finding to a member, and let it name that object instead of a position in the request."""
    subject = member.subject
    finding.root = ""
    finding.object.CopyFrom(pb.ObjectReference(kind=subject.kind, namespace=subject.namespace, name=subject.name))
    if finding not in member.findings:  # a ResourceQuota can apply to all namespaces
        member.findings.append(finding)
