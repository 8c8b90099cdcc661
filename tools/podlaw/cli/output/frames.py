"""Formats problems in rule files for a terminal: each with its source line, and a caret under the token."""

import re
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from textwrap import TextWrapper
from typing import Final

from podlaw.cli.output.style import PIPED_WIDTH
from podlaw.cli.output.text import printable
from podlaw.engine import PolicyError, Problem
from podlaw.engine.syntax.encodings import file_text
from podlaw.engine.syntax.rule_files import MANIFEST, rule_files

_WIDTH: Final = 100
_MAX_BYTES: Final = 2_000_000
_MAX_MESSAGE: Final = 400
_MAX_HINT: Final = 1200
"""A hint can offer several whole expressions, and the author must be able to paste each."""
_CODE: Final = re.compile("`[^`]*`")
_TOKEN: Final = re.compile(r""""(?:[^"\\]|\\.)*"|'[^']*'|[A-Za-z0-9_]+(?:\.[0-9]+)?|[<>!]=|\S""")


def framed(problems: Iterable[Problem], places: Sequence[Path], texts: Mapping[str, str] | None = None) -> str:
    """Return all problems, each with its source line.

    ``places`` are the folders or files that were read, ``texts`` the sources that are not files, by name.
    """
    lines_by_file = {name: text.split("\n") for name, text in (texts or {}).items()}
    frames = []
    for problem in problems:
        if problem.file not in lines_by_file:
            lines_by_file[problem.file] = _read_lines(places, problem.file)
        frames.append(_format_problem(problem, lines_by_file[problem.file]))
    return "".join(frames)


def _format_problem(problem: Problem, source_lines: Sequence[str]) -> str:
    message = _shorten(problem.message, _MAX_MESSAGE)
    lines = [f"{problem.file}:{problem.line}:{problem.column}: {message}"]
    source = source_lines[problem.line - 1] if 0 < problem.line <= len(source_lines) else ""
    if source.strip():
        lines += _quote_source(source, problem.column - 1, problem.written)
    if problem.hint:
        lines += _wrap_hint(printable(_shorten(problem.hint, _MAX_HINT)))
    return "".join(f"{printable(line)}\n" for line in lines)


def _wrap_hint(hint: str) -> list[str]:
    """Return the lines of a hint. Code stays on one line, even a long one, so that it can be pasted."""
    unbreakable = _CODE.sub(lambda code: code[0].replace(" ", "\0"), hint)
    wrapper = TextWrapper(PIPED_WIDTH, "    ", "    ", break_long_words=False, break_on_hyphens=False)
    return [line.replace("\0", " ") for line in wrapper.wrap(unbreakable)]


def _quote_source(source: str, column: int, written: str) -> list[str]:
    """Return the source line, and a line with carets under the token at a column, counted from 0."""
    column = max(0, min(column, len(source)))
    length = min(token_length(source, column, written), _WIDTH // 2)

    # Of a long line, show a window that has the token after its first third.
    start = max(0, min(column - _WIDTH // 3, len(source) - _WIDTH))
    end = start + _WIDTH
    prefix = "..." if start else ""
    suffix = "..." if end < len(source) else ""

    source = source.replace("\t", " ")
    excerpt = printable(prefix + source[start:end] + suffix)
    indent = " " * len(printable(prefix + source[start:column]))  # escapes make the line longer
    carets = "^" + "~" * (length - 1)
    return [f"    {excerpt}", f"    {indent}{carets}"]


def token_length(source: str, at: int, written: str) -> int:
    """Return how many characters to underline at index ``at`` of a source line.

    ``written`` is the text that the problem is about. If the line does not have it there, one word, string or operator
    is underlined.
    """
    if written and source.startswith(written, at):
        return len(written)
    token = _TOKEN.match(source, at)
    return len(token[0]) if token else 1


def _shorten(text: str, most: int) -> str:
    return text if len(text) <= most else f"{text[:most]}..."


def _read_lines(roots: Sequence[Path], file: str) -> list[str]:
    """Return the lines of a file that a problem names; none if it cannot be read."""
    candidates = (path for root in roots for path in _candidate_paths(root, file))
    for path in candidates:
        with suppress(OSError, ValueError), path.open("rb") as opened:
            return file_text(opened.read(_MAX_BYTES), "replace").split("\n")
    return []


def _candidate_paths(root: Path, file: str) -> Iterable[Path]:
    """Yield the possible paths of a file in a problem: its name begins with the folder that was read or extended."""
    name = root.name or root.resolve().name
    if file.startswith(f"{name}/"):
        yield root / file.removeprefix(f"{name}/")
    elif file == name:
        yield root
    elif (root / MANIFEST).exists() or (root / "policy.yml").exists():
        prefix, _, path = file.partition("/")
        with suppress(PolicyError):
            for base in rule_files(root).extended:
                if base.path and base.folder == prefix:
                    yield base.path / path
