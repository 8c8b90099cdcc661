"""Tells a kubelet's summary and its configuration from each other, and from everything else."""

import re
from collections.abc import Iterator
from typing import Any, Final

from podlaw.manifests.json_path import Steps, at, path_text, text_at

SUMMARY: Final = "Summary"
"""The kind that podlaw gives the output of a kubelet's /stats/summary, which has none."""
CONFIGURATION: Final = "KubeletConfiguration"

_WRAPPED: Final = "kubeletconfig"
"""The key that contains the configuration in the kubelet's output at /configz."""
_SETTING: Final = re.compile(r"eviction|cpu[A-Z]|memory[A-Z]|featureGates|maxPods|\w+Reserved|localStorage|enforceNode")
_THRESHOLDS: Final = re.compile(r"eviction[-_]?(hard|soft)(?![-\w])", re.IGNORECASE)
"""Their name in a flag of the kubelet, or in the settings of a tool that installs it."""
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
    if found or has_sign or not is_file:
        return ""
    return (kind == CONFIGURATION and unread_thresholds(value)) or f"is not {_TITLES[kind]}"


def needs_thresholds(summary: Any) -> bool:
    """Whether a summary has figures of the node itself. Those of Pods alone are compared with no threshold."""
    measured = at(summary, ("node",))
    return isinstance(measured, dict) and any(part and isinstance(part, dict | list) for part in measured.values())


def configuration(value: dict[str, Any]) -> Any:
    """Return the settings of a kubelet, from its configuration file or the output of /configz."""
    return value[_WRAPPED] if isinstance(value.get(_WRAPPED), dict) else value


def unread_thresholds(value: Any) -> str:
    """Return where a configuration has eviction thresholds in another form than the kubelet's; "" if it has none."""
    settings = configuration(value) if isinstance(value, dict) else {}
    others = {key: inner for key, inner in settings.items() if key not in ("evictionHard", "evictionSoft", "metadata")}
    bare_signals = [(key,) for key in others if str(key).endswith(".available")]
    if not (paths := [*bare_signals, *_threshold_paths(others, ())]):
        return ""
    return (
        f"has thresholds in {path_text(paths[0])[:100]}, which podlaw does not read: use the output of the kubelet's "
        "/configz, or write evictionHard or evictionSoft at the top level, with a map like {memory.available: 400Mi}"
    )


def _threshold_paths(value: Any, path: Steps) -> Iterator[Steps]:
    if value and any(isinstance(text, str) and _THRESHOLDS.search(text) for text in (*path[-1:], value)):
        yield path
    elif isinstance(value, dict | list):
        for step, inner in value.items() if isinstance(value, dict) else enumerate(value):
            yield from _threshold_paths(inner, (*path, step))
