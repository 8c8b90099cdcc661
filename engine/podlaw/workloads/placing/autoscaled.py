"""Raises the replicas of a workload to its autoscaler's minimum, so that all of them are placed on nodes.

The rules about namespaces read that minimum, as the ``pods`` that a workload needs ``atRest``. So they are asked here.
"""

from collections import defaultdict
from dataclasses import replace

from podlaw.engine.values.quantity import parse
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import ClusterState
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask, RefusedQuestion, read_conclusion
from podlaw.workloads.namespace_request import NEEDS, evaluated_template, namespace_object, namespace_request
from podlaw.workloads.placing.node_room import PODS


class Autoscalers:
    """The autoscalers of one unit."""

    def __init__(self, unit: Documents, ask: Ask) -> None:
        self._ask = ask
        self._by_target: dict[tuple[str, str], list[pb.NamespaceObject]] = defaultdict(list)
        for item in unit.state.objects:
            if target := item.autoscaler_target:
                _kind, name = target  # the rules compare the kinds, and know KEDA's default
                self._by_target[item.namespace, name].append(namespace_object(item.kind, item.value))

    def scale(self, answer: Answer) -> Answer:
        """Return the answer with at least the minimum of replicas. A workload with several templates is left alone."""
        subject, owner = answer.subject, answer.subject.owner
        autoscalers = self._by_target.get((subject.namespace, owner.name)) if owner else None
        if not autoscalers or owner is None or owner.group or answer.verdict is None:
            return answer
        workload = namespace_object(owner.kind, owner.manifest, [evaluated_template(subject, answer.verdict)])
        objects = [workload, *autoscalers]
        request = namespace_request(ClusterState(), subject.namespace, objects, answer.verdict.kubernetes)  # no quotas
        try:
            needs = read_conclusion(self._ask(request).verdict, NEEDS, [])
        except RefusedQuestion:  # the check of the namespace reports the malformed object
            return answer

        minimums = [int(parse(need["atRest"]).exact) for need in needs if need["resource"] == PODS]
        wanted = max([owner.wanted, *minimums])
        missing = owner.missing if owner.active is None else max(wanted - owner.active, 0)
        return replace(answer, subject=replace(subject, owner=replace(owner, wanted=wanted, missing=missing)))
