"""A control plane that waits for the webhook, so that silence means "checked, and nothing is wrong"."""

import json
from collections import namedtuple
from contextlib import contextmanager
from copy import deepcopy

import yaml

from tests import builders
from tests.cluster.control_plane import control_plane
from tests.cluster.namespaces.lifecycle import Lifecycle, collection
from tests.places import ROOT
from tests.serving import wait_until
from tests.webhook.manifests import configuration, objects
from tests.webhook.real_cluster import Cluster

Reply = namedtuple("Reply", "denial warnings body")
_UNCHECKED = ("podlaw did not check", "no time", "status unknown for quota", "has not counted", "has been modified")
UNREVIEWED = "tests.podlaw/unreviewed"
"""The label of an object for which the API server does not call podlaw."""
NO_DEFAULTS = "tests.podlaw/no-defaults"
"""The label of a namespace without the mutating webhook."""


def _without(label):
    return {"matchExpressions": [{"key": label, "operator": "DoesNotExist"}]}


class Enforcing(Cluster):
    @contextmanager
    def running(self, *options, mutating=False, is_patient=False):
        """Run the webhook with its shipped configurations."""
        validating = configuration(f"https://{self.address}/review", self.authority)
        defaults = yaml.safe_load((ROOT / "deploy/webhook-defaults/defaults.yaml").read_text("utf-8"))
        first = deepcopy(validating["webhooks"][0])  # one entry for both modes
        client = first["clientConfig"] | {"url": f"https://{self.address}/mutate"}
        defaults["webhooks"] = [
            defaults["webhooks"][0] | {"clientConfig": client, "namespaceSelector": first["namespaceSelector"]}
        ]
        configurations = [validating, defaults] if mutating else [validating]
        for value in configurations:
            value["webhooks"][0] |= {"failurePolicy": "Fail", "objectSelector": _without(UNREVIEWED)}
            for entry in value["webhooks"]:
                entry["timeoutSeconds"] = 30
        defaults["webhooks"][0]["namespaceSelector"]["matchExpressions"] += _without(NO_DEFAULTS)["matchExpressions"]
        with self.webhook(*options, is_patient=is_patient) as webhook:
            self.server.apply(*configurations)
            try:
                yield webhook
            finally:
                for value in configurations:
                    self.server.call("DELETE", f"{collection(value)}/podlaw")

    def namespace(self, name, *contents, mode="deny"):
        """Create a namespace whose workloads run, and then give it a mode."""
        assert Lifecycle(self.server, name, contents, 0).create()
        self.set_mode(name, mode)

    def set_mode(self, name, mode):
        """Return when the webhook knows the mode: it stops warning about an unknown one."""
        probe = builders.within(name, builders.limit_range_of(name="probe"))
        for label in ("unknown", mode):
            self.server.call(
                "PATCH", f"/api/v1/namespaces/{name}", {"metadata": {"labels": {"podlaw.dev/mode": label}}}
            )
            wait_until(lambda label=label: ("unknown label" in self.create(name, probe).warnings) == (label != mode))

    def create(self, namespace, value):
        return self.dry_run("POST", collection(value, namespace), value)

    def patch(self, namespace, value, patch, subresource=""):
        return self.dry_run("PATCH", f"{collection(value, namespace)}/{value['metadata']['name']}{subresource}", patch)

    def dry_run(self, method, path, body):
        return self.until_checked(method, f"{path}?dryRun=All", body)

    def until_checked(self, method, path, body, headers=()):
        """Repeat a request until the webhook has had time for it."""

        def checked():
            reply = self.send(method, path, body, headers)
            return None if any(text in reply.denial + reply.warnings for text in _UNCHECKED) else reply

        return wait_until(checked)

    def send(self, method, path, body, headers=()):
        pool = self.server.connections
        kind = "application/strategic-merge-patch+json" if method == "PATCH" else "application/json"
        text = body if isinstance(body, str) else json.dumps(body)
        response = pool.request(
            method, path, body=text, headers={**pool.headers, "Content-Type": kind, **dict(headers)}
        )
        return Reply(response.json().get("message", ""), response.headers.get("Warning", ""), response.json())


@contextmanager
def enforcing(folder, **options):
    (folder / "webhook").mkdir()
    policies = (
        "--feature-gates=MutatingAdmissionPolicy=true",
        "--runtime-config=admissionregistration.k8s.io/v1beta1=true",
    )
    with control_plane(folder, "--authorization-mode=RBAC", *policies, **options) as server:
        server.apply(*(value for value in objects() if value["kind"] != "ValidatingWebhookConfiguration"))
        yield Enforcing(server, folder / "webhook")
