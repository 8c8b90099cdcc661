"""The API server accepts the advice of ``why`` and ``evaluate`` after a death, or the advice says why it does not."""

import pytest

from tests import builders
from tests.cluster.why.commands import follow, printed_command
from tests.cluster.why.objects import pod, workload
from tests.diagnosis.dead_shapes import ACCEPTED, OBJECTED, followed, printed_changes

pytestmark = pytest.mark.cluster


def let_die(namespace, podlaw, shape):
    """Run a Deployment until its Pod dies. Return what ``evaluate`` says about the export, and what ``why`` says."""
    ranges = [builders.within("", builders.limit_range_of(*shape.bounds))] if shape.bounds else []
    namespace.create(*ranges, workload("Deployment", pod() | {"spec": shape.spec}))
    (running,) = namespace.pods(1)
    namespace.patch(running, {"status": shape.status}, "/status")

    export = namespace.file(*map(namespace.get, [*ranges, running]))
    return " ".join(podlaw("evaluate", "-f", export).out.split()), namespace.failure()


def create(namespace, spec):
    """Return the status and the body of the API server's answer to a new Pod."""
    path = f"/api/v1/namespaces/{namespace.name}/pods?dryRun=All"
    return namespace.cluster.call("POST", path, pod() | {"spec": spec})


def assert_accepted(namespace, spec):
    status, body = create(namespace, spec)
    assert status == 201, body


@pytest.mark.parametrize("name", ACCEPTED)
def test_the_advice_is_accepted(namespace, podlaw, name):
    shape = ACCEPTED[name]
    for text in let_die(namespace, podlaw, shape):
        assert printed_changes(text), text
        assert "does not allow" not in text
        assert_accepted(namespace, followed(shape.spec, text))

    follow(namespace, printed_command(namespace))
    assert_accepted(namespace, namespace.get(workload("Deployment"))["spec"]["template"]["spec"])


@pytest.mark.parametrize("name", OBJECTED)
def test_the_advice_names_the_limit_range_that_rejects_it(namespace, podlaw, name):
    shape = OBJECTED[name]
    for text in let_die(namespace, podlaw, shape):
        assert "LimitRange bounds" in text.partition("The namespace does not allow that yet")[2], text
        assert "To apply the fix" not in text
        assert create(namespace, followed(shape.spec, text))[0] == 403


@pytest.mark.parametrize("name", ["Guaranteed", "a preemption"])
def test_the_new_pod_is_guaranteed(namespace, podlaw, name):
    shape = ACCEPTED[name]
    for text in let_die(namespace, podlaw, shape):
        _, created = create(namespace, followed(shape.spec, text))
        assert created["status"]["qosClass"] == "Guaranteed"
