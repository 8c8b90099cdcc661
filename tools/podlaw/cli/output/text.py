"""Escapes text from the input, so that it cannot control a terminal, a CI runner or a shell."""

import json
import re
import shlex
import sys
from collections.abc import Callable, Iterable
from typing import Final, TextIO

_COMMAND: Final = re.compile(r"(?<=#)#(?=\w*\[)")
"""The second character of ``##[`` or ``##vso[``, which CI runners take for a command anywhere in a line."""

_LINE_COMMAND: Final = re.compile(r"^( *):(?=:)", re.MULTILINE)
"""The first character of ``::``, which GitHub takes for a command at the start of a line."""

_NOT_ASCII: Final = re.compile(r"[^ -~\n]")


def printable(text: str) -> str:
    """Return the text with everything escaped that could control a terminal or a CI runner."""
    return printable_lines(text.replace("\n", "\\n"))


def printable_lines(text: str) -> str:
    """Escape as :func:`printable` does, but keep line ends. The escapes are also those of YAML in double quotes."""
    text = _NOT_ASCII.sub(lambda match: _escape_unprintable(match[0], ascii), text)
    return _LINE_COMMAND.sub(r"\1\\x3a", _COMMAND.sub(r"\\x23", text))


def printable_json(text: str) -> str:
    """Return JSON with the same value that cannot control a terminal or a CI runner."""
    text = _NOT_ASCII.sub(lambda match: _escape_unprintable(match[0], json.dumps), text)
    return _COMMAND.sub(r"\\u0023", text)


def _escape_unprintable(character: str, to_literal: Callable[[str], str]) -> str:
    if character.isprintable():
        return character
    return to_literal(character)[1:-1]  # without the quotes


def write_lines(lines: Iterable[str], stream: TextIO | None = None) -> None:
    """Write lines as they are, by default to standard output."""
    (stream or sys.stdout).writelines(f"{line}\n" for line in lines)


def write_errors(errors: Iterable[str]) -> None:
    """Write errors to standard error, one in a line."""
    sys.stderr.write("".join(f"podlaw: {printable(error)}\n" for error in errors))


def quoted(word: str) -> str:
    """Quote a word for a shell; a word with unprintable characters becomes `$'...'` with escaped bytes."""
    if printable(word) == word:
        return shlex.quote(word)
    return f"$'{''.join(map(_escape_for_shell, word))}'"


def _escape_for_shell(character: str) -> str:
    if character in "\\'":
        return f"\\{character}"
    if character.isprintable() and character != "#":
        return character
    return "".join(f"\\{byte:03o}" for byte in character.encode("utf-8", "surrogatepass"))


def align_columns(rows: list[list[str]]) -> list[str]:
    """Return a line for each row, with each cell padded to the width of its column."""
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    return ["  ".join(map(str.ljust, row, widths, strict=False)) for row in rows]
