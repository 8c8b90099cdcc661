"""Grades podlaw's answers by what the scheduler did.

A situation with one Node is asked as a call. A cluster is asked as manifests, in three views.
"""

import json
from collections import defaultdict
from collections.abc import Iterable

from podlaw.evaluation.call import evaluate
from podlaw.manifests.json_path import at, changed
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.response import evaluate_manifests
from tests.scheduler.generator import CLASSES, TAINT_OF_TROUBLE, pod_spec
from tests.scheduler.recording import Recording

CALL = "one Node"
NEW, STORED, APPLIED_AGAIN = "new manifests", "Pods and stored workloads", "Pods and their manifests"

RIGHT_YES, RIGHT_NO, NOT_CHECKED = "right yes", "right no", "not checked"
FALSE_YES, FALSE_NO = "false yes", "false no"

Grades = dict[str, dict[str, list[str]]]
"""The names of situations, by view and grade."""

PACKING_SHARE = 0.02
"""The share of 300 clusters that may get a wrong answer because the scheduler packs them differently."""
PACKING_SHARE_OF_FEW = 0.08
"""The same for up to 100 clusters, where chance plays a larger part."""

_NO_ROOM = {"node-room/together", "node-fit/does-not-fit"}


def compare(recordings: Iterable[Recording], policy) -> Grades:
    grades = defaultdict(lambda: defaultdict(list))
    for recording in recordings:
        if recording.name.startswith("call"):
            grades[CALL][_grade_call(recording, policy)].append(recording.name)
            continue

        are_all_bound = all(map(_is_bound, recording.pods_after))
        for view, objects in _make_views(recording).items():
            fits = _ask_about_manifests(objects, policy)
            grades[view][_grade(fits, are_all_bound)].append(recording.name)
    return grades


def find_faults(grades: Grades, packing_share: float) -> list[str]:
    """Return the views with too many wrong or open answers.

    Only new manifests leave podlaw a choice of Nodes, so ``packing_share`` of their answers may be wrong.
    """
    faults = []
    for view, names in grades.items():
        total = sum(map(len, names.values()))
        wrong = names[FALSE_YES] + names[FALSE_NO]
        if len(wrong) > (total * packing_share if view == NEW else 0):
            faults.append(f"{view}: wrong about {', '.join(wrong)}")
        if len(names[NOT_CHECKED]) > total / 10:
            faults.append(f"{view}: {len(names[NOT_CHECKED])} of {total} are not checked")
    return faults


def _grade(fits, is_bound):
    if fits == pb.DECISION_YES:
        return RIGHT_YES if is_bound else FALSE_YES
    if fits == pb.DECISION_NO:
        return FALSE_NO if is_bound else RIGHT_NO
    return NOT_CHECKED


def _grade_call(recording, policy):
    """Return a grade, or else the difference from the scheduler that the manual names."""
    (node,) = recording.nodes
    pods = [pod for pod in recording.pods_after if pod["metadata"]["name"].startswith("new")]
    grade = _grade(_ask_about_pod(recording, policy), any(map(_is_bound, pods)))

    taints = {taint["key"] for taint in node["spec"].get("taints", []) if taint["effect"] != "PreferNoSchedule"}
    if grade == FALSE_NO and taints & {TAINT_OF_TROUBLE["DiskPressure"], TAINT_OF_TROUBLE["PIDPressure"]}:
        return "no, because the kubelet would reject it"
    if grade == NOT_CHECKED and taints:
        return "unknown on a tainted Node"
    return grade


def _ask_about_pod(recording, policy):
    (node,), (new,) = recording.nodes, recording.new
    spec = pod_spec(new)

    request = pb.EvaluateRequest(facets=["onNode"])
    request.pod.text = json.dumps({"metadata": new["metadata"], "spec": spec})
    request.node.node.text = json.dumps(node)
    for pod in recording.pods_before:
        request.node.pods.add(text=json.dumps(pod))
    if new["kind"] != "Pod":
        request.owner.text = json.dumps(new)
    if "priorityClassName" in spec:
        request.priority_class.text = json.dumps(CLASSES[spec["priorityClassName"]])
    if "runtimeClassName" in spec:
        request.runtime_class.text = json.dumps(CLASSES[spec["runtimeClassName"]])
    return evaluate(request, policy).verdict.on_node.fit.fits


def _make_views(recording):
    # A kubelet would have started the bound Pods.
    pods = [changed(pod, ("status", "phase"), "Running") if _is_bound(pod) else pod for pod in recording.pods_after]
    return {
        NEW: recording.nodes + recording.new,
        STORED: recording.nodes + pods + recording.workloads,
        APPLIED_AGAIN: recording.nodes + pods + recording.new,
    }


def _ask_about_manifests(objects, policy):
    """Return whether all Pods fit. A report without a warning counts as a yes, since it passes ``--strict``."""
    text = "\n---\n".join(map(json.dumps, objects))
    response = evaluate_manifests(pb.EvaluateManifestsRequest(files=[{"text": text}]), policy)
    assert not response.errors, response.errors

    warnings = {finding.name for answer in response.objects for finding in answer.verdict.on_node.findings}
    if warnings & _NO_ROOM:
        return pb.DECISION_NO
    return pb.DECISION_UNKNOWN if warnings else pb.DECISION_YES


def _is_bound(pod):
    return bool(at(pod, ("spec", "nodeName")))
