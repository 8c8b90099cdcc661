"""Recognizes what kubectl prints for people, which has too little to evaluate but names its object."""

import re
from typing import Final

from podlaw.engine.syntax.encodings import file_text

_HEAD: Final = 65536
_NAME: Final = r"[a-z0-9][a-z0-9.-]*"
_DESCRIBED: Final = re.compile(rf"^Name: +({_NAME})\s*\n(?:Namespace: +({_NAME})\s*$|Roles: )", re.MULTILINE)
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
_EVENTS: Final = re.compile(r"^(NAMESPACE +)?LAST SEEN +TYPE +REASON +OBJECT\b", re.MULTILINE)
_WARNING: Final = re.compile(rf"^(\S+) .*?\bWarning +\w+ +([A-Za-z]+/{_NAME})\s", re.MULTILINE)


def pasted_text_error(data: bytes) -> str:
    """Return which command explains the output of ``kubectl describe`` or ``get events``; "" for other data."""
    text = file_text(data[:_HEAD])
    if re.search(r"^(kind|apiVersion):", text, re.MULTILINE):
        return ""
    if described := _DESCRIBED.search(text):
        name, namespace = described.groups()
        kind = next((kind for field, kind in _KINDS.items() if f"\n{field}:" in text), "")
        return _error("describe", f"{kind}/{name}" if kind else "", namespace or "")
    if header := _EVENTS.search(text):
        warnings = _WARNING.findall(text, header.end())
        namespace, about = warnings[-1] if warnings else ("", "")
        namespace = namespace if header[1] and re.fullmatch(_NAME, namespace) else ""
        return _error("get events", about.lower(), namespace)
    return ""


def _error(command: str, about: str, namespace: str) -> str:
    words = " ".join(filter(None, ("kubectl podlaw why", about, namespace and f"-n {namespace}")))
    return f"is the output of `kubectl {command}`, which podlaw cannot evaluate. `{words}` explains it from the cluster"
