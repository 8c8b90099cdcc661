"""Recording the shipped cases again, with a stand-in for the answers of Kubernetes."""

import json

import pytest

from recorder.corpus import __main__ as corpus
from recorder.minors import source_of


def test_a_release_is_named_by_its_version():
    assert source_of("1.35") == "recorded from k8s.io/kubernetes v1.35.4"


def test_a_release_candidate_is_named_with_its_libraries():
    assert source_of("1.38") == "recorded from k8s.io/kubernetes v1.38.0-rc.0 with the libraries v0.38.0"


def test_only_the_chosen_version_is_built_and_replaced(tmp_path, monkeypatch):
    def case(name, minor):
        return {"id": name, "kubernetes": minor, "input": {}, "expect": {}}

    file, built = tmp_path / "profiles.jsonl", []
    file.write_text("".join(f"{json.dumps(case('old', minor))}\n" for minor in ("1.34", "1.35", "1.36")))
    monkeypatch.setattr(corpus, "CASES", tmp_path)
    monkeypatch.setattr(corpus, "build", lambda minors: built.extend(minors) or {})
    monkeypatch.setattr(corpus, "_RECORDED", {"profiles": (lambda minor, _: [case("new", minor)], corpus.MINORS)})
    assert corpus.main(["--minors", "1.35", "profiles"]) == 0
    assert built == ["1.35"]
    assert [json.loads(line)["id"] for line in file.read_text().splitlines()] == ["old", "new", "old"]


def test_a_version_must_be_declared_first(capsys):
    with pytest.raises(SystemExit):
        corpus.main(["--minors", "1.12", "profiles"])
    assert "add 1.12 to `kubernetes:` in rules/policy.yaml" in capsys.readouterr().err
