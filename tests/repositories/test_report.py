"""What a report counts, and which warnings it shows without being asked."""

import pytest
import yaml

from tests.builders import claim, container, deployment, limit_range, manifest, pod, quota
from tests.repositories.manifests import words

ONE = container(requests={"cpu": 1})
LARGE = container(limits={"cpu": 3})
BOUNDS = limit_range(max={"cpu": 2}, defaultRequest={"cpu": 1})
RELEASE = manifest("HelmRelease", "web", "helm.toolkit.fluxcd.io/v2", spec={})
SCRATCH = [{"name": "scratch", "ephemeral": {"volumeClaimTemplate": {"spec": claim()["spec"]}}}]
NAMELESS = pod(volumes=SCRATCH) | {"metadata": {"generateName": "web-"}}
ELSEWHERE = deployment() | {"metadata": {"name": "web", "namespace": "other"}}


@pytest.mark.parametrize(
    ("files", "closing"),
    [
        (
            {"a": [deployment()], "b": [deployment(ONE)]},
            "1 workload would be admitted -v shows more QoS: 1 Burstable.",
        ),
        ({"a": [deployment(), deployment()]}, "1 workload would be admitted -v shows more QoS: 1 BestEffort."),
        ({"a": [deployment(LARGE), BOUNDS], "b": [deployment()]}, "✗ 1 rejected -v shows more Checked against"),
        ({"a": [RELEASE, pod()], "b": [RELEASE]}, "? 1 not checked, 1 admitted"),
        ({"a": [NAMELESS], "b": [NAMELESS]}, "2 workloads would be admitted"),
        ({"a": [deployment(), ELSEWHERE, pod(volumes=SCRATCH)]}, "3 workloads would be admitted"),
        ({"dev/a": [deployment()], "prod/a": [deployment()]}, "2 workloads would be admitted"),
    ],
    ids=["two files", "one file", "the worst", "unchecked", "generated names", "namesakes", "environments"],
)
def test_an_object_counts_once(repository, files, closing):
    assert closing in words(repository({f"{name}.yaml": yaml.dump_all(objects) for name, objects in files.items()}))


def scaled(name, most):
    target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": name}
    spec = {"scaleTargetRef": target, "maxReplicas": most}
    return deployment(ONE, name=name), manifest("HorizontalPodAutoscaler", name, "autoscaling/v2", spec=spec)


def in_memory(size):
    app = container(limits={"memory": "1Gi"}) | {"volumeMounts": [{"name": "shm", "mountPath": "/shm"}]}
    return pod(app, volumes=[{"name": "shm", "emptyDir": {"medium": "Memory", "sizeLimit": size}}])


def annotated(workload, **annotations):
    return workload | {"metadata": workload["metadata"] | {"annotations": annotations}}


JOB = {"template": {"spec": {"containers": [ONE], "restartPolicy": "Never"}}}
OFTEN = manifest("CronJob", "often", "batch/v1", spec={"schedule": "* * * * *", "jobTemplate": {"spec": JOB}})
ONCE = manifest("Job", "once", "batch/v1", spec=JOB)
HOOK = annotated(ONCE, **{"helm.sh/hook": "test"})
EQUAL = {"cpu": 1, "memory": "1Gi"}
SHOWN = {
    "if the other autoscalers scale up": ([*scaled("a", 3), *scaled("b", 3), quota({"cpu": 5})], True),
    "allows only 5": ([*scaled("a", 6), quota({"cpu": 5})], True),
    "with the autoscalers at their maximum": ([*scaled("a", 5), quota({"cpu": 5})], False),
    "allows 1 of 2 extra Pods": ([deployment(ONE, replicas=8), quota({"cpu": 9})], False),
    "update will be slow": ([deployment(ONE, replicas=4), quota({"cpu": 4})], True),
    "update gets stuck:": ([deployment(ONE), quota({"cpu": 1})], True),
    "stuck while Jobs run": ([deployment(ONE), ONCE, quota({"cpu": 2})], False),
    "two runs need": ([OFTEN, quota({"cpu": 1})], False),
    "hook, the namespace needs 2": ([pod(ONE), HOOK, quota({"cpu": 1})], True),
    "hook, the namespace needs 3": ([deployment(ONE, replicas=2), HOOK, quota({"cpu": 1})], False),
    "up to whole pages": ([in_memory("1G")], False),
    "has a sizeLimit of 1Gi in memory": ([in_memory("1Gi")], False),
    "has a sizeLimit of 2Gi in memory": ([in_memory("2Gi")], True),
    "instead of Guaranteed": ([pod(container(requests=EQUAL, limits=EQUAL), container("logs"))], False),
}


@pytest.mark.parametrize(("text", "case"), SHOWN.items(), ids=SHOWN)
def test_a_minor_warning_must_be_asked_for(repository, text, case):
    objects, is_shown = case
    shown = words(repository({"all.yaml": yaml.dump_all(objects)})).lower()
    assert (text.lower() in shown) == is_shown, shown
    for option in ("-v", "--strict"):
        assert text.lower() in words(repository({}, option)).lower()
    assert text in repository({}, "-o", "json").out


