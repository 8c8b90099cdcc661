"""Changes amounts in the text of a manifest, and leaves everything else in it as it is."""

import json
import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Final, NamedTuple

from podlaw.engine.syntax.yaml_reader import Limits
from podlaw.manifests.decoder import REQUEST, ManifestError, decode_all, text_of
from podlaw.manifests.json_path import at, changed
from podlaw.manifests.positions import FieldPath, Found, Position, locate

Changes = Mapping[FieldPath, str]
"""New texts by the path of their fields; "" removes a field."""

_SCALAR: Final = re.compile(r"""(?P<quote>["'])[^"']*(?P=quote)|[^\s,\[\]{}"'&*!|>#]+""")
_BEHIND: Final = re.compile(r"[ \t]*,\s*")
_BEFORE: Final = re.compile(r"(,\s*)?\Z")
_PROPERTIES: Final = re.compile(r"(?:[&!]\S*(?:\s+#.*)*\s+)*")
"""An anchor and a tag, with the blanks and comments up to the content."""
_NULL: Final = re.compile(r"(?:null|Null|NULL|~)(?=[\s,}]|$)")
_ONE_LINE: Final = re.compile(r"[^\n:]+: +[^\s#&!|>].*\n")
_NEXT_INDENT: Final = re.compile(r"(?:[ \t]*(?:#.*)?\r?\n)*( *)")
_OWN_LINE: Final = re.compile(r"[ \t]*\r?\n([ \t]*)(?=[^\s}])")
_JSON: Final = re.compile(r'\s*[{\[][\s{\[]*"')
_REST: Final = re.compile(r"[ \t]*(#.*)?(\r?\n|$)")


class Edit(NamedTuple):
    """The replacement of ``length`` characters, which begin at a line and column, by a text."""

    line: int
    column: int
    length: int
    text: str


def edits(data: bytes, changes: Sequence[Changes], limits: Limits = REQUEST) -> list[tuple[Edit, ...]]:
    """Return the edits for each group of changes; none for all if together they would do anything else.

    That is so if a value comes from an alias that other fields use, for example.

    :raises ManifestError: if the data cannot be read.
    """
    text = text_of(data, limits)
    places = locate(data, {path for group in changes for path in group}, limits)
    editor = _Editor(text, places)
    found = [editor.edits(group) for group in changes]
    together = {path: new for group in changes for path, new in group.items()}
    edited = applied(text, {edit for group in found for edit in group})
    return found if _does(data, edited.encode(), together, limits) else [() for _ in changes]


def applied(text: str, found: Iterable[Edit]) -> str:
    """Return a text with edits made."""
    starts = _line_starts(text)
    for edit in sorted(found, reverse=True):
        index = starts[edit.line - 1] + edit.column - 1
        text = text[:index] + edit.text + text[index + edit.length :]
    return text


def _line_starts(text: str) -> list[int]:
    return [0, *(found.end() for found in re.finditer("\n", text))]


def _does(before: bytes, after: bytes, changes: Changes, limits: Limits) -> bool:
    """Whether a text has the changes of another one, and no others."""
    try:
        old, new = ([document.value for document in decode_all(data, limits)] for data in (before, after))
    except ManifestError:
        return False
    for path, text in changes.items():
        found = at(new, path)
        if ("" if found is None else str(found)) != text:
            return False
        old = changed(old, path, found)
    return bool(_without_empty(old) == _without_empty(new))


def _without_empty(value: Any) -> Any:
    """Return a value without fields that are null or empty: to Kubernetes, such requests and limits are absent."""
    if isinstance(value, list):
        return [_without_empty(item) for item in value]
    if isinstance(value, dict):
        entries = {key: _without_empty(inner) for key, inner in value.items()}
        return {key: inner for key, inner in entries.items() if inner not in (None, {})}
    return value


