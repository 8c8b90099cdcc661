"""What `evaluate` prints about Pods if a Node is among the manifests."""

from collections import Counter
from collections.abc import Iterable, Iterator

from podlaw.answers.answer import Answer
from podlaw.answers.node_room import TOGETHER, new_pod_count
from podlaw.cli.output.style import Style
from podlaw.manifests.json_path import text_at
from podlaw.manifests.names import counted
from podlaw.messages.outcome import NOT_CHECKED_ON_NODE, cause_of, has_room, unasked_doubt
from podlaw.v1 import policy_pb2 as pb


def on_node_lines(answers: Iterable[Answer], style: Style, detail: int) -> Iterator[str]:
    """Yield how many Pods fit where, and the first rank of each new one; with ``detail``, all that they get there."""
    placed = [
        (answer, answer.verdict.on_node)
        for answer in answers
        if answer.verdict is not None and answer.verdict.HasField("on_node") and not answer.refused
    ]
    if any(pod.eviction.has_assumed_thresholds for _, pod in placed):
        yield from style.paragraph("Assumed: the default eviction thresholds. Add the kubelet's configuration.", 0, 2)
    if sum(new_pod_count(answer.subject) for answer, pod in placed if pod.eviction.is_assumed) > 1:
        yield from style.paragraph("Assumed: the usage of one new Pod at a time, not of all together.", 0, 2)
    for doubt in filter(None, dict.fromkeys(unasked_doubt(pod) for _, pod in placed)):
        yield from style.paragraph(f"Note: {doubt}", 0, 2)
    if not detail:
        for fit, count in Counter(_fit(answer, pod) for answer, pod in placed).items():
            yield from style.paragraph(f"{counted(count, 'Pod')}: {fit}", 0, 2)
        for answer, pod in placed:
            if not text_at(answer.subject.value, "spec", "nodeName") and (first := next(_eviction(pod), "")):
                yield from style.paragraph(f"{answer.label}: {first}", 0, 2)
        return
    for answer, pod in placed:
        yield from _details(answer, pod, style)


def _details(answer: Answer, pod: pb.PodOnNode, style: Style) -> Iterator[str]:
    yield from style.paragraph(f"{answer.label}: {_fit(answer, pod)}", 0, 2)
    if pod.qos.reason:
        yield from style.paragraph(f"{pod.qos.qos_class} ({pod.qos.cgroup_tier}): {pod.qos.reason}", 2, 2)
    for container in pod.containers:
        score = container.oom_score_adj if container.HasField("oom_score_adj") else "unknown"
        cgroup = container.cgroup
        files = f"cpu.max {cgroup.cpu_max or 'unknown'}, memory.max {cgroup.memory_max or 'unknown'}"
        yield from style.paragraph(f"{container.name}: OOM score {score}, {files}", 2, 2)
    if pod.storage.budget:
        yield from style.paragraph(f"Local storage of the whole Pod: at most {pod.storage.budget}", 2, 2)
    for text in _eviction(pod):
        yield from style.paragraph(text, 2, 2)


def _eviction(pod: pb.PodOnNode) -> Iterator[str]:
    """Yield the ranks of a Pod and, for resources without one, its thresholds; signals that agree share a text."""
    texts = {
        (one.resource, one.reason): f"eviction rank {one.rank} of {one.pod_count} for {one.resource}: {one.reason}"
        for one in pod.ranks
    }
    ranked = {rank.resource for rank in pod.ranks}
    for one in pod.usage_thresholds:
        if one.resource not in ranked and one.can_be_first != pb.DECISION_UNKNOWN:
            texts[one.resource, one.reason] = f"eviction order for {one.resource}: {one.reason}"
    yield from texts.values()


def _fit(answer: Answer, pod: pb.PodOnNode) -> str:
    gap = next((entry for entry in pod.unknown if entry.part == "fit"), None)
    if gap is not None and pod.fit.fits != pb.DECISION_NO:
        is_said = any(finding.name == NOT_CHECKED_ON_NODE for finding in answer.findings)
        return "fit not checked" if is_said else f"fit not checked, {cause_of(gap)}"
    return _room(answer, pod) + (", taken as empty" if pod.fit.is_node_empty else "")


def _room(answer: Answer, pod: pb.PodOnNode) -> str:
    if not has_room(pod):
        return f"would not fit on node {pod.node_name}"
    if any(finding.name == TOGETHER for finding in pod.findings):
        return f"would fit on node {pod.node_name}, but not with all new Pods"
    if new_pod_count(answer.subject) > 1:
        return f"all replicas would fit, the first on node {pod.node_name}"
    return f"would fit on node {pod.node_name}"
