"""Objects of a namespace, and a way to evaluate them together."""

import json

import pytest
import yaml

from tests import builders
from tests.places import ROOT
from tests.short_workloads import whole

SITUATIONS = ROOT / "tests/situations/namespaces"


def named(kind, name, spec, version="v1"):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, "spec": spec}


def quota(hard, **spec):
    return named("ResourceQuota", "budget", {"hard": hard, **spec})


def deployment(resources, name="web", **spec):
    pod = builders.pod(builders.container(**resources))["spec"]
    return whole(named("Deployment", name, {"template": {"spec": pod}, **spec}, "apps/v1"))


def defaults(limits):
    return builders.within("", builders.limit_range(default=limits))


@pytest.fixture
def run(podlaw, tmp_path):
    def running(command, *objects):
        (tmp_path / "all.yaml").write_text(yaml.safe_dump_all(map(whole, objects)))
        return podlaw(*command.split(), "-f", tmp_path / "all.yaml")

    return running


def saved(folder, *objects, name="all.yaml"):
    file = folder / name
    file.write_text("".join(f"---\n{json.dumps(value)}\n" for value in objects))
    return file


ONE_CPU = {"requests": {"cpu": 1}}
WEB = deployment(ONE_CPU)


def template(resources=ONE_CPU, annotations=None, /, **spec):
    pod = deployment(resources)["spec"]["template"]["spec"]
    return {"template": {"metadata": {"annotations": annotations or {}}, "spec": pod | spec}}


def knative(most):
    spec = template(ONE_CPU, {"autoscaling.knative.dev/max-scale": most})
    return named("Service", "web", spec, "serving.knative.dev/v1")


def cron_job(policy):
    spec = {"schedule": "*/5 * * * *", "concurrencyPolicy": policy, "jobTemplate": {"spec": template()}}
    return named("CronJob", "a", spec, "batch/v1")


def draining(seconds):
    return deployment({}, replicas=2, **template(terminationGracePeriodSeconds=seconds))
