"""Says which workloads can run now, and will not be able to under a new LimitRange or ResourceQuota."""

from podlaw.answers.namespaces import shortages_among
from podlaw.manifests.names import listed
from podlaw.manifests.subjects import POD
from podlaw.manifests.workloads import subjects_of
from podlaw.messages.outcome import findings_of, outcome_of
from podlaw.v1 import policy_pb2 as pb
from podlaw.webhook.evaluation import Evaluation
from podlaw.webhook.messages import AdmissionResponse
from podlaw.webhook.modes import DENY
from podlaw.webhook.room import add_room
from podlaw.webhook.view import View, as_if_empty, state_of


async def limits_answer(evaluation: Evaluation, view: View) -> AdmissionResponse:
    """Check each workload as if it were alone: what runs now would have to end before it starts again."""
    review = evaluation.review
    name, limits = review.value["metadata"]["name"], view.limits(review.namespace)
    new_limits = {**limits, review.kind: {**limits[review.kind], name: review.value}}
    before, after = (state_of(as_if_empty(each), review.namespace) for each in (limits, new_limits))
    created = [subject for workload in await view.workloads(review.namespace) for subject in subjects_of(workload)]
    pods = [pod for pod in created if pod.kind == POD and not pod.error and pod.owner and pod.owner.replicas != 0]
    checks = [(pod, state) for pod in pods for state in (after, before)]
    verdicts = await evaluation.verdicts(checks)
    await add_room(evaluation, checks, verdicts)
    enforces = view.mode(review.namespace) == DENY
    checked = [
        (pod, _problem(new, with_house=enforces), _problem(old, with_house=enforces))
        for pod, new, old in zip(pods, verdicts[::2], verdicts[1::2], strict=True)
        if new is not None and old is not None
    ]
    problems = {str(pod.owner): new for pod, new, old in checked if new and not old}
    gaps = {outcome_of(verdict).reason for verdict in verdicts if verdict}
    gaps.update(map(after.gap_for, pods), (pod.error for pod in created))
    notes = [f"Some workloads are not checked: {gap}" for gap in sorted(gaps - {""})]
    if len(checked) < len(pods):
        notes.append(f"podlaw had time to check {len(checked)} of {len(pods)} workloads under {review.kind} {name}")
    summary = [f"{review.kind} {name} will reject new Pods of {listed(list(problems))}"] if problems else []
    return AdmissionResponse((*summary, *notes), (*map(": ".join, problems.items()), *notes), is_checked=not notes)


def _problem(verdict: pb.Verdict, *, with_house: bool) -> str:
    """Return why a workload cannot have all its Pods; "" if it can."""
    rejections = (finding.summary for finding in findings_of(verdict) if with_house or not finding.rule.house)
    return next(iter((*rejections, *shortages_among(verdict.findings))), "")
