"""Finds fields that often hold secrets and that masking keeps, because the policy declares them as facts."""

import textwrap
from collections.abc import Iterator
from typing import Final

from podlaw.cases.masking import Masking
from podlaw.engine import Policy

_ANY: Final = "*"
"""Stands for a key that no policy names: if its value is kept, so are those of all keys."""

_ANNOTATIONS: Final = (
    ("metadata", "annotations", _ANY),
    ("metadata", "annotations", "kubectl.kubernetes.io/last-applied-configuration"),
)
_HANDLERS: Final = ("livenessProbe", "readinessProbe", "startupProbe", "lifecycle.postStart", "lifecycle.preStop")
_OF_CONTAINER: Final = (
    *("env.value", "command", "args"),
    *(f"{handler}.{field}" for handler in _HANDLERS for field in ("exec.command", "httpGet.httpHeaders.value")),
)
_OF_SPEC: Final = (
    *(f"{kind}.{field}" for kind in ("containers", "initContainers", "ephemeralContainers") for field in _OF_CONTAINER),
    *(f"volumes.{field}" for field in (f"csi.volumeAttributes.{_ANY}", f"flexVolume.options.{_ANY}")),
    "volumes.gitRepo.repository",
)
_TEMPLATES: Final = ("spec.template.spec", "spec.jobTemplate.spec.template.spec")

_FIELDS: Final = (
    ("Pod", ("pod", "nodePods"), (*_ANNOTATIONS, *(f"spec.{path}" for path in _OF_SPEC))),
    ("workload", ("owner",), (*_ANNOTATIONS, *(f"{spec}.{path}" for spec in _TEMPLATES for path in _OF_SPEC))),
    ("KubeletConfiguration", ("kubeletConfig",), (f"staticPodURLHeader.{_ANY}",)),
)
"""Kinds of objects, the inputs that contain them, and the paths to look at."""


def secret_fields(policy: Policy) -> Iterator[str]:
    """Yield each such field once, such as ``Pod spec.containers.env.value``."""
    masking = Masking(policy)
    for kind, inputs, paths in _FIELDS:
        split_paths = (tuple(path.split(".") if isinstance(path, str) else path) for path in paths)
        unmasked = [path for path in split_paths if any(masking.can_read(name, path) for name in inputs)]
        for path in unmasked:
            # Do not name a single key if the whole mapping is reported.
            if path[-1] == _ANY or (*path[:-1], _ANY) not in unmasked:
                yield f"{kind} {'.'.join(path).removesuffix(f'.{_ANY}')}"


def secrets_warning(policy: Policy) -> str:
    """Return the warning about such fields for a terminal, "" if there are none."""
    if not (fields := textwrap.indent("\n".join(secret_fields(policy)), "  ")):
        return ""
    return (
        f"warning: the rules can read fields that often hold secrets:\n{fields}\n"
        "Decision logs and cases from audit logs contain these values unmasked.\n"
        "Remove the fields from rules and facts, or protect those files like a Secret."
    )
