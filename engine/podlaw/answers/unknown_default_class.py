"""Finds the claims whose admission depends on a default StorageClass that the files do not show.

Most clusters have such a class, and few repositories hold it. So each class with a quota is tried as the default.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace

from podlaw.answers.answer import Answer, Ask, RefusedQuestion
from podlaw.answers.namespace_findings import shortages_among
from podlaw.answers.namespace_members import Member
from podlaw.answers.namespaces import Namespaces
from podlaw.manifests.classes import CLASSES, STORAGE_CLASS, default_class, limited_storage_classes
from podlaw.manifests.contents import Documents
from podlaw.manifests.json_path import changed
from podlaw.manifests.state import ClusterState
from podlaw.messages.outcome import rejections_among
from podlaw.messages.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb


def find_doubtful_claims(
    answers: Sequence[Answer],
    state: ClusterState,
    documents: Documents,
    ask: Ask,
    group: Callable[[Sequence[Answer]], Namespaces],
) -> Iterator[tuple[int, str]]:
    """Yield the position of each claim that a default class could get rejected, and the reason.

    ``answers`` and ``state`` are those of one scope of the ``documents``. ``group`` sorts answers into its namespaces.
    """
    for (namespace, name), positions in _find_trials(answers, state).items():
        if not _may_be_default(name, documents):
            continue
        tried = list(answers)
        for position in positions:
            tried[position] = _ask_with_class(answers[position], name, state, ask)

        # Claims that fit one by one can still exceed the quota together.
        rejected = {position for position in positions if tried[position].refused}
        before = [tried[position] if position in rejected else answer for position, answer in enumerate(answers)]
        known_failures = _count_failures(group(before).check_all({namespace}))
        if _count_failures(group(tried).check_all({namespace})) > known_failures:
            rejected.update(positions)

        reason = (
            f"it names no StorageClass, and if the default is {name}, the quota of that class is too small: "
            "set storageClassName, or add the default StorageClass to the input"
        )
        yield from ((position, reason) for position in rejected)


def _find_trials(answers: Sequence[Answer], state: ClusterState) -> dict[tuple[str, str], list[int]]:
    """Return the positions of the admitted claims without a class, by namespace and limited class."""
    trials = defaultdict(list)
    for position, answer in enumerate(answers):
        if answer.verdict is not None and not answer.refused and state.lacks_default(answer.subject, STORAGE_CLASS):
            for name in sorted({name for quota in answer.quotas for name in limited_storage_classes(quota.value)}):
                trials[answer.subject.namespace, name].append(position)
    return trials


def _may_be_default(name: str, documents: Documents) -> bool:
    """Whether the StorageClasses of all units, or of the cluster, leave open that a class is the default."""
    if any(STORAGE_CLASS in unit.state.listed_classes for unit in documents.units):
        return False
    by_unit = [unit.state.classes_of(STORAGE_CLASS) for unit in documents.units]
    if defaults := {default_class(STORAGE_CLASS, classes) for classes in by_unit} - {""}:
        return name in defaults
    return all(name not in classes for classes in by_unit)


def _ask_with_class(answer: Answer, name: str, state: ClusterState, ask: Ask) -> Answer:
    claim = replace(answer.subject, value=changed(answer.subject.value, ("spec", CLASSES[STORAGE_CLASS].field), name))
    options = pb.EvaluateRequest(kubernetes=answer.verdict.kubernetes if answer.verdict else "")
    try:
        verdict = ask(request_with(state.inputs_for(claim), options)).verdict
    except RefusedQuestion:  # a malformed quota of another unit, whose own answer has the error
        return answer
    return replace(answer, subject=claim, verdict=verdict)


def _count_failures(members: Iterable[Member]) -> int:
    return sum(bool(rejections_among(member.findings) or shortages_among(member.findings)) for member in members)
