"""An update is judged by the values that its Pod really has, whatever a new Pod would get today."""

import pytest

from podlaw.engine import Policy
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, limit_range, manifest, namespace
from tests.conformance.logged_calls import text, typed_pod
from tests.rule_folders import write
from tests.server.resizes import (
    ADMITTED,
    DEFAULTED,
    FILES,
    NOT_CHECKED,
    REJECTED,
    ask,
    resize,
    sized,
    stored,
)
from tests.webhook.in_process import View, answered, review_of

AMOUNTS = """
ruleset: amounts
version: 1.0.0
stage: houseRules
let:
  rule: pod.labels["rule"] otherwise ""
rules:
- name: total
  when: rule = "total" and (pod.totalRequests["memory"] otherwise 0) > 8Gi
  deny: the Pod requests more than 8Gi
- name: least
  when: rule = "least" and (pod.totalRequests["memory"] otherwise 0) < 2Gi
  deny: the Pod requests less than 2Gi
- name: each
  for each: {container: pod.containers}
  when: rule = "each" and (container.requests["memory"] otherwise 0) > 2Gi
  deny: container {container.name} requests more than 2Gi
- name: required
  for each: {container: pod.containers}
  when: rule = "required" and (container.requests["memory"] otherwise 0) < 1Gi
  deny: container {container.name} requests less than 1Gi
- name: image
  for each: {container: pod.containers}
  when: rule = "image" and container.image = "app:2" and container.requests["memory"] is absent
  deny: this image needs a request
- name: limits
  when: rule = "limits" and (pod.totalLimits["memory"] otherwise 0) > 8Gi
  deny: the Pod may use more than 8Gi
- name: important
  when: rule = "important" and (pod.priority otherwise 0) > 100 and isLarge(pod)
  deny: an important Pod requests more than 8Gi
- name: sandbox
  when: rule = "sandbox" and runtimeClass.overhead["memory"] is present and isLarge(pod)
  deny: a Pod in a sandbox requests more than 8Gi
- name: defined
  when: rule = "defined" and isInSandbox and isLarge(pod)
  deny: a Pod in a sandbox requests more than 8Gi
- name: class
  when: rule = "class" and (priorityClass.value otherwise 0) > 100 and isLarge(pod)
  deny: a Pod of an important class requests more than 8Gi
- name: tier
  when: rule = "tier" and (namespace.labels["tier"] otherwise "") = "free" and isLarge(pod)
  deny: a Pod in the free tier requests more than 8Gi
define:
  isLarge:
    about: Whether a Pod requests much memory.
    given: {pod: Pod}
    is: (pod.totalRequests["memory"] otherwise 0) > 8Gi
  isInSandbox:
    about: Whether the class of the Pod has an overhead.
    is: runtimeClass.overhead["memory"] is present
"""
IN_NAMESPACE = {"namespace": text(namespace())}
LATE = limit_range(defaultRequest={"memory": "4Gi"})


@pytest.fixture(scope="module")
def house(tmp_path_factory):
    return Policy.load(write(tmp_path_factory.mktemp("stored") / "house", FILES | {"amounts.yaml": AMOUNTS}))


def requesting(rule, *sizes, image="app:1", **spec):
    """Return a Pod with one container for each size. With None, it requests no memory."""
    requests = [{"cpu": "1", "memory": size} if size else {"cpu": "1"} for size in sizes]
    containers = [container(f"c{number}", image, requests=amounts) for number, amounts in enumerate(requests)]
    return stored(*containers, labels={"rule": rule}, **spec)


class ViewWithClasses(View):
    def __init__(self, *objects):
        super().__init__(namespace(), *objects)
        classes = [value for value in objects if value["kind"] == "RuntimeClass"]
        self._limits["RuntimeClass"] = {value["metadata"]["name"]: value for value in classes}


def decide(policy, old, new, *objects, subresource="resize"):
    """Return the outcome of an update, on which the service and the webhook must agree."""
    request = resize(old, new, limit_ranges=[text(value) for value in objects if value["kind"] == "LimitRange"])
    request.subresource = subresource
    for value in objects:
        if value["kind"] == "RuntimeClass":
            request.runtime_class.CopyFrom(text(value))
    outcome = ask(policy, request).outcome

    review = review_of(new, old)
    review["request"]["subResource"] = subresource
    result = answered(policy, review, ViewWithClasses(*objects)).result
    assert (outcome, result) in ((ADMITTED, "admitted"), (REJECTED, "denied"))
    return outcome


@pytest.mark.parametrize(
    ("rule", "old", "new", "outcome"),
    [
        pytest.param("total", ("1Gi", None, None), ("8Gi", "512Mi", "512Mi"), REJECTED, id="from 1Gi to 9Gi"),
        pytest.param("total", ("1Gi", None, None), ("7Gi", "512Mi", "512Mi"), ADMITTED, id="from 1Gi to 8Gi"),
        pytest.param("total", ("10Gi", None), ("10Gi", "1Gi"), REJECTED, id="from 10Gi to 11Gi"),
        pytest.param("total", ("12Gi", None), ("9Gi", "1Gi"), ADMITTED, id="from 12Gi to 10Gi"),
        pytest.param("each", ("1Gi", None), ("1Gi", "3Gi"), REJECTED, id="a container beyond its cap"),
        pytest.param("each", ("4Gi", None), ("3Gi", "2Gi"), ADMITTED, id="a container towards its cap"),
        pytest.param("required", ("1Gi", None), ("1Gi", "512Mi"), ADMITTED, id="towards a minimum"),
    ],
)
def test_a_pod_that_is_older_than_its_limit_range(house, rule, old, new, outcome):
    assert decide(house, requesting(rule, *old), requesting(rule, *new), LATE) == outcome


