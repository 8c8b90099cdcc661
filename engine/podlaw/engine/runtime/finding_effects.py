"""Applies the effects that report a problem: `deny`, `warn` and `refuse`.

A denial rejects the object, and a warning does not. `refuse` says that the request itself is invalid, so there is no
verdict at all. Despite its name, the severity ``REFUSED`` is that of a denial.

The *root* of a finding is the input that it is about. Usually that is the requested object, ``effects.judged``. But a
stage that ``judges_others`` checks another input, so the root is that of the *subject*: the first fact of `for each`.

    in a request about a Pod, the stage checks    subject                    root
    the Pod against a LimitRange                  an item of a LimitRange    pod
    whether the LimitRange itself is valid        an item of a LimitRange    limitRanges[0]

``run.compute`` is the generated code of a rule. It returns the messages, the path of the offending field, the texts
under `explain`, and the comparisons that held.
"""

import re
from collections.abc import Mapping
from typing import Any

from podlaw.engine.copy_defaults import defaults
from podlaw.engine.errors import FieldViolation, RequestError
from podlaw.engine.runtime.actions import Action, CaseRun, Facts
from podlaw.engine.runtime.effects import Effects, PendingDenial
from podlaw.engine.runtime.facts import FactRecord
from podlaw.engine.verdict import REFUSED, WARNING, Check, Comparison, Finding, RuleReference

SUMMARY = "summary"
"""The key under `explain` that says in plain English what is wrong."""


def deny(effects: Effects, run: CaseRun, facts: Facts) -> None:
    """Add one denial for each message. ``denials.py`` later selects those that Kubernetes reports."""
    action = run.action
    subject = _find_subject(facts)
    findings, comparisons = _build_findings(effects, run, facts, REFUSED, subject)

    # A rule set can stop after the first container, for example, that it denies. Its denials are grouped by that fact.
    group = None
    stop_after = action.rule_set.stop_after
    if stop_after in action.bindings:
        group = facts[action.bindings.index(stop_after)]
    for finding in findings:
        effects.denials.append(PendingDenial(finding, action.rule_set, group, subject, facts))
    if effects.tracing:
        effects.record_firing(action, facts, comparisons)


def warn(effects: Effects, run: CaseRun, facts: Facts) -> None:
    """Add one warning for each message."""
    findings, comparisons = _build_findings(effects, run, facts, WARNING, _find_subject(facts))
    effects.warnings += findings
    if effects.tracing:
        for finding in findings:
            effects.record_firing(run.action, facts, comparisons, value=finding.message)


def refuse(effects: Effects, run: CaseRun, facts: Facts) -> None:
    """Reject the request.

    :raises RequestError: always, with the messages of the rule.
    """
    messages, path, _explanation, _comparisons = run.compute(effects.environment, facts)
    raise RequestError([FieldViolation(path, message) for message in messages])


def record_passed_check(effects: Effects, run: CaseRun, facts: Facts) -> None:
    """Record for the trace that a check of the requested object found nothing to deny."""
    action = run.action
    if run.explain_passed_check is None or (action.judges_others and effects.judged):
        return
    check = run.explain_passed_check(effects.environment, facts)
    if check is not None:  # otherwise, the check does not apply to these facts
        explanation, comparisons = check
        _add_defaults(explanation, action.reference)
        effects.checks.append(Check(action.stage, action.reference, select_details(explanation), comparisons))


def _add_defaults(explanation: dict[str, str], rule: RuleReference) -> None:
    if "topic" not in explanation:
        explanation.update(defaults("explanations").get(rule.finding, {}))


def _build_findings(
    effects: Effects, run: CaseRun, facts: Facts, severity: str, subject: FactRecord | None
) -> tuple[list[Finding], tuple[Comparison, ...]]:
    """Return a finding for each message, and the comparisons that held."""
    action = run.action
    messages, path, explanation, comparisons = run.compute(effects.environment, facts)
    summary = explanation.pop(SUMMARY, "")
    _add_defaults(explanation, action.reference)
    if not all(explanation.values()):
        explanation = select_details(explanation)

    root = _choose_root(effects, action, subject)
    findings = []
    for message in messages:
        finding = Finding(
            severity=severity,
            summary=summary or plain_text(path, action.type, message),
            stage=action.stage,
            message=message,
            field=path,
            type=action.type,
            rule=action.reference,
            explanation=explanation,
            comparisons=comparisons,
            reported=severity == REFUSED,
            root=root,
        )
        findings.append(finding)
    return findings, comparisons


def _choose_root(effects: Effects, action: Action, subject: FactRecord | None) -> str:
    """Return the input that a finding is about. Either the subject or the requested object can be missing."""
    requested_root = effects.judged
    subject_root = subject.root if subject else ""
    if action.judges_others:
        return subject_root or requested_root
    return requested_root or subject_root


def plain_text(field: str, type_: str, message: str) -> str:
    """Return a field error in plain English: ``spec.containers[0].image is required``; other messages as they are."""
    if field in ("", "[]"):  # how a field error prints an empty path
        return message
    words = re.sub("(?<=[a-z])(?=[A-Z])", " ", type_.removeprefix("FieldValue")).lower()
    message = re.sub(r", regex used for validation is '[^']*'", "", message)  # Kubernetes also says it in words
    return f"{field} is {words or 'wrong'}" + (f": {message}" if message else "")


def select_details(by_role: Mapping[str, str]) -> dict[str, str]:
    """Return the details of an explanation: all entries that have a text, except for the summary."""
    return {role: text for role, text in by_role.items() if text and role != SUMMARY}


def _find_subject(facts: tuple[Any, ...]) -> FactRecord | None:
    """Return the first fact of a row, which can also hold texts and numbers."""
    for fact in facts:
        if isinstance(fact, FactRecord):
            return fact
    return None
