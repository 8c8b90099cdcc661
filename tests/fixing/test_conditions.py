"""Which changes of amounts `evaluate --fix` writes, and what it says about them."""

from pathlib import Path

import pytest
import yaml

from podlaw.workloads.pipeline import answers
from tests.builders import claim, container, deployment, limit_range, manifest, node, quota
from tests.repositories.manifests import words

NEAR = deployment(container(requests={"cpu": "90m"}, limits={"cpu": "1"})), limit_range(min={"cpu": "100m"})


def fix(repository, *objects, **files):
    """Return the run, and whether it changed the objects."""
    text = yaml.dump_all(objects)
    ran = repository({"app.yaml": text, **files}, "--fix")
    return ran, Path("app.yaml").read_text() != text


def autoscaler(most):
    metric = {
        "type": "Resource",
        "resource": {"name": "cpu", "target": {"type": "Utilization", "averageUtilization": 70}},
    }
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}
    spec = {"scaleTargetRef": target, "maxReplicas": most, "metrics": [metric]}
    return manifest("HorizontalPodAutoscaler", "web", "autoscaling/v2", spec=spec)


DECISIONS = {
    "more than fourfold": (deployment(container(requests={"cpu": "24m"})), limit_range(min={"cpu": "100m"})),
    "fourfold, from 200m to 1": (deployment(container(requests={"cpu": 1})), limit_range(default={"cpu": "200m"})),
    "meant as no limit You can remove limits.cpu": (deployment(container(requests={"cpu": 1}, limits={"cpu": "0"})),),
    "may not bind": (claim("4Gi"), limit_range(type="PersistentVolumeClaim", min={"storage": "5Gi"})),
    "decides when the Pod is evicted": (
        deployment(container(requests={"ephemeral-storage": "600Mi"})),
        limit_range(min={"ephemeral-storage": "1Gi"}),
    ),
    "no Node has more than 95m": (*NEAR, node(allocatable={"cpu": "95m"})),
    "typo You can set requests.cpu: 250m": (deployment(container(requests={"cpu": 250}, limits={"cpu": "500m"})),),
    "typo You can set requests.memory: 512Mi": (
        deployment(container(requests={"memory": 512})),
        limit_range(min={"memory": "1Ki"}),
    ),
    "the memory amount 512Gi looks like a typo Correct that amount first": (
        deployment(container(requests={"memory": "512Gi"}, limits={"memory": "256Gi"})),
    ),
    "the cpu amount 200 looks like a typo Correct that amount first": (
        deployment(container(requests={"cpu": 20})),
        limit_range(default={"cpu": 200}, maxLimitRequestRatio={"cpu": 4}),
    ),
    "the memory amount 2Ti looks like a typo": (
        deployment(container(requests={"memory": "2048Gi", "cpu": "100m"}, limits={"memory": "1024Gi"})),
    ),
    "would get a warning": (*NEAR, autoscaler(10), quota({"requests.cpu": "950m"})),
}


@pytest.mark.parametrize(("reason", "objects"), DECISIONS.items(), ids=DECISIONS)
def test_a_decision_is_not_written(repository, reason, objects):
    ran, is_written = fix(repository, *objects)
    assert reason in words(ran)
    assert not is_written
    assert ran.status == 1


def test_a_warning_that_the_rejection_hid_blocks_nothing(repository):
    ran, is_written = fix(repository, *NEAR, autoscaler(10), quota({"limits.cpu": "4"}))
    assert is_written
    assert "shop/web: requests.cpu 90m -> 100m; HorizontalPodAutoscaler web scales at 70m instead of 63m\n" in ran.out


def test_the_review_of_a_fix_takes_no_rejected_pod_for_admitted(repository, monkeypatch):
    seen = []

    def recorded(*arguments, **options):
        found = list(answers(*arguments, **options))
        seen.extend(answer.outcome for answer in found if "90m" in str(answer.subject.value))
        return found

    monkeypatch.setattr("podlaw.cli.fixing.answers", recorded)
    assert fix(repository, *NEAR, autoscaler(10), quota({"requests.cpu": "500m"}))[1]
    assert set(seen) == {"rejected"}


