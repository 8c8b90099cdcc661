"""Makes ordinary slips in the valid inputs of ``scenes.yaml``: a value of another type, or a wrong indentation."""

import json
from collections import defaultdict
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from podlaw.manifests.json_path import path_text

HERE = Path(__file__).parent
SCENES = yaml.load((HERE / "scenes.yaml").read_text(), yaml.CSafeLoader)["scenes"]
RECORDING = HERE / "undecodable.txt"
"""The slips that a real API server cannot decode; ``tests/cluster/test_slips.py`` compares and renews it."""

BUILT_IN_GROUPS = ("", "apps", "batch", "autoscaling", "scheduling.k8s.io", "node.k8s.io", "storage.k8s.io")


class Slip(NamedTuple):
    """One mistake in one document. It has either the ``value`` that it puts at ``steps``, or the whole ``text``."""

    scene: str
    file: str
    number: int
    place: str
    name: str
    steps: tuple = ()
    value: Any = None
    text: str = ""

    @property
    def location(self):
        return f"{self.scene} {self.file}#{self.number} {self.place}"

    @property
    def valid_document(self):
        return SCENES[self.scene]["files"][self.file][self.number]

    @property
    def is_in_built_in_object(self):
        version = self.valid_document.get("apiVersion")
        return version is not None and version.rpartition("/")[0] in BUILT_IN_GROUPS

    def document(self):
        """Return the document with the mistake; raise ``yaml.YAMLError`` if it is no longer YAML."""
        if self.text:
            return yaml.load(self.text, yaml.CSafeLoader)
        return _put(self.valid_document, self.steps, self.value)

    def file_text(self):
        texts = [_dump(self.file, document) for document in SCENES[self.scene]["files"][self.file]]
        texts[self.number] = self.text or _dump(self.file, self.document())
        return _join(self.file, texts)

    def __str__(self):
        return f"{self.location} {self.name}"


class _Dumper(yaml.CSafeDumper):
    def ignore_aliases(self, _):
        return True


def _dump(file, document):
    if file.endswith((".json", ".jsonl")):
        return json.dumps(document) + "\n"
    return yaml.dump(document, Dumper=_Dumper, sort_keys=False, width=1000)


def _join(file, texts):
    return ("---\n" if file.endswith(".yaml") else "").join(texts)


def _put(holder, steps, value):
    step, *rest = steps
    copy = holder.copy()
    copy[step] = _put(holder[step], rest, value) if rest else value
    return copy


def valid_files(scene):
    """Return the text of each file of a scene."""
    return {
        file: content if isinstance(content, str) else _join(file, [_dump(file, document) for document in content])
        for file, content in SCENES[scene]["files"].items()
    }


def walk(value, steps=()):
    """Yield the steps to everything within a value, each with what is there."""
    if isinstance(value, dict | list):
        for step, child in value.items() if isinstance(value, dict) else enumerate(value):
            yield (*steps, step), child
            yield from walk(child, (*steps, step))


def _wrong_values(value):
    """Return what people write instead of a value, by the name of the slip."""
    if isinstance(value, dict):
        return {"null": None, "list": [value], "text": "word", "empty": {}}
    if isinstance(value, list):
        without_dash = value[0] if value and isinstance(value[0], dict) else {"name": "word"}
        return {"null": None, "text": "word", "empty": [], "no-dash": without_dash}

    values = {"null": None, "list": [value], "mapping": {"name": value}, "empty": ""}
    if not isinstance(value, str):
        return values | {"quoted": json.dumps(value)}
    if value.lower() in ("true", "false"):
        return values | {"unquoted": value.lower() == "true"}
    return values | {"number": 2024}


def _wrong_indentations(text):
    """Yield a text with one line, or one line and its children, two columns further right or left."""
    lines = text.splitlines()
    depths = [len(line) - len(line.lstrip()) for line in lines]
    for start, depth in enumerate(depths):
        block_end = next((number for number in range(start + 1, len(lines)) if depths[number] <= depth), len(lines))
        ends = {"line": start + 1}
        if block_end > start + 1:
            ends["block"] = block_end

        for extent, end in ends.items():
            moved = {"right": ["  " + line for line in lines[start:end]]}
            if depth:
                moved["left"] = [line[2:] for line in lines[start:end]]
            for side, part in moved.items():
                yield f"line{start + 1}", f"{extent}-{side}", "\n".join([*lines[:start], *part, *lines[end:], ""])


def _slips_in(scene, file, number, document):
    for steps, value in walk(document):
        for name, wrong in _wrong_values(value).items():
            if wrong != value:
                yield Slip(scene, file, number, path_text(steps), name, steps, wrong)
    if file.endswith(".yaml"):
        for place, name, text in _wrong_indentations(_dump(file, document)):
            yield Slip(scene, file, number, place, name, text=text)


@cache
def slips_of(scene):
    """Return all slips of a scene."""
    slips = []
    for file in SCENES[scene]["slips"]:
        for number, document in enumerate(SCENES[scene]["files"][file]):
            slips += _slips_in(scene, file, number, document)
    return slips


def recording_of(slips):
    """Return the text of ``RECORDING``: a line for each location, with the names of its slips."""
    names = defaultdict(list)
    for slip in slips:
        names[slip.location].append(slip.name)
    return "".join(f"{location}: {' '.join(names[location])}\n" for location in names)


@cache
def _read_recording():
    lines = (line.rpartition(": ") for line in RECORDING.read_text().splitlines())
    return {location: names.split() for location, _, names in lines}


def is_undecodable(slip):
    """Whether a real API server could not decode the object with this slip."""
    return slip.name in _read_recording().get(slip.location, ())
