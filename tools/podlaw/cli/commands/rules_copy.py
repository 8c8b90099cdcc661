"""``podlaw rules copy``: copies a built-in rule or rule set into a rules folder, where it replaces the original."""

import argparse
import sys
from collections.abc import Iterator
from pathlib import Path

from podlaw.authoring.copying import Original, copy_into, find_original, list_rules
from podlaw.cli.output.style import Style
from podlaw.cli.output.text import printable, quoted, write_lines


def run(options: argparse.Namespace) -> int:
    """Copy the files and say what to edit; return 0, or 2 if nothing was copied."""
    original = find_original(options.name)
    written = copy_into(options.destination, original)
    write_lines(_report_lines(original, written, options.destination))
    return 0


def _report_lines(original: Original, written: list[Path], folder: Path) -> Iterator[str]:
    for file in written:
        yield f"Wrote {printable(str(file))}"

    copied = list_rules(folder)
    if missing := [rule for rule in original.repeated_in if rule not in copied]:
        text = "Other rules set the same default at other steps, and need the same edit. Copy them too:"
        yield from Style.of(sys.stdout).paragraph(text, 0)
        yield from (f"  podlaw rules copy {rule} {quoted(str(folder))}" for rule in missing)

    subject = f"the rule `{original.rule}`" if original.rule else "the rules"
    yield f"Edit {subject}, then run:"
    yield f"  podlaw rules check {quoted(str(folder))}"
