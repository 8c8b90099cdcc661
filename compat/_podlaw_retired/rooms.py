"""Room for the replicas of one workload. podlaw itself asks the rules about the whole namespace."""

from podlaw.manifests.subjects import CLAIM, Subject
from podlaw.messages.responses.outcome import is_rejected
from podlaw.v1 import policy_pb2 as pb


def rooms(verdict: pb.Verdict | None) -> dict[str, int]:
    """Return how many such objects fit into what is left, by ResourceQuota."""
    more = verdict.conclusions.more if verdict is not None else {}
    entries = more["quotaRoom"].entries if "quotaRoom" in more else {}
    return {quota: int(entries[quota]) for quota in sorted(entries)}


def shortages(subject: Subject, verdict: pb.Verdict) -> list[str]:
    """Return the ResourceQuotas that have no room for all missing replicas of an admitted workload."""
    owner = subject.owner
    if owner is None or is_rejected(verdict):
        return []
    wanted = f"{owner.missing} {'replicas' if owner.missing == owner.replicas else 'missing replicas'}"
    condition = ", if their claims do not exist yet" if subject.kind == CLAIM and subject.may_exist else ""
    return [
        f"ResourceQuota {quota} has room for {room} of {wanted}{condition}"
        for quota, room in rooms(verdict).items()
        if room < owner.missing
    ]
