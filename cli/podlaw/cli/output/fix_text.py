"""What `evaluate --fix` and `--diff` print: the changes, and what was left."""

import difflib
import re
from collections import defaultdict
from collections.abc import Iterator
from typing import Final

from podlaw.answers.answer import Answer
from podlaw.cli.output.blocks import Block, and_more, fitted
from podlaw.cli.output.style import Style
from podlaw.cli.output.text import printable
from podlaw.fixing.files import WritableFiles
from podlaw.fixing.plans import Plan
from podlaw.manifests.names import counted
from podlaw.manifests.rewriting import codec_of

_MAX_REASONS: Final = 10
_LINE: Final = re.compile(r"[^\n]*\n|[^\n]+")
_TO_ESCAPE: Final = re.compile("(?:[^\t\r\n\ufeff]|\r(?!\n))+")
"""All of a line that could control a terminal; `patch` needs the rest as it is."""


def plan_lines(plan: Plan, files: WritableFiles, style: Style, detail: int, *, is_saved: bool) -> Iterator[str]:
    """Yield which files change, and why objects are left."""
    if plan.draft.files:
        verb = "Fixed" if is_saved else "--fix would fix"
        yield style.painted(
            f"{verb} {counted(len(plan.fixed), 'object')} in {counted(len(plan.draft.files), 'file')}:", "bold"
        )
        yield from (f"  {printable(files.label(file))}" for file in sorted(plan.draft.files))
    by_reason: dict[str, list[Answer]] = defaultdict(list)
    for answer, reason in plan.left:
        by_reason[reason].append(answer)
    blocks = []
    for reason, answers in by_reason.items():
        names = [answer.label for answer in answers] if detail else [answers[0].label + and_more(len(answers) - 1)]
        blocks.append(Block(style.paragraph(f"{', '.join(names)}: {reason}", 2, 2), len(answers)))
    if blocks:
        yield style.painted(
            f"{'Left' if is_saved else '--fix would leave'} {counted(len(plan.left), 'object')}:", "bold"
        )
        yield from fitted(blocks, detail, _MAX_REASONS)


def diff_text(plan: Plan, files: WritableFiles) -> str:
    """Return the changes as a unified diff."""
    lines = []
    for file in sorted(plan.draft.files):
        old, new = (
            _LINE.findall(data.decode(*codec_of(data))) for data in (files.original(file), plan.draft.files[file])
        )
        name = printable(files.label(file)).lstrip("/")
        end = "\t" if " " in name else ""
        for line in difflib.unified_diff(old, new, f"a/{name}{end}", f"b/{name}{end}"):
            lines.append(_TO_ESCAPE.sub(lambda match: printable(match[0]), line))
            lines.append("" if line.endswith("\n") else "\n\\ No newline at end of file\n")
    return "".join(lines)
