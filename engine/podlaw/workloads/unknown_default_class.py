"""Finds the claims whose admission depends on a default StorageClass that the files do not show.

Most clusters have such a class, and few repositories hold it. So each class with a quota is tried as the default.

Suppose that a quota allows 10Gi of the class ``fast``, and that two claims name no class:

- With 20Gi and 1Gi, the first claim would be rejected if ``fast`` were the default. Only that claim is doubtful.
- With 6Gi each, either claim would fit alone, but together they would exceed the quota. Both are doubtful.
"""

from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace

from podlaw.evaluation.doubts.possible_rejections import describe_failing_class
from podlaw.manifests.json_path import changed
from podlaw.manifests.units.classes import CLASSES, STORAGE_CLASS, limited_storage_classes
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import ClusterState, find_possible_defaults
from podlaw.messages.requests.request_builder import request_for
from podlaw.messages.responses.outcome import rejections_among
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask, RefusedQuestion
from podlaw.workloads.namespace_findings import shortages_among
from podlaw.workloads.namespaces import Namespaces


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

    def count_failures(namespace: str, trials: Mapping[int, Answer]) -> int:
        """Return how many objects of a namespace fail if the ``trials`` replace the answers at their positions."""
        with_trials = [trials.get(position, answer) for position, answer in enumerate(answers)]
        members = group(with_trials).check_all({namespace})
        return sum(bool(rejections_among(member.findings) or shortages_among(member.findings)) for member in members)

    for (namespace, name), positions in _find_trials(answers, state).items():
        if not find_possible_defaults([unit.state for unit in documents.units]).includes(name):
            continue
        trials = {position: _ask_with_class(answers[position], name, state, ask) for position in positions}
        doubtful = {position for position in positions if trials[position].refused}

        # The claims that are rejected alone are in both counts, so a further failure comes from claims that add up.
        known_failures = count_failures(namespace, {position: trials[position] for position in doubtful})
        exceed_quota_together = count_failures(namespace, trials) > known_failures
        if exceed_quota_together:
            doubtful.update(positions)

        yield from ((position, describe_failing_class(name)) for position in doubtful)


def _find_trials(answers: Sequence[Answer], state: ClusterState) -> dict[tuple[str, str], list[int]]:
    """Return the positions of the admitted claims without a class, by namespace and limited class."""
    trials = defaultdict(list)
    for position, answer in enumerate(answers):
        if answer.verdict is not None and not answer.refused and state.lacks_storage_class(answer.subject):
            for name in sorted({name for quota in answer.quotas for name in limited_storage_classes(quota.value)}):
                trials[answer.subject.namespace, name].append(position)
    return trials


def _ask_with_class(answer: Answer, name: str, state: ClusterState, ask: Ask) -> Answer:
    claim = replace(answer.subject, value=changed(answer.subject.value, ("spec", CLASSES[STORAGE_CLASS].field), name))
    options = pb.EvaluateRequest(kubernetes=answer.verdict.kubernetes if answer.verdict else "")
    try:
        verdict = ask(request_for(claim, state.inputs_for(claim), options)).verdict
    except RefusedQuestion:  # a malformed quota of another unit, whose own answer has the error
        return answer
    return replace(answer, subject=claim, verdict=verdict)