OTHER = container(requests={"cpu": "100m"}, limits={"cpu": "1"})
FAR = container(requests={"cpu": "10m"}, limits={"cpu": "1"})
MISSPELT = container(requests={"cpu": "100m", "memory": "1GB"}, limits={"cpu": "1"})


@pytest.mark.parametrize(
    "objects",
    [
        (*NEAR, deployment(FAR, name="stays-rejected"), deployment(FAR, name="stays-too"), autoscaler(10)),
        (deployment(MISSPELT, replicas=2),),
    ],
    ids=["beside Pods that stay rejected", "after a spelling"],
)
def test_a_shortage_of_limits_blocks_no_change_of_a_request(repository, objects):
    assert fix(repository, *objects, quota({"limits.cpu": "2"}))[1]


@pytest.mark.parametrize("step", [1, -1])
@pytest.mark.parametrize(("most", "is_written"), [("1500m", False), ("2", False), ("5", True)])
def test_a_fix_takes_no_room_that_a_neighbour_needs(repository, step, most, is_written):
    objects = (*NEAR, deployment(OTHER, name="other"))[::step]
    assert fix(repository, quota({"limits.cpu": most}), *objects)[1] == is_written


def test_a_new_shortage_behind_an_old_one_blocks_the_fix(repository):
    assert not fix(repository, *NEAR, autoscaler(10), quota({"limits.cpu": "4", "requests.cpu": "950m"}))[1]


def test_nor_does_that_depend_on_the_table_of_the_report(repository, monkeypatch):
    def without_tables(*arguments, **options):
        for answer in answers(*arguments, **options):
            for finding in answer.findings:
                finding.explanation.more.pop("table", None)
            yield answer

    monkeypatch.setattr("podlaw.cli.fixing.answers", without_tables)
    assert not fix(repository, *NEAR, autoscaler(10), quota({"limits.cpu": "4", "requests.cpu": "950m"}))[1]


@pytest.mark.parametrize(("asked", "label"), [("24m", "Risky change"), ("25m", "Fix")])
def test_the_report_calls_no_large_raise_a_fix(repository, asked, label):
    objects = deployment(container(requests={"cpu": asked})), limit_range(min={"cpu": "100m"})
    assert f"{label}: requests.cpu: 100m" in repository({"app.yaml": yaml.dump_all(objects)}).out
    text = words(repository({}, "--diff"))
    assert ("or lower min.cpu" in text) == (label != "Fix"), text


@pytest.mark.parametrize(("asked", "label"), [("24m", "Risky change"), ("25m", "Fix")])
def test_nor_is_it_one_beside_a_wider_limit(repository, asked, label):
    app = deployment(container(requests={"cpu": asked}, limits={"memory": "2Gi"}))
    objects = app, limit_range(min={"cpu": "100m"}, max={"memory": "1Gi"})
    assert f"{label}: raise max.memory" in repository({"app.yaml": yaml.dump_all(objects)}).out


def test_the_risk_of_an_alternative_has_its_own_amount(repository):
    objects = deployment(container(requests={"cpu": 6})), limit_range(default={"cpu": "500m"}, max={"cpu": 4})
    first, _ = words(repository({"app.yaml": yaml.dump_all(objects)})).split("Risky alternative")
    assert "grows from 500m to 6" in first


@pytest.mark.parametrize("order", [1, -1])
def test_the_other_way_suits_all_containers(repository, order):
    sizes = [("a", "10m", "60m"), ("b", "5m", "200m")][::order]
    workload = deployment(*(container(name, requests={"cpu": low}, limits={"cpu": high}) for name, low, high in sizes))
    text = words(fix(repository, workload, limit_range(min={"cpu": "20m"}, maxLimitRequestRatio={"cpu": 4}))[0])
    assert "LimitRange bounds to 40 " in text
    assert "LimitRange bounds to 5m " in text
    assert fix(repository, workload, limit_range(min={"cpu": "5m"}, maxLimitRequestRatio={"cpu": 40}))[0].status == 0


def test_a_new_class_is_named(repository):
    app = deployment(container(requests={"cpu": "25m", "memory": "1Gi"}, limits={"cpu": "100m", "memory": "1Gi"}))
    ran, _ = fix(repository, app, limit_range(min={"cpu": "100m"}))
    assert "  Deployment shop/web: requests.cpu 25m -> 100m; now Guaranteed instead of Burstable\n" in ran.out


