"""What ``podlaw why`` prints: what the cluster reports, what the rules foresee, the fix, then the steps."""

from collections.abc import Iterator, Sequence
from copy import deepcopy
from dataclasses import replace

from podlaw.answers.answer import Outcome
from podlaw.cli.commands.explain import section, steps
from podlaw.cli.output.dry_run import dry_run_lines, noun
from podlaw.cli.output.evaluate_text import finding_lines, screen
from podlaw.cli.output.kubectl import fix_commands
from podlaw.cli.output.results import is_clean
from podlaw.cli.output.style import Style
from podlaw.diagnosis.diagnoses import Diagnosis
from podlaw.diagnosis.symptoms import Topic
from podlaw.manifests.documents import Documents
from podlaw.messages.fix_notes import is_risky


def why_lines(
    diagnoses: Sequence[Diagnosis], documents: Documents, style: Style, detail: int, cluster_options: str
) -> Iterator[str]:
    """Yield all lines; ``cluster_options`` select the cluster in the commands."""
    others, shown = [], []
    for diagnosis in sorted(diagnoses, key=lambda diagnosis: not diagnosis.is_failing):
        if diagnosis.symptoms or diagnosis.notes or diagnosis.answer.subject.cluster_message:
            yield from _reported(diagnosis, style, detail)
            shown.append(replace(diagnosis.answer, gap="the cluster reports a problem"))
        else:
            others.append(diagnosis.answer)
    troubled = {diagnosis.answer.subject.object_key for diagnosis in diagnoses if diagnosis.symptoms}
    others = [
        answer
        for answer in others
        if answer.findings or answer.outcome is not Outcome.ADMITTED or answer.subject.object_key not in troubled
    ]
    if len(diagnoses) == len(others) == 1 and not others[0].findings and is_clean(others, documents):
        yield style.heading("admitted", f"{others[0].title} would be admitted", others[0].subject.place)
        yield from (line for note in documents.notes for line in style.paragraph(note, 2))
    else:
        yield from screen(others, documents, style, detail, shown)
    for heading, has_risk in (("To apply the fix", False), ("To cut, if you accept the risk", True)):
        answers = (diagnosis.answer for diagnosis in diagnoses if is_risky(diagnosis.answer.findings) == has_risk)
        if commands := [command for answer in answers for command in fix_commands(answer, cluster_options)]:
            yield f"  {style.painted(heading, 'bold')}"
            yield from (f"    {command}" for command in commands)  # never wrapped: people copy it
    if len(diagnoses) == 1:
        yield from _steps(diagnoses[0], style)
    for diagnosis in diagnoses:
        yield from section(f"Dry run of {diagnosis.answer.title}", dry_run_lines(diagnosis.answer), style)


def _reported(diagnosis: Diagnosis, style: Style, detail: int) -> Iterator[str]:
    answer, subject = diagnosis.answer, diagnosis.answer.subject
    has_failed = diagnosis.is_failing or answer.outcome is Outcome.REJECTED
    yield style.heading("refused" if has_failed else "warning", answer.label, subject.place)
    findings = finding_lines(answer, style, detail)
    if answer.refused:
        yield from findings
    elif subject.dry_run is not None and subject.dry_run.message:
        yield from style.paragraph(f"The cluster rejects its {noun(subject)}: {subject.dry_run.message}", 2)
    yield from _symptom_lines(diagnosis, style)
    if not answer.refused:
        yield from findings
    for note in (*diagnosis.notes, *([f"Not checked: {answer.reason}"] if answer.reason else answer.error_texts)):
        yield from style.paragraph(note, 2)
    yield ""


def _symptom_lines(diagnosis: Diagnosis, style: Style) -> Iterator[str]:
    """Yield the words of the cluster under a title, and those of podlaw after them."""
    quoted: list[tuple[int, str]] = []
    for symptom in diagnosis.symptoms:
        more = f" and {symptom.count - 1:,} more" if symptom.count > 1 else ""
        container = f", container {symptom.container}" if symptom.container else ""
        quoted.append((0, ": ".join(filter(None, (symptom.title + more + container, symptom.reason, symptom.message)))))
        if symptom.causes or symptom is diagnosis.symptoms[-1]:
            yield from section("The cluster reports", iter(quoted), style)
            yield from (line for cause in symptom.causes for line in style.paragraph(cause, 2))
            quoted = []


def _steps(diagnosis: Diagnosis, style: Style) -> Iterator[str]:
    """Yield the steps, without room that the cluster disproves, and with the defaults of a stored Pod apart."""
    answer, verdict = diagnosis.answer, deepcopy(diagnosis.answer.verdict)
    if verdict is None:
        return
    is_rejected = answer.subject.cluster_message or any(item.topic is Topic.CREATION for item in diagnosis.symptoms)
    if is_rejected and not answer.refused:
        verdict.ClearField("conclusions")
    defaults = [value for value in verdict.values if (value.subject, value.list, value.resource) in diagnosis.defaults]
    lines = [(0, f"{value.subject}: {value.list} {value.resource} {value.value}") for value in defaults]
    for finding in list(verdict.findings):
        if any(finding.message in symptom.message for symptom in diagnosis.symptoms):
            verdict.findings.remove(finding)
    for value in [*defaults, *(value for value in verdict.values if value.subject.startswith("pod.status"))]:
        verdict.values.remove(value)
    yield from steps(replace(answer, verdict=verdict), style)
    yield from section("Set by a LimitRange when the Pod was created", iter(lines), style)
