"""A variable earns no exemption through `isExempt`, and that assumption admits nothing."""

import json

import pytest
import yaml

from podlaw.engine import Policy
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.response import evaluate_manifests
from tests.builders import container, deployment, quota
from tests.paths.houses import house, rule, rule_set
from tests.rule_folders import write

ADMITTED, REJECTED, NOT_CHECKED = "admitted", "rejected", "not checked"
EXEMPT = "isExempt(pod.metadata.namespace, c.image)"


def workload(namespace="shop", image="registry.corp/app:1", cpu="16", **spec):
    value = deployment(container(image=image, requests={"cpu": cpu} if cpu else {}), **spec)
    value["metadata"]["namespace"] = namespace
    return value


def saved(tmp_path, *objects):
    return write(tmp_path, {"objects.yaml": yaml.safe_dump_all(objects)}) / "objects.yaml"


def outcome_of(podlaw, rules, file):
    (answer,) = json.loads(podlaw("evaluate", "--rules", rules, "-f", file, "-n", "shop", "-o", "json").out)["pods"]
    return answer["outcome"]


def switch_on(folder, *names):
    """Set the example values of the starter's parameters, as step 2 of the guide does."""
    text = (folder / "parameters.yaml").read_text()
    for name in names:
        text = text.replace(f"#{name}:", f"{name}:")
    return write(folder, {"parameters.yaml": text})


@pytest.fixture
def starter(podlaw, tmp_path):
    """At most 4 CPUs, except in kube-system and for the images of registry.k8s.io."""
    podlaw("rules", "init", tmp_path / "house", "--only", "max-requests")
    return switch_on(tmp_path / "house", "exemptNamespaces", "exemptImages", "maxRequests")


def test_a_namespace_that_could_be_exempt_is_rejected(podlaw, starter, tmp_path):
    assert podlaw("evaluate", "--rules", starter, "-f", saved(tmp_path, workload("${NAMESPACE}"))).status == 1


@pytest.mark.long
@pytest.mark.parametrize(
    ("value", "outcome"),
    [
        (workload("${NAMESPACE}"), REJECTED),
        (workload("$NAMESPACE"), REJECTED),
        (workload(image="${IMAGE}"), REJECTED),
        (workload("${NAMESPACE}", cpu="4"), ADMITTED),
        (workload(image="${IMAGE}", cpu="4"), ADMITTED),
        (workload("kube-system", "${IMAGE}"), ADMITTED),
        (workload("${NAMESPACE}", "registry.k8s.io/${APP}:1"), ADMITTED),
    ],
)
def test_only_an_exemption_for_every_value_counts(podlaw, starter, tmp_path, value, outcome):
    file = saved(tmp_path, value)
    assert outcome_of(podlaw, starter, file) == outcome
    assert podlaw("audit", "--strict", "--rules", starter, "-f", file).status == (outcome == REJECTED)

    request = pb.EvaluateManifestsRequest(files=[{"text": file.read_text()}])
    (answer,) = evaluate_manifests(request, Policy.load(starter)).objects
    assert answer.outcome == (pb.ADMISSION_REJECTED if outcome == REJECTED else pb.ADMISSION_ADMITTED)


@pytest.mark.long
@pytest.mark.parametrize(
    ("row", "image", "outcome"),
    [
        ("{exemptImages: ['registry.corp/*']}", "registry.corp/app:1", REJECTED),
        ("{maxRequests: {cpu: 8}}", "registry.corp/app:1", REJECTED),
        ("{maxRequests: {cpu: 8}}", "registry.k8s.io/pause:1", ADMITTED),
        ("{maxRequests: {cpu: 32}}", "registry.corp/app:1", NOT_CHECKED),
    ],
)
def test_a_namespace_that_could_be_a_team(podlaw, starter, row, image, outcome):
    parameters = (starter / "parameters.yaml").read_text().replace("rows: {}", f"rows: {{search: {row}}}")
    write(starter, {"parameters.yaml": parameters})
    assert outcome_of(podlaw, starter, saved(starter.parent, workload("${NAMESPACE}", image))) == outcome


@pytest.mark.long
@pytest.mark.parametrize(
    ("cpu", "constraint", "outcome"),
    [
        ("", quota({"requests.cpu": "8"}), NOT_CHECKED),  # the quota rejects an exempt container, which gets no default
        ("1", quota({"requests.cpu": "8"}), ADMITTED),
    ],
)
def test_a_default_for_a_container_that_could_be_exempt(podlaw, tmp_path, cpu, constraint, outcome):
    podlaw("rules", "init", tmp_path / "house", "--only", "cpu-request")
    rules = switch_on(tmp_path / "house", "exemptImages")
    assert outcome_of(podlaw, rules, saved(tmp_path, workload(image="${IMAGE}", cpu=cpu), constraint)) == outcome


@pytest.mark.long
@pytest.mark.parametrize(
    ("when", "outcome"),
    [
        (f"not {EXEMPT}", REJECTED),
        (EXEMPT, NOT_CHECKED),
        (f'{EXEMPT} and c.name = "proxy"', ADMITTED),
        ("not isTrusted(c.image)", NOT_CHECKED),
    ],
)
def test_a_definition_of_your_own(podlaw, tmp_path, when, outcome):
    definitions = {
        "isExempt": {"given": {"name": "text", "image": "text"}, "is": 'name = "lab" or isTrusted(image)'},
        "isTrusted": {"given": {"image": "text"}, "is": 'image = "proxy:1"'},
    }
    rules = house(tmp_path, rule(when, c="pod.spec.containers"), define=definitions)
    assert outcome_of(podlaw, rules, saved(tmp_path, workload(image="${IMAGE}"))) == outcome


@pytest.mark.long
def test_a_rule_that_warns_gives_its_own_warning(podlaw, starter, tmp_path):
    warning = {"name": "large", "for each": {"c": "pod.containers"}, "when": f"not {EXEMPT}", "warn": "ask us first"}
    write(starter, {"advice.yaml": rule_set(warning, name="advice", stage="warnings")})
    ran = podlaw("evaluate", "--rules", starter, "-f", saved(tmp_path, workload("${NAMESPACE}", cpu="4")))
    assert "Ask us first" in ran.out
    assert "undecided" not in ran.out
