"""Finds the claims whose admission depends on a default StorageClass that the files do not show.

Most clusters have such a class, and few repositories hold it. So each class with a quota is tried as the default.

Suppose that a quota allows 10Gi of the class ``fast``, and that two claims name no class:

- With 20Gi and 1Gi, the first claim would be rejected if ``fast`` were the default. Only that claim is doubtful.
- With 6Gi each, either claim would fit alone, but together they would exceed the quota. Both are doubtful.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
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


def find_doubtful_claims(namespaces: Namespaces, documents: Documents) -> Iterator[tuple[Answer, str]]:
    """Yield each claim of one scope of the ``documents`` that a default class could get rejected, and the reason."""
    state = namespaces.unit.state

    def count_failures(namespace: str, trials: Mapping[Answer, Answer]) -> int:
        members = namespaces.check_instead(trials, {namespace})
        return sum(bool(rejections_among(member.findings) or shortages_among(member.findings)) for member in members)

    for (namespace, name), claims in _find_trials(namespaces.answers, state).items():
        if not find_possible_defaults([unit.state for unit in documents.units]).includes(name):
            continue
        trials = {claim: _ask_with_class(claim, name, state, namespaces.ask) for claim in claims}
        rejected = {claim: trial for claim, trial in trials.items() if trial.refused}

        # The claims that are rejected alone are in both counts, so a further failure comes from claims that add up.
        exceed_quota_together = count_failures(namespace, trials) > count_failures(namespace, rejected)
        doubtful = trials if exceed_quota_together else rejected
        yield from ((claim, describe_failing_class(name)) for claim in doubtful)


def _find_trials(answers: Sequence[Answer], state: ClusterState) -> dict[tuple[str, str], list[Answer]]:
    """Return the admitted claims without a class, by namespace and limited class."""
    trials = defaultdict(list)
    for answer in answers:
        if answer.verdict is not None and not answer.refused and state.lacks_storage_class(answer.subject):
            for name in sorted({name for quota in answer.quotas for name in limited_storage_classes(quota.value)}):
                trials[answer.subject.namespace, name].append(answer)
    return trials


def _ask_with_class(answer: Answer, name: str, state: ClusterState, ask: Ask) -> Answer:
    claim = replace(answer.subject, value=changed(answer.subject.value, ("spec", CLASSES[STORAGE_CLASS].field), name))
    options = pb.EvaluateRequest(kubernetes=answer.verdict.kubernetes if answer.verdict else "")
    try:
        verdict = ask(request_for(claim, state.inputs_for(claim), options)).verdict
    except RefusedQuestion:  # a malformed quota of another unit, whose own answer has the error
        return answer
    return replace(answer, subject=claim, verdict=verdict)
