"""Grades podlaw's answers about updates by what the controllers did."""

import json
from collections import defaultdict
from collections.abc import Iterable

from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.response import evaluate_manifests
from tests.scheduler.comparing import Grades
from tests.scheduler.update_recording import FINISHED, STUCK, UpdateRecording

WITH_REVISIONS, WITHOUT_REVISIONS = "updates with their ReplicaSets or ControllerRevisions", "updates without them"
TICK, MAYBE, WARNING = "a tick", "may get stuck", "a warning"

_MAX_SHARE_OF_FINISHED = {WARNING: 0.03, MAYBE: 0.1}


def compare_updates(recordings: Iterable[UpdateRecording], policy) -> Grades:
    """Return the names of the updates by view, and by their end and answer, such as "stuck, a tick"."""
    grades = defaultdict(lambda: defaultdict(list))
    for recording in recordings:
        views = {WITH_REVISIONS: recording, WITHOUT_REVISIONS: recording._replace(revisions=[])}
        for view, export in views.items():
            grades[view][f"{recording.end}, {_classify(ask_for_warnings(export, policy))}"].append(recording.name)
    return grades


def find_update_faults(grades: Grades) -> list[str]:
    """Return the kinds of answers that are too frequent. Without the revisions, not every edit can be told."""
    names = grades[WITH_REVISIONS]
    faults = []
    if ticked := names[f"{STUCK}, {TICK}"]:
        faults.append(f"stuck, but ticked: {', '.join(ticked)}")

    finished = sum(len(names[f"{FINISHED}, {answer}"]) for answer in (TICK, MAYBE, WARNING))
    for answer, share in _MAX_SHARE_OF_FINISHED.items():
        alarms = names[f"{FINISHED}, {answer}"]
        if len(alarms) > finished * share:
            faults.append(f"{len(alarms)} of {finished} finished updates get {answer!r}: {', '.join(alarms)}")
    return faults


def ask_for_warnings(recording: UpdateRecording, policy) -> list[str]:
    """Return the warnings on nodes about all objects, since each of them fails ``--strict``."""
    objects = [*recording.nodes, *recording.pods, *recording.revisions, recording.new]
    text = "\n---\n".join(map(json.dumps, objects))
    response = evaluate_manifests(pb.EvaluateManifestsRequest(files=[{"text": text}], kubernetes="1.34"), policy)
    assert not response.errors, response.errors
    return [finding.summary for answer in response.objects for finding in answer.verdict.on_node.findings]


def _classify(warnings):
    if not warnings:
        return TICK
    return MAYBE if all(MAYBE in warning for warning in warnings) else WARNING
