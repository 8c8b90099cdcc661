"""Tells a kubelet's summary and its configuration from each other, and from everything else."""

from typing import Any, Final

from podlaw.manifests.json_path import at, text_at

SUMMARY: Final = "Summary"
"""The kind that podlaw gives the output of a kubelet's /stats/summary, which has none."""
CONFIGURATION: Final = "KubeletConfiguration"

_WRAPPED: Final = "kubeletconfig"
"""The key that contains the configuration in the kubelet's output at /configz."""


def kubelet_kind(value: Any) -> str:
    """Return the kind of a document; "" if it has none, and is neither of the two."""
    if not isinstance(value, dict) or "kind" in value or "apiVersion" in value:
        return text_at(value, "kind")
    if text_at(value, "node", "nodeName") or at(value, ("pods", 0, "podRef")) is not None:
        return SUMMARY
    return CONFIGURATION if isinstance(value.get(_WRAPPED), dict) else ""


def configuration(value: dict[str, Any]) -> Any:
    """Return the settings of a kubelet, from its configuration file or the output of /configz."""
    return value[_WRAPPED] if isinstance(value.get(_WRAPPED), dict) else value
