"""Says whether a Pod stays within its storage limits with a usage such as `--assumed-usage ephemeral-storage=5Gi`.

The report shows this answer once:

- If the Pod is evicted, a warning of the rules says so.
- If something else about the node is not checked, :mod:`.node_findings` puts the answer into the warning about that.
- Otherwise, :mod:`.on_node` prints it as a note.
"""

from typing import Final

from podlaw.v1 import policy_pb2 as pb

ASSUMED_STORAGE: Final = "node.assumedUsage[ephemeral-storage]"
NODE_PRESSURE: Final = "nodePressure"


def has_assumed_storage(pod: pb.PodOnNode) -> bool:
    """Whether the usage of local storage is assumed. Only a measured usage is broken down into ``usage_terms``."""
    return pod.eviction.is_assumed and bool(pod.storage.used) and not pod.storage.usage_terms


def storage_answer(pod: pb.PodOnNode, pressure_cause: str = "") -> str:
    """Return whether a Pod stays within its storage limits with an assumed usage, which needs no Node.

    The first situation that applies gives the sentence. MESSAGE is what the rules say about the Pod's eviction::

        no storage usage is assumed    ""
        the Pod is evicted             "", because a warning of the rules says so
        the usage does not decide it   "with 5Gi of files, it may exceed a limit on local storage. --assumed-usage ..."
        the Pod is protected           "MESSAGE"
        there is no MESSAGE            ""
        node pressure is checked       "with 5Gi of files, MESSAGE"
        node pressure is not checked   "node pressure is not checked. With 5Gi of files, the Pod is within its ..."

    In the last sentence, ``pressure_cause`` is inserted after "not checked".
    """
    if not has_assumed_storage(pod) or pod.eviction.evicted == pb.DECISION_YES:
        return ""

    usage = f"with {pod.storage.used} of files"
    for unknown in pod.unknown:
        if unknown.part == "eviction" and unknown.input == ASSUMED_STORAGE:
            return f"{usage}, it may exceed a limit on local storage. --assumed-usage {unknown.reason}"
    if pod.eviction.is_protected or not pod.eviction.message:  # the usage plays no part
        return pod.eviction.message
    if all(unknown.part != NODE_PRESSURE for unknown in pod.unknown):  # node pressure is checked
        return f"{usage}, {pod.eviction.message}"

    checks = pod.storage.checks
    is_within = checks and not any(check.is_over for check in checks)
    outcome = "the Pod is within its storage limits" if is_within else "no storage limit evicts the Pod"
    return f"node pressure is not checked{pressure_cause}. With {pod.storage.used} of files, {outcome}"
