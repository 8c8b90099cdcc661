"""Expands an OpenShift Template with the default values of its parameters, as ``oc process`` does."""

import re
from collections.abc import Iterator
from typing import Any, Final

from podlaw.manifests.decoding.decoder import ManifestError, decode
from podlaw.manifests.json_path import ShapeError, at, changed, map_texts, objects_at, text_at

_AS_TEXT: Final = re.compile(r"\$\{(\w+)\}", re.ASCII)
_AS_JSON: Final = re.compile(r"\$\{\{(\w+)\}\}", re.ASCII)
_NAMESPACE: Final = ("metadata", "namespace")
_LABELS: Final = ("metadata", "labels")
TEMPLATE: Final = "Template"
MAX_INSERTED: Final = 3 * 1024 * 1024
"""How many characters parameters may add to a file, so that a small one cannot fill the memory."""


def is_template(value: Any) -> bool:
    """Whether an object is a Template."""
    return text_at(value, "kind") == TEMPLATE and text_at(value, "apiVersion") in ("template.openshift.io/v1", "v1")


class Templates:
    """Expands the Templates of one file. A parameter without a value stays a variable."""

    def __init__(self) -> None:
        self._inserted = 0
        self._parameters: dict[str, str] = {}

    def objects(self, template: dict[str, Any]) -> Iterator[dict[str, Any]]:
        """Yield the objects of a Template; raise :class:`ShapeError`."""
        parameters = [entry for entry in objects_at(template, "parameters") if entry.get("value") not in (None, "")]
        self._parameters = {text_at(entry, "name"): str(entry["value"]) for entry in parameters}
        labels = self._substitute(template.get("labels"))

        for written in objects_at(template, "objects"):
            value = self._substitute(written)
            if isinstance(value.get("metadata"), dict):
                if not _AS_TEXT.search(text_at(written, *_NAMESPACE)):  # OpenShift drops a fixed namespace
                    value = changed(value, _NAMESPACE, None)
                value = self._add_labels(value, labels)
            yield value

    def _add_labels(self, value: Any, template_labels: Any) -> Any:
        object_labels = at(value, _LABELS) or {}
        if not isinstance(template_labels, dict) or not isinstance(object_labels, dict):
            return value
        self._count_inserted(len(template_labels))
        return changed(value, _LABELS, object_labels | template_labels)

    def _substitute(self, value: Any) -> Any:
        return map_texts(value, self._substitute_text, change_key=lambda key: _AS_TEXT.sub(self._look_up, key))

    def _substitute_text(self, value: str) -> Any:
        """Replace ``${NAME}`` by text. A value that is only ``${{NAME}}`` becomes JSON, such as a number."""
        match = _AS_JSON.fullmatch(value)
        if match is None or match[1] not in self._parameters:
            return _AS_TEXT.sub(self._look_up, value)

        text = self._look_up(match)
        try:
            return decode(f'{{"value": {text}}}'.encode())["value"]
        except ManifestError:
            return text

    def _look_up(self, parameter: re.Match[str]) -> str:
        text = self._parameters.get(parameter[1], parameter[0])
        self._count_inserted(len(text))
        return text

    def _count_inserted(self, characters: int) -> None:
        self._inserted += characters
        if self._inserted > MAX_INSERTED:
            raise ShapeError(f"its parameters insert more than {MAX_INSERTED} characters")
