"""The table of Kubernetes' fields, and what must agree with it."""

import json

import pytest
import yaml

from podlaw.authoring.editing.vocabulary_words import Vocabulary
from podlaw.engine.checker.scope import Scope
from podlaw.engine.syntax.api_fields import fields_of, list_entries, read_api_file, type_at
from recorder.api_fields import digest_sources, merge
from recorder.minors import MINORS
from tests.places import RULES


def test_every_version_is_recorded():
    recorded = read_api_file("fields.json")["recorded from"]
    assert [minor for minor in MINORS if recorded.get(minor) != digest_sources(minor)] == [], "run `make generate`"


def test_it_keeps_a_field_that_kubernetes_has_removed():
    assert "workloadRef" in fields_of("PodSpec")
    known = {"Old": {"a": "text"}, "Probe": {"b": "int64 = 1", "c": "text"}}
    merged = merge(known, {"Probe": {"b": "int64", "d": "text"}})
    assert merged == {"Old": {"a": "text"}, "Probe": {"b": "int64 = 1", "c": "text", "d": "text"}}


@pytest.mark.parametrize("entry", ["text", "int64 = 2"])
def test_an_entry_does_not_change_in_silence(entry):
    with pytest.raises(ValueError, match=r"Probe\.b has changed"):
        merge({"Probe": {"b": "int64 = 1"}}, {"Probe": {"b": entry}})


def test_the_warnings_about_unknown_fields_know_the_same_fields():
    written = yaml.safe_load((RULES / "warnings/fields.yaml").read_bytes())
    assert set(json.loads(written["define"]["containerFields"]["is"])) == set(list_entries()["Container"])

    (rule,) = (rule for rule in written["rules"] if rule["source"] == "core/v1.ResourceRequirements")
    assert set(json.loads(rule["for each"]["name"].partition(" not in ")[2])) == set(fields_of("ResourceRequirements"))


@pytest.mark.parametrize("file", ["set-by-cluster.json", "if-absent.json"])
def test_the_fields_with_hints_exist(file):
    known = {f"{api_type}.{name}" for api_type, fields in list_entries().items() for name in fields}
    for names in read_api_file(file).values():
        assert set(names) - known == set()


def list_paths(owner, api_type):
    for name, field in fields_of(api_type).items():
        path = f"{owner}.{name}"
        if not field.is_group:
            yield path
        yield from list_paths(f"item({path}, 0)" if field.type.of else path, type_at(api_type, [name]))


@pytest.mark.long
def test_every_path_has_a_type(policy):
    vocabulary = Vocabulary(policy.rules.tree)
    paths = [*list_paths("pod", "Pod"), *list_paths("persistentVolumeClaim", "PersistentVolumeClaim")]
    assert len(paths) > 1400
    assert [path for path in paths if vocabulary.term(path, Scope()) is None] == []
