"""A manifest that lacks room beside a quota's reported usage may be a part of that usage, and every answer says so.

The application in ``situations/exports/deployed`` ran under its quota, and was updated without a rejection.
"""

import base64
import json
import re
import zlib

import pytest
import yaml

from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.response import evaluate_manifests
from tests.builders import container, limit_range, pod, quota
from tests.places import ROOT

FOLDER = ROOT / "tests/situations/exports/deployed"
FILES = (FOLDER / "limits.yaml", FOLDER / "app.yaml")
ASSUMPTION = "on top of what the quota reports as used"
WAYS_OUT = ("why -f", "without its status", "all manifests of the namespace")
FORMATS = [f"evaluate -o {name}" for name in ("text", "json", "yaml", "sarif", "junit", "github", "html")]
USED = quota({"requests.cpu": "1", "pods": "9"}, {"requests.cpu": "600m", "pods": "1"})
WEB = pod(container(requests={"cpu": "600m"}))


def words(text):
    if packed := re.search(r'id="data">([^<]*)', text):
        text = zlib.decompress(base64.urlsafe_b64decode(packed[1])).decode()
    return " ".join(text.split())


@pytest.fixture
def evaluate(podlaw, tmp_path):
    def run(*objects):
        (tmp_path / "all.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
        ran = podlaw("evaluate", "--strict", "-f", tmp_path / "all.json")
        return ran.status, words(ran.out)

    return run


@pytest.mark.parametrize("command", [*FORMATS, "evaluate -v", "explain", "audit", "audit -o jsonl"])
def test_the_assumption_comes_before_the_advice(podlaw, command):
    ran = podlaw(*command.split(), "-f", *FILES)
    text = words(ran.out)
    assert text.index(ASSUMPTION) < min(text.index("Raise "), text.index("or run 1 replica"))
    assert all(text.count(way) == 1 for way in WAYS_OUT)
    assert ran.status == 1


def test_the_needed_quota_has_it_too(podlaw):
    assert all(text in podlaw("quota", "-f", *FILES).err for text in (ASSUMPTION, *WAYS_OUT))


def test_the_service_says_it(policy):
    request = pb.EvaluateManifestsRequest(files=[{"text": file.read_text()} for file in FILES])
    response = evaluate_manifests(request, policy)
    findings = [finding for answer in response.objects for finding in answer.verdict.findings]
    assert [ASSUMPTION in finding.summary for finding in findings] == [True] * 2
    assert all(way in response.notes[0] for way in WAYS_OUT)
    assert response.outcome == pb.ADMISSION_NOT_CHECKED


@pytest.mark.parametrize(
    ("objects", "outcome"),
    [
        ([USED, WEB], "not checked"),
        ([USED, pod(container(requests={"cpu": "1001m"}))], "rejected"),
        ([USED, WEB, limit_range(max={"cpu": "500m"})], "rejected"),
        ([USED, WEB | {"metadata": {"generateName": "web-", "namespace": WEB["metadata"]["namespace"]}}], "rejected"),
        ([quota({"requests.cpu": "1", "pods": "0"}, {"requests.cpu": "600m", "pods": "0"}), WEB], "rejected"),
    ],
    ids=["its own usage", "above the quota alone", "above a maximum", "always new", "another key"],
)
def test_usage_that_may_be_its_own_rejects_nothing(podlaw, tmp_path, objects, outcome):
    (tmp_path / "all.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    ran = podlaw("evaluate", "-o", "json", "-f", tmp_path / "all.json")
    assert (json.loads(ran.out)["pods"][0]["outcome"], ran.status) == (outcome, 1)


def test_without_the_status_the_application_passes(evaluate):
    (budget,) = yaml.safe_load(FILES[0].read_text())["items"]
    del budget["status"]
    status, text = evaluate(budget, *yaml.safe_load_all(FILES[1].read_text()))
    assert status == 0, text
    assert "on top" not in text


def test_a_service_may_be_deployed_too(evaluate):
    service = {"apiVersion": "v1", "kind": "Service", "metadata": WEB["metadata"], "spec": {"ports": [{"port": 80}]}}
    status, text = evaluate(quota({"services": "1", "pods": "9"}, {"services": "1", "pods": "0"}), service, WEB)
    assert status == 1
    assert ASSUMPTION in text


def test_the_quota_that_a_fix_needs_has_it(evaluate):
    large = pod(container(requests={"cpu": "3"}, limits={"cpu": "3"}))
    _, text = evaluate(USED, limit_range(max={"cpu": "600m"}), large)
    assert text.index(ASSUMPTION) < text.index("requests.cpu of quota")


@pytest.mark.parametrize(
    ("objects", "status"),
    [
        ([USED, pod(container(requests={"cpu": "400m"}))], 0),
        ([USED, WEB | {"metadata": WEB["metadata"] | {"uid": "u"}}], 0),
        ([USED, WEB | {"metadata": {"generateName": "web-", "namespace": WEB["metadata"]["namespace"]}}], 1),
        ([quota({"requests.cpu": "500m", "pods": "9"}, {"requests.cpu": "0m", "pods": "1"}), WEB], 1),
        ([USED, pod(container())], 1),
    ],
    ids=["it fits", "it is stored", "it is always new", "only another key is in use", "an amount is missing"],
)
def test_nothing_is_said_if_nothing_can_count_twice(evaluate, objects, status):
    found, text = evaluate(*objects)
    assert found == status, text
    assert "on top" not in text
    assert "twice" not in text
