"""Objects with empty values. ``tests/cluster/test_empty_values.py`` confirms what a real API server does with them."""

from typing import NamedTuple

from tests.builders import claim, container, deployment, limit_range, pod, quota


class Scene(NamedTuple):
    """Objects in the order of their creation, and whether `kubectl apply` and `kubectl create` accept them all."""

    objects: list
    is_applied: bool
    is_created: bool


NO_LIMIT = container(requests={"cpu": "100m"}, limits={"cpu": None})
NO_REQUEST = container(requests={"cpu": None}, limits={"cpu": "2"})
ONE_CPU = container(limits={"cpu": "1"})

LABELLED = deployment()
LABELLED["metadata"] |= {"labels": {"version": None}, "annotations": {"note": None}}
LABELLED["spec"]["selector"]["matchLabels"]["version"] = None
LABELLED["spec"]["template"]["metadata"] = {"labels": {"app": "web", "version": None}, "annotations": {"sum": None}}

SCENES = {
    "limit": Scene([deployment(NO_LIMIT)], is_applied=True, is_created=False),
    "request": Scene([deployment(NO_REQUEST)], is_applied=True, is_created=True),
    "small-quota": Scene([quota({"requests.cpu": "1"}), pod(NO_REQUEST)], is_applied=False, is_created=True),
    "large-quota": Scene([quota({"requests.cpu": "2"}), pod(NO_REQUEST)], is_applied=True, is_created=True),
    "rival": Scene(
        [quota({"requests.cpu": "2"}), pod(NO_REQUEST), pod(ONE_CPU, name="rival")], is_applied=False, is_created=True
    ),
    "too-large": Scene([limit_range(max={"cpu": "1"}), pod(NO_REQUEST)], is_applied=False, is_created=False),
    "max": Scene([limit_range(max={"cpu": None}), pod(ONE_CPU)], is_applied=True, is_created=False),
    "min": Scene([limit_range(min={"cpu": None}), pod(ONE_CPU)], is_applied=True, is_created=True),
    "hard": Scene([quota({"pods": None}), pod()], is_applied=True, is_created=False),
    "storage": Scene([claim(None)], is_applied=False, is_created=False),
    "labels": Scene([LABELLED, pod() | {"metadata": LABELLED["metadata"]}], is_applied=True, is_created=True),
}
