"""Who creates a Pod or claim: the workload that owns it, and the controller that makes the request.

Reading the workload can cost the API server two requests for each Pod or claim. Without house rules, an operator can
save them by removing "Pod" and "PersistentVolumeClaim" from the first line of the match condition
``house-rules-apply-or-no-workload-owns-it``, and must undo that before adding a rule.
"""

import asyncio
from dataclasses import dataclass, replace
from typing import Any, Final

from podlaw.cluster.errors import ClusterError, NoReadAccessError
from podlaw.manifests.creators import SYSTEM_ACCOUNTS, creator_of
from podlaw.manifests.json_path import changed, items_at, text_at
from podlaw.manifests.subjects import POD, Owner, Subject
from podlaw.manifests.workloads import CONTROLLERS, subjects_of
from podlaw.v1 import policy_pb2 as pb
from podlaw.webhook.messages import Review, controller_of
from podlaw.webhook.view import View

_READ_SECONDS: Final = 0.3
_LEVELS: Final = 2
"""A Pod belongs to a ReplicaSet or Job, and that to a Deployment or CronJob."""

_CONTROLLER_MANAGER: Final = "system:kube-controller-manager"
_ADMINISTRATORS: Final = "system:masters"


def controller_user(subject: Subject) -> pb.User:
    """Return the user that will create a Pod or claim of a workload; an empty one if it is not known."""
    owner_kind = subject.owner.kind if subject.owner else ""
    creator = creator_of(subject, owner_kind) or {}
    return pb.User(**creator)


@dataclass(frozen=True, slots=True)
class Ownership:
    """The topmost workload of a Pod, and the manifest of its own controller, as far as they could be read."""

    owner: Owner | None = None
    controller: Any = None
    is_unproven: bool = False
    """Whether nothing confirms the Pod's owner references, so that :meth:`subject` hides them from the rules."""
    failure: str = ""
    """Why a workload was not read although the role allows it."""
    may_be_forged: bool = False
    """Whether the rules still see a reference that the author could have made up. The Pod must also pass without it."""

    def subject(self, review: Review, value: dict[str, Any]) -> Subject:
        """Return a version of the reviewed object as rules see it: without owner references that do not count."""
        references = items_at(value, "metadata", "ownerReferences")
        if self.is_unproven and references:
            kept = []
            if self.may_be_forged:
                # Keep references to custom kinds: unlike Kubernetes' controllers, theirs can run as any user.
                kept = [reference for reference in references if text_at(reference, "kind") not in CONTROLLERS]
            value = changed(value, ("metadata", "ownerReferences"), kept)
        return Subject(review.kind, value, "", review.namespace, self.owner)


async def ownership_of(review: Review, view: View) -> Ownership:
    """Return what owns a Pod. Anyone can write an owner reference, so a new one counts only from a controller."""
    if review.kind != POD:
        return Ownership()
    if _is_from_trusted_user(review):
        return await _read_owners(review, view)

    kinds = {text_at(reference, "kind") for reference in items_at(review.value, "metadata", "ownerReferences")}
    unproven = Ownership(is_unproven=True, may_be_forged=not kinds.issubset(CONTROLLERS))
    is_new_reference = review.old is None or controller_of(review.old) != controller_of(review.value)
    if is_new_reference:
        return unproven

    ownership = await _read_owners(review, view)
    if ownership.owner is None:
        return replace(unproven, failure=ownership.failure)
    return replace(ownership, may_be_forged=True)


def _is_from_trusted_user(review: Review) -> bool:
    return review.user == _CONTROLLER_MANAGER or SYSTEM_ACCOUNTS in review.groups or _ADMINISTRATORS in review.groups


async def _read_owners(review: Review, view: View) -> Ownership:
    """Follow the owner references of a Pod upwards, as far as the workloads exist and can be read."""
    owner = None
    controller = None
    failure = ""
    manifest = review.value
    try:
        async with asyncio.timeout(_READ_SECONDS):
            for _ in range(_LEVELS):
                reference = controller_of(manifest)
                if not reference:
                    break
                manifest = await view.stored(reference["kind"], reference["name"], review.namespace)
                if not manifest or manifest["metadata"].get("uid") != reference.get("uid"):
                    break  # the workload is gone, or another one has taken its name

                controller = controller or manifest
                workload = Subject(reference["kind"], manifest, "", review.namespace)
                owner = next(subjects_of(workload)).owner
    except (TimeoutError, ClusterError) as error:
        if not isinstance(error, NoReadAccessError):
            failure = f"its workload could not be read: {str(error) or 'it took too long'}"
    return Ownership(owner, controller, failure=failure)
