"""Compares the answers before and after a change of files, to find what the change makes worse.

Warnings need the most care: a rejected object uses no quota, so fixing it can reveal a warning that the fix did not
cause. Such a warning is also compared with what the old input would get if it were admitted.
"""

from collections import Counter
from collections.abc import Callable, Iterator
from functools import cache
from typing import NamedTuple

from podlaw.analysis.fixes.preferences import FixRules
from podlaw.fixing.runs import AnswerKey, Run
from podlaw.manifests.json_path import steps_of
from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import CLAIM, POD
from podlaw.messages.responses.outcome import identity_of
from podlaw.messages.responses.topics import NO_ROOM, topic_of
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.advice import size_of
from podlaw.workloads.answer import Answer, changes_of
from podlaw.workloads.namespace_findings import keys_of
from podlaw.workloads.places import quota_of
from podlaw.workloads.saved_failures import SAVED_FAILURE


class Regression(NamedTuple):
    """Something that a change makes worse. Without a ``key``, it concerns the input as a whole."""

    text: str
    key: AnswerKey | None = None


def find_regressions(before: Run, after: Run, rules: FixRules) -> Iterator[Regression]:
    """Yield what a change has made worse."""
    if after.documents.errors:
        yield Regression(f"the input could not be read: {after.documents.errors[0]}")

    for notice in _find_newly_unchecked(before.documents, after.documents):
        yield Regression(f"{notice.label} would not be checked")

    for key, old in before.answers.items():
        if key not in after.answers and _has_amounts(old):
            yield Regression(f"{old.label} would be gone", key)
    yield from _find_worse_answers(before, after, rules)


def _find_newly_unchecked(before: Documents, after: Documents) -> Iterator[Notice]:
    """Yield the notices that a file has beyond the number that it had before."""
    unmatched = Counter((notice.unit, notice.file) for notice in before.unchecked)
    for notice in after.unchecked:
        if unmatched[notice.unit, notice.file]:
            unmatched[notice.unit, notice.file] -= 1
        else:
            yield notice


def _find_worse_answers(before: Run, after: Run, rules: FixRules) -> Iterator[Regression]:
    """Yield the rejections and warnings that a change causes, and the objects that it leaves without a verdict."""

    @cache  # it evaluates the whole input, so it runs only if a warning needs it
    def answers_if_admitted() -> dict[AnswerKey, Answer]:
        return before.evaluate_as_admitted(dict(_verdicts_as_meant(before, after, rules)))

    for key, new in after.answers.items():
        # An object that the change creates is compared with an answer without findings.
        old = before.answers.get(key) or Answer(new.subject, [], pb.Verdict(allowed=True))
        for finding in new.refusals:
            if _is_worse(finding, old):
                yield Regression(f"{new.label} would be rejected: {finding.summary}", key)

        if new.verdict is None and (old.verdict is not None or old.subject.value != new.subject.value):
            yield Regression(f"{new.label} would change, and cannot be checked", key)

        for warning in new.warnings:
            if _is_caused_by_change(warning, key, old, answers_if_admitted):
                yield Regression(f"{new.label} would get a warning: {warning.summary}", key)


def _is_caused_by_change(
    warning: pb.Finding, key: AnswerKey, old: Answer, answers_if_admitted: Callable[[], dict[AnswerKey, Answer]]
) -> bool:
    """Whether the change is to blame for a warning about an object, whose answer before the change was ``old``."""
    if warning.name == SAVED_FAILURE:
        return False  # the status is older than the change
    if _has_misspelt_amount(old) and not quota_of(old, warning):
        return False  # the misspelling only hid the warning

    is_being_fixed = bool(changes_of(old))
    if not _is_new_warning(warning, old, may_grow=is_being_fixed):
        return False
    if _takes_room(warning, old):
        return True

    # A warning that the rejection only hid is not the fault of the fix.
    old_if_admitted = answers_if_admitted().get(key, old)
    return _is_new_warning(warning, old_if_admitted, may_grow=is_being_fixed)


def _has_amounts(answer: Answer) -> bool:
    """Whether an object has requests or limits that could be read."""
    return answer.verdict is not None and bool(answer.verdict.values)


def _has_misspelt_amount(answer: Answer) -> bool:
    """Whether an object has a fix although none of its amounts was read, which is the sign of a misspelt one."""
    return answer.verdict is not None and bool(changes_of(answer)) and not _has_amounts(answer)


def _takes_room(warning: pb.Finding, old: Answer) -> bool:
    """Whether an admitted neighbour runs short of quota. It had the room as long as the fixed Pods were rejected."""
    return old.subject.kind in (POD, CLAIM) and not old.refused and topic_of(warning) in NO_ROOM


def _verdicts_as_meant(before: Run, after: Run, rules: FixRules) -> Iterator[tuple[AnswerKey, pb.Verdict]]:
    """Yield the objects that a change gets admitted, each with a verdict on the amounts that its author meant."""
    for key, old in before.answers.items():
        if old.verdict is None or not changes_of(old):
            continue  # it had no fix
        new = after.answers.get(key)
        if new is None or new.verdict is None or new.refused:
            continue  # the change does not get it admitted

        if _has_amounts(old):
            yield key, old.verdict
        elif all(_only_corrects_spelling(change, rules) for change in changes_of(old)):
            yield key, new.verdict


def _only_corrects_spelling(change: pb.Change, rules: FixRules) -> bool:
    resource = str(steps_of(change.path)[-1])
    return rules.meant(resource, change.before) == change.after


def _is_new_warning(warning: pb.Finding, baseline: Answer, *, may_grow: bool) -> bool:
    """Whether a warning says more than ``baseline``. With ``may_grow``, a larger amount alone does not count."""
    with_same_name = (finding for finding in baseline.findings if finding.name == warning.name)
    known_concerns = {concern for finding in with_same_name for concern in keys_of(finding)}
    if keys_of(warning) - known_concerns:
        return True
    return not may_grow and _is_worse(warning, baseline)


def _is_worse(finding: pb.Finding, old: Answer) -> bool:
    """Whether a finding is new, or asks for more of a quota, or is further above its bound."""
    now = finding.explanation
    earlier = [other.explanation for other in old.findings if identity_of(other) == identity_of(finding)]
    if not earlier:
        return True

    if quota_of(old, finding):
        return all(size_of(now.at_least) > size_of(before.at_least) for before in earlier)
    if not now.at_most:  # there is no upper bound
        return False
    return all(size_of(now.observed) > size_of(before.observed) for before in earlier)
