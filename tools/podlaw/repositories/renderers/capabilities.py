"""What a chart is told about the cluster: the Kubernetes version that the rules answer for, and its APIs."""

import re
from typing import Final, NamedTuple

from podlaw.engine import Policy
from podlaw.engine.policy import shipped_policy
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.repositories.inputs.settings import Settings

_VERSION: Final = re.compile(r"v?([0-9]{1,4}\.[0-9]{1,4})(\.[0-9]{1,4})?")


class Capabilities(NamedTuple):
    """A version such as ``1.35.0``, the APIs that it serves, and the API versions that workloads no longer have."""

    version: str
    apis: list[str]
    removed: set[str]


def capabilities(settings: Settings) -> Capabilities:
    """Return the capabilities of the version in the settings, else of the default version of the rules."""
    kinds = settings.kinds or shipped_kinds()
    if version := _VERSION.match(settings.kubernetes.strip()):
        minor, patch = version.groups(default=".0")
    else:
        policy = Policy.load(settings.rules) if settings.rules else shipped_policy()
        minor = policy.outline.policy.minors[0]
        patch = ".0"

    removed = {name for kind in kinds.built_in.values() for name in kind.entry.get("removed", ())}
    return Capabilities(minor + patch, kinds.served_apis(minor), removed)
