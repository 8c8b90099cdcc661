"""The input of an example, and what it says when it fails."""

import pytest

from podlaw.authoring.testing.example_inputs import given_inputs, put
from podlaw.authoring.testing.expectations import describe_difference
from podlaw.engine.syntax.yaml_nodes import read

RESOURCES = ("containers", "0", "resources"), {"limits": {"cpu": 1}}
IMAGE = ("containers", "0"), {"image": "app:1"}


@pytest.mark.parametrize("parts", [(RESOURCES, IMAGE), (IMAGE, RESOURCES)])
def test_two_parts_of_one_element_are_both_kept(parts):
    inputs = {}
    for steps, value in parts:
        put(inputs, steps, value, {"containers.0": {"name": "app"}})
    assert inputs == {"containers": [{"name": "app", "image": "app:1", "resources": {"limits": {"cpu": 1}}}]}


@pytest.mark.parametrize(
    ("shorthand", "restart_policy"), [("plainInitContainer", None), ("sidecar", "Always"), ("initContainer", "Always")]
)
def test_an_init_container_is_plain_or_a_sidecar(policy, shorthand, restart_policy):
    given, _ = read(f"pod.spec.initContainers.0: {{image: a}}\n{shorthand}: {{}}".encode(), "a.yaml")
    inputs, _ = given_inputs(policy.rules.tree.fact_schema, given)
    assert [one.get("restartPolicy") for one in inputs["pod"]["spec"]["initContainers"]] == [restart_policy]


def test_a_failure_names_only_the_paths_that_differ():
    wanted = [{"about": "long " * 200, "limit": 6}]
    assert not describe_difference("report", wanted, [wanted[0] | {"limit": "6"}])
    assert describe_difference("report", wanted, [wanted[0] | {"limit": 7}, "a"]) == (
        'report[0].limit is "7", not "6"; report[1] is "a", not (absent)'
    )


def test_a_value_can_be_put_below_a_null():
    """The search of `rules diff` does this to examples."""
    inputs = {"spec": {"overhead": None, "containers": [None]}}
    put(inputs, ("spec", "overhead", "cpu"), "1", {})
    put(inputs, ("spec", "containers", "0", "image"), "app:1", {})
    assert inputs == {"spec": {"overhead": {"cpu": "1"}, "containers": [{"image": "app:1"}]}}


@pytest.mark.parametrize(
    "line",
    [
        pytest.param("pod.spec.containers.0.image: {name: a}", id="a mapping over a text"),
        pytest.param("pod.spec.containers.0.image.name: a", id="a key below a text"),
        pytest.param("pod.spec.containers.image: a", id="a key in a list"),
    ],
)
def test_a_key_that_does_not_fit_the_earlier_ones_is_a_problem_at_that_key(policy, line):
    given, _ = read(f"container: {{image: a}}\n{line}".encode(), "a.yaml")
    _, problem = given_inputs(policy.rules.tree.fact_schema, given)
    assert "does not fit what is there already" in problem.message
    assert problem.line == 2
