"""Changes amounts in the text of a manifest, and leaves everything else in it as it is."""

import json
import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Final, NamedTuple

from podlaw.engine.syntax.yaml_reader import Limits
from podlaw.manifests.decoding.decoder import REQUEST, ManifestError, decode_all, text_of
from podlaw.manifests.editing.positions import FieldPath, Found, Position, locate
from podlaw.manifests.json_path import at, changed, set_nested

Changes = Mapping[FieldPath, str]
"""New texts by the path of their fields; "" removes a field."""

_SCALAR: Final = re.compile(r"""(?P<quote>["'])[^"']*(?P=quote)|[^\s,\[\]{}"'&*!|>#]+""")
_COMMA_AFTER: Final = re.compile(r"[ \t]*,\s*")
_COMMA_BEFORE: Final = re.compile(r"(,\s*)?\Z")
_PROPERTIES: Final = re.compile(r"(?:[&!]\S*(?:\s+#.*)*\s+)*")
"""An anchor and a tag, with the blanks and comments up to the content."""
_NULL: Final = re.compile(r"(?:null|Null|NULL|~)(?=[\s,}]|$)")
_ONE_LINE_ENTRY: Final = re.compile(r"[^\n:]+: +[^\s#&!|>].*\n")
_NEXT_INDENT: Final = re.compile(r"(?:[ \t]*(?:#.*)?\r?\n)*( *)")
"""Skips blank lines and comments; the group is the indentation of the line after them."""
_ENTRY_ON_NEXT_LINE: Final = re.compile(r"[ \t]*\r?\n([ \t]*)(?=[^\s}])")
_JSON: Final = re.compile(r'\s*[{\[][\s{\[]*"')
_REST_OF_LINE: Final = re.compile(r"[ \t]*(?P<comment>#.*)?(\r?\n|$)")


class Edit(NamedTuple):
    """The replacement of ``length`` characters, which begin at a line and column, by a text."""

    line: int
    column: int
    length: int
    text: str


def edits(data: bytes, changes: Sequence[Changes], limits: Limits = REQUEST) -> list[tuple[Edit, ...]]:
    """Return the edits for each group of changes; a group has the changes of one object.

    If together they would change anything else, such as a value that other fields share through an alias, no group
    gets any.

    :raises ManifestError: if the data cannot be read.
    """
    text = text_of(data, limits)
    all_changes = {path: new for group in changes for path, new in group.items()}
    editor = _Editor(text, locate(data, all_changes.keys(), limits))
    edits_by_group = [editor.edits(group) for group in changes]

    edited = applied(text, {edit for group in edits_by_group for edit in group})
    if _differs_only_by(data, edited.encode(), all_changes, limits):
        return edits_by_group
    return [() for _ in changes]


def applied(text: str, found: Iterable[Edit]) -> str:
    """Return a text with edits made."""
    starts = _line_starts(text)
    for edit in sorted(found, reverse=True):
        index = starts[edit.line - 1] + edit.column - 1
        text = text[:index] + edit.text + text[index + edit.length :]
    return text


def _line_starts(text: str) -> list[int]:
    return [0, *(newline.end() for newline in re.finditer("\n", text))]


