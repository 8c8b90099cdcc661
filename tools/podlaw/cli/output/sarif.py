"""SARIF logs, with the properties that GitHub code scanning requires.

``line_windows`` and ``line_hash`` reproduce the fingerprints of github/codeql-action, including its constants.
"""

import json
import os
from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Any, Final
from urllib.parse import quote

from podlaw.cli.output.text import printable_json
from podlaw.manifests.documents import FILE
from podlaw.repositories.inputs.sources import STANDARD_INPUT
from podlaw.workloads.results import Level, Result

SCHEMA: Final = "https://json.schemastore.org/sarif-2.1.0.json"
_UNKNOWN: Final = ("podlaw cannot tell what Kubernetes does with this input.", "The message says what is missing.")
_DESCRIPTIONS: Final = {
    Level.REJECTION: (
        "Kubernetes rejects the object, or the Pods or claims that it creates.",
        "Apply the fix in the message. `podlaw explain -f FILE` shows where each value comes from.",
    ),
    Level.WARNING: (
        "The object may not work as intended.",
        "If it is intended, list this finding under `ignore` in podlaw.yaml, with the reason.",
    ),
    Level.NOT_CHECKED: _UNKNOWN,
    Level.ERROR: _UNKNOWN,
}
"""What the results of each level mean, and what to do about them."""

_WINDOW: Final = 100
"""GitHub recognizes a result across commits by a hash of its *window*: this many characters from its line on."""


def sarif_log(results: Sequence[Result], notes: Iterable[str]) -> str:
    """Return the log of a run. GitHub needs a file for each result, so errors without one are only notifications."""
    located = [result for result in results if result.notice.file]
    errors = [result.message for result in results if result.level is Level.ERROR]
    unlocated = [result.message for result in results if result.level is not Level.ERROR and not result.notice.file]
    notifications = [{"message": _message(text), "level": "error"} for text in errors]
    notifications += ({"message": _message(text), "level": "note"} for text in (*unlocated, *notes))

    rules = {result.notice.name: _rule(result) for result in located}
    windows_of = cache(_windows_of_file)
    run = {
        "tool": {"driver": {"name": "podlaw", "rules": list(rules.values())}},
        "columnKind": "unicodeCodePoints",
        "results": [_result(result, windows_of) for result in located],
        "invocations": [{"executionSuccessful": not errors, "toolExecutionNotifications": notifications}],
    }
    return printable_json(json.dumps({"$schema": SCHEMA, "version": "2.1.0", "runs": [run]}, indent=2)) + "\n"


def severity_of(result: Result, *, lowest: str) -> str:
    """Return "error", "warning", or the word of a format for its ``lowest`` level."""
    if result.fails or result.level in (Level.REJECTION, Level.ERROR):
        return "error"
    return "warning" if result.level is Level.WARNING else lowest


def _message(text: str) -> dict[str, str]:
    """Return a text as a message, in which a single brace would begin or end a placeholder."""
    return {"text": text.replace("{", "{{").replace("}", "}}")}


def _rule(result: Result) -> dict[str, Any]:
    name = result.notice.name
    meaning, advice = _DESCRIPTIONS[result.level]
    return {
        "id": name,
        "shortDescription": _message(result.rule or name),
        "fullDescription": _message(f"{name}: {meaning}"),
        "help": {"text": advice},
    }


def _result(result: Result, windows_of: Callable[[str], list[tuple[str, int]]]) -> dict[str, Any]:
    notice = result.notice
    uri = "stdin" if notice.file == STANDARD_INPUT else quote(os.fsencode(notice.file))
    line = notice.line or 1
    column = notice.column or 1
    region = {"startLine": line, "startColumn": column, "endLine": line, "endColumn": column + 1}

    windows = windows_of(notice.file)
    if line <= len(windows):
        fingerprint = line_hash(*windows[line - 1])
    else:  # the line cannot be read again, as with standard input
        fingerprint = line_hash(notice.label or notice.text, occurrence=1)

    return {
        "ruleId": notice.name,
        "level": severity_of(result, lowest="note"),
        "message": _message(result.message),
        "locations": [{"physicalLocation": {"artifactLocation": {"uri": uri}, "region": region}}],
        "partialFingerprints": {"primaryLocationLineHash": fingerprint},
    }


def _windows_of_file(file: str) -> list[tuple[str, int]]:
    path = Path(file)
    with suppress(OSError, ValueError):
        if path.is_file() and path.stat().st_size <= FILE.size:
            return line_windows(path.read_text("utf-8", "replace"))
    return []


def line_windows(text: str) -> list[tuple[str, int]]:
    """Return the window of each line, without blanks, and how often that window has occurred up to there."""
    text = text.replace(" ", "").replace("\t", "") + "\uffff"
    seen: Counter[str] = Counter()
    windows = []
    start = 0
    for line in text.split("\n"):
        window = text[start : start + _WINDOW]
        seen[window] += 1
        windows.append((window, seen[window]))
        start += len(line) + 1
    return windows


def line_hash(window: str, occurrence: int) -> str:
    """Return the fingerprint that GitHub's upload-sarif action expects; it warns about any other."""
    encoded = window.ljust(_WINDOW, "\0").encode("utf-16", "replace")
    units = memoryview(encoded).cast("H")[1 : _WINDOW + 1]  # the UTF-16 code units after the byte order mark
    value = 0
    for unit in units:
        value = (value * 37 + unit) % 2**64
    return f"{value:x}:{occurrence}"
