"""``podlaw.yaml``: what it can contain, and what is said about mistakes in it."""

import pytest

from tests.cli.situations import in_shop, pod
from tests.repositories.manifests import words
from tests.workloads.namespaces import saved

POD = """\
apiVersion: v1
kind: Pod
metadata: {name: web}
spec: {containers: [{name: app, image: a, resources: {requests: {memory: 512m}}}]}
"""


@pytest.fixture
def evaluate(podlaw, tmp_path, monkeypatch):
    """Evaluate a Pod with a warning, in a folder with these settings."""

    def run(settings, *arguments):
        monkeypatch.chdir(tmp_path)
        (tmp_path / "web.yml").write_text(POD)
        (tmp_path / "podlaw.yaml").write_text(settings)
        return podlaw("evaluate", "-f", "web.yml", *arguments)

    return run


def test_an_ignored_warning(evaluate):
    ran = evaluate("ignore:\n- finding: amounts/fraction-of-a-byte\n  reason: A test.\n")
    assert ran.err == ""
    assert ran.status == 0
    assert "✓ 1 workload would be admitted " in ran.out


@pytest.mark.parametrize("settings", ["", "# ignore:\n", "ignore:\n# - finding: amounts/fraction-of-a-byte\n"])
def test_settings_that_are_commented_out(evaluate, settings):
    ran = evaluate(settings)
    assert ran.err == ""
    assert ran.status == 0
    assert ran.out.startswith("! Pod default/web ")


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ("kubernetes: 1.36\n", 'kubernetes: put the version in quotes, such as "1.36"'),
        ("ignore: [{finding: amounts/fraction-of-a-byte}]\n", "ignore.0: 'reason' is a required property"),
        ("ignored: []\n", "the file: Additional properties are not allowed ('ignored' was unexpected)"),
        ("- a\n", "is not one mapping with settings, such as `ignore: []`"),
    ],
)
def test_mistakes(evaluate, settings, message):
    assert evaluate(settings) == (2, "", f"podlaw: podlaw.yaml: {message}\n")


def test_settings_that_are_not_there(evaluate):
    assert evaluate("", "--config", "none.yaml") == (2, "", "podlaw: none.yaml: No such file or directory\n")


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize(("cpu", "status"), [("500m", 0), ("1", 1)])
def test_the_limit_ranges_of_the_settings(podlaw, tmp_path, command, cpu, status):
    limits = in_shop("LimitRange", "bounds", {"limits": [{"type": "Container", "max": {"cpu": "500m"}}]})
    saved(tmp_path, limits, name="limits.yaml")
    settings = saved(tmp_path, {"limitRanges": ["limits.yaml"]}, name="podlaw.yaml")
    ran = podlaw(command, "--config", settings, "-f", saved(tmp_path, pod(cpu)))
    assert ("more than its limit of 500m" in words(ran)) == bool(status), ran.out
    assert ran.status == status
