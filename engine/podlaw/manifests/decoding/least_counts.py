"""Counts what a text holds at least, from its punctuation: parsing it up to a limit would take half a minute.

Each string is first replaced by a placeholder, which leaves the *structure*. ``{"a": ["b, c", 1]}`` becomes
``{0: [0, 1]}``, where each opening bracket and each comma begins a value.
A count can be too low, so the parser and the reader enforce the same limits again.
"""

import re
from contextlib import suppress
from functools import lru_cache
from typing import Final

import msgspec

from podlaw.engine.syntax.yaml_reader import FileError, Limits, TooDeep, TooLarge, mark_at

JSON_STRING: Final = r'"[^"\\]*+(?>(?:\\.[^"\\]*+){1,1000})*"?'
"""The pattern of a string. An unterminated one matches up to the end of the text, without backtracking.

Python remembers each repetition until an atomic group ends, so the bound saves memory in a string with many escapes.
"""

_YAML_SCALAR_OR_COMMENT: Final = (
    JSON_STRING
    + r"""
    | ' (?<!\w') [^']*+ '?    # a scalar in single quotes
    | \# (?<!\S\#) [^\n]*+    # a comment
    # A block scalar. If it states its indentation, its first line can be indented more than the others.
    | [|>] [-+]?+ (\d)? [-+]?+ (?: [ ]++ \# [^\n]*+ )? \s*? \n ((?(1) [ ] | [ ]++ )) [^\n]*+
      (?> (?: \n\2 [^\n]*+ | \n[ \r]*+(?=\n) ){1,1000} )*
    # A plain scalar, up to the next colon of a key, item or comment.
    | (?<=[:-][ ]) [ ]*+ (?! [\s"'\[{\#|>&!*] | -\s ) [^:\#\n]*+
      (?> (?: (?: :(?!\s) | \#(?<!\s\#) | \n(?![ ]*+[-"']) ) [^:\#\n]*+ ){1,1000} )*
    """
)
_DOCUMENT_MARKER: Final = re.compile(r"\n---(?=\s)")
_JSON_START: Final = re.compile(r'\s*\{\s*"')
_OPENS_NO_ENTRY: Final = re.compile(r"[\[{,]\s*+[\]}]")  # as in `[]` or `[a,]`
_OPENS_NO_ITEM: Final = re.compile(r"[\[,](?:\s*+[\]}]|[^,\[\]{}:]*+:)")  # the same, or before a key, as in `, a:`

_DEEP_NESTINGS: Final = (
    # Opening brackets. No YAML scalar (`x`) may be the value between two: without quotes, it can hide a closing one.
    r"[\[{](?:(?:[^\[\]{}x]++|(?<![:-] )x)*+(?<=[\s\[{,:])[\[{]){%d}",
    r"\n *+- (?: *+- ){%d}",  # dashes in one line, as in `- - - a`
    r"\n(?:( *+)[^\n]*+(?<=[:-])\n(?=\1 )){%d}[^\n]*[:-]\s",  # lines that are indented ever more
)
"""The ways in which a structure can have more than ``%d`` levels."""

_API_VERSION: Final = re.compile(rb"""\n(?:--- +)?(?:["']?|\{.{0,100}?\b)apiVersion["']? ?:\s*["']?\w""", re.DOTALL)
_LIST_KIND: Final = re.compile(rb'kind"? ?: ?"?\w*List\b')
_YAML_ITEMS: Final = re.compile(
    rb"\nitems:\r?(?=(?:\n[#\r].*+|\n){0,99}?(?P<dash>\n *- ))(?>(?:\n[- #\r].*|\n){1,1000})+"
)
"""The ``items`` of a List. Each begins with the same indented ``dash`` as the first."""


class _JsonList(msgspec.Struct):
    items: list[msgspec.Raw]


@lru_cache(maxsize=1)  # an audit reads each file twice
def find_excess(text: str, limits: Limits) -> FileError | None:
    """Return the error if a text has too many documents, values or levels. In YAML, keys count as values."""
    first_line = re.search(r"(?m)^[^\s#%]", text)  # it begins a document, with or without `---`
    documents = 1 + len(_DOCUMENT_MARKER.findall(text, first_line.end() if first_line else 0))
    json_documents = 1 + text.count("}\n{")  # these need no marker
    if max(documents, json_documents) > limits.documents:
        return TooLarge(f"holds more than {limits.documents} documents: split it into several files")

    if documents == 1 and _JSON_START.match(text):
        structure = re.sub(JSON_STRING, "0", text, flags=re.DOTALL)
        inner_values = _count_entries(structure)
    else:
        structure = re.sub(_YAML_SCALAR_OR_COMMENT, "x", text, flags=re.VERBOSE | re.DOTALL)
        inner_values = max(_count_entries(structure), _count_yaml_nodes(structure))
    if documents + inner_values > limits.nodes:
        return TooLarge(f"holds more than {limits.nodes} values: split it into several files")

    for nesting in _DEEP_NESTINGS:
        too_deep = re.compile(nesting % limits.depth)
        if too_deep.search(structure) and (place := too_deep.search(text)):
            return TooDeep(f"is nested deeper than {limits.depth} levels", mark_at(text, place.start() + 1))
    return None


def _count_entries(structure: str) -> int:
    """Count the values between brackets and braces."""
    return sum(map(structure.count, "[{,")) - len(_OPENS_NO_ENTRY.findall(structure))


def _count_yaml_nodes(structure: str) -> int:
    pairs = sum(structure.count(f":{blank}") for blank in " \r\n")
    items = sum(structure.count(f"-{blank}") - structure.count(f"--{blank}") for blank in " \r\n")
    items_in_brackets = sum(map(structure.count, "[,")) - len(_OPENS_NO_ITEM.findall(structure))
    return 2 * pairs + items + items_in_brackets


def count_objects(data: bytes) -> int:
    """Return how many objects a file has at least, including lists and their items."""
    lines = b"\n" + data
    count = len(_API_VERSION.findall(lines))
    if _LIST_KIND.search(data):
        count += sum(items.group().count(items["dash"]) for items in _YAML_ITEMS.finditer(lines))
        with suppress(ValueError, RecursionError, msgspec.DecodeError):
            count += len(msgspec.json.decode(data, type=_JsonList).items)
    return count
