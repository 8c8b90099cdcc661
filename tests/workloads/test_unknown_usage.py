"""What podlaw cannot count leaves no tick under a quota."""

import json

import pytest

from tests.workloads.namespaces import ONE_CPU, WEB, deployment, knative, named, quota, template

DATABASE = named("HelmRelease", "other", {}, "helm.toolkit.fluxcd.io/v2")
UNKNOWN = [
    pytest.param(DATABASE, id="HelmRelease"),
    pytest.param(deployment({"requests": {"cpu": "${CPU}"}}, "other"), id="variable cpu"),
    pytest.param(
        deployment({"requests": {"cpu": "${CPU}", "memory": "1Gi"}}, "other"), id="variable cpu beside known memory"
    ),
    pytest.param(deployment(ONE_CPU, "other", replicas="${REPLICAS}"), id="variable replicas"),
    pytest.param(deployment(ONE_CPU, "other", revisionHistoryLimit="${KEPT}"), id="variable history"),
    pytest.param(deployment({}, "other", **template(runtimeClassName="kata")), id="missing RuntimeClass"),
    pytest.param(knative("0") | {"metadata": {"name": "other"}}, id="Knative without a maximum"),
]


@pytest.fixture
def reason(run):
    def of_first_pod(*objects):
        answer = json.loads(run("evaluate -o json", *objects).out)["pods"][0]
        assert answer["outcome"] == ("not checked" if "reason" in answer else "admitted")
        return answer.get("reason", "")

    return of_first_pod


@pytest.fixture
def open_sum(run):
    """Return why the quota is not checked; the first Pod keeps its verdict."""

    def of_quota(*objects):
        answers = json.loads(run("evaluate -o json", *objects).out)
        assert answers["pods"][0]["outcome"] == "admitted"
        return answers["resourceQuotas"][0].get("reason", "")

    return of_quota


@pytest.mark.parametrize("other", UNKNOWN)
def test_a_neighbour_takes_an_unknown_share(open_sum, other):
    assert f"{other['kind']} other" in open_sum(quota({"cpu": 9}), WEB, other)
    assert not open_sum(quota({"configmaps": 9}), WEB, other)


@pytest.mark.parametrize(
    "other",
    [
        pytest.param(DATABASE | {"metadata": {"name": "other", "namespace": "elsewhere"}}, id="other namespace"),
        pytest.param(DATABASE | {"metadata": {"name": "other", "uid": "in-the-usage"}}, id="already stored"),
        pytest.param(
            named("Application", "other", {"source": {"path": "a"}}, "argoproj.io/v1alpha1"), id="Argo CD Application"
        ),
        pytest.param(
            named("HelmRelease", "other", {"targetNamespace": "elsewhere"}, "helm.toolkit.fluxcd.io/v2"),
            id="HelmRelease for another namespace",
        ),
    ],
)
def test_other_objects_take_nothing(open_sum, other):
    assert not open_sum(quota({"cpu": 9}), WEB, other)


def test_a_release_takes_from_its_target_namespace(open_sum):
    release = named("HelmRelease", "other", {"targetNamespace": "default"}, "helm.toolkit.fluxcd.io/v2")
    release["metadata"]["namespace"] = "flux-system"
    assert "HelmRelease other" in open_sum(quota({"cpu": 9}), WEB, release)


def test_knative_scales_without_bound_and_adds_a_container(reason):
    assert "max-scale" in reason(quota({"pods": 9}), knative("0"))
    assert "queue-proxy" in reason(quota({"cpu": 9}), knative("3"))
    assert not reason(knative("0"))


def test_the_reason_can_be_ignored(open_sum, tmp_path, monkeypatch):
    (tmp_path / "podlaw.yaml").write_text("ignore: [{finding: unknown-usage/neighbour, reason: it is small}]")
    monkeypatch.chdir(tmp_path)
    assert not open_sum(quota({"cpu": 9}), WEB, DATABASE)
