"""What the web page and the HTML report say about a run: the headline, and the state and sign of each card.

They draw this data, and decide nothing themselves.
"""

from collections.abc import Mapping, Sequence
from enum import StrEnum
from typing import Any

from google.protobuf.json_format import MessageToDict

from podlaw.cli.output.admitted_list import choose_sign, choose_usual_sign
from podlaw.cli.output.closing import describe_applied_constraints, list_checked, namespace_advice
from podlaw.engine.verdict import Outcome
from podlaw.manifests.objects.names import counted
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import LIMITING, POD
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.namespace_findings import is_shortage
from podlaw.workloads.outcomes import as_reported
from podlaw.workloads.places import Field, field_at, fill_places


class _State(StrEnum):
    """The state of a card. ``answers.js`` has the words for each."""

    NOT_CHECKED = "failed"
    REJECTED = "refused"
    SHORT_OF_QUOTA = "short"
    WITH_WARNINGS = "warned"
    ADMITTED = "admitted"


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

    shown: dict[_State, list[Answer]] = {state: [] for state in _State}
    for answer, card, errors in zip(answers, data["objects"], _locate_errors(answers), strict=True):
        own_findings = [answer.findings[index] for index in card["ownFindings"]]
        state = _choose_state(answer, own_findings)
        # Beside other objects, a valid LimitRange or quota is only background.
        is_shown = only_constraints or answer.subject.kind not in LIMITING or state is not _State.ADMITTED
        sign = choose_sign(answer, own_findings, documents, usual_sign)
        card.update(state=state, sign=sign, isShown=is_shown, errors=errors)
        if answer.fails:
            card["fails"] = True
        if is_shown:
            shown[state].append(answer)
    for notice, entry in zip(documents.unchecked, data["notChecked"], strict=True):
        if notice.fails:
            entry["fails"] = True

    notes = [
        describe_applied_constraints(list_checked(answers), limit_range_advice),
        namespace_advice(answers, documents),
        f"Skipped: {documents.skipped_kinds}" if documents.skipped else "",
    ]
    data["notes"] += filter(None, notes)
    data["headline"] = _write_headline(shown, documents)
    return data


def _choose_state(answer: Answer, own_findings: Sequence[pb.Finding]) -> _State:
    if answer.outcome is Outcome.REJECTED:
        return _State.REJECTED
    if answer.outcome is Outcome.NOT_CHECKED:
        return _State.NOT_CHECKED
    if any(map(is_shortage, own_findings)):
        return _State.SHORT_OF_QUOTA
    return _State.WITH_WARNINGS if own_findings else _State.ADMITTED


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


def _write_headline(shown: Mapping[_State, list[Answer]], documents: Documents) -> str:
    """Return the worst thing about a run, in a sentence."""
    total = sum(map(len, shown.values())) + len(documents.unchecked)
    if rejected := shown[_State.REJECTED]:
        return f"Kubernetes rejects {_name_some(rejected, total)}"
    if documents.errors:
        return "Not checked: part of the input cannot be read"

    unchecked = shown[_State.NOT_CHECKED]
    doubted = [answer for answer in unchecked if answer.fails]
    if left_out := sum(notice.fails for notice in documents.unchecked):
        return f"Not checked: Kubernetes may reject {len(doubted) + left_out} of {counted(total, 'object')}"
    if doubted:
        return f"Not checked: Kubernetes may reject {_name_some(doubted, total)}"
    if short := shown[_State.SHORT_OF_QUOTA]:
        return _describe_shortage(short)
    if unchecked or documents.unchecked:
        return f"Not checked: {len(unchecked) + len(documents.unchecked)} of {counted(total, 'object')}"
    return _describe_admitted(shown[_State.WITH_WARNINGS] + shown[_State.ADMITTED])


def _name_some(answers: Sequence[Answer], total: int) -> str:
    if len(answers) > 1:
        return f"{len(answers)} of {counted(total, 'object')}"
    (answer,) = answers
    has_workload = answer.subject.kind == POD and answer.subject.owner is not None
    return f"the Pods of {answer.label}" if has_workload else answer.label


def _describe_shortage(short: Sequence[Answer]) -> str:
    missing = "Pods" if all(answer.subject.kind == POD for answer in short) else "objects"
    whose = f" of {short[0].label}" if len(short) == 1 and short[0].subject.owner is not None else ""
    verb = "will" if any(answer.fails for answer in short) else "may"
    return f"A quota is too small: some {missing}{whose} {verb} be missing"


def _describe_admitted(answers: Sequence[Answer]) -> str:
    if not answers:
        return "Nothing to evaluate yet"
    is_one = len(answers) == 1
    text = f"Kubernetes admits {_name_some(answers, 1) if is_one else f'all {len(answers)} objects'}"

    verdicts = [answer.verdict for answer in answers if answer.verdict is not None]
    if evicted := sum(verdict.on_node.eviction.evicted == pb.DECISION_YES for verdict in verdicts):
        text += f", but evicts {'it' if is_one else counted(evicted, 'Pod')}"
    return text
