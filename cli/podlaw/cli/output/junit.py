"""JUnit reports, as CI systems show them."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

from podlaw.cli.output.text import printable, printable_lines


@dataclass(frozen=True, slots=True)
class Tested:
    """One test of a report: its name, suite and place; the message and text of its failure, if it failed.

    ``error`` says why there is no result, and ``skipped`` why the test was not run.
    """

    name: str
    suite: str
    place: str
    failure: str = ""
    text: str = ""
    error: str = ""
    skipped: str = ""
    output: str = ""
    position: tuple[str, int] | None = None
    """The file and the line; by default, ``place`` is ``file`` or ``file:line``."""


def prepare(file: Path | None) -> None:
    """Check that the report can be written before the work begins; raise :class:`OSError` if not."""
    if file is not None:
        file.open("ab").close()


def write(tests: Iterable[Tested], file: Path) -> None:
    """Write a report to a file."""
    file.write_text(text(tests), "utf-8")


def text(tests: Iterable[Tested]) -> str:
    """Return a report with one suite per suite name; characters that XML does not allow are escaped."""
    suites: dict[str, list[Tested]] = {}
    for test in tests:
        suites.setdefault(test.suite, []).append(test)
    root = ElementTree.Element("testsuites", name="podlaw")
    for name, own in suites.items():
        counts = {
            "tests": len(own),
            "failures": sum(1 for test in own if test.failure),
            "errors": sum(1 for test in own if test.error),
            "skipped": sum(1 for test in own if test.skipped),
        }
        suite = ElementTree.SubElement(
            root, "testsuite", {"name": printable(name)} | {what: str(count) for what, count in counts.items()}
        )
        for test in own:
            file, line = test.position or _position(test.place)
            case = ElementTree.SubElement(
                suite, "testcase", name=printable(test.name), classname=printable(name), file=printable(file)
            )
            if line:
                case.set("line", str(line))
            if test.failure:
                failure = ElementTree.SubElement(case, "failure", message=printable(test.failure))
                failure.text = "\n".join(map(printable, test.text.splitlines()))
            if test.error:
                ElementTree.SubElement(case, "error", message=printable(test.error))
            if test.skipped:
                ElementTree.SubElement(case, "skipped", message=printable(test.skipped))
            if test.output:
                ElementTree.SubElement(case, "system-out").text = printable_lines(test.output)
    return ElementTree.tostring(root, "unicode", xml_declaration=True) + "\n"


def _position(place: str) -> tuple[str, int]:
    match = re.fullmatch(r"(.*?):(\d{1,9})(?::\d{1,9})?", place, re.DOTALL)
    return (match[1], int(match[2])) if match else (place, 0)
