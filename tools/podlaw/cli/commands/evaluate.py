"""``podlaw evaluate``: evaluates the Pods, claims and LimitRanges in manifests."""

import argparse
from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import partial
from typing import Final

from podlaw.cli.evaluation import show
from podlaw.cli.manifest_input import read_manifests
from podlaw.cli.output.evaluate_text import report_lines
from podlaw.cli.output.style import Style
from podlaw.cli.output.weights import without_minor_warnings
from podlaw.cli.project import evaluation_settings
from podlaw.manifests.units.contents import Documents
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer

EXPLAIN: Final = 2
"""From this many `-v` options on, the command acts as ``podlaw explain``."""


def run(options: argparse.Namespace) -> int:
    """Print the answers; return 1 if the input can get an object rejected, 2 if podlaw cannot do its work, else 0."""
    settings = replace(evaluation_settings(options), allow_empty=options.allow_empty)
    if options.diff or options.fix:
        from podlaw.cli.fixing import show_diff, write_fixes

        if options.diff:
            return show_diff(options, settings)
        settings = replace(settings, draft=write_fixes(options, settings))

    documents = read_manifests(options.filename, options.namespace, settings, options.output)
    node = pb.NodeState(assumed_usage=options.assumed_usage) if options.assumed_usage else None
    if options.verbose >= EXPLAIN:
        from podlaw.cli.commands.explain import explain

        return explain(documents, options, node)
    template = pb.EvaluateRequest(advice=True, orders=options.orders)
    return show(documents, options, template, partial(_text_lines, options), node)


def _text_lines(
    options: argparse.Namespace, answers: Sequence[Answer], documents: Documents, style: Style
) -> Iterable[str]:
    """Return the screen. Without ``-v`` or ``--strict``, minor warnings are only counted."""
    if options.verbose or options.strict:
        return report_lines(answers, documents, style, options.verbose)

    shown = [without_minor_warnings(answer) for answer in answers]
    all_warnings = sum(len(answer.warnings) for answer in answers)
    shown_warnings = sum(len(answer.warnings) for answer in shown)
    return report_lines(shown, documents, style, 0, hidden_warnings=all_warnings - shown_warnings)
