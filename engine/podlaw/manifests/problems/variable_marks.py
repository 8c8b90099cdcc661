"""Marks the texts of a manifest that have variables, so that house rules do not take them for values.

``variables.py`` deals with the few fields that Kubernetes' rules read, in which no valid value looks like a variable.
A house rule can read any text, and many have real values such as ``/__heartbeat__``, ``$host`` or ``{{ .Data }}``. So
here only ``${NAME}`` is a variable. ``$${NAME}``, which Flux leaves alone, is a value.
"""

import re
from collections.abc import Mapping
from typing import Any, Final

from podlaw.engine.values.variable_texts import VariableText
from podlaw.manifests.json_path import Steps, path_text
from podlaw.manifests.objects.name_label import with_name_label
from podlaw.manifests.objects.stored_pods import is_exported_pod
from podlaw.manifests.problems.variables import ANY_VARIABLE

SIGN_OF_VARIABLE: Final = b"${"
"""Most objects lack this, which is quicker to find out than that no text has a variable."""
_VARIABLE: Final = re.compile(r"(?<!\$)\$\{[^{}]+\}")
_INPUTS_OF_MANIFEST: Final = frozenset({"pod", "persistentVolumeClaim", "owner"})
"""These come from the manifest even if they have a UID, which an update takes from the object in the cluster."""
_PREVIOUS: Final = "stored"
"""In an element of the input ``objects`` that is an update, this key has the object in the cluster."""


def mark_variables(inputs: Mapping[str, Any], written_names: Mapping[str, str]) -> dict[str, Any] | None:
    """Return the inputs of the rules with a ``VariableText`` for each text that has variables; None if none has.

    ``written_names`` are the names that ``known_part`` has replaced, by their paths in the inputs.
    """
    marker = _Marker(written_names)
    marked = {name: marker.mark_input(value, (name,)) for name, value in inputs.items()}
    if not marker.has_marked:
        return None
    if "namespace" in marked:  # its label repeats the name, which may now be marked
        marked["namespace"] = with_name_label(marked["namespace"])
    return marked


class _Marker:
    """Copies JSON values, and notes whether it has met a variable."""

    def __init__(self, written_names: Mapping[str, str]) -> None:
        self._written_names = written_names
        self.has_marked = False

    def mark_input(self, value: Any, path: Steps) -> Any:
        """Return an input with its texts marked. An object from a cluster has no variables."""
        if isinstance(value, list):
            return [self.mark_input(item, (*path, index)) for index, item in enumerate(value)]
        if path[0] in _INPUTS_OF_MANIFEST or not isinstance(value, dict) or not is_exported_pod(value):
            return self._mark(value, path)
        if previous := value.get(_PREVIOUS):
            return self._mark(value | {_PREVIOUS: None}, path) | {_PREVIOUS: previous}
        return value

    def _mark(self, value: Any, path: Steps) -> Any:
        if _is_for_program(value, path):
            return value
        if isinstance(value, str):
            if self._written_names and (name := self._written_names.get(path_text(path))):
                return self._mark_text(value, name, path, ANY_VARIABLE)
            return self._mark_text(value, value, path, _VARIABLE)
        if isinstance(value, list):
            return [self._mark(item, (*path, index)) for index, item in enumerate(value)]
        if not isinstance(value, dict):
            return value
        return {
            self._mark_text(key, key, path, _VARIABLE): self._mark(inner, (*path, key)) for key, inner in value.items()
        }

    def _mark_text(self, text: str, written: str, path: Steps, pattern: re.Pattern[str]) -> str:
        variable = pattern.search(written)
        if variable is None:
            return text
        self.has_marked = True
        marked = VariableText(text)
        marked.at = path_text(path)
        marked.written = written
        marked.variable = variable[0]
        marked.known_parts = _list_known_parts(written, pattern)
        return marked


def _is_for_program(value: Any, path: Steps) -> bool:
    """Whether ``${HOME}`` in a field is meant for a shell or another program in the container."""
    match path:
        case (*_, "command" | "args"):
            return isinstance(value, list)
        case (*_, "env", int(), "value"):
            return True
    return False


def _list_known_parts(text: str, pattern: re.Pattern[str]) -> tuple[str, ...]:
    parts = pattern.split(text)
    for number, part in enumerate(parts):
        if "${" in part:  # as in `${A:=${B}}`, where the pattern finds only the inner one
            return *parts[:number], part.partition("${")[0], ""
    return tuple(parts)
