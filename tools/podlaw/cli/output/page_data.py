"""What the web page and the HTML report say about a run: the headline, the notes, and the sign of each card.

They draw this data, and decide nothing themselves.
"""

from collections.abc import Sequence
from typing import Any

from google.protobuf.json_format import MessageToDict

from podlaw.cli.output.admitted_list import choose_sign, choose_usual_sign
from podlaw.cli.output.closing import describe_applied_constraints, list_checked
from podlaw.engine.verdict import Outcome
from podlaw.manifests.objects.names import counted
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import LIMITING, POD
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.outcomes import as_reported
from podlaw.workloads.places import Field, field_at, fill_places


def page_data(
    message: pb.EvaluateManifestsResponse, answers: Sequence[Answer], documents: Documents, limit_range_advice: str
) -> dict[str, Any]:
    """Return the message about some answers as JSON values, with what the command would say about them.

    ``limit_range_advice`` says how to add a LimitRange, if none was applied.
    """
    answers = list(map(as_reported, answers))
    data = MessageToDict(message, always_print_fields_with_no_presence=True)
    usual_sign = choose_usual_sign(answers, documents)
    only_constraints = all(answer.subject.kind in LIMITING for answer in answers)

    shown = []
    for answer, card, errors in zip(answers, data["objects"], _locate_errors(answers), strict=True):
        own_findings = [answer.findings[index] for index in card["ownFindings"]]
        has_trouble = bool(own_findings) or answer.outcome is not Outcome.ADMITTED
        # Beside other objects, a valid LimitRange or quota is only background.
        is_shown = only_constraints or answer.subject.kind not in LIMITING or has_trouble
        sign = choose_sign(answer, own_findings, documents, usual_sign)
        card.update(sign=sign, isShown=is_shown, errors=errors)
        if answer.fails:
            card["fails"] = True
        if is_shown:
            shown.append(answer)
    for notice, entry in zip(documents.unchecked, data["notChecked"], strict=True):
        if notice.fails:
            entry["fails"] = True

    notes = [
        describe_applied_constraints(list_checked(answers), limit_range_advice),
        f"Skipped: {documents.skipped_kinds}" if documents.skipped else "",
    ]
    data["notes"] += filter(None, notes)
    data["headline"] = _write_headline(message, shown, documents)
    return data


def _locate_errors(answers: Sequence[Answer]) -> list[list[dict[str, Any]]]:
    """Return the errors of each answer. One in a LimitRange or quota gets its place as data, instead of in its text."""
    fields: list[Field] = []
    errors_by_answer = []
    for answer in answers:
        errors = []
        for path, text in answer.main_errors:
            subject, steps = field_at(answer, path)
            place = pb.Place()
            if subject.kind in LIMITING:
                fields.append((subject, steps, place))
            errors.append((text, place))
        errors_by_answer.append(errors)
    fill_places(fields)
    return [
        [{"text": text, "place": MessageToDict(place) or None} for text, place in errors] for errors in errors_by_answer
    ]


def _write_headline(message: pb.EvaluateManifestsResponse, cards: Sequence[Answer], documents: Documents) -> str:
    """Return the verdict on all objects, in a sentence. The cards only supply its names and numbers."""
    total = len(cards) + len(message.not_checked)
    if message.outcome == pb.ADMISSION_ADMITTED:
        return _describe_admitted(cards)
    failing = [answer for answer in cards if answer.fails]
    if message.outcome == pb.ADMISSION_REJECTED:
        if rejected := [answer for answer in cards if answer.outcome is Outcome.REJECTED]:
            return f"Kubernetes rejects {_name_some(rejected, total)}"
        short = [answer for answer in cards if answer.fails_for_quota]
        return _describe_shortage(short) if short else f"Kubernetes sometimes rejects {_name_some(failing, total)}"
    if message.errors:
        return "Not checked: part of the input cannot be read"

    if left_out := sum(notice.fails for notice in documents.unchecked):
        return f"Not checked: Kubernetes may reject {len(failing) + left_out} of {counted(total, 'object')}"
    if failing:
        return f"Not checked: Kubernetes may reject {_name_some(failing, total)}"
    unchecked = sum(answer.outcome is Outcome.NOT_CHECKED for answer in cards) + len(message.not_checked)
    return f"Not checked: {unchecked} of {counted(total, 'object')}" if total else "Nothing to evaluate yet"


def _name_some(answers: Sequence[Answer], total: int) -> str:
    if len(answers) > 1:
        return f"{len(answers)} of {counted(total, 'object')}"
    (answer,) = answers
    has_workload = answer.subject.kind == POD and answer.subject.owner is not None
    return f"the Pods of {answer.label}" if has_workload else answer.label


def _describe_shortage(short: Sequence[Answer]) -> str:
    missing = "Pods" if all(answer.subject.kind == POD for answer in short) else "objects"
    whose = f" of {short[0].label}" if len(short) == 1 and short[0].subject.owner is not None else ""
    return f"A quota is too small: some {missing}{whose} will be missing"


def _describe_admitted(answers: Sequence[Answer]) -> str:
    is_one = len(answers) == 1
    text = f"Kubernetes admits {_name_some(answers, 1) if is_one else f'all {len(answers)} objects'}"

    verdicts = [answer.verdict for answer in answers if answer.verdict is not None]
    if evicted := sum(verdict.on_node.eviction.evicted == pb.DECISION_YES for verdict in verdicts):
        pronoun = "them" if answers[0].subject.owner else "it"
        text += f", but evicts {pronoun if is_one else counted(evicted, 'Pod')}"
    return text
