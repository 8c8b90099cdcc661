"""Who creates a Pod or claim: the workload that owns it, and the controller that makes the request.

Anyone can write an owner reference, so :class:`Trust` says how far the rules may rely on one.

Reading the workload can cost the API server two requests for each Pod or claim. Without house rules, an operator can
save them by removing "Pod" and "PersistentVolumeClaim" from the first line of the match condition
``house-rules-apply-or-no-workload-owns-it``, and must undo that before adding a rule.
"""

import asyncio
from dataclasses import replace
from enum import Enum, auto
from typing import Any, Final

from podlaw.cluster.errors import ClusterError, NoReadAccessError
from podlaw.engine.values.records import Record
from podlaw.manifests.json_path import changed, items_at, text_at
from podlaw.manifests.objects.creators import SYSTEM_ACCOUNTS, creator_of
from podlaw.manifests.objects.kinds import parent_kinds, shipped_kinds
from podlaw.manifests.objects.names import UNCONFIRMED, controller_references
from podlaw.manifests.objects.workloads import CONTROLLERS, subjects_of
from podlaw.manifests.units.subjects import POD, Owner, Subject
from podlaw.v1 import policy_pb2 as pb
from podlaw.webhook.messages import Review, controller_of
from podlaw.webhook.view import View

_READ_SECONDS: Final = 0.3
_REFERENCES: Final = ("metadata", "ownerReferences")
_UNREAD: Final = {"controller": False, UNCONFIRMED: True}

_CONTROLLER_MANAGER: Final = "system:kube-controller-manager"
_ADMINISTRATORS: Final = "system:masters"


def controller_user(subject: Subject) -> pb.User:
    """Return the user that will create a Pod or claim of a workload; an empty one if it is not known."""
    owner_kind = subject.owner.kind if subject.owner else ""
    creator = creator_of(subject, owner_kind) or {}
    return pb.User(**creator)


class Trust(Enum):
    """How far the owner references of a Pod can be believed."""

    PROVEN = auto()
    """A controller or an administrator sends the Pod. The rules see all references."""
    STORED = auto()
    """Another user updates a Pod that had its controller before, and that workload exists. The rules see all."""
    CUSTOM_ONLY = auto()
    """Nothing confirms them. The rules see only those to custom kinds, whose controllers can run as any user."""
    NONE = auto()
    """Nothing confirms them, and the rules see none."""


class Ownership(Record, frozen=True):
    """The topmost workload of a Pod, and the manifest of its own controller, as far as they could be read."""

    owner: Owner | None = None
    controller: Any = None
    trust: Trust = Trust.PROVEN
    failure: str = ""
    """Why a workload was not read although the role allows it."""

    @property
    def may_be_forged(self) -> bool:
        """Whether the rules see a reference that the author could have made up. The Pod must also pass without it."""
        return self.trust in (Trust.STORED, Trust.CUSTOM_ONLY)

    def subject(self, review: Review, value: dict[str, Any]) -> Subject:
        """Return a version of the reviewed object as rules see it: without owner references that do not count."""
        references = items_at(value, *_REFERENCES)
        if references and self.trust in (Trust.CUSTOM_ONLY, Trust.NONE):
            kept = []
            if self.trust is Trust.CUSTOM_ONLY:
                kept = [reference for reference in references if text_at(reference, "kind") not in CONTROLLERS]
            value = changed(value, _REFERENCES, kept)
        return Subject(review.kind, value, "", review.namespace, self.owner)


async def ownership_of(review: Review, view: View) -> Ownership:
    """Return what owns a Pod. A new owner reference counts only from a controller."""
    if review.kind != POD:
        return Ownership()
    if _is_from_trusted_user(review):
        return await _read_owners(review, view)

    kinds = {text_at(reference, "kind") for reference in items_at(review.value, *_REFERENCES)}
    unproven = Ownership(trust=Trust.NONE if kinds.issubset(CONTROLLERS) else Trust.CUSTOM_ONLY)
    is_new_reference = review.old is None or controller_of(review.old) != controller_of(review.value)
    if is_new_reference:
        return unproven

    ownership = await _read_owners(review, view)
    if ownership.owner is None:
        return replace(unproven, failure=ownership.failure)
    return replace(ownership, trust=Trust.STORED)


def _is_from_trusted_user(review: Review) -> bool:
    return review.user == _CONTROLLER_MANAGER or SYSTEM_ACCOUNTS in review.groups or _ADMINISTRATORS in review.groups


async def _read_owners(review: Review, view: View) -> Ownership:
    """Follow the owner references of a Pod upwards, as far as the workloads exist and can be read."""
    reference = controller_of(review.value)
    if not reference:
        return Ownership()
    try:
        async with asyncio.timeout(_READ_SECONDS):
            controller = await _read_workload(reference, review.namespace, view)
            if controller is None:
                return Ownership()
            parent, references = await _read_parent(controller, view)
    except NoReadAccessError:
        return Ownership()
    except (TimeoutError, ClusterError) as error:
        return Ownership(failure=f"its workload could not be read: {str(error) or 'it took too long'}")

    topmost = parent or replace(controller, value=changed(controller.value, _REFERENCES, references))
    owner = next((pod.owner for pod in subjects_of(topmost)), None)
    return Ownership(owner, controller.value)


async def with_confirmed_parent(review: Review, view: View) -> Review:
    """Return the review of a workload, in which it names the workload that has created it only if that exists."""
    if review.kind not in parent_kinds() or not controller_references(review.value):
        return review
    try:
        _, references = await _read_parent(Subject(review.kind, review.value, "", review.namespace), view)
    except ClusterError:  # most rules do not depend on the parent
        references = [reference | _UNREAD for reference in controller_references(review.value)]
    old = review.old and changed(review.old, _REFERENCES, references)
    return replace(review, value=changed(review.value, _REFERENCES, references), old=old)


async def _read_parent(workload: Subject, view: View) -> tuple[Subject | None, list[dict[str, Any]]]:
    """Return the workload that has created a Job or ReplicaSet, and the owner references that the rules may see."""
    for reference in controller_references(workload.value):
        kind = text_at(reference, "kind")
        if kind not in parent_kinds().get(workload.kind, ()) or not shipped_kinds().find(kind, reference):
            continue  # no controller has set this reference: a DaemonSet, for example, creates no Jobs
        try:
            parent = await _read_workload(reference, workload.namespace, view)
        except NoReadAccessError:
            return None, [reference | _UNREAD]
        if parent is not None:
            return parent, [reference]
    return None, []


async def _read_workload(reference: dict[str, Any], namespace: str, view: View) -> Subject | None:
    """Return the workload that a reference names; None if it is gone, or another one has taken its name."""
    manifest = await view.stored(reference["kind"], reference["name"], namespace)
    if not manifest or manifest["metadata"].get("uid") != reference.get("uid"):
        return None
    return Subject(reference["kind"], manifest, "", namespace)
