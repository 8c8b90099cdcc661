"""Manifests as a whole, as JSON over HTTP."""

import json
from itertools import pairwise

import pytest

from tests.http_api.asking import LIMIT_RANGE, POD, call
from tests.places import ROOT

ORDERS = (ROOT / "examples" / "workloads" / "orders.yaml").read_text()
BOUNDS = (ROOT / "examples" / "workloads" / "bounds.yaml").read_text()


def evaluated(server, *texts, **request):
    files = [{"name": f"{number}.yaml", "text": text} for number, text in enumerate(texts)]
    response = call(server.url, "EvaluateManifests", {"files": files, **request})
    assert response.status == 200, response.body
    return response.json


def test_a_workload_and_its_claims_under_a_limit_range_of_another_file(server):
    found = evaluated(server, ORDERS, BOUNDS)
    assert [(one["title"], one["kind"], one["verdict"]["allowed"]) for one in found["objects"]] == [
        ("StatefulSet shop/orders", "Pod", True),
        ("StatefulSet shop/orders, claim data-orders-0", "PersistentVolumeClaim", True),
        ("StatefulSet shop/orders, claim archive-orders-0", "PersistentVolumeClaim", False),
        ("LimitRange shop/bounds", "LimitRange", True),
    ]
    assert found["skipped"] == {"Service": 1}


def test_places_of_objects_findings_and_values(server):
    pod = evaluated(server, POD, LIMIT_RANGE)["objects"][0]
    (finding,) = pod["verdict"]["findings"]
    values = {one["path"]: one["origin"]["place"] for one in pod["verdict"]["values"]}
    added = values["spec.containers[0].resources.limits[memory]"]
    assert pod["place"] == {"file": "0.yaml", "line": 2, "column": 1}
    assert POD.splitlines()[finding["place"]["line"] - 1].strip() == "limits: {cpu: 900m}"
    assert LIMIT_RANGE.splitlines()[added["line"] - 1].strip().startswith("default:")
    assert added["file"] == "1.yaml"


def test_edits_make_the_fix(server):
    (edit,) = evaluated(server, POD, LIMIT_RANGE, advice=True)["objects"][0]["edits"]
    line, column = edit["place"]["line"] - 1, edit["place"]["column"] - 1
    lines = POD.splitlines()
    assert lines[line][column : column + edit["length"]] == "100m"
    lines[line] = lines[line][:column] + edit["text"] + lines[line][column + edit["length"] :]
    assert evaluated(server, "\n".join(lines), LIMIT_RANGE)["objects"][0]["verdict"]["allowed"]


def test_questions_are_about_the_pod_after_its_admission(server):
    limits = LIMIT_RANGE.replace('maxLimitRequestRatio: {cpu: "4"}', "")
    pod = evaluated(server, POD, limits, questions=["cgroup", "oomScore"])["objects"][0]
    cgroup, score = pod["answers"]
    assert json.loads(cgroup["verdict"]["conclusions"]["more"]["containerCgroups"]["json"])["app"]["memoryMax"] == 2**29
    assert "node" in score["refused"]


def test_a_rejected_pod_is_asked_about_as_its_fix_makes_it(server):
    questions = ["localStorageBudget", "cgroup"]
    assert not evaluated(server, POD, LIMIT_RANGE, questions=questions)["objects"][0].get("answers")
    pod = evaluated(server, POD, LIMIT_RANGE, questions=questions, advice=True)["objects"][0]
    (change,) = pod["verdict"]["findings"][0]["changes"]
    groups = json.loads(pod["answers"][1]["verdict"]["conclusions"]["more"]["containerCgroups"]["json"])
    assert change["before"] == "100m"
    assert change["after"] == "225m"
    assert groups["app"]["cpuQuota"] == 90_000


BOMB = "a: &a [x, x, x, x, x, x, x, x, x]\n" + "".join(
    f"{new}: &{new} [{', '.join([f'*{old}'] * 9)}]\n" for old, new in pairwise("abcdefghi")
)


@pytest.mark.parametrize(
    ("text", "error"),
    [
        ("a: [", "0.yaml:2:1: "),
        (BOMB, "alias"),
        ("a: " + "x" * 3 * 2**20, "larger than"),
    ],
)
def test_what_cannot_be_read_is_named(server, text, error):
    found = evaluated(server, text, POD)
    assert error in found["errors"][0]
    assert len(found["objects"]) == 1


def test_too_many_objects(server):
    response = call(server.url, "EvaluateManifests", {"files": [{"text": "{kind: Pod}\n---\n" * 1001}]})
    assert response.status == 400
    assert response.json["code"] == "invalid_argument"
    assert "1001 objects" in response.json["message"]


def test_an_unknown_version_is_an_error_of_the_request(server):
    response = call(server.url, "EvaluateManifests", {"files": [{"text": POD}], "kubernetes": "1.2"})
    assert response.status == 400
    assert "'1.2' is not known" in response.body.decode()


def test_another_version_is_compared(server):
    market = (ROOT / "examples" / "upgrade" / "market.yaml").read_text()
    objects = evaluated(server, market, POD, kubernetes="1.35", compareWith="1.37")["objects"]
    comparisons = {answer["title"]: answer["comparison"] for answer in objects}
    assert comparisons["Pod market/search"]["differences"] == [
        {"kind": "conclusion", "name": "qosClass", "before": "BestEffort", "after": "Guaranteed"}
    ]
    assert comparisons["Pod market/cart"]["cause"]["ruleset"] == "pod-level-defaulting"
    assert objects[-1]["comparison"] == {"kubernetes": "1.37", "allowed": True, "differences": [], "errors": []}


def test_an_unknown_version_to_compare_with(server):
    response = call(server.url, "EvaluateManifests", {"compareWith": "1.2"})
    assert response.status == 400
    assert "compareWith: '1.2' is not known" in response.json["message"]