def test_an_object_in_two_files_is_one(repository):
    assert "Fixed 1 object in 2 files" in fix(repository, *NEAR, **{"copy.yaml": yaml.dump(NEAR[0])})[0].out
    far = dict.fromkeys(("app.yaml", "copy.yaml"), yaml.dump_all([deployment(FAR), NEAR[1]]))
    assert "Left 1 object for you" in repository(far, "--fix").out


def test_a_spelling_is_mended(repository):
    ran, is_written = fix(repository, deployment(container(limits={"memory": "4GB"})))
    assert is_written
    assert ran.status == 0
    assert "limits.memory 4GB -> 4G\n" in ran.out


@pytest.mark.parametrize(
    "files",
    [
        pytest.param({"jsonnetfile.json": "{}"}, id="jsonnet"),
        pytest.param({".gitattributes": "*.yaml linguist-generated=true"}, id="gitattributes"),
        pytest.param({"app.yaml.j2": ""}, id="Jinja template"),
    ],
)
def test_a_generated_file_without_a_mark_stays(repository, files):
    ran, is_written = fix(repository, *NEAR, **files)
    assert not is_written
    assert "in the source of app.yaml" in words(ran)


@pytest.mark.parametrize(
    ("header", "is_written"),
    [("GENERATED FILE", False), ("This file was generated", False), ("Don't edit", False), ("The generator", True)],
)
def test_any_word_of_a_generator_in_the_header_counts(repository, header, is_written):
    ran = repository({"app.yaml": f"# {header}\n{yaml.dump_all(NEAR)}"}, "--fix")
    assert ("app.yaml is generated" in words(ran)) == (not is_written), ran.out
    assert ran.status == int(not is_written)


def test_an_autoscaler_measures_all_containers_together(repository):
    workload = deployment(container(requests={"cpu": "50m"}), container("proxy", requests={"cpu": "1"}))
    ran, _ = fix(repository, workload, NEAR[1], autoscaler(3))
    assert "scales at 770m instead of 735m" in ran.out


def test_a_plain_file_that_others_use_is_not_the_advised_place(repository):
    source = {"repoURL": "https://example.com/a.git", "path": "web"}
    application = manifest("Application", "us", "argoproj.io/v1alpha1", spec={"source": source})
    ran = repository({"web/app.yaml": yaml.dump_all(NEAR), "us.yaml": yaml.dump(application)}, "--fix")
    assert "100m in web/app.yaml only if that suits all its users, else in a copy" in words(ran)


def test_an_object_that_stays_rejected_is_not_called_fixed(repository):
    ran, _ = fix(repository, NEAR[0] | {"apiVersion": "extensions/v1beta1"}, NEAR[1])
    assert "Fixed 0" not in ran.out
    assert "Changed 1 file: app.yaml" in ran.out


def labelled(**labels):
    return manifest("ServiceAccount", "web") | {"metadata": {"name": "web", "labels": labels}}


@pytest.mark.parametrize(
    ("neighbour", "is_output"),
    [
        pytest.param(labelled(**{"helm.sh/chart": "web-1.0.0"}), True, id="label of a chart"),
        pytest.param(labelled(**{"app.kubernetes.io/managed-by": "Helm"}), True, id="managed by Helm"),
        pytest.param(
            manifest("CustomResourceDefinition", "portals.example.com", "apiextensions.k8s.io/v1"),
            True,
            id="CustomResourceDefinition",
        ),
        pytest.param(
            manifest("ValidatingWebhookConfiguration", "ingress", "admissionregistration.k8s.io/v1"),
            True,
            id="webhook configuration",
        ),
        pytest.param(labelled(**{"app.kubernetes.io/managed-by": "kustomize"}), False, id="managed by Kustomize"),
    ],
)
def test_saved_output_and_installers_stay(repository, neighbour, is_output):
    ran, is_written = fix(repository, *NEAR, neighbour)
    assert is_written == (not is_output)
    assert ("in the source of app.yaml" in words(ran)) == is_output, ran.out


