"""Tells a kubelet's summary and its configuration from each other, and from everything else."""

import re
from collections.abc import Iterator
from typing import Any, Final

from podlaw.manifests.json_path import Steps, at, children, fields_at, path_text, text_at

SUMMARY: Final = "Summary"
"""The kind that podlaw gives the output of a kubelet's /stats/summary, which has none."""
CONFIGURATION: Final = "KubeletConfiguration"

_CONFIGZ_KEY: Final = "kubeletconfig"
"""The key that contains the configuration in the kubelet's output at /configz."""
_SETTING: Final = re.compile(r"eviction|cpu[A-Z]|memory[A-Z]|featureGates|maxPods|\w+Reserved|localStorage|enforceNode")
_THRESHOLDS: Final = re.compile(r"eviction[-_]?(hard|soft)(?![-\w])", re.IGNORECASE)
"""The name of eviction thresholds in a flag of the kubelet, or in the settings of a tool that installs it."""
_TITLES: Final = {SUMMARY: "the output of a kubelet's /stats/summary", CONFIGURATION: "a kubelet's configuration"}


def kubelet_kind(value: Any) -> str:
    """Return the ``kind`` of a document. Without one, recognize the output of /stats/summary or /configz; else ""."""
    if not isinstance(value, dict) or "kind" in value or "apiVersion" in value:
        return text_at(value, "kind")
    if text_at(value, "node", "nodeName") or at(value, ("pods", 0, "podRef")) is not None:
        return SUMMARY
    return CONFIGURATION if isinstance(value.get(_CONFIGZ_KEY), dict) else ""


def why_not(value: Any, kind: str, *, is_file: bool = False) -> str:
    """Return why a document cannot be used as a :data:`SUMMARY` or :data:`CONFIGURATION`; "" if it can.

    A document of no recognizable kind is accepted. From a file, it must at least have a typical key.
    """
    actual_kind = kubelet_kind(value)
    if actual_kind not in ("", kind):
        title = _TITLES.get(actual_kind, f"of kind {actual_kind[:100]}")
        mismatch = f"is {title}, not {_TITLES[kind]}"
        hint = unread_thresholds(value) if kind == CONFIGURATION else ""
        return f"{mismatch}. It {hint}" if hint else mismatch
    if _has_typical_key(value, kind) or actual_kind or not is_file:
        return ""

    if kind == CONFIGURATION and (reason := unread_thresholds(value)):
        return reason
    return f"is not {_TITLES[kind]}"


def _has_typical_key(value: Any, kind: str) -> bool:
    if not isinstance(value, dict):
        return False
    if kind == SUMMARY:
        return "node" in value or "pods" in value
    return any(_SETTING.match(key) for key in value)


def needs_thresholds(summary: Any) -> bool:
    """Whether a summary has figures of the node itself. Those of Pods alone are compared with no threshold."""
    return any(item and isinstance(item, dict | list) for item in fields_at(summary, "node").values())


def configuration(value: dict[str, Any]) -> Any:
    """Return the settings of a kubelet, from its configuration file or the output of /configz."""
    in_force = value.get(_CONFIGZ_KEY)
    if not isinstance(in_force, dict):
        return value
    # /configz already has the kubelet's defaults, and omits an empty map. In a file, a missing map gets the defaults.
    return in_force | {"evictionHard": in_force.get("evictionHard") or {}}


def unread_thresholds(value: Any) -> str:
    """Return where a configuration has eviction thresholds in another form than the kubelet's; "" if it has none."""
    place = _locate_thresholds(value)
    if not place:
        return ""

    return (
        f"has thresholds in {place[:100]}, which podlaw does not read: use the output of the kubelet's "
        "/configz, or write evictionHard or evictionSoft at the top level, with a map like {memory.available: 400Mi}"
    )


def _locate_thresholds(value: Any) -> str:
    if not isinstance(value, dict):  # a command line, or a list of arguments
        return "flags" if list(_find_thresholds(value, ())) else ""

    settings = configuration(value)
    others = {key: inner for key, inner in settings.items() if key not in ("evictionHard", "evictionSoft", "metadata")}
    bare_signals = [(key,) for key in others if str(key).endswith(".available")]
    paths = [*bare_signals, *_find_thresholds(others, ())]
    return path_text(paths[0]) if paths else ""


def _find_thresholds(value: Any, path: Steps) -> Iterator[Steps]:
    """Yield the paths of the fields whose key or text names thresholds."""
    key = path[-1] if path else ""
    if value and (_names_thresholds(key) or _names_thresholds(value)):
        yield path
    else:
        for step, child in children(value):
            yield from _find_thresholds(child, (*path, step))


def _names_thresholds(value: Any) -> bool:
    return isinstance(value, str) and _THRESHOLDS.search(value) is not None
