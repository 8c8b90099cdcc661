"""Functions that formatted answers for several commands at once."""

from collections.abc import Iterator, Sequence

from podlaw.answers.answer import Answer
from podlaw.cli.output.admission_steps import message_sections, quota_section, value_sections
from podlaw.cli.output.evaluate_text import ReportContext, report_lines
from podlaw.cli.output.repeats import RepeatFilter
from podlaw.cli.output.style import Style
from podlaw.cli.output.why_text import rest_lines
from podlaw.manifests.contents import Documents


def screen(
    answers: Sequence[Answer], documents: Documents, style: Style, detail: int, shown: Sequence[Answer] | None = None
) -> Iterator[str]:
    """Yield the report of `evaluate`; with ``shown``, the answers that the caller has printed, that of `why`."""
    if shown is None:
        return report_lines(answers, documents, style, detail)
    return rest_lines(answers, documents, style, detail, ReportContext(RepeatFilter(), shown))


def steps(answer: Answer, style: Style) -> Iterator[str]:
    """Yield how an object got its amounts and what Kubernetes says about them, without rules and checks."""
    if answer.verdict is not None:
        yield from value_sections(answer.verdict.values, style)
        yield from quota_section(answer, style)
        yield from message_sections(answer.refusals, style)