def test_an_unseen_sidecar_is_an_open_question_and_gets_no_tick(repository):
    meshed = annotated(pod(ONE), **{"linkerd.io/inject": "enabled"})
    ran = repository({"all.yaml": yaml.dump_all([meshed, quota({"cpu": 5})])})
    assert "? Pod shop/web" in ran.out
    assert "? 1 not checked" in ran.out
    assert ran.status == 0
    ran = repository({}, "--strict")
    assert "Linkerd will add a container" in words(ran)
    assert ran.status == 1


def test_a_default_of_a_limit_range_is_one_warning(repository):
    objects = [deployment(container(name), name=name) for name in "abc"]
    ranges = limit_range("one", default={"cpu": 1}), limit_range("two", default={"cpu": 2})
    text = words(repository({"all.yaml": yaml.dump_all([*objects, *ranges])}))
    assert text.count("chooses at random") == 1
    assert "Deployment shop/a and 2 more" in text
    assert "random order" not in text


@pytest.mark.parametrize("memory", ["1Gi", "1073741824"])
def test_an_order_that_changes_only_the_annotation_is_no_warning(repository, memory):
    """In limitranger.mergePodResourceRequirements, the last range that sets something overwrites the annotation."""
    ranges = limit_range("one", default={"memory": memory}), limit_range("two", default={"memory": "1Gi", "cpu": 1})
    ran = repository({"all.yaml": yaml.dump_all([pod(), *ranges])}, "--strict")
    assert "random" not in ran.out
    assert ran.status == 0


def test_an_order_that_changes_an_amount_names_it(repository):
    ranges = [limit_range(f"r{size}", default={"cpu": 1}, defaultRequest={"cpu": f"{size}m"}) for size in (500, 600)]
    text = words(repository({"all.yaml": yaml.dump_all([pod(), *ranges])}))
    assert "request of container app, 500m and 600m; Kubernetes chooses at random. Set it in the container" in text


@pytest.mark.parametrize(("ignored", "status"), [("order/random", 0), ("limit-range/maximum", 1)])
def test_ignoring_the_random_order_covers_the_warning_about_defaults(repository, ignored, status):
    ranges = [limit_range(f"r{size}", default={"cpu": 1}, defaultRequest={"cpu": f"{size}m"}) for size in (500, 600)]
    settings = yaml.dump({"ignore": [{"finding": ignored, "reason": "either request will do"}]})
    ran = repository({"all.yaml": yaml.dump_all([pod(), *ranges]), "podlaw.yaml": settings}, "--strict")
    assert ran.status == status


def test_it_names_all_amounts_that_the_order_changes(repository):
    most = {"cpu": 1, "memory": "1Gi"}
    ranges = [limit_range(f"r{n}", default=most, defaultRequest={"cpu": f"{n}m", "memory": f"{n}Mi"}) for n in (50, 60)]
    text = words(repository({"all.yaml": yaml.dump_all([pod(), *ranges])}))
    assert "cpu request of container app, 50m and 60m" in text
    assert "memory request of container app, 50Mi and 60Mi" in text


def test_the_table_of_a_quota_has_the_keys_that_only_an_update_exceeds(repository):
    """Two replicas have one extra Pod in an update."""
    web = deployment(container(requests={"cpu": 1, "memory": "1Gi"}, limits={"cpu": 1}), replicas=2)
    hard = {"requests.cpu": 1, "requests.memory": "1Gi", "pods": 2, "limits.cpu": 3}
    text = words(repository({"all.yaml": yaml.dump_all([web, quota(hard)])}))
    assert "pods 2 3 requests.cpu 1 3 requests.memory 1Gi 3Gi" in text
    assert "limits.cpu" not in text


@pytest.mark.parametrize(
    ("slipped", "text"),
    [
        (pod(container(requests={"cpu": "100m"}, limits={"cpu": "500Mi"})), "is limited to 500Mi cores"),
        (pod(resources={"requests": {"cpu": 250}}), "thousandths are written 250m"),
        (pod(resources={"limits": {"memory": "2Mi"}}), "too small to start it"),
        (pod(container(limits={"memory": "2Mi"}), resources={"limits": {"memory": "2Mi"}}), "too small to start it"),
    ],
)
def test_a_slip_is_named_once_wherever_it_is_written(repository, slipped, text):
    assert words(repository({"all.yaml": yaml.dump(slipped)})).count(text) == 1


@pytest.mark.parametrize(
    ("line", "may_be_a_mistake"), [("    image: ${IMAGE}", True), ("{{- if .Values.limited }}", False)]
)
def test_a_syntax_error_after_a_variable_keeps_its_message(repository, line, may_be_a_mistake):
    broken = f"apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - name: app\n{line}\n   resources: {{}}\n"
    text = words(repository({"broken.yaml": broken, "web.yaml": yaml.dump(pod(ONE))}))
    assert "helm template" in text
    assert ("expected" in text) == may_be_a_mistake, text
