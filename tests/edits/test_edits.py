"""After an edit of one subject, the whole answer follows: no reason, warning or fix contradicts the decision."""

import re
import shutil

import pytest

from podlaw.engine import Policy, Request
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.response import evaluate_manifests
from tests.builders import container, pod
from tests.edits.edits import EDITS, FOLDERS, NODE, POTATO, PRESSURE
from tests.rule_folders import edit

pytestmark = pytest.mark.long


@pytest.mark.parametrize("name", EDITS)
@pytest.mark.slowest
def test_the_whole_answer_follows(podlaw, tmp_path, name):
    (files, says, never), rules = EDITS[name], FOLDERS / name
    sent = [{"name": file.name, "text": file.read_text()} for file in (NODE, *files)]
    joined = tmp_path / "pod.yaml"
    joined.write_text("\n---\n".join(file.read_text() for file in files))
    pods = ("--pod", joined)
    if files == PRESSURE:
        pods = ("--pods", files[0], "--summary", files[1], "--signal", "memory.available")
    answers = {
        "service": str(evaluate_manifests(pb.EvaluateManifestsRequest(files=sent, advice=True), Policy.load(rules))),
        "evaluate": podlaw("evaluate", "-v", "--rules", rules, "-f", NODE, *files).out,
        "node": podlaw("node", "-v", "--rules", rules, "--node", NODE, *pods).out,
    }
    for asked, answer in answers.items():
        text = " ".join(answer.split())
        assert re.search(says, text), f"{asked}: {answer}"
        assert re.findall(never, text) == [], asked


def test_a_replaced_budget_is_not_blamed_on_limits(podlaw):
    text = " ".join(podlaw("explain", "--rules", FOLDERS / "double-budget", "-f", POTATO).out.split())
    assert "evicts the Pod because storageBudget is replaced" in text
    assert re.findall("from the limits|limit of 12Gi|a limit that covers", text) == []


def test_a_reason_quotes_the_present_about(tmp_path):
    folder = shutil.copytree(FOLDERS / "qos-by-memory", tmp_path / "edited")

    def reason():
        request = Request({"pod": pod(container())}, question="totals")
        return Policy.load(folder).evaluate(request).conclusions["qosReason"]

    assert reason() == 'qosClassOf is replaced ("Only memory decides the class")'
    edit(folder / "class.yaml", "Only memory decides the class.", "No {cpu}")
    assert reason() == 'qosClassOf is replaced ("No {cpu}")'
    edit(folder / "class.yaml", "about:", "# about:")
    assert reason() == "qosClassOf is replaced"
