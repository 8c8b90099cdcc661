"""Traces a field of a rendered chart to the values file that sets it."""

import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from string import ascii_letters
from typing import Any, Final, NamedTuple

from podlaw.manifests.json_path import Steps, at, children, leaves
from podlaw.manifests.units.subjects import FieldInFile
from podlaw.repositories.inputs.files import Files, documents_in

_REFERENCE: Final = re.compile(r"\.Values((?:\.\w+)+)")
_SAME_KEYS: Final = 3
"""How many of the last keys a value must share with a field if the template does not name it."""


class ValuesFile(NamedTuple):
    """A values file, and the keys under which it has the values of the chart in question."""

    file: Path
    prefix: Steps = ()


class ChartValues:
    """The values of a chart or subchart. Of its values files, the ``layers``, the first one wins."""

    def __init__(self, files: Files, layers: Sequence[ValuesFile]) -> None:
        self._files = files
        self._layers = {layer: at(files.mapping(layer.file), layer.prefix) for layer in layers}

    def setting(self, template: str | None, rendered: Any, path: Steps, depth: int) -> FieldInFile | None:
        """Return the value that sets the field at ``path`` in a rendered object; None unless exactly one can.

        ``template`` is the expression that creates what is at the first ``depth`` steps of the path, such as ``{{
        toYaml .Values.resources }}``. It is "" for a literal, and None if it is unknown.
        """
        if template == "":
            return None
        # A missing field is traced through the nearest one above it.
        while len(path) > depth and at(rendered, path) is None:
            path = path[:-1]
        rendered_value = at(rendered, path)

        settings = self._find_equal(_referenced_paths(template or "", path[depth:]), rendered_value)
        if not settings and len(path) >= _SAME_KEYS:
            paths = (steps for values in self._layers.values() for steps in all_paths(values))
            similar = {steps for steps in paths if steps[-_SAME_KEYS:] == path[-_SAME_KEYS:]}
            settings = self._find_equal(similar, rendered_value)
        return settings[0] if len(settings) == 1 else None

    def guesses(self, amount: str, path: Steps) -> list[FieldInFile]:
        """Return the values that may set the amount at a path, the likeliest first."""
        files = dict.fromkeys(layer.file for layer in self._layers)
        return find_lookalikes({FieldInFile(file, (0,)): self._files.mapping(file) for file in files}, amount, path)

    def _find_equal(self, paths: set[Steps], rendered_value: Any) -> list[FieldInFile]:
        """Return the values at these paths that equal a rendered one, which the template may have quoted."""
        places = []
        for path in paths:
            for layer, values in self._layers.items():
                value = at(values, path)
                if value is None:
                    continue
                if rendered_value in (value, str(value)):
                    places.append(FieldInFile(layer.file, (0, *layer.prefix, *path)))
                break  # it hides the values of later layers
        return places


def find_lookalikes(values_by_place: Mapping[FieldInFile, Any], amount: str, path: Steps) -> list[FieldInFile]:
    """Return the values that may set an amount: for ``512Mi``, those that are ``512Mi`` or ``512``.

    Those whose keys resemble the end of ``path`` come first.
    """
    number = amount.rstrip(ascii_letters)
    places = []
    for outer, values in values_by_place.items():
        for steps, inner, text in _scalars(values):
            if text in (amount, number):
                places.append(FieldInFile(outer.file, (*outer.path, *steps), inner, suffix=amount.removeprefix(text)))

    # Without its plural, `limits.cpu` also resembles `cpuLimit`.
    words = [str(step).lower().removesuffix("s") for step in path[-2:]]

    def resemblance(place: FieldInFile) -> int:
        keys = str((place.path, place.inner)).lower()
        return sum(word in keys for word in words)

    return sorted(places, key=resemblance, reverse=True)


def _referenced_paths(template: str, rest: Steps) -> set[Steps]:
    """Return the values that a template may put at the ``rest`` of a path.

    For ``.Values.size`` and the rest ``limits.cpu``, these are ``size.limits.cpu``, ``size.cpu`` and ``size``.
    """
    references = [text.split(".")[1:] for text in _REFERENCE.findall(template)]
    endings = [rest[start:] for start in range(len(rest) + 1)]
    return {(*reference, *ending) for reference in references for ending in endings}


def _scalars(values: Any) -> Iterator[tuple[Steps, Steps, str]]:
    """Yield the path, the inner path and the text of each scalar. Only YAML inside a string has inner paths."""
    for steps, value in leaves(values):
        if isinstance(value, str) and ":" in value and "\n" in value:
            documents = [document.value for document in documents_in(value.encode(errors="replace"))]
            for inner, deeper, text in _scalars(documents):
                if len(inner) > 1 and not deeper:  # neither a whole document, nor in yet another text
                    yield steps, inner, text
        else:
            yield steps, (), str(value)


def all_paths(value: Any, path: Steps = ()) -> Iterator[Steps]:
    """Yield the path of a value, and those of all that it contains."""
    yield path
    for step, child in children(value):
        yield from all_paths(child, (*path, step))
