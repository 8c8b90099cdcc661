"""What Argo CD or Flux does with an object before applying it: it sets the namespace, or leaves the object out."""

from enum import Enum, auto
from typing import Any, Final, NamedTuple

from podlaw.manifests.json_path import changed, text_at

OWN_NOTES: Final = "podlaw"
"""The field of an object in which podlaw tells the rules what the manifest does not show."""

_ARGO_HOOK: Final = "argocd.argoproj.io/hook"
_HELM_HOOK: Final = "helm.sh/hook"
_ARGO_PHASES: Final = frozenset({"PreSync", "Sync", "PostSync", "SyncFail", "PreDelete", "PostDelete"})
_HELM_DELETIONS: Final = frozenset({"pre-delete", "post-delete"})
_HELM_TESTS: Final = frozenset({"test", "test-success"})
_IGNORED_BY_ARGO: Final = _HELM_TESTS | {"test-failure", "pre-rollback", "post-rollback"}


class Omission(Enum):
    """Which objects a deployer never applies."""

    NOTHING = auto()
    HELM_TESTS = auto()
    """Flux runs the tests of a chart only with ``test.enable``."""
    ARGO_HOOKS = auto()
    """Argo CD ignores ``Skip`` hooks, and the Helm hooks for which it has no phase (``ignore.Ignore``)."""
    ARGO_HOOKS_AND_TESTS = auto()
    """With ``helm.skipTests``, Helm also drops the tests that have a further phase."""
    EVERYTHING = auto()
    """The ``selector`` of an ApplicationSet filters the Application out."""

    def covers(self, manifest: Any) -> bool:
        """Whether an object is left out."""
        if self in (Omission.NOTHING, Omission.EVERYTHING):
            return self is Omission.EVERYTHING

        helm_hooks = _read_hooks(manifest, _HELM_HOOK)
        if self is Omission.HELM_TESTS:
            return bool(helm_hooks) and helm_hooks <= _HELM_TESTS
        if self is Omission.ARGO_HOOKS_AND_TESTS and helm_hooks & _HELM_TESTS:
            return True

        argo_hooks = _read_hooks(manifest, _ARGO_HOOK)
        if argo_hooks & _ARGO_PHASES or helm_hooks & _HELM_DELETIONS:
            return False
        return "Skip" in argo_hooks or (bool(helm_hooks) and helm_hooks <= _IGNORED_BY_ARGO)


_OF_FLUX: Final = frozenset({Omission.NOTHING, Omission.HELM_TESTS})


def is_helm_hook(manifest: Any) -> bool:
    """Whether an object asks Helm to create it in a phase of its own."""
    return bool(_read_hooks(manifest, _HELM_HOOK))


def _read_hooks(manifest: Any, annotation: str) -> set[str]:
    names = text_at(manifest, "metadata", "annotations", annotation).split(",")
    return {name.strip() for name in names} - {""}


class Delivery(NamedTuple):
    """How the objects of a file or rendering get into one namespace. The default changes nothing."""

    namespace: str = ""
    overrides: bool = False
    """Whether the namespace also replaces one that an object names, as with Flux. Argo CD only fills it in."""
    omissions: frozenset[Omission] = frozenset()
    """What each of the deployers leaves out."""
    clusters: frozenset[str] = frozenset()
    """Where this copy of a file goes, if the file has several deliveries."""
    is_guess: bool = False
    """Whether nothing proves that these very objects arrive in the namespace."""

    def omits(self, manifest: Any) -> bool:
        """Whether there are deployers, and none of them applies an object."""
        return bool(self.omissions) and all(omission.covers(manifest) for omission in self.omissions)

    def ignores_hook(self, manifest: Any) -> bool:
        """Whether an object is a hook of Argo CD, but Flux applies it like any other object."""
        return bool(self.omissions & _OF_FLUX and _read_hooks(manifest, _ARGO_HOOK))

    def note_deployer(self, manifest: Any) -> Any:
        """Return an object with a note for the rules about namespaces, if its annotations suggest another deployer."""
        return {**manifest, OWN_NOTES: {"deployer": "Flux"}} if self.ignores_hook(manifest) else manifest

    def move(self, manifest: Any, kind: str) -> Any:
        """Return an object in the namespace that it is deployed to."""
        if not self.namespace or not isinstance(manifest.get("metadata"), dict):
            return manifest
        if kind == "Namespace" and self.overrides:  # Flux uses Kustomize, which renames a Namespace
            return changed(manifest, ("metadata", "name"), self.namespace)
        if self.overrides or not manifest["metadata"].get("namespace"):
            return changed(manifest, ("metadata", "namespace"), self.namespace)
        return manifest


AS_READ: Final = Delivery()
"""It neither moves nor omits an object, so that nothing has to be read again."""
