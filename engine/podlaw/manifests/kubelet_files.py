"""Tells a kubelet's summary and its configuration from each other, and from everything else."""

import re
from typing import Any, Final

from podlaw.manifests.json_path import at, text_at

SUMMARY: Final = "Summary"
"""The kind that podlaw gives the output of a kubelet's /stats/summary, which has none."""
CONFIGURATION: Final = "KubeletConfiguration"

_WRAPPED: Final = "kubeletconfig"
"""The key that contains the configuration in the kubelet's output at /configz."""
_SETTING: Final = re.compile(r"eviction|cpu[A-Z]|memory[A-Z]|featureGates|maxPods|\w+Reserved|localStorage|enforceNode")
_TITLES: Final = {SUMMARY: "the output of a kubelet's /stats/summary", CONFIGURATION: "a kubelet's configuration"}


def kubelet_kind(value: Any) -> str:
    """Return the kind of a document; "" if it has none, and is neither of the two."""
    if not isinstance(value, dict) or "kind" in value or "apiVersion" in value:
        return text_at(value, "kind")
    if text_at(value, "node", "nodeName") or at(value, ("pods", 0, "podRef")) is not None:
        return SUMMARY
    return CONFIGURATION if isinstance(value.get(_WRAPPED), dict) else ""


def why_not(value: Any, kind: str, *, is_file: bool = False) -> str:
    """Return why a document is not of one of the two kinds; "" if it may be. A file must show a sign of its kind."""
    if (found := kubelet_kind(value)) not in ("", kind):
        return f"is {_TITLES.get(found, f'of kind {found[:100]}')}, not {_TITLES[kind]}"
    keys = value if isinstance(value, dict) else ()
    has_sign = any(key in ("node", "pods") if kind == SUMMARY else _SETTING.match(key) for key in keys)
    return "" if found or has_sign or not is_file else f"is not {_TITLES[kind]}"


def configuration(value: dict[str, Any]) -> Any:
    """Return the settings of a kubelet, from its configuration file or the output of /configz."""
    return value[_WRAPPED] if isinstance(value.get(_WRAPPED), dict) else value
