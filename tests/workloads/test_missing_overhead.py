"""A Pod needs its RuntimeClass only if some overhead could get it rejected."""

import pytest

from podlaw.engine import Policy, Request
from tests.builders import container, pod
from tests.paths.houses import house, rule

pytestmark = pytest.mark.long

GPUS = 'pod.totalLimits["nvidia.com/gpu"]'
MEMORY = 'enforcedPodLimit(pod, "memory")'
CPU = 'pod.totalRequests["cpu"]'
ONE_GPU, ONE_GI, ONE_CPU = {"nvidia.com/gpu": "1"}, {"memory": "1Gi"}, {"cpu": "1"}
ADMITTED, REJECTED, NOT_CHECKED = "admitted", "rejected", "not checked"

# Kubernetes adds overhead to every request, but only to the limits that are not 0: see PodRequests and PodLimits.
CASES = [
    (f'{GPUS} > 0 and pod.labels["project"] is absent', ONE_CPU, ADMITTED),
    (f'{GPUS} > 0 and pod.labels["project"] is absent', {"nvidia.com/gpu": "0"}, ADMITTED),
    (f'{GPUS} > 0 and pod.labels["project"] is absent', ONE_GPU, REJECTED),
    (f"{GPUS} = 0", ONE_GPU, ADMITTED),
    (f"{GPUS} > 4", ONE_CPU, ADMITTED),
    (f"{GPUS} > 4", ONE_GPU, NOT_CHECKED),
    (f"not (4 >= {GPUS})", ONE_CPU, ADMITTED),
    (f"not (4 >= {GPUS})", ONE_GPU, NOT_CHECKED),
    (f"{GPUS} > 0 and {CPU} > {GPUS} * 8", ONE_CPU, ADMITTED),
    (f"{GPUS} > 0 and {CPU} > {GPUS} * 8", ONE_GPU, NOT_CHECKED),
    ("pod.hasGpu", ONE_CPU, ADMITTED),
    ('any name in ["a.b/c", "d.e/f"] where pod.totalLimits[name] > 0', ONE_CPU, ADMITTED),
    (f"{MEMORY} is absent", ONE_GI, ADMITTED),
    (f"{MEMORY} is present and {MEMORY} > 8Gi", ONE_CPU, ADMITTED),
    (f"{MEMORY} is absent or {MEMORY} > 8Gi", ONE_GI, NOT_CHECKED),
    (f"({MEMORY} otherwise 1Gi) > 8Gi", ONE_GI, NOT_CHECKED),
    (f"{CPU} < 100m", ONE_CPU, ADMITTED),
    (f"{CPU} = 0", ONE_CPU, ADMITTED),
    (f"{CPU} = 2", ONE_CPU, NOT_CHECKED),
    (f"{CPU} > 4", ONE_CPU, NOT_CHECKED),
    (f"{CPU} > 0", ONE_GI, NOT_CHECKED),
    (f"{CPU} is present and {CPU} < 100m", ONE_GI, NOT_CHECKED),
]
CONDITIONS = list(dict.fromkeys(condition for condition, _, _ in CASES))


@pytest.fixture(scope="module")
def rules(tmp_path_factory):
    """Each rule applies only to the Pod that is named after it."""
    selected = [rule(f'pod.name = "p{at}" and ({when})', f"r{at}") for at, when in enumerate(CONDITIONS)]
    define = {"hasGpu": {"given": {"pod": "Pod"}, "is": f"{GPUS} > 0"}}
    return Policy.load(house(tmp_path_factory.mktemp("overhead"), *selected, define=define))


@pytest.mark.parametrize(("condition", "limits", "expected"), CASES)
def test_a_pod_without_its_class(rules, condition, limits, expected):
    value = pod(container(limits=limits), runtimeClassName="gvisor")
    value["metadata"]["name"] = f"p{CONDITIONS.index(condition)}"
    verdict = rules.evaluate(Request({"pod": value}))
    assert (verdict.allowed, verdict.is_rejected) == (expected == ADMITTED, expected == REJECTED)