@pytest.mark.parametrize("field", ["defaultRequest", "default", "min", "max"])
def test_each_field_that_leads_to_a_default(house, field):
    old, new = requesting("each", None), requesting("each", "4Gi")
    if field in ("default", "max"):
        new["spec"]["containers"][0]["resources"]["limits"] = {"memory": "4Gi"}
    assert decide(house, old, new, limit_range(**{field: {"memory": "4Gi"}})) == REJECTED


@pytest.mark.parametrize(
    ("rule", "outcome"), [("total", ADMITTED), ("each", ADMITTED), ("required", ADMITTED), ("image", REJECTED)]
)
def test_a_new_image_brings_no_defaults(house, rule, outcome):
    old, new = (requesting(rule, "1Gi", None, None, image=image) for image in ("app:1", "app:2"))
    assert decide(house, old, new, LATE, subresource="") == outcome


def test_a_default_that_the_pod_did_get_is_still_not_taken_as_written(house):
    """The Pod has broken the rule `own limit` all along, and lacks only the newer default for CPU."""
    amounts = [{"memory": "512Mi"}, {"memory": "256Mi", "cpu": "1"}]
    old, new = (
        stored(container(requests=requests, limits={"memory": "1Gi"}), labels={"strict": "yes"}, annotations=DEFAULTED)
        for requests in amounts
    )
    defaults = limit_range(default={"memory": "1Gi"}, defaultRequest={"cpu": "1"})
    assert decide(house, old, new, defaults) == ADMITTED


@pytest.mark.parametrize(
    ("rule", "sizes", "outcome"),
    [("total", ("7Gi", "8Gi"), ADMITTED), ("total", ("7Gi", "9Gi"), REJECTED), ("least", ("2Gi", "1Gi"), REJECTED)],
)
def test_a_pod_that_is_older_than_the_overhead_of_its_class(house, rule, sizes, outcome):
    kata = manifest("RuntimeClass", "kata", "node.k8s.io/v1", handler="kata", overhead={"podFixed": {"memory": "1Gi"}})
    old, new = (requesting(rule, size, runtimeClassName="kata") for size in sizes)
    assert decide(house, old, new, kata) == outcome


@pytest.mark.parametrize("image", ["app:1", "app"], ids=["alone", "beside an old violation"])
class TestWithoutTheClasses:
    @pytest.mark.parametrize("form", [text, typed_pod])
    @pytest.mark.parametrize(
        ("overhead", "sizes", "outcome"),
        [
            ({}, ("2Gi", "1Gi"), ADMITTED),
            ({}, ("2Gi", "8Gi"), ADMITTED),
            ({}, ("12Gi", "9Gi"), ADMITTED),
            ({}, ("2Gi", "9Gi"), REJECTED),
            ({"overhead": {"memory": "1Gi"}}, ("2Gi", "7Gi"), ADMITTED),
            ({"overhead": {"memory": "1Gi"}}, ("12Gi", "9Gi"), ADMITTED),
            ({"overhead": {"memory": "1Gi"}}, ("2Gi", "8Gi"), REJECTED),
        ],
    )
    def test_the_stored_overhead_is_final(self, house, image, overhead, sizes, outcome, form):  # noqa: PLR0913, PLR0917
        old, new = (requesting("total", size, image=image, runtimeClassName="kata", **overhead) for size in sizes)
        assert ask(house, resize(old, new, form, **IN_NAMESPACE)).outcome == outcome

    @pytest.mark.parametrize(("limit", "outcome"), [("7Gi", ADMITTED), ("8Gi", REJECTED)])
    def test_it_is_final_for_the_limits_too(self, house, image, limit, outcome):
        spec = {"labels": {"rule": "limits"}, "runtimeClassName": "kata", "overhead": {"memory": "1Gi"}}
        old, new = (sized(memory, image=image, **spec) for memory in ("1Gi", limit))
        assert ask(house, resize(old, new, **IN_NAMESPACE)).outcome == outcome

    @pytest.mark.parametrize(
        ("priority", "outcome"), [({"priority": 1000}, REJECTED), ({"priority": 10}, ADMITTED), ({}, ADMITTED)]
    )
    def test_the_stored_priority_is_final(self, house, image, priority, outcome):
        spec = {"runtimeClassName": "kata", "priorityClassName": "high", **priority}
        old, new = (requesting("important", size, image=image, **spec) for size in ("1Gi", "9Gi"))
        assert ask(house, resize(old, new, **IN_NAMESPACE)).outcome == outcome

    @pytest.mark.parametrize(
        ("rule", "name"),
        [("sandbox", "runtimeClass"), ("defined", "runtimeClass"), ("class", "priorityClass"), ("tier", "namespace")],
    )
    def test_a_rule_that_reads_an_input_itself_needs_it(self, house, image, rule, name):
        spec = {"runtimeClassName": "kata", "overhead": {"memory": "1Gi"}, "priorityClassName": "high", "priority": 1}
        old, new = (requesting(rule, size, image=image, **spec) for size in ("1Gi", "9Gi"))
        others = {} if name == "namespace" else IN_NAMESPACE
        response = ask(house, resize(old, new, **others))
        assert response.outcome == NOT_CHECKED
        assert response.reason.startswith(f"the request has no {name}")


@pytest.mark.parametrize("check_as_new", [False, True])
def test_the_totals_of_a_new_pod_need_its_class(house, check_as_new):
    new = requesting("total", "1Gi", runtimeClassName="kata")
    assert ask(house, pb.EvaluateRequest(pod=text(new), check_as_new=check_as_new)).outcome == NOT_CHECKED