def _differs_only_by(before: bytes, after: bytes, changes: Changes, limits: Limits) -> bool:
    """Whether an edited file has these changes, and no others."""
    try:
        expected = [document.value for document in decode_all(before, limits)]
        actual = [document.value for document in decode_all(after, limits)]
    except ManifestError:
        return False

    for path, new_text in changes.items():
        value = at(actual, path)
        text = "" if value is None else str(value)
        if text != new_text:
            return False
        expected = changed(expected, path, value)
    return expected == actual or bool(_without_empty(expected) == _without_empty(actual))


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
        result: list[Edit] = []
        additions: dict[Found, dict[str, Any]] = defaultdict(dict)  # by their nearest ancestor that exists
        for path, new in changes.items():
            place = self._places[path]
            exists = place.path == path
            if exists and new:
                result.append(self._replace_value(place, new))
            elif exists:
                result.append(self._remove_entry(place))
            elif new:
                set_nested(additions[place], map(str, path[len(place.path) :]), new)

        for place, entries in additions.items():
            result.append(self._add_entries(place, entries))
        return tuple(dict.fromkeys(result))  # through aliases, several fields lead to one place

    def _index(self, position: Position) -> int:
        return self._starts[position.line - 1] + position.column - 1

    def _make_edit(self, begin: int, end: int, text: str) -> Edit:
        line = self._text.count("\n", 0, begin) + 1
        return Edit(line, begin - self._starts[line - 1] + 1, end - begin, text)

    def _value_begin(self, place: Found) -> int:
        """Return the index of a value, after its anchor and tag."""
        begin = self._index(place.value)
        properties = _PROPERTIES.match(self._text, begin)
        return properties.end() if properties else begin

    def _value_end(self, place: Found) -> int:
        begin = self._value_begin(place)
        scalar = _SCALAR.match(self._text, begin)
        return scalar.end() if scalar else begin

    def _replace_value(self, place: Found, new: str) -> Edit:
        begin = self._value_begin(place)
        if self._text.startswith(("'", '"'), begin):
            new = f"{self._text[begin]}{new}{self._text[begin]}"
        elif self._is_json and not new.isdigit():
            new = json.dumps(new)
        return self._make_edit(begin, self._value_end(place), f" {new}" if self._is_empty(place) else new)

    def _is_empty(self, place: Found) -> bool:
        """Whether nothing follows the key of a field."""
        begin = self._index(place.value)
        return self._text[begin - 1 : begin] == ":" and _REST_OF_LINE.match(self._text, begin) is not None

    def _remove_entry(self, place: Found) -> Edit:
        """Remove an entry with its comma, or its line."""
        begin = self._index(place.key)
        end = self._value_end(place)

        line_start = self._starts[place.key.line - 1]
        is_first_in_line = not self._text[line_start:begin].strip()
        rest = _REST_OF_LINE.match(self._text, end)
        if is_first_in_line and rest and not self._is_json:
            if rest["comment"]:
                return self._make_edit(begin, rest.start("comment"), "")
            return self._make_edit(line_start, rest.end(), "")

        # Within braces, an entry takes the comma after it along; the last entry takes the one before it.
        if comma := _COMMA_AFTER.match(self._text, end):
            return self._make_edit(begin, comma.end(), "")
        last_comma = max(self._text.rfind(",", 0, begin), 0)
        if comma := _COMMA_BEFORE.search(self._text, last_comma, begin):
            begin = comma.start()
        return self._make_edit(begin, end, "")

    def _add_entries(self, place: Found, entries: Mapping[str, Any]) -> Edit:
        """Add entries to the mapping at a place, in the style in which it is written."""
        begin = self._value_begin(place)
        if self._text.startswith("{", begin):
            return self._add_after_brace(begin + 1, entries)
        if self._is_empty(place):
            return self._make_edit(begin, begin, f" {self._format_flow(entries)}")
        if null := _NULL.match(self._text, begin):
            return self._make_edit(begin, null.end(), self._format_flow(entries))
        return self._add_lines(begin, entries)

    def _add_after_brace(self, index: int, entries: Mapping[str, Any]) -> Edit:
        pairs = self._format_pairs(entries)
        if next_line := _ENTRY_ON_NEXT_LINE.match(self._text, index):
            indent = next_line[1]
            lines = "".join(f"{pair},\n{indent}" for pair in pairs)
            return self._make_edit(next_line.end(), next_line.end(), lines)

        text = ", ".join(pairs)
        is_empty = self._text[index:].lstrip().startswith("}")
        return self._make_edit(index, index, text if is_empty else f"{text}, ")

    def _add_lines(self, begin: int, entries: Mapping[str, Any]) -> Edit:
        """Add lines to a mapping that begins at an index: after its first line, such as the name of a container."""
        indent = begin - self._text.rfind("\n", 0, begin) - 1
        lines = _format_block(entries, " " * indent)
        first_entry = _ONE_LINE_ENTRY.match(self._text, begin)
        next_indent = first_entry and _NEXT_INDENT.match(self._text, first_entry.end())
        if next_indent and len(next_indent[1]) <= indent:
            return self._make_edit(next_indent.start(), next_indent.start(), lines)

        # The first entry may span several lines, so the new ones go before it.
        return self._make_edit(begin, begin, f"{lines[indent:]}{' ' * indent}")

    def _format_flow(self, value: Any) -> str:
        """Return a key or a value on one line, such as ``{cpu: 1}``."""
        if isinstance(value, dict):
            return "{" + ", ".join(self._format_pairs(value)) + "}"
        return json.dumps(value) if self._is_json else str(value)

    def _format_pairs(self, entries: Mapping[str, Any]) -> list[str]:
        return [f"{self._format_flow(key)}: {self._format_flow(value)}" for key, value in entries.items()]


def _format_block(entries: Mapping[str, Any], indent: str) -> str:
    """Return entries as lines of YAML."""
    lines = []
    for key, value in entries.items():
        if isinstance(value, dict):
            lines.append(f"{indent}{key}:\n")
            lines.append(_format_block(value, indent + "  "))
        else:
            lines.append(f"{indent}{key}: {value}\n")
    return "".join(lines)
