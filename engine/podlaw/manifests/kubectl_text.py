"""Recognizes what kubectl prints for people, which has too little to evaluate but names its object."""

import re
from collections.abc import Sequence
from typing import Final

from podlaw.engine.syntax.encodings import file_text

_HEAD: Final = 65536
_NAME: Final = r"[a-z0-9][a-z0-9.-]*"
_DESCRIBED: Final = re.compile(
    rf"^([ \t]*)Name:[ \t]+({_NAME})\s*\n\1(?:Namespace:[ \t]+({_NAME})\s*$|Roles:\s)", re.MULTILINE
)
_KINDS: Final = {
    "Roles": "node",
    "Node": "pod",
    "StrategyType": "deployment",
    "Node-Selector": "daemonset",
    "Update Strategy": "statefulset",
    "Schedule": "cronjob",
    "Parallelism": "job",
}
"""A field that only the description of one kind has."""
_EVENTS: Final = re.compile(r"^[ \t]*(NAMESPACE +)?LAST SEEN +TYPE +REASON +OBJECT\b", re.MULTILINE)
_WARNING: Final = re.compile(rf"^[ \t]*(\S+) .*?\bWarning +\w+ +([A-Za-z]+/{_NAME})\s", re.MULTILINE)
_PARTS: Final = {
    "describe": re.compile(r"^[ \t]*(Type +Reason +Age +From +Message\b|Status: +Failed\s+Reason: )", re.MULTILINE),
    "get pods": re.compile(r"^[ \t]*(NAMESPACE +)?NAME +READY +STATUS +RESTARTS\b", re.MULTILINE),
}
"""Output that names no single object."""
_NOT_IN_NAMES: Final = re.compile(r"""[\s:"']""")


def pasted_words_error(words: Sequence[str]) -> str:
    """Return which command to run if the names on a command line are a pasted message; "" for other words."""
    text = " ".join(words)
    if not any(map(_NOT_IN_NAMES.search, words)):
        return ""
    if error := pasted_text_error(text.encode(errors="replace")):
        return f"the argument {error}"
    return (
        "the argument is a message, not a name. `kubectl podlaw why -A` finds and explains such messages in the"
        " cluster, and `kubectl podlaw why pod/NAME -n NAMESPACE` those of one Pod"
    )


def pasted_text_error(data: bytes) -> str:
    """Return which command explains the output of ``kubectl describe`` or ``get``; "" for other data."""
    text = file_text(data[:_HEAD])
    if re.search(r"""^[ \t{-]*["']?(kind|apiVersion)["']?:""", text, re.MULTILINE):
        return ""
    if described := _DESCRIBED.search(text):
        indent, name, namespace = described.groups()
        kind = next((kind for field, kind in _KINDS.items() if f"\n{indent}{field}:" in text), "")
        return _error("describe", f"{kind}/{name}" if kind else "", namespace or "")
    if header := _EVENTS.search(text):
        warnings = _WARNING.findall(text, header.end())
        namespace, about = warnings[-1] if warnings else ("", "")
        namespace = namespace if header[1] and re.fullmatch(_NAME, namespace) else ""
        return _error("get events", about.lower(), namespace)
    return next((_error(command, "", "") for command, pattern in _PARTS.items() if pattern.search(text)), "")


def _error(command: str, about: str, namespace: str) -> str:
    words = " ".join(filter(None, ("kubectl podlaw why", about, namespace and f"-n {namespace}")))
    return f"is the output of `kubectl {command}`, which podlaw cannot evaluate. `{words}` explains it from the cluster"
