"""The warning about rules that can read fields which often hold secrets."""

import json

import pytest

from podlaw.cases.logs.secret_fields import secret_fields
from podlaw.engine import Policy
from tests.serving import serving

VALUE = {"EnvironmentVariable": {"type": "text", "path": "value"}}
LISTS = ("containers", "initContainers", "ephemeralContainers")
APPLIED = "kubectl.kubernetes.io/last-applied-configuration"


def house(folder, fields):
    (folder := folder / "house").mkdir()
    (folder / "policy.yaml").write_text("policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n")
    kinds = {kind: {"fields": {"mine": field | {"about": "Ours."}}} for kind, field in fields.items()}
    (folder / "facts.yaml").write_text(json.dumps({"facts": 1, "kinds": kinds}))
    return folder


def test_the_shipped_rules_read_none(policy):
    assert list(secret_fields(policy)) == []


@pytest.mark.long
def test_the_value_of_a_variable(tmp_path):
    harmless = {"Pod": {"type": "text", "path": ["metadata", "annotations", "team"]}}
    fields = list(secret_fields(Policy.load(house(tmp_path, VALUE | harmless))))
    assert fields == [f"Pod spec.{name}.env.value" for name in LISTS]


@pytest.mark.long
@pytest.mark.parametrize(
    ("kind", "type_", "path", "fields"),
    [
        ("Container", "list of text", "args", [f"Pod spec.{name}.args" for name in LISTS]),
        ("Pod", "map of text", "metadata.annotations", ["Pod metadata.annotations"]),
        ("Owner", "text", ["metadata", "annotations", APPLIED], [f"workload metadata.annotations.{APPLIED}"]),
        ("EnvironmentVariable", "text", "valueFrom.secretKeyRef.name", []),
    ],
)
def test_a_declared_field(tmp_path, kind, type_, path, fields):
    assert list(secret_fields(Policy.load(house(tmp_path, {kind: {"type": type_, "path": path}})))) == fields


@pytest.mark.long
def test_check_warns_and_passes(podlaw, tmp_path):
    ran = podlaw("rules", "check", house(tmp_path, VALUE))
    assert ran.status == 0, ran.out
    assert "\n  Pod spec.containers.env.value\n" in ran.out.partition("warning:")[2]


@pytest.mark.long
@pytest.mark.slowest
def test_a_server_with_a_decision_log_warns(tmp_path):
    with serving("--decision-log", tmp_path / "log", rules=house(tmp_path, VALUE), until="serving") as running:
        (warning,) = running.wait_for("decision log can contain secrets")
    assert "Pod spec.containers.env.value" in warning["unmasked"]