@pytest.mark.parametrize(
    ("folder", "is_released"),
    [
        ("deploy/v0.3.0", True),
        ("1.2.0-rc1/k8s", True),
        ("v2.1", True),
        ("kafka-3.7.0", False),
        ("v2", False),
        ("1.2-scaling", False),
    ],
)
def test_the_manifests_of_a_release_stay(repository, folder, is_released):
    ran = repository({f"{folder}/app.yaml": yaml.dump_all(NEAR)}, "--fix")
    assert ("100m in the next version" in words(ran)) == is_released, ran.out
    assert ran.status == int(is_released)


@pytest.mark.parametrize(
    ("amounts", "bounds", "label"),
    [
        ({"limits": {"memory": "2Mi"}}, {"min": {"memory": "8Mi"}}, "Risky change"),
        (
            {"requests": {"memory": "100Gi", "cpu": 1}, "limits": {"memory": "512Gi"}},
            {"maxLimitRequestRatio": {"memory": 2}},
            "Risky change",
        ),
        ({"requests": {"cpu": "90m"}, "limits": {"memory": "2Mi"}}, {"min": {"cpu": "100m"}}, "Fix"),
    ],
)
def test_a_change_that_follows_or_hides_a_slip_is_no_plain_fix(repository, amounts, bounds, label):
    text = words(repository({"app.yaml": yaml.dump_all([deployment(container(**amounts)), limit_range(**bounds)])}))
    assert f"{label}:" in text
    assert ("looks like a typo" in text) == (label != "Fix"), text


def test_a_guess_at_a_slip_is_risky(repository):
    app = deployment(container(requests={"cpu": 250}, limits={"cpu": "500m"}))
    text = words(repository({"app.yaml": yaml.dump(app)}))
    assert "Risky change: requests.cpu: 250m Risk: cpu: 250 looks like a typo for 250m" in text


def test_a_job_cannot_be_changed_but_a_cron_job_can(repository):
    spec = {"template": {"spec": NEAR[0]["spec"]["template"]["spec"] | {"restartPolicy": "Never"}}}
    ran, is_written = fix(repository, manifest("Job", "once", "batch/v1", spec=spec), NEAR[1])
    assert "a stored Job must be deleted and created again" in words(ran)
    assert not is_written
    cron_job = manifest("CronJob", "often", "batch/v1", spec={"schedule": "@daily", "jobTemplate": {"spec": spec}})
    assert fix(repository, cron_job, NEAR[1])[1]


def test_the_quota_that_several_fixes_need_is_one_table(repository):
    large = container(requests={"cpu": "90m", "memory": "1G"}, limits={"cpu": "1"})
    objects = [deployment(large, name=name) for name in "abc"]
    objects[1]["spec"]["template"]["spec"]["containers"] = [
        container("other", requests={"cpu": "80m", "memory": "1Gi"}, limits={"cpu": 1})
    ]
    limits = NEAR[1], quota({"limits.cpu": "2", "requests.memory": "2Gi"})
    text = words(repository({"app.yaml": yaml.dump_all([*objects, *limits])}))
    assert text.count("limits.cpu 2 6 requests.memory 2Gi 5863Mi") == 1  # 4G and 2Gi


def test_a_decision_says_what_it_does_to_an_autoscaler(repository):
    ran, is_written = fix(repository, deployment(container(requests={"cpu": "10m"})), NEAR[1], autoscaler(3))
    assert not is_written
    assert "(HorizontalPodAutoscaler web scales at 70m instead of 7m)" in words(ran)


def test_a_hidden_warning_about_a_vertical_autoscaler_blocks_nothing(repository):
    policy = {"containerName": "*", "controlledResources": ["memory"], "maxAllowed": {"memory": "8Gi"}}
    spec = {"targetRef": {"kind": "Deployment", "name": "web"}, "resourcePolicy": {"containerPolicies": [policy]}}
    scaler = manifest("VerticalPodAutoscaler", "web", "autoscaling.k8s.io/v1", spec=spec)
    workload = deployment(container(requests={"cpu": "90m", "memory": "1Gi"}))
    ran, is_written = fix(repository, workload, NEAR[1], scaler, quota({"requests.memory": "4Gi"}))
    assert is_written
    assert "at the largest size" in words(ran).lower()
