"""Expands an OpenShift Template with the default values of its parameters, as ``oc process`` does."""

import re
from collections.abc import Iterator
from typing import Any, Final

from podlaw.manifests.decoder import ManifestError, decode
from podlaw.manifests.json_path import at, changed, text_at
from podlaw.manifests.subjects import ShapeError, objects_at

_AS_TEXT: Final = re.compile(r"\$\{(\w+)\}", re.ASCII)
_AS_JSON: Final = re.compile(r"\$\{\{(\w+)\}\}", re.ASCII)
_NAMESPACE: Final = ("metadata", "namespace")
_LABELS: Final = ("metadata", "labels")
TEMPLATE: Final = "Template"
MAX_INSERTED: Final = 3 * 1024 * 1024


def is_template(value: Any) -> bool:
    """Whether an object is a Template."""
    return text_at(value, "kind") == TEMPLATE and text_at(value, "apiVersion") in ("template.openshift.io/v1", "v1")


class Templates:
    """Expands the Templates of one file. A parameter without a value stays a variable."""

    def __init__(self) -> None:
        """Start counting the inserted characters."""
        self._inserted = 0
        self._values: dict[str, str] = {}

    def objects(self, template: dict[str, Any]) -> Iterator[dict[str, Any]]:
        """Yield the objects of a Template; raise :class:`ShapeError`."""
        parameters = [entry for entry in objects_at(template, "parameters") if entry.get("value") not in (None, "")]
        self._values = {text_at(entry, "name"): str(entry["value"]) for entry in parameters}
        labels = self._substituted(template.get("labels"))
        for written in objects_at(template, "objects"):
            value = self._substituted(written)
            if isinstance(value.get("metadata"), dict):
                if not _AS_TEXT.search(text_at(written, *_NAMESPACE)):  # OpenShift drops a fixed namespace
                    value = changed(value, _NAMESPACE, None)
                if isinstance(labels, dict) and isinstance(own := at(value, _LABELS) or {}, dict):
                    self._count(len(labels))
                    value = changed(value, _LABELS, own | labels)
            yield value

    def _substituted(self, value: Any) -> Any:
        if isinstance(value, dict):
            return {_AS_TEXT.sub(self._value, key): self._substituted(inner) for key, inner in value.items()}
        if isinstance(value, list):
            return list(map(self._substituted, value))
        if not isinstance(value, str):
            return value
        match = _AS_JSON.fullmatch(value)
        if match is None or match[1] not in self._values:
            return _AS_TEXT.sub(self._value, value)
        text = self._value(match)
        try:
            return decode(f'{{"value": {text}}}'.encode())["value"]
        except ManifestError:
            return text

    def _value(self, parameter: re.Match[str]) -> str:
        text = self._values.get(parameter[1], parameter[0])
        self._count(len(text))
        return text

    def _count(self, characters: int) -> None:
        self._inserted += characters
        if self._inserted > MAX_INSERTED:
            raise ShapeError(f"its parameters insert more than {MAX_INSERTED} characters")