class _Editor:
    """Finds the edits of one text."""

    def __init__(self, text: str, places: Mapping[FieldPath, Found]) -> None:
        self._text = text
        self._places = places
        self._starts = _line_starts(text)
        self._is_json = bool(_JSON.match(text))

    def edits(self, changes: Changes) -> tuple[Edit, ...]:
        """Return the edits for the changes of one object."""
        found: list[Edit] = []
        added: dict[FieldPath, dict[str, Any]] = defaultdict(dict)
        for path, new in changes.items():
            place = self._places[path]
            if place.path != path:
                if new:
                    _add(added[place.path], path[len(place.path) :], new)
            elif new:
                found.append(self._replaced(place, new))
            else:
                found.append(self._removed(place))
        return (*found, *(self._added(path, entries) for path, entries in added.items()))

    def _index(self, position: Position) -> int:
        return self._starts[position.line - 1] + position.column - 1

    def _edit(self, begin: int, end: int, text: str) -> Edit:
        line = self._text.count("\n", 0, begin) + 1
        return Edit(line, begin - self._starts[line - 1] + 1, end - begin, text)

    def _begin(self, place: Found) -> int:
        """Return the index of a value, after its anchor and tag."""
        begin = self._index(place.value)
        properties = _PROPERTIES.match(self._text, begin)
        return properties.end() if properties else begin

    def _end(self, place: Found) -> int:
        begin = self._begin(place)
        scalar = _SCALAR.match(self._text, begin)
        return scalar.end() if scalar else begin

    def _replaced(self, place: Found, new: str) -> Edit:
        begin = self._begin(place)
        if self._text.startswith(("'", '"'), begin):
            new = f"{self._text[begin]}{new}{self._text[begin]}"
        elif self._is_json and not new.isdigit():
            new = json.dumps(new)
        return self._edit(begin, self._end(place), f" {new}" if self._is_empty(place) else new)

    def _is_empty(self, place: Found) -> bool:
        """Whether nothing follows the key of a field."""
        begin = self._index(place.value)
        return self._text[begin - 1 : begin] == ":" and _REST.match(self._text, begin) is not None

    def _removed(self, place: Found) -> Edit:
        """Remove an entry with its comma, or its line."""
        begin, end = self._index(place.key), self._end(place)
        line = self._starts[place.key.line - 1]
        rest = _REST.match(self._text, end)
        if rest and not self._text[line:begin].strip() and not self._is_json:
            return self._edit(begin, rest.start(1), "") if rest[1] else self._edit(line, rest.end(), "")
        if comma := _BEHIND.match(self._text, end):
            return self._edit(begin, comma.end(), "")
        before = _BEFORE.search(self._text, max(self._text.rfind(",", 0, begin), 0), begin)
        return self._edit(before.start() if before else begin, end, "")

    def _added(self, path: FieldPath, entries: Mapping[str, Any]) -> Edit:
        """Add entries to the mapping at a path."""
        place = next(one for one in self._places.values() if one.path == path)
        begin = self._begin(place)
        pairs = [f"{self._key(key)}: {self._flow(entry)}" for key, entry in entries.items()]
        flow = ", ".join(pairs)
        if self._text.startswith("{", begin):
            if own_line := _OWN_LINE.match(self._text, begin + 1):
                return self._edit(own_line.end(), own_line.end(), "".join(f"{pair},\n{own_line[1]}" for pair in pairs))
            is_empty = self._text[begin + 1 :].lstrip().startswith("}")
            return self._edit(begin + 1, begin + 1, flow if is_empty else f"{flow}, ")
        if self._is_empty(place):
            return self._edit(begin, begin, f" {{{flow}}}")
        if null := _NULL.match(self._text, begin):
            return self._edit(begin, null.end(), f"{{{flow}}}")
        return self._added_lines(begin, entries)

    def _added_lines(self, begin: int, entries: Mapping[str, Any]) -> Edit:
        """Add lines to a mapping that begins at an index: after its first line, such as the name of a container."""
        indent = begin - self._text.rfind("\n", 0, begin) - 1
        lines = _block(entries, " " * indent)
        first = _ONE_LINE.match(self._text, begin)
        following = first and _NEXT_INDENT.match(self._text, first.end())
        if following and len(following[1]) <= indent:
            return self._edit(following.start(), following.start(), lines)
        return self._edit(begin, begin, f"{lines[indent:]}{' ' * indent}")

    def _key(self, key: str) -> str:
        return json.dumps(key) if self._is_json else key

    def _flow(self, value: Any) -> str:
        if isinstance(value, dict):
            return "{" + ", ".join(f"{self._key(key)}: {self._flow(inner)}" for key, inner in value.items()) + "}"
        return json.dumps(value) if self._is_json else str(value)


def _add(entries: dict[str, Any], path: FieldPath, new: str) -> None:
    """Add a text to nested entries."""
    *parents, last = map(str, path)
    for step in parents:
        entries = entries.setdefault(step, {})
    entries[last] = new


def _block(entries: Mapping[str, Any], indent: str) -> str:
    """Return entries as lines of YAML."""
    lines = []
    for key, value in entries.items():
        is_scalar = not isinstance(value, dict)
        lines.append(f"{indent}{key}: {value}\n" if is_scalar else f"{indent}{key}:\n{_block(value, f'{indent}  ')}")
    return "".join(lines)
