"""Tells whether the patches of a Flux Kustomization matter: for the workloads, or for a child that it deploys."""

from collections.abc import Iterable
from typing import Any, Final

from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.subjects import Subject

_WHERE_AND_WHAT: Final = ("path", "sourceRef", "targetNamespace", "kubeConfig", "components")


def changes_deployment(written: Subject, patched: Subject, kinds: Iterable[str]) -> bool:
    """Whether a parent has changed where or what a child deploys. ``kinds`` are those of the evaluated objects."""
    if any(at(written.value, ("spec", key)) != at(patched.value, ("spec", key)) for key in _WHERE_AND_WHAT):
        return True
    return any(_patches_for(written, kind) != _patches_for(patched, kind) for kind in kinds)


def may_patch(deployer: Subject, subject: Subject) -> bool:
    """Whether the patches or components of a Flux Kustomization may change an object."""
    kind, _, _ = subject.object_key
    return bool(at(deployer.value, ("spec", "components")) or _patches_for(deployer, kind))


def _patches_for(deployer: Subject, kind: str) -> list[Any]:
    """Return the patches that may select a kind. The kind of a target can be a regular expression."""
    patches = items_at(deployer.value, "spec", "patches")
    targets = (text_at(patch, "target", "kind") for patch in patches)
    return [patch for patch, target in zip(patches, targets, strict=True) if target == kind or not target.isalnum()]
