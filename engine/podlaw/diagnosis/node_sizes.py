"""Warns of Pods in files that are larger than every node of the cluster."""

from dataclasses import replace
from typing import Final

from podlaw.cluster.resources import NODES
from podlaw.diagnosis.inventory import Inventory
from podlaw.diagnosis.room import NodeRoom
from podlaw.engine.verdict import Outcome
from podlaw.manifests.decoding.decoder import decode
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import POD
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, RefusedQuestion

_TOO_LARGE: Final = "nodes/too-small"
_UNCHECKED: Final = "Whether a node is large enough was not checked, because the nodes cannot be read."


def with_node_size(answer: Answer, unit: Documents, inventory: Inventory, empty_nodes: NodeRoom) -> Answer:
    """Return an answer with a warning if its Pod fits on no node that it may use, even an empty one."""
    subject = answer.subject
    verdict = answer.verdict
    is_new = subject.kind == POD and subject.source is not None and answer.outcome is Outcome.ADMITTED
    if verdict is None or not is_new or _TOO_LARGE in unit.ignored:
        return answer

    if inventory.listing(NODES).error and _UNCHECKED not in unit.remarks:
        unit.remarks.append(_UNCHECKED)
    try:
        shortages = " ".join(shortage.text() for shortage in empty_nodes.shortages_after(decode(verdict.pod.manifest)))
    except RefusedQuestion as error:
        return replace(answer, why_not_checked=f"the size of the nodes cannot be read: {error}")
    if not shortages:
        return answer

    summary = f"no node that it may use is large enough, even without other Pods, so it waits. {shortages}"
    return answer.with_findings([pb.Finding(name=_TOO_LARGE, severity=pb.SEVERITY_WARNING, summary=summary)])
