"""Formats the admitted objects of a report: a line for each, or one for all."""

from collections.abc import Iterator, Sequence

from podlaw.cli.output.style import Style
from podlaw.cli.output.weights import sign_of
from podlaw.engine.verdict import Outcome
from podlaw.manifests.objects.names import counted
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import LIMITING
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer


def admitted_lines(answers: Sequence[Answer], documents: Documents, style: Style) -> Iterator[str]:
    """Yield a line for each admitted object, with its QoS class."""
    usual_sign = choose_usual_sign(answers, documents)
    for answer in answers:
        if answer.verdict is None or answer.outcome is not Outcome.ADMITTED:
            continue

        sign = choose_sign(answer, answer.warnings, documents, usual_sign)
        qos_class = answer.verdict.conclusions.qos_class
        title = f"{answer.label}  {qos_class}" if qos_class else answer.label
        yield style.heading(sign, title, answer.subject.place)


def choose_sign(answer: Answer, warnings: Sequence[pb.Finding], documents: Documents, usual_sign: str) -> str:
    """Return the sign of an object with these warnings."""
    if answer.fails:
        return "refused"
    if answer.outcome is Outcome.NOT_CHECKED:
        return "error"
    if warnings:
        return sign_of(warnings)
    if answer.subject.namespace == "default" and documents.suggested_namespaces:
        return "warning"  # the constraints in the input were not applied to it
    return usual_sign


def admitted_count_lines(
    answers: Sequence[Answer], documents: Documents, style: Style, *, has_earlier_entries: bool
) -> Iterator[str]:
    """Yield one line for all admitted objects, except those that fail for another cause, such as a shortage."""
    admitted = [answer for answer in answers if answer.outcome is Outcome.ADMITTED and not answer.fails]
    if not admitted:
        return

    follows_entries = len(admitted) < len(answers) or documents.unchecked or has_earlier_entries
    noun = "other" if follows_entries else "object"
    # The warning that fails an object, such as a quota that is too small, can concern the others too.
    has_warnings = any(answer.warnings for answer in answers if answer.outcome is Outcome.ADMITTED)
    sign = "warning" if has_warnings else choose_usual_sign(answers, documents)
    yield style.heading(sign, f"{counted(len(admitted), noun)} would be admitted", "-v shows more")


def choose_usual_sign(answers: Sequence[Answer], documents: Documents) -> str:
    """Return the sign for admitted objects. They get no tick after an error, or if only constraints were checked."""
    if documents.errors or any(answer.has_error for answer in answers):
        return "error"
    has_unchecked = documents.unchecked or any(answer.reason for answer in answers)
    only_constraints = all(answer.subject.kind in LIMITING for answer in answers if answer.outcome is Outcome.ADMITTED)
    return "error" if has_unchecked and only_constraints else "admitted"
