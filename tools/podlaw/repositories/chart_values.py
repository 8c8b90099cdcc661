"""Traces a field of a rendered chart to the values file that sets it."""

import re
from collections.abc import Iterator, Sequence
from pathlib import Path
from string import ascii_letters
from typing import Any, Final, NamedTuple

from podlaw.manifests.json_path import Steps, at, items_at
from podlaw.manifests.subjects import Written
from podlaw.repositories.files import Files, documents_in

_REFERENCE: Final = re.compile(r"\.Values((?:\.\w+)+)")
_SAME_KEYS: Final = 3
"""How many of the last keys a value must share with a field if the template does not name it."""


class ValuesFile(NamedTuple):
    """A values file, and the keys under which it has the values of the chart in question."""

    file: Path
    prefix: Steps = ()


class Setting(NamedTuple):
    """A value, with its file and its path there."""

    file: Path
    path: Steps
    value: Any


class ChartValues:
    """The values of a chart or subchart."""

    def __init__(self, files: Files, layers: Sequence[ValuesFile]) -> None:
        """Take its values files; the first one wins."""
        self._files = files
        self._layers = [(file, prefix, at(files.mapping(file), prefix)) for file, prefix in layers]

    def setting(self, template: str | None, rendered: Any, path: Steps, depth: int) -> Setting | None:
        """Return the only value that a field can come from.

        ``template`` creates the value after ``depth`` steps of the path. It is "" for a literal, None if unknown.
        """
        if template == "":
            return None
        references = [tuple(text.split(".")[1:]) for text in _REFERENCE.findall(template or "")]
        while len(path) > depth and at(rendered, path) is None:
            path = path[:-1]
        wanted = at(rendered, path)
        named = {(*reference, *path[start:]) for reference in references for start in range(depth, len(path) + 1)}
        settings = self._equal(named, wanted)
        if not settings and len(path) >= _SAME_KEYS:
            paths = (steps for _, _, values in self._layers for steps in all_paths(values))
            settings = self._equal({steps for steps in paths if steps[-_SAME_KEYS:] == path[-_SAME_KEYS:]}, wanted)
        return settings[0] if len(settings) == 1 else None

    def guesses(self, amount: str, path: Steps) -> Iterator[Written]:
        """Yield the values that are written like an amount, or like its number; those named like its field first."""
        number = amount.rstrip(ascii_letters)
        words = [str(step).lower().removesuffix("s") for step in path[-2:]]
        found = [
            Written(file, (0, *steps), inner, suffix=amount.removeprefix(text))
            for file in dict.fromkeys(file for file, _, _ in self._layers)
            for steps, inner, text in _texts(self._files.mapping(file))
            if text in (amount, number)
        ]
        yield from sorted(found, key=lambda one: -sum(word in str((one.path, one.inner)).lower() for word in words))

    def _equal(self, paths: set[Steps], wanted: Any) -> list[Setting]:
        settings = filter(None, map(self._effective, paths))
        return [setting for setting in settings if wanted in (setting.value, str(setting.value))]

    def _effective(self, path: Steps) -> Setting | None:
        settings = (Setting(file, (*prefix, *path), at(values, path)) for file, prefix, values in self._layers)
        return next((setting for setting in settings if setting.value is not None), None)


def _texts(values: Any) -> Iterator[tuple[Steps, Steps, str]]:
    """Yield each scalar with its path and, if it is in a text that holds YAML, the path in there."""
    for steps in all_paths(values):
        value = at(values, steps)
        if isinstance(value, str) and ":" in value and "\n" in value:
            inside = [document.value for document in documents_in(value.encode(errors="replace"))]
            yield from ((steps, inner, text) for inner, deeper, text in _texts(inside) if inner[1:] and not deeper)
        elif not isinstance(value, dict | list):
            yield steps, (), str(value)


def all_paths(value: Any, path: Steps = ()) -> Iterator[Steps]:
    """Yield the path of a value, and those of all that it contains."""
    yield path
    for step, inner in value.items() if isinstance(value, dict) else enumerate(items_at(value)):
        yield from all_paths(inner, (*path, step))
