"""``podlaw evaluate -o github``, ``sarif`` and ``junit``: each finding once, at the line of its field."""

import json
import random
from xml.etree import ElementTree as ET

import pytest
import yaml

from podlaw.cli.output.data import yaml_text

MANIFESTS = """\
kind: LimitRange
metadata: {name: wrong}
spec:
  limits:
  - type: Container
    max: {cpu: 1}
    min: {cpu: 2}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  template:
    spec:
      containers:
      - name: app
        image: a
        resources:
          limits:
            cpu: 3
    metadata: {labels: {a: b}}
  selector: {matchLabels: {a: b}}
"""
LIMIT = "Deployment default/web: the cpu limit of container app is 3, but LimitRange wrong allows at most 1"


@pytest.fixture
def printed(podlaw, tmp_path):
    def evaluate(form):
        (tmp_path / "all.yaml").write_text(MANIFESTS)
        ran = podlaw("evaluate", "-o", form, "-f", tmp_path / "all.yaml")
        assert ran.err == ""
        assert ran.status == 1
        return ran.out.replace(f"{tmp_path}/", "")

    return evaluate


def test_github(printed):
    *lines, version = printed("github").splitlines()
    assert version == "::notice title=podlaw::For Kubernetes 1.35 (the default)."
    assert lines[-1] == f"::error file=all.yaml,line=20,col=13,title=limit-range/maximum::{LIMIT} (all.yaml:20)"
    assert sum("file=all.yaml,line=7,col=11,title=limit-range-values/min-above-max::" in line for line in lines) == 1


def test_the_place_of_a_finding_about_a_limit_range(printed):
    """The Deployment has a warning about its LimitRange, whose place is in the LimitRange."""
    findings = json.loads(printed("json"))["pods"][0]["verdict"]["findings"]
    places = {finding["name"]: finding["place"]["line"] for finding in findings}
    assert places["limit-range-values/min-above-max"] == 7


def test_sarif(printed):
    (run,) = json.loads(printed("sarif"))["runs"]
    found = {one["message"]["text"]: one["locations"][0]["physicalLocation"] for one in run["results"]}
    assert found[LIMIT] == {
        "artifactLocation": {"uri": "all.yaml"},
        "region": {"startLine": 20, "startColumn": 13, "endLine": 20, "endColumn": 14},
    }
    assert {rule["id"] for rule in run["tool"]["driver"]["rules"]} >= {"limit-range/maximum"}


def test_junit(printed):
    tests = list(ET.fromstring(printed("junit")).iter("testcase"))  # noqa: S314 - it is our own text
    assert [test.get("name") for test in tests] == ["LimitRange default/wrong", "Deployment default/web"]
    for test in tests:
        assert test.find("failure") is not None


UNREADABLE = """\
kind: Pod
metadata: {name: "we\\eb"}
spec: {containers: [{name: app, image: a, resources: {limits: []}}]}
"""


def test_an_object_without_an_answer_is_an_error(podlaw, tmp_path):
    (tmp_path / "all.yaml").write_text(f"---\n{UNREADABLE}")
    ran = podlaw("evaluate", "-o", "github", "-f", tmp_path / "all.yaml")
    assert ran.status == 2
    assert ran.out.startswith(f"::error file={tmp_path}/all.yaml,line=2,title=no answer::Pod default/we\\x1bb: ")
    assert "limits must be an object" in ran.out
    (run,) = json.loads(podlaw("evaluate", "-o", "sarif", "-f", tmp_path / "all.yaml").out)["runs"]
    (invocation,) = run["invocations"]
    assert not invocation["executionSuccessful"]
    assert "limits must be an object" in invocation["toolExecutionNotifications"][0]["message"]["text"]


def test_the_uri_of_a_file_with_an_odd_name(podlaw, tmp_path):
    (tmp_path / "a #1%41.yaml").write_text(MANIFESTS)
    (run,) = json.loads(podlaw("evaluate", "-o", "sarif", "-f", tmp_path / "a #1%41.yaml").out)["runs"]
    place = run["results"][0]["locations"][0]["physicalLocation"]
    assert place["artifactLocation"]["uri"] == f"{tmp_path}/a%20%231%2541.yaml"


@pytest.mark.parametrize("form", ["json", "yaml", "github", "sarif", "junit"])
def test_a_file_name_that_is_no_text(podlaw, tmp_path, form):
    file = tmp_path / "a\udcff items[0]:1"
    try:
        file.write_text(f"{MANIFESTS}---\n{UNREADABLE}")
    except OSError:
        pytest.skip("this file system takes only names in UTF-8, like that of macOS")
    ran = podlaw("evaluate", "-o", form, "-f", file)
    assert ran.status == 2
    assert "must be an object" in ran.out.encode().decode()
    if form == "yaml":  # libyaml, which kubectl and yq have as a port, reads no escape of a surrogate
        assert "a\\udcff items" in yaml.load(ran.out, yaml.CSafeLoader)["pods"][0]["place"]


def test_any_text_is_read_back_from_yaml():
    parts = ["a", "é", "😀", "\u200b", "\x85", "\x1b", "\n", " ", "::", "##[", ": ", " #", "'", '"', "\\", "no", "1e3"]
    dice = random.Random(1)  # noqa: S311 - it only picks inputs
    texts = ["".join(dice.choices(parts, k=dice.choice([0, 1, 2, 3, 90]))) for _ in range(500)]
    assert yaml.safe_load(yaml_text(dict(zip(texts, texts, strict=True)))) == dict(zip(texts, texts, strict=True))
