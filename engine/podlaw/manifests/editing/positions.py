"""Finds the line and column of fields in a manifest, by reading it a second time.

``locate(data, [path])[path].value`` is ``(12, 16)`` for the path ``(0, "spec", "containers", 0, "resources", "limits",
"cpu")`` of the first document, if the value of that field begins at line 12, column 16.
"""

import json
import re
from collections.abc import Iterable, Iterator
from itertools import takewhile
from typing import Any, Final, NamedTuple

from podlaw.engine.syntax.yaml_reader import Limits
from podlaw.engine.values.records import Record
from podlaw.manifests.decoding import decoder

FieldPath = tuple[str | int, ...]
"""The index of a document in the result of ``decode_all``, then keys and indexes; all count from 0."""

_scan_value: Final = json.JSONDecoder(parse_int=str, parse_float=str).raw_decode
_SEPARATOR: Final = re.compile(r"[ \t\r\n]*([,:\]}])[ \t\r\n]*")


class Position(NamedTuple):
    """Line and column, both from 1; columns count characters."""

    line: int
    column: int


class Found(Record, frozen=True):
    """The positions of a field's key and value; an alias or a merge key can take the value from elsewhere.

    ``path`` is the part of the requested path that exists. An item of a list has no key, so ``key`` equals ``value``.
    """

    path: FieldPath
    key: Position
    value: Position


class _Node(NamedTuple):
    """A value in the text, with the indexes of the characters at which its key and the value itself begin.

    For a list or mapping, ``content`` has the child nodes. Those that no requested path needs may be left out.
    """

    key: int
    value: int
    content: Any


def locate(data: bytes, paths: Iterable[FieldPath], limits: Limits = decoder.REQUEST) -> dict[FieldPath, Found]:
    """Return where the field of each path is written, or its nearest ancestor that exists.

    Every call reads the data once, so pass all paths of a file together.

    :raises ManifestError: if the data cannot be read.
    """
    distinct_paths = set(paths)
    with decoder.manifest_errors():
        text = decoder.text_of(data, limits)
        root = _Node(0, 0, _read_documents(text, distinct_paths, limits))

    targets = {path: _follow(root, path) for path in distinct_paths}
    indexes = {index for _, node in targets.values() for index in (node.key, node.value)}
    positions = _convert_indexes(text, indexes)
    return {
        path: Found(path[:length], positions[node.key], positions[node.value])
        for path, (length, node) in targets.items()
    }


def literal_block(data: bytes, path: FieldPath, limits: Limits = decoder.REQUEST) -> tuple[int, str] | None:
    """Return the number of the first line of a text in the style ``|``, and its lines with their indentation.

    None if the value at the path is written in another way.
    """
    place = locate(data, [path], limits)[path]
    header, *following = decoder.text_of(data, limits).split("\n")[place.value.line - 1 :]
    if place.path != path or not header.startswith("|", place.value.column - 1):
        return None

    # The first line that is not blank sets the indentation of the block.
    first = next(filter(str.strip, following), "")
    indent = first.removesuffix(first.lstrip(" "))
    if not indent:
        return None
    lines = takewhile(lambda line: line.startswith(indent) or not line.strip(), following)
    return place.value.line + 1, "".join(f"{line}\n" for line in lines)


def _read_documents(text: str, paths: set[FieldPath], limits: Limits) -> dict[int, _Node]:
    """Return the documents that the paths lead into, by their numbers. A text that is not JSON is read as YAML."""
    steps = {step for path in paths for step in path}
    try:
        return _select_documents(_read_json_documents(text, steps, limits), paths)
    except json.JSONDecodeError:
        documents = _PositionReader(limits, steps).documents(decoder.manifest_events(text))
        not_empty = (node for node, _ in documents if node.content is not None)
        return _select_documents(not_empty, paths)


def _select_documents(documents: Iterable[_Node], paths: set[FieldPath]) -> dict[int, _Node]:
    numbers = {path[0] for path in paths if path}
    return {number: node for number, node in enumerate(documents) if number in numbers}


def _follow(node: _Node, path: FieldPath) -> tuple[int, _Node]:
    """Return how many steps of a path exist, and the node that they lead to."""
    for length, step in enumerate(path):
        match node.content, step:
            case dict() as entries, _ if step in entries:
                node = entries[step]
            case list() as items, int() if 0 <= step < len(items):
                node = items[step]
            case _:
                return length, node
    return len(path), node


def _convert_indexes(text: str, indexes: Iterable[int]) -> dict[int, Position]:
    """Return the positions of characters, in one pass over the text."""
    positions = {}
    line = 1
    line_start = previous = 0
    for index in sorted(indexes):
        line += text.count("\n", previous, index)
        line_start = max(line_start, text.rfind("\n", previous, index) + 1)
        positions[index] = Position(line, index - line_start + 1)
        previous = index
    return positions


class _PositionReader(decoder.JsonReader):
    """Creates nodes with positions; keys, aliases and merge keys work as in :class:`JsonReader`."""

    def __init__(self, limits: Limits, steps: set[str | int]) -> None:
        super().__init__(limits, is_strict=False)
        self._steps = steps

    def scalar(self, event: Any) -> _Node:
        return _Node(event.start_mark.index, event.start_mark.index, super().scalar(event))

    def entry(self, key: Any, value: _Node) -> _Node:
        return _Node(key.start_mark.index, value.value, value.content)

    def collection(self, start: Any, content: Any) -> _Node:
        if isinstance(content, dict):
            content = {name: node for name, node in content.items() if name in self._steps}
        return _Node(start.start_mark.index, start.start_mark.index, content)

    def content(self, value: _Node) -> Any:
        return value.content


def _read_json_documents(text: str, steps: set[str | int], limits: Limits) -> Iterator[_Node]:
    """Yield the JSON objects in a text that contains one after the other; raise json.JSONDecodeError."""
    at = decoder.after_blanks(text, 0)
    if not text.startswith("{", at):
        raise json.JSONDecodeError("not an object", text, at)
    decoder.check_depth(text, limits.depth)
    while at < len(text):
        node, end = _read_json_node(text, at, at, steps)
        yield node
        at = decoder.after_blanks(text, end)


def _read_json_node(text: str, key_index: int, at: int, steps: set[str | int]) -> tuple[_Node, int]:
    """Return the JSON value at index ``at``, and the index after it.

    ``steps`` has all keys and list indexes of the requested paths. Other children are skipped by the C decoder.
    """
    if not text.startswith(("{", "["), at):
        return _Node(key_index, at, None), _scan_value(text, at)[1]

    content: dict[str | int, _Node] = {}
    end = decoder.after_blanks(text, at + 1)
    if text.startswith(("}", "]"), end):
        return _Node(key_index, at, content), end + 1

    separator = ","
    index = 0
    while separator == ",":
        name: str | int = index  # in an object, the key replaces it
        begin = end
        if text[at] == "{":
            if not text.startswith('"', begin):
                raise json.JSONDecodeError("no key", text, begin)
            name, end = _scan_value(text, begin)
            _, end = _read_separator(text, end)

        if name in steps:
            content[name], end = _read_json_node(text, begin, end, steps)
        else:
            _, end = _scan_value(text, end)
        separator, end = _read_separator(text, end)
        index += 1
    return _Node(key_index, at, content), end


def _read_separator(text: str, at: int) -> tuple[str, int]:
    match = _SEPARATOR.match(text, at)
    if match is None:
        raise json.JSONDecodeError("no separator", text, at)
    return match[1], match.end()
