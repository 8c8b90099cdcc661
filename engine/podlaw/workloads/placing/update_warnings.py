"""Words the warnings about updates.

A DaemonSet can get a needless warning if another DaemonSet frees the capacity that it needs. If the update of a
StatefulSet waits for a replica that was added, the warning wrongly names the old Pods as the cause.
"""

from typing import Final

from podlaw.manifests.objects.names import pod_key
from podlaw.manifests.units.subjects import Owner
from podlaw.messages.responses.outcome import has_room
from podlaw.messages.responses.topics import FindingTopic, topic_of
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.placing.node_room import TOGETHER, make_room_warning
from podlaw.workloads.placing.rolling_update import Ending, RollingUpdate
from podlaw.workloads.placing.running_replicas import Replica
from podlaw.workloads.placing.update_strategy import Strategy

_ONLY_AFTER_UPDATE: Final = "all new Pods fit only once the old ones are gone"
IF_NOT_LOWERED: Final = (
    "the update may get stuck: its new Pods have room only if their requests are lowered, as those of the running "
    "ones were. Make room, or lower the requests in the template"
)
ON_RESUMING: Final = "The Deployment is paused, so this holds once it is resumed"
ADD_REVISIONS: Final = (
    "Its Pods differ from the template, by an edit or by a webhook: adding the {kind}s to the input settles which"
)


def describe_displaced(replica: Replica) -> str:
    """Say that a Pod would have to leave the node of its volume, and what to do."""
    _, name = pod_key(replica.pod)
    return (
        f"the update may get stuck: Pod {name} stops, but no longer fits on node {replica.node.name}, and its volume "
        "may tie it to that node or zone. Make room there, or check that a node with room can attach the volume"
    )


def describe_ending(ending: Ending, update: RollingUpdate, owner: Owner, strategy: Strategy) -> str:
    """Say that an update gets stuck or may, and what to do."""
    if ending is Ending.MAY_GET_STUCK:
        cause = "A rolling update may get stuck, depending on which old Pod stops first"
    elif strategy.max_unavailable:
        cause = "A rolling update gets stuck, because the old Pods that stop first free too little room"
    else:
        cause = "A rolling update gets stuck without room for an extra Pod"

    if owner.kind != "Deployment":
        return f"{cause}. Make room"
    return f"{cause}. Make room, or {_propose_strategy(update, owner.wanted, strategy)}"


def _propose_strategy(update: RollingUpdate, replicas: int, strategy: Strategy) -> str:
    """Propose the lowest setting with which the update is sure to finish. One that is too low only stops Pods."""

    def finishes(count: int) -> bool:
        return update.find_ending(strategy._replace(max_unavailable=count)) is Ending.FINISHES

    count = next(filter(finishes, range(strategy.max_unavailable + 1, replicas)), replicas)
    if count < replicas:
        cost = "one Pod first" if count == 1 else f"{count} Pods first"
    else:
        stopped = "the only Pod" if count == 1 else f"all {count} Pods"
        cost = f"{stopped} first, so that none serves until a new one is ready"
    return f"set strategy.rollingUpdate.maxUnavailable: {count}, which stops {cost}"


def find_room_warnings(result: pb.PodOnNode) -> list[pb.Finding]:
    """Return the findings which say that a Pod lacks room."""
    return [finding for finding in result.findings if finding.name == TOGETHER or topic_of(finding) == FindingTopic.FIT]


def has_room_for_all(result: pb.PodOnNode) -> bool:
    """Whether a Pod fits, and so do all other replicas of its workload."""
    return has_room(result) and not find_room_warnings(result)


def warn_of_stall(result: pb.PodOnNode, description: str) -> None:
    """Add the text of :func:`describe_ending` to the warnings about room. A result without any gets one."""
    if not find_room_warnings(result):
        result.findings.append(make_room_warning(result, _ONLY_AFTER_UPDATE))
    add_sentence(result, description)


def copy_room_warning(at_end: pb.PodOnNode, preview: pb.PodOnNode) -> None:
    """Make the preview of one more Pod say how many replicas fit at the end of their update."""
    (shortage,) = find_room_warnings(at_end)
    if has_room(preview):
        preview.findings.append(shortage)
    else:  # its own warning would count the old Pods against the new ones
        find_room_warnings(preview)[0].summary = shortage.summary


def add_sentence(result: pb.PodOnNode, sentence: str) -> None:
    """Add a sentence to each warning about a lack of room."""
    for finding in find_room_warnings(result):
        finding.summary += f". {sentence}"
        if finding.name == TOGETHER:  # the message of the others is the scheduler's
            finding.message = finding.summary
