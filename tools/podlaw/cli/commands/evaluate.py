"""``podlaw evaluate``: evaluates the Pods, claims and LimitRanges in manifests."""

import argparse
from collections.abc import Iterable, Sequence
from functools import partial
from typing import Final

from podlaw.cli.evaluation import show
from podlaw.cli.manifest_input import read_manifests
from podlaw.cli.output.evaluate_text import report_lines
from podlaw.cli.output.style import Style
from podlaw.cli.output.weights import without_minor_warnings
from podlaw.manifests.units.contents import Documents
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer

EXPLAIN: Final = 2
"""From this many `-v` options on, the command acts as ``podlaw explain``."""


def run(options: argparse.Namespace) -> int:
    """Print the answers; return 1 if the input can get an object rejected, 2 if podlaw cannot do its work, else 0."""
    if getattr(options, "diff", False):
        from podlaw.cli.fixing import show_diff

        return show_diff(options)
    if options.verbose >= EXPLAIN:
        return _explain(options)

    documents = _fix_files(options) if getattr(options, "fix", False) else read_manifests(options)
    template = pb.EvaluateRequest(advice=True, orders=options.orders)
    return show(documents, options, template, partial(_text_lines, options))


def _explain(options: argparse.Namespace) -> int:
    """Hand over to ``podlaw explain``, which reads the files itself, after any fixes."""
    from podlaw.cli.commands import explain

    if getattr(options, "fix", False) and _fix_files(options) is None:
        return 2
    return explain.run(options)


def _fix_files(options: argparse.Namespace) -> Documents | None:
    """Apply the fixes and return the new manifests, or None after an error."""
    from podlaw.cli.fixing import fixed

    return fixed(options)


def _text_lines(
    options: argparse.Namespace, answers: Sequence[Answer], documents: Documents, style: Style
) -> Iterable[str]:
    """Return the screen. Without ``-v`` or ``--strict``, minor warnings are only counted."""
    if options.verbose or getattr(options, "strict", False):
        return report_lines(answers, documents, style, options.verbose)

    shown = [without_minor_warnings(answer) for answer in answers]
    all_warnings = sum(len(answer.warnings) for answer in answers)
    shown_warnings = sum(len(answer.warnings) for answer in shown)
    return report_lines(shown, documents, style, 0, hidden_warnings=all_warnings - shown_warnings)
