"""The shipped cases, their tags, and the reference of the format."""

import gzip
import json
import re
import sys
from pathlib import Path

import pytest

from podlaw.conformance.case_files.format import SCHEMA, TAGS, read_cases, read_corpus
from podlaw.conformance.case_files.tags import tags_of
from scripts.case_docs import page
from tests import builders
from tests.conformance import example_program
from tests.conftest import EVERY
from tests.places import CASES, ROOT
from tests.recorded import recorded

LISTED_ONLY = {"may-be-unchecked", "real-kubelet", "statements"}
FEW = "shipped/runtime-class.jsonl"
SIDECAR = builders.container("log") | {"restartPolicy": "Always"}


def lines(name):
    return (CASES / f"{name}.jsonl").read_bytes().splitlines()


def case(name, *tags, **spec):
    pod = builders.pod(**spec)
    found = {"id": name, "kubernetes": "1.35", "input": {"pod": pod}, "expect": {"qosClass": "BestEffort"}}
    return found | {"tags": tags}


@pytest.fixture
def file(tmp_path):
    cases = [
        case("plain"),
        case("sidecar", "x-mine", initContainers=[SIDECAR]),
        case("wrong", "x-mine", resources={"limits": {"cpu": "1"}}),
    ]
    (tmp_path / "cases.jsonl").write_text("\n".join(map(json.dumps, cases)))
    return tmp_path / "cases.jsonl"


@pytest.mark.parametrize(
    ("options", "result"),
    [
        ("--tags sidecars", "1 passed, 0 failed"),
        ("--tags sidecars,pod-level-resources", "1 passed, 1 failed"),
        ("--tags sidecars --tags pod-level-resources", "1 passed, 1 failed"),
        ("--exclude-tags pod-level-resources,quotas", "2 passed, 0 failed"),
        ("--tags x-mine --exclude-tags sidecars", "0 passed, 1 failed"),
    ],
)
def test_tags_select_and_exclude(podlaw, file, options, result):
    assert podlaw("cases", "replay", file, *options.split()).out.splitlines()[-1] == result


def test_the_report_counts_by_tag(podlaw, file):
    counts = re.findall(r"^tag (\S+) +(\d+) pass +(\d+) fail$", podlaw("cases", "replay", file).out, re.MULTILINE)
    assert counts == [
        ("pod-level-resources", "0", "1"),
        ("qos", "2", "1"),
        ("sidecars", "1", "0"),
        ("x-mine", "1", "1"),
    ]


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ("--facets qosClass", {"qos": "pass"}),
        ("--facets admission,qosClass", {"admission": "pass", "limit-ranges": "pass", "qos": "pass"}),
        ("--facets podRequests,qosClass", {"qos": "pass", "totals": "fail"}),
        (
            "--expected-failures known",
            {"admission": "pass", "limit-ranges": "fail", "qos": "pass", "sidecars": "fail", "totals": "fail"},
        ),
    ],
)
def test_a_tag_counts_only_where_its_facets_were_compared(podlaw, tmp_path, monkeypatch, options, expected):
    monkeypatch.chdir(tmp_path)
    one = case("one", initContainers=[SIDECAR])
    one["input"]["limitRanges"] = [builders.limit_range_of(name="none")]
    one["expect"] |= {"admission": {"allowed": True, "stage": "", "errors": []}, "podRequests": {"cpu": "1"}}
    (tmp_path / "one.jsonl").write_text(json.dumps(one))
    (tmp_path / "known").write_text("one")
    ran = podlaw("cases", "replay", "one.jsonl", *options.split())
    assert dict(re.findall(r"^tag (\S+) .* 1 (pass|fail)", ran.out, re.MULTILINE)) == expected


@pytest.mark.parametrize(("flag", "tag"), [("--tags", "sidecar"), ("--exclude-tags", "x-other")])
def test_an_unknown_tag_in_an_option(podlaw, file, flag, tag):
    ran = podlaw("cases", "replay", file, flag, f"qos,{tag}")
    assert ran.out == ""
    assert ran.status == 2
    assert f"{flag}: the tag '{tag}' is unknown; expected one of admission, " in ran.err


def test_an_unknown_tag_in_a_case(podlaw, file):
    file.write_text(json.dumps(case("a", "qos", "sidecar")))
    ran = podlaw("cases", "replay", file)
    assert ran.status == 2
    assert "cases.jsonl:1: tags.1: the tag 'sidecar' is unknown" in ran.err


def container(**requests):
    return builders.container(requests=requests)


@pytest.mark.parametrize(
    ("spec", "status", "tags"),
    [
        pytest.param({"containers": [container(cpu="100m", memory="1Gi")], "priority": 1000}, {}, [], id="plain"),
        pytest.param(
            {"containers": [container(memory="100m")]}, {}, ["unusual-quantities"], id="memory in thousandths"
        ),
        pytest.param({"containers": [container(memory="0.5Gi")]}, {}, ["unusual-quantities"], id="fraction"),
        pytest.param({"containers": [container(**{"hugepages-2Mi": "2Mi"})]}, {}, ["huge-pages"], id="huge pages"),
        pytest.param({"containers": [container(**{"nvidia.com/gpu": "1"})]}, {}, ["extended-resources"], id="GPU"),
        pytest.param(
            {"initContainers": [container()], "resources": {}},
            {},
            ["init-containers", "pod-level-resources"],
            id="init container and pod level",
        ),
        pytest.param(
            {"priorityClassName": "system-node-critical", "overhead": {}},
            {},
            ["critical-pods", "overhead"],
            id="critical with overhead",
        ),
        pytest.param(
            {"containers": [container(cpu="1")]}, {"containerStatuses": [container(cpu="1")]}, [], id="status agrees"
        ),
        pytest.param(
            {"containers": [container(cpu="2")]}, {"containerStatuses": [container(cpu="1")]}, ["resize"], id="resized"
        ),
        pytest.param({"containers": 7, "initContainers": "a", "priority": []}, {"conditions": [1]}, [], id="malformed"),
    ],
)
def test_the_tags_of_a_pod(spec, status, tags):
    pod = {"spec": spec, "status": status}
    assert tags_of({"pod": pod}, {}) == tags_of({"nodePods": [pod]}, {}) == tags


