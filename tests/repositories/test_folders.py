"""``podlaw evaluate`` on folders as people have them: Kustomize, patches, nothing that concerns podlaw."""

import json

import pytest

DEPLOYMENT = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec: {template: {spec: {containers: [{name: app, image: a}]}, metadata: {labels: {a: b}}},
  selector: {matchLabels: {a: b}}}
"""
PATCH = DEPLOYMENT.replace("image: a", "resources: {limits: {cpu: 1}}")
JSON_PATCH = "- {op: replace, path: /spec/replicas, value: 2}\n"
CONFIG_MAP = "{apiVersion: v1, kind: ConfigMap, metadata: {name: team}}\n"


@pytest.fixture
def kustomized(tmp_path):
    """A folder with two patches, one of them in a folder of its own."""
    (tmp_path / "patches").mkdir()
    (tmp_path / "kustomization.yaml").write_text(
        "resources: [web.yaml]\npatches: [{path: patches/cpu.yaml}, {path: ./replicas.yaml}]\n"
    )
    (tmp_path / "web.yaml").write_text(DEPLOYMENT)
    (tmp_path / "patches" / "cpu.yaml").write_text(PATCH)
    (tmp_path / "replicas.yaml").write_text(JSON_PATCH)
    return tmp_path


def test_a_folder_with_a_kustomization(podlaw, kustomized):
    ran = podlaw("evaluate", "--no-render", "-f", kustomized)
    assert ran.err == ""
    assert ran.status == 0
    assert "? Deployment default/web" in ran.out
    assert "\nSkipped: 1 Kustomization, 2 Kustomize patches\n" in ran.out


def test_a_patch_alone(podlaw, kustomized):
    """A commit hook names only the changed files. The patch has no image, which a Deployment needs."""
    ran = podlaw("evaluate", "--allow-empty", "-f", kustomized / "patches" / "cpu.yaml")
    assert ran == (0, "Skipped: 1 Kustomize patch\n", "")


def test_a_patch_in_the_current_folder(podlaw, kustomized, monkeypatch):
    monkeypatch.chdir(kustomized / "patches")
    ran = podlaw("evaluate", "--allow-empty", "-f", "cpu.yaml")
    assert ran == (0, "Skipped: 1 Kustomize patch\n", "")


def test_a_patch_in_a_folder_beside(podlaw, kustomized):
    (kustomized / "overlay").mkdir()
    (kustomized / "overlay" / "kustomization.yaml").write_text("patches: [{path: ../patches/cpu.yaml}]\n")
    (kustomized / "kustomization.yaml").unlink()
    files = (kustomized / "overlay" / "kustomization.yaml", kustomized / "patches" / "cpu.yaml")
    ran = podlaw("evaluate", "--allow-empty", "--no-render", "-f", *files)
    assert ran == (0, "Skipped: 1 Kustomization, 1 Kustomize patch\n", "")


def test_a_kustomization_that_cannot_be_read(podlaw, kustomized):
    (kustomized / "kustomization.yaml").write_text("patches: [")
    assert podlaw("evaluate", "-f", kustomized / "web.yaml").status == 0
    ran = podlaw("evaluate", "-f", kustomized)
    assert ran.status == 2
    assert "kustomization.yaml:2:1: " in ran.err


@pytest.mark.parametrize(
    ("content", "kinds", "error"),
    [
        ("", "", "{}: is empty"),
        ("# only a comment\n", "", "{}: is empty"),
        (JSON_PATCH, "1 JSON patch", "{}: has no Kubernetes object, only a list"),
        ("- {name: a}\n- {name: b}\n", "1 list", "{}: has no Kubernetes object, only a list"),
        (CONFIG_MAP, "1 ConfigMap", "nothing to evaluate, only 1 ConfigMap"),
    ],
)
def test_nothing_to_evaluate(podlaw, tmp_path, content, kinds, error):
    file = tmp_path / "m.yaml"
    file.write_text(content)
    assert podlaw("evaluate", "-f", file) == (2, "", f"podlaw: {error.format(file)}\n")
    assert podlaw("evaluate", "--allow-empty", "-f", file) == (0, kinds and f"Skipped: {kinds}\n", "")


def test_nothing_to_evaluate_as_data(podlaw, tmp_path):
    """What reads the report finds one, without results."""
    file = tmp_path / "m.yaml"
    file.write_text(CONFIG_MAP)
    found = {form: podlaw("evaluate", "--allow-empty", "-o", form, "-f", file) for form in ("json", "sarif", "junit")}
    assert {ran.status for ran in found.values()} == {0}
    assert json.loads(found["json"].out)["skipped"] == {"ConfigMap": 1}
    assert json.loads(found["sarif"].out)["runs"][0]["results"] == []
    assert "<testsuites" in found["junit"].out


def test_an_error_is_none_the_less_one(podlaw, tmp_path):
    ran = podlaw("evaluate", "--allow-empty", "-f", tmp_path / "none.yaml")
    assert ran == (2, "", f"podlaw: {tmp_path / 'none.yaml'}: No such file or directory\n")


def test_what_is_not_checked_is_not_called_absent(podlaw, tmp_path):
    release = "apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: web}\n"
    (tmp_path / "m.yaml").write_text(f"{CONFIG_MAP}\n---\n{release}")
    ran = podlaw("evaluate", "-f", tmp_path)
    assert ran.err == "podlaw: nothing to evaluate: nothing that creates Pods was checked\n"
    assert ran.status == 2
