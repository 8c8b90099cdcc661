"""Counts what a text holds at least, from its punctuation: parsing it up to a limit would take half a minute.

A count can be too low, so the parser and the reader enforce the same limits again.
"""

import re
from contextlib import suppress
from typing import Final

import msgspec

from podlaw.engine.syntax.yaml_reader import Limits, TooLarge

_PROSE: Final = re.compile(
    r"""
      " (?> (?: [^"\\]++ | \\. ){1,1000} )* "?
    | ' (?<!\w') [^']*+ '?
    | \# (?<!\S\#) [^\n]*+
    | [|>] [-+\d]*+ (?: [ ]++ \# [^\n]*+ )? \s*? \n ([ ]++) [^\n]*+ (?> (?: \n\1 [^\n]*+ | \n[ \r]*+(?=\n) ){1,1000} )*
    """,
    re.VERBOSE | re.DOTALL,
)
"""A text in quotes, a comment, or a block of text after ``|`` or ``>``. The bounds on repetitions save memory."""

_OBJECT: Final = re.compile(rb'\n(?:kind:|\{.{0,100}?\bkind"?:)', re.DOTALL)
_LIST_KIND: Final = re.compile(rb'kind"?: ?"?\w*List\b')
_YAML_ITEMS: Final = re.compile(rb"\nitems:\r?(?=(\n *- ))(?>(?:\n[- ].*){1,1000})+")
"""The items of a list. The group is what each of them begins with."""


class _JsonList(msgspec.Struct):
    items: list[msgspec.Raw]


def check_counts(text: str, limits: Limits) -> None:
    """Raise :class:`TooLarge` if a text has too many documents or values. In YAML, keys count as values."""
    if len(re.findall(r"\n---(?=\s)", f"\n{text}")) > limits.documents:
        raise TooLarge(f"holds more than {limits.documents} documents: split it into several files")
    if _count_values(_PROSE.sub("", text)) > limits.nodes:
        raise TooLarge(f"holds more than {limits.nodes} values: split it into several files")


def _count_values(text: str) -> int:
    pairs = sum(text.count(f":{blank}") for blank in " \r\n")
    items = sum(text.count(f"-{blank}") - text.count(f"--{blank}") for blank in " \r\n")
    filled_brackets = text.count("[") + text.count("{") - text.count("[]") - text.count("{}")
    is_json = text.lstrip().startswith("{") and "\n---" not in text
    return max(text.count(",") + filled_brackets, 0 if is_json else 2 * pairs + items)


def count_objects(data: bytes) -> int:
    """Return how many objects a file has at least, including lists and their items."""
    lines = b"\n" + data
    count = len(_OBJECT.findall(lines))
    if _LIST_KIND.search(data):
        count += sum(items[0].count(items[1]) for items in _YAML_ITEMS.finditer(lines))
        with suppress(ValueError, RecursionError, msgspec.DecodeError):
            count += len(msgspec.json.decode(data, type=_JsonList).items)
    return count
