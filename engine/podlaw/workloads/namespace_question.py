"""Sends the objects of one namespace to the rules.

A Deployment is sent with the verdict on its Pod template, from which the rules take what one replica uses of each
quota. If it updates an existing Deployment, the stored one is sent in the same way, so that only the difference counts.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any, NamedTuple

from podlaw.manifests.json_path import changed, text_at
from podlaw.manifests.objects.delivery import OWN_NOTES
from podlaw.manifests.objects.stored_pods import is_stored
from podlaw.manifests.problems.variable_marks import SIGN_OF_VARIABLE
from podlaw.manifests.units.state import ClusterState
from podlaw.manifests.units.subjects import LIMITING, POD, Subject
from podlaw.messages.requests.request_builder import request_for
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Ask, RefusedQuestion
from podlaw.workloads.namespace_members import Member
from podlaw.workloads.namespace_request import evaluated_template, namespace_object, namespace_request
from podlaw.workloads.placing.node_eligibility import count_daemon_nodes
from podlaw.workloads.placing.pod_identity import is_daemon
from podlaw.workloads.trimmed_pods import with_stand_in_uid


class NamespaceQuestion(NamedTuple):
    """What the rules are asked about one namespace."""

    namespace: str
    members: Sequence[Member]
    """The members to send. They are the first ``objects`` of the request, in this order."""
    all_members: Sequence[Member]
    state: ClusterState
    ask: Ask
    kubernetes: str
    node_count: int
    nodes: Sequence[Any]
    validates_templates: bool

    def build_objects(self) -> list[pb.NamespaceObject]:
        """Return the members in the form that the rules read."""
        return [self._build_object(member) for member in self.members]

    def send(self, objects: Sequence[pb.NamespaceObject]) -> pb.Verdict:
        """Return the verdict on the result of :meth:`build_objects`, or raise :class:`RefusedQuestion`."""
        sent = self._with_unknown_usage(objects)
        request = namespace_request(self.state, self.namespace, sent, self.kubernetes, self._list_replacements())
        request.node_count = self.node_count
        has_manifests = any(member.subject.source and not member.subject.source.is_live for member in self.members)
        if has_manifests and SIGN_OF_VARIABLE in request.SerializeToString():
            request.manifest_variables.SetInParent()
        if any(member.subject.autoscaler_target for member in self.members):
            request.ClearField("facets")  # the resized Pods are further conclusions
        return self.ask(request).verdict

    def admit(self, subject: Subject, facets: Sequence[str] = ()) -> pb.Verdict | None:
        """Return the verdict of admission on a Pod or claim; None if the request has errors."""
        options = pb.EvaluateRequest(kubernetes=self.kubernetes, facets=facets)
        try:
            return self.ask(request_for(subject, self.state.inputs_for_creation(subject), options)).verdict
        except RefusedQuestion:
            return None

    def _list_replacements(self) -> list[dict[str, str]]:
        """Return the usage of the Pods that replace running ones, unless a member brings them along as new."""
        usages = self.state.used_by_replacements.get(self.namespace, {})
        new = {member.subject.title for member in self.members if usages and self._is_new(member)}
        return [
            usage
            for (workload, pod), usage in usages.items()
            if workload not in new and f"{POD} {self.namespace}/{pod}" not in new
        ]

    def _is_new(self, member: Member) -> bool:
        exists = is_stored(member.subject.value) or member.subject.object_key in self.state.previous
        return bool(member.answers) and not exists and not any(answer.subject.may_exist for answer in member.answers)

    def _build_object(self, member: Member) -> pb.NamespaceObject:
        templates = [
            evaluated_template(subject, verdict, self._validate_template(subject, verdict))
            for subject, verdict in member.templates
        ]
        manifest = with_stand_in_uid(member.subject)
        if member.subject.source:
            manifest = member.subject.source.delivery.note_deployer(manifest)
        for daemon in filter(is_daemon, (answer.subject for answer in member.answers if answer.quotas)):
            if self.nodes:  # if it can use none of them, the one that it is meant for is missing from the input
                manifest = changed(manifest, (OWN_NOTES, "nodes"), count_daemon_nodes(daemon.value, self.nodes) or 1)
        sent = namespace_object(member.subject.kind, manifest, templates)
        users = (answer for answer in member.answers if answer.subject.kind not in LIMITING)
        sent.unknown_usage = any(user.verdict is None or self.state.has_unknown_usage(user.subject) for user in users)

        if previous := self.state.previous.get(member.subject.object_key):
            sent.stored.CopyFrom(namespace_object(member.subject.kind, previous.value))
            for subject in self.state.as_admitted.get(member.subject.object_key, previous.subjects):
                verdict = self.admit(replace(subject, may_exist=True))
                if verdict is not None:
                    sent.stored.templates.append(evaluated_template(subject, verdict))
        return sent

    def _with_unknown_usage(self, objects: Sequence[pb.NamespaceObject]) -> list[pb.NamespaceObject]:
        """Mark each object that uses an unknown amount of quota. If it is not being sent, add a stand-in for it."""
        malformed = [member.subject for member in self.all_members if member.why_not_checked and member.answers]
        unknown = {subject.object_key: subject for subject in (*self.state.unknown_users[self.namespace], *malformed)}
        for member, sent in zip(self.members, objects, strict=True):
            if member.subject.object_key in unknown:
                sent.unknown_usage = True

        sent_keys = {member.subject.object_key for member in self.members}
        stand_ins = [_stand_in(subject) for key, subject in unknown.items() if key not in sent_keys]
        return [*objects, *stand_ins]

    def _validate_template(self, subject: Subject, verdict: pb.Verdict) -> pb.Verdict | None:
        """Return the verdict on a template as it is written; None if it needs no validation.

        The API server validates the template of a workload before any LimitRange gives its Pods defaults.
        """
        is_template_in_file = subject.owner is not None and subject.source is not None
        if not is_template_in_file or subject.counts_anyway or not self.validates_templates:
            return None
        if not verdict.conclusions.annotation:  # LimitRanger annotates each Pod that gets a default
            return verdict
        in_empty_cluster = self._replace(state=ClusterState())
        decided = in_empty_cluster.admit(subject, facets=["decision"])  # the fastest facet; only errors need more
        return decided if decided is None or decided.allowed else in_empty_cluster.admit(subject, facets=["annotation"])


def _stand_in(subject: Subject) -> pb.NamespaceObject:
    """Return only the name of an object that takes room, but is malformed or in another namespace."""
    metadata = {"name": subject.name, "uid": text_at(subject.value, "metadata", "uid")}
    sent = namespace_object(subject.kind, {"metadata": metadata})
    sent.unknown_usage = True
    return sent
