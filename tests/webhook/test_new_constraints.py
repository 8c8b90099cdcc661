"""The warning about a new LimitRange or quota covers injected containers and future PVCs, and gives reasons."""

import pytest

from podlaw.cluster.errors import ClusterError
from tests.builders import claim, limit_range, namespace, quota
from tests.webhook.in_process import answered, review_of
from tests.webhook.label_rules import named_in, workload
from tests.webhook.running import INJECTOR, MESH, Running, counting, limited_by

WEB = workload("Deployment", "web", "64Mi")
MAX_1GI = limit_range(max={"memory": "1Gi"})
SMALL_CLAIMS = limit_range(type="PersistentVolumeClaim", max={"storage": "10Gi"})
AUDIT = "To check the running Pods and their workloads, run: podlaw audit --context NAME -n shop"


@pytest.mark.parametrize(
    ("old", "new", "has_note"),
    [
        ([], MAX_1GI, True),
        ([], limit_range(min={"memory": "50Mi"}), True),
        ([], limit_range(default={"memory": "1Gi"}), True),
        ([], quota({"limits.memory": "100Gi"}), True),
        ([quota({"memory": "2Gi"})], quota({"memory": "1Gi"}), True),
        ([quota({"memory": "2Gi"}), limit_range(default={"memory": "1Gi"})], SMALL_CLAIMS, True),
        ([], SMALL_CLAIMS, False),
        ([], quota({"pods": "5", "requests.storage": "1Gi"}), False),
        ([quota({"memory": "1Gi"})], quota({"memory": "2Gi"}), False),
        ([MAX_1GI], limit_range(max={"memory": "2Gi"}), False),
        ([limit_range(min={"memory": "50Mi"})], limit_range(min={"memory": "10Mi"}), False),
        ([limit_range(default={"memory": "1Gi"})], limit_range(default={"memory": "2Gi"}), False),
    ],
)
def test_changes_that_can_reject_an_injected_container(policy, old, new, has_note):
    answer = limited_by(policy, Running(WEB, limits=[namespace(**MESH), *old], mutators=[INJECTOR]), new)
    assert ("Injected containers are not checked: mesh.example.com" in str(answer.warnings)) == has_note
    assert not answer.denied


def test_an_injector_of_other_namespaces(policy):
    assert not limited_by(policy, Running(WEB, limits=[namespace()], mutators=[INJECTOR]), MAX_1GI).warnings


class WithClaims(Running):
    """``claims`` names the PVCs that exist. If it is None, they cannot be read."""

    def __init__(self, *workloads, claims=()):
        super().__init__(*workloads)
        self._claims = claims

    async def stored(self, _kind, name, _namespace):
        if self._claims is None:
            raise ClusterError("no answer")
        return claim(name=name) if name in self._claims else {}


def database(*sizes, replicas=0, existing=0, **spec):
    names = ("data", "logs")
    templates = [{"metadata": {"name": names[index]}, "spec": claim(size)["spec"]} for index, size in enumerate(sizes)]
    value = workload("StatefulSet", "db", "64Mi", replicas=replicas, volumeClaimTemplates=templates, **spec)
    return value | {"status": {"replicas": existing}}


@pytest.mark.parametrize("constraint", [SMALL_CLAIMS, quota({"requests.storage": "20Gi"})], ids=["range", "quota"])
@pytest.mark.parametrize(
    ("stateful_set", "claims", "names"),
    [
        (database("50Gi"), [], {"db"}),
        (database("15Gi", "15Gi"), [], {"db"}),
        (database("1Gi", "50Gi"), ["data-db-0"], {"db"}),
        (database("15Gi", replicas=2, existing=1), ["data-db-0"], {"db"}),
        (database("50Gi", ordinals={"start": 5}), ["data-db-0"], {"db"}),
        (database("10Gi"), [], set()),
        (database("50Gi"), ["data-db-0"], set()),
        (database("50Gi", ordinals={"start": 5}), ["data-db-5"], set()),
        (database("50Gi", replicas=2, existing=1), ["data-db-0", "data-db-1"], set()),
        (database("50Gi", replicas=1, existing=1), None, set()),
    ],
)
def test_claim_templates(policy, constraint, stateful_set, claims, names):
    answer = limited_by(policy, WithClaims(stateful_set, claims=claims), constraint)
    assert named_in(answer.warnings) == names
    assert bool(answer.warnings) == bool(names)
    assert not answer.denied


def test_claims_that_cannot_be_read(policy):
    warnings = limited_by(policy, WithClaims(database("50Gi"), claims=None), SMALL_CLAIMS).warnings
    assert warnings[0] == "LimitRange bounds may reject new Pods of StatefulSet db"
    assert not limited_by(policy, WithClaims(database("10Gi"), claims=None), SMALL_CLAIMS).warnings


def test_claims_take_no_time_from_pods(policy):
    view = WithClaims(database("1Gi"), workload("Deployment", "large", "2Gi", replicas=0))
    assert limited_by(policy, view, MAX_1GI, calls=counting([], max_batches=2)).warnings[:2] == (
        "LimitRange bounds will reject new Pods of Deployment large",
        "podlaw had no time to check the new PVCs of 1 StatefulSet under LimitRange bounds",
    )


def test_nine_workloads_get_a_reason_each(policy):
    names = {f"web-{number}" for number in range(9)}
    warnings = limited_by(policy, Running(*(workload("Deployment", name, "2Gi") for name in names)), MAX_1GI).warnings
    assert named_in(warnings) == names
    assert str(warnings).count("2Gi") == 9
    assert len(warnings) <= 10
    assert warnings[-1] == AUDIT


def test_after_a_dry_run_the_next_step_needs_the_file(policy):
    review = review_of(MAX_1GI)
    review["request"]["dryRun"] = True
    warnings = answered(policy, review, Running(workload("Deployment", "web", "2Gi"))).warnings
    assert warnings[-1].endswith("run: kubectl podlaw why -f FILE -n shop")
