"""Describes the failed cases of a replay: what differs, and how to replay each one alone."""

import argparse
from collections.abc import Iterator
from pathlib import Path
from typing import Final

from podlaw.cli.cases.selection import is_by_value, named_selectors
from podlaw.cli.connecting import impersonation_flags
from podlaw.cli.output.text import printable_json, quoted
from podlaw.conformance.case_files.format import FACETS, Case
from podlaw.conformance.replaying import CaseResult
from podlaw.engine.values.grouping import grouped
from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.objects.names import counted

_REPEATED_OPTIONS: Final = ("server", "policy", "rules", "facets", "program", "context", "kubeconfig")
"""The options that are repeated in the command that replays a single case."""
_MAX_TEXT_LENGTH: Final = 400
_MAX_ANNOTATION_LENGTH: Final = 4000
"""An annotation has two clauses for each container, and can differ in the last."""


def failure_lines(failed: list[CaseResult], options: argparse.Namespace) -> Iterator[str]:
    """Yield the first failures. Most inputs are recorded for several versions, so equal failures are described once."""
    equal_failures = grouped(failed, key=lambda one: (encode(one.case.input), one.failure, *failure_details(one)))

    shown = list(equal_failures.values())[: options.show]
    for first, *repeats in shown:
        yield from _describe_failure(first, repeats, options)
    if hidden := len(failed) - sum(map(len, shown)):
        yield f"and {counted(hidden, 'more case')} (--show N shows more)"
    if shown and not options.id:
        yield "To see the input of a case, run its command."


def failure_details(outcome: CaseResult) -> Iterator[str]:
    """Yield a line for each facet without an answer, each difference, and each contradiction."""
    for facet, why in outcome.unanswered.items():
        yield f"{facet}: {why}"
    for differences in outcome.differing.values():
        for difference in differences:
            length = _MAX_ANNOTATION_LENGTH if difference.place.endswith(".annotation") else _MAX_TEXT_LENGTH
            recorded, answered = difference.recorded[:length], difference.answered[:length]
            yield f"{difference.place}: recorded {recorded}, answered {answered}"
    for contradiction in outcome.contradictions:
        yield contradiction[:_MAX_TEXT_LENGTH]


def _describe_failure(outcome: CaseResult, repeats: list[CaseResult], options: argparse.Namespace) -> Iterator[str]:
    """Yield what differs. An input can fill the screen, so only a case that was asked for by its id shows it."""
    yield f"{outcome.case.id}  [{outcome.case.place}]: {outcome.failure[:_MAX_TEXT_LENGTH]}"
    yield from (f"  {line}" for line in failure_details(outcome))
    # A decision log can have the same call thousands of times.
    named = [repeat for repeat in repeats if not repeat.case.is_logged]
    for repeat in named:
        yield f"  the same for {repeat.case.kubernetes}: {repeat.case.id}"
    if logged := len(repeats) - len(named):
        yield f"  the same in {counted(logged, 'more logged call')}"
    if options.id:
        yield f"  input: {printable_json(encode(outcome.case.input).decode())}"
    yield f"  again: {_replay_command(outcome.case, options)}"


def _replay_command(case: Case, options: argparse.Namespace) -> str:
    """Return the command that replays one case."""
    # A path within a facet must occur in some case, and the file of this one need not have it.
    files = [case.file] if named_selectors(options) <= FACETS else map(str, options.cases)

    words = ["podlaw", "cases", "replay"]
    words += [str(Path.cwd() / file) if file.startswith("-") else file for file in files]  # or it is read as an option
    values = {"id": case.id} | {name: getattr(options, name) for name in _REPEATED_OPTIONS}
    words += [f"--{name}={value}" for name, value in values.items() if value]
    if is_by_value(options):
        words.append("--by-value")
    if options.context:
        words += ["--create-namespaces", *impersonation_flags(options)]
    return " ".join(map(quoted, words))