@EVERY
def test_the_files_list_their_tags(every):
    """If this fails, run `python -m recorder.corpus`."""
    used = set()
    for found in (json.loads(line) for file in CASES.glob("*.jsonl") for line in lines(file.stem)[::every]):
        assert set(found["tags"]) - LISTED_ONLY == set(tags_of(found["input"], found["expect"])), found["id"]
        used.update(found["tags"])
    assert used == TAGS.keys()


@pytest.mark.long
def test_the_shipped_cases_need_none_of_the_checks_that_they_skip():
    """The texts are compared, because -0 equals 0, and 1.0 equals 1."""
    for quick, checked in zip(read_cases([Path("shipped")]), recorded(sorted(CASES.glob("*.jsonl")), 1), strict=True):
        assert repr((quick.input, quick.expect)) == repr((checked.input, checked.expect)), quick.id


def test_cases_that_are_not_wanted_are_only_counted():
    cases, wanted = [], []
    whole = read_corpus([Path(FEW)], cases.append)
    part = read_corpus([Path(FEW)], wanted.append, lambda case_id: case_id == cases[2].id)
    assert wanted == [cases[2]]
    assert (len(part.ids), part.digest) == (11, whole.digest)


def test_a_damaged_shipped_file_is_reported(podlaw, file, monkeypatch):
    file.write_bytes(file.read_bytes()[:-9])
    monkeypatch.setattr("podlaw.conformance.case_files.format.shipped_files", lambda: {"shipped/cases.jsonl": file})
    ran = podlaw("cases", "replay", "shipped", "--id=plain")
    assert ran.status == 2
    assert "shipped/cases.jsonl:3: " in ran.err


@pytest.mark.parametrize(
    ("selection", "damage"),
    [
        ("--id=plain", '{"id": "cut'),
        ("--id=plain", '{"id": "plain"}'),
        ("--id=plain", '{"name": "a"}'),
        ("--tags=overhead", '{"id": "cut'),
        ("--tags=overhead", '{"id": "a"}'),
        ("--tags=overhead", '{"id": "twice", ' + json.dumps(case("a"))[1:]),
    ],
)
def test_a_damaged_line_of_the_user_is_reported_although_it_is_not_selected(podlaw, file, selection, damage):
    file.write_text(f"{json.dumps(case('plain'))}\n{damage}\n")
    ran = podlaw("cases", "replay", FEW, file, selection)
    assert ran.status == 2
    assert "cases.jsonl:2: " in ran.err


def test_shipped_is_found_from_anywhere(podlaw, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "shipped").mkdir()
    assert podlaw("cases", "replay", FEW).out.endswith("11 passed, 0 failed\n")
    assert "shipped/absent.jsonl: No such file" in podlaw("cases", "replay", "shipped/absent.jsonl").err


def test_a_folder_of_the_user_with_that_name_comes_first(podlaw, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "shipped").mkdir()
    (tmp_path / "shipped/mine.jsonl").write_text(json.dumps(case("mine")))
    assert podlaw("cases", "replay", "shipped").out.endswith("1 passed, 0 failed\n")


def test_compressed_cases(podlaw, file, tmp_path):
    packed, data = tmp_path / "cases.jsonl.gz", gzip.compress(file.read_bytes())
    packed.write_bytes(data)
    assert podlaw("cases", "replay", packed).out.endswith("2 passed, 1 failed\n")
    for damaged in (data[:-20], data[:20] + bytes(40), b"text"):
        packed.write_bytes(damaged)
        ran = podlaw("cases", "replay", packed)
        assert "cases.jsonl.gz" in ran.err
        assert ran.status == 2


def test_the_example_program_passes_the_tags_that_it_claims(podlaw):
    assert len(example_program.PROGRAM.read_text().splitlines()) <= 30
    ran = podlaw("cases", "replay", "shipped/oom.jsonl", *example_program.options(sys.executable))
    assert ran.status == 0, ran.out
    assert int(ran.out.splitlines()[-1].split()[0]) > 50


def test_every_facet_and_input_is_described():
    for part in ("expect", "input"):
        assert [
            name for name, one in SCHEMA["properties"][part]["properties"].items() if "description" not in one
        ] == []


def test_the_reference_is_up_to_date():
    assert (ROOT / "docs/case-format.md").read_text("utf-8") == page(), "run `python -m scripts.case_docs`"


def test_the_reference_and_the_api_agree_about_requests_during_a_resize():
    for name in ("case-format.md", "api.md"):
        assert "adds up the spec, so during a resize it has the desired requests" in (ROOT / "docs" / name).read_text()
