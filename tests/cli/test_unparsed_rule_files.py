"""Commands warn of a file in their rules folder that may be a damaged rule file."""

import json
import shutil

import pytest

from tests.builders import container, pod
from tests.places import ROOT
from tests.rule_folders import POINTER, write

AMOUNTS = {"cpu": "100m", "memory": "128Mi"}


@pytest.fixture
def house(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "pod.json").write_text(json.dumps(pod(container(requests=AMOUNTS, limits=AMOUNTS))))
    folder = shutil.copytree(ROOT / "examples" / "house", tmp_path / "house")
    (folder / "policy.yaml").write_text((folder / "policy.yaml").read_text() + "defaults are applied: true\n")
    return folder


@pytest.mark.long
@pytest.mark.parametrize(
    "data",
    [
        pytest.param(b"rules: [", id="open bracket"),
        pytest.param(POINTER.encode(), id="pointer"),
        pytest.param(b"a: 1\n---\nb: 'x\n", id="open quote"),
        pytest.param(b"a: \0\n", id="null byte"),
        pytest.param("a: [".encode("utf-16"), id="UTF-16"),
    ],
)
def test_strict_fails_on_the_warning(podlaw, house, data):
    (house / "more.yaml").write_bytes(data)
    lenient, strict = (podlaw("evaluate", "--rules", "house", "-f", "pod.json", *more) for more in ((), ("--strict",)))
    assert lenient.status == 0
    assert strict.status == 1
    assert lenient.err.startswith("podlaw: warning: house/more.yaml:")
    assert lenient.err.count("\n") == 1


@pytest.mark.long
@pytest.mark.parametrize(
    "data",
    [
        b"base: &b {a: 1}\njob: {<<: *b, script: !reference [base, a]}\n",
        b"apiVersion: v1\n---\n---\napiVersion: v1\n",
        "\ufeffname: caf\xe9\r\n".encode("utf-16"),
        b"name: caf\xe9\n",
        b"deep: " + b"[" * 200 + b"]" * 200,
    ],
    ids=["tags", "documents", "utf-16", "latin-1", "deep"],
)
def test_the_yaml_of_other_programs_gets_no_warning(podlaw, house, data):
    (house / "more.yaml").write_bytes(data)
    ran = podlaw("evaluate", "--rules", "house", "-f", "pod.json", "--strict")
    assert ran.err == ""
    assert ran.status == 0


@pytest.mark.long
@pytest.mark.parametrize(
    "words",
    [
        ("rules", "list"),
        ("rules", "test", "house"),
        ("rules", "diff", "house", "house"),
        ("audit", "-f", "pod.json", "--rules", "house"),
    ],
)
@pytest.mark.slowest
def test_each_way_to_name_the_folder_warns_once(podlaw, house, monkeypatch, words):
    (house / "more.yaml").write_text("rules: [")
    if "house" not in words:
        monkeypatch.setenv("PODLAW_RULES", "house")
    assert podlaw(*words).err.count("podlaw: warning: house/more.yaml:") == 1


@pytest.mark.long
def test_an_input_that_nothing_supplies_gets_a_warning(podlaw, tmp_path):
    manifest = "policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n"
    facts = "facts: 1\ninputs: {classes: {type: list of text, about: Classes.}}\n"
    folder = write(tmp_path / "house", {"policy.yaml": manifest, "facts.yaml": facts})
    write(tmp_path, {"a.yaml": json.dumps(pod())})
    ran = podlaw("evaluate", "--rules", folder, "-f", tmp_path / "a.yaml")
    assert "house/facts.yaml:2:10: no request can supply the input `classes`" in ran.err


@pytest.mark.long
@pytest.mark.parametrize(("rule", "is_simulation"), [("limit-range/maximum", True), ("storage/lone-limit", False)])
def test_an_answer_without_a_rule_of_kubernetes_is_called_a_simulation(podlaw, house, rule, is_simulation):
    (house / "policy.yaml").write_text((house / "policy.yaml").read_text() + f"switch off: {{{rule}: a trial}}\n")
    for _ in ("computed", "from the cache"):
        ran = podlaw("evaluate", "--rules", "house", "-f", "pod.json")
        assert ("this is a simulation" in ran.err and rule in ran.err) is is_simulation
