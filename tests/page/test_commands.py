"""Where the command advises a flag, a file or another command, the page advises what can be done on the page."""

import json
import re
from math import inf

import pytest

from podlaw.cli.page.calls import answer_evaluate
from podlaw.engine import Policy
from podlaw.messages.encoding import Json
from podlaw.server.jobs import Job
from tests.page.manifests import deployment, limit_range
from tests.webhook.rule_folders import write_folder

pytestmark = pytest.mark.long

OF_THE_COMMAND_LINE = re.compile(
    r"[ `](?:-n(?! NAMESPACE -o yaml)|-f|--[a-z]+)\b|(podlaw|kinds)\.yaml|\bpipe\b|podlaw (why|quota)"
)
WEB = deployment("shop")
LIMITS = limit_range("shop", 1)


def document(api_version, kind, rest):
    return f"---\n{{apiVersion: {api_version}, kind: {kind}, metadata: {{name: web, namespace: shop}}, {rest}}}\n"


def quota(hard, status=""):
    return document("v1", "ResourceQuota", f"spec: {{hard: {hard}}}, {status}")


TARGET = "scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}"
METRIC = "{type: External, external: {metric: {name: a}, target: {type: Value, value: 1}}}"
FAILURE = "{type: ReplicaFailure, status: 'True', reason: FailedCreate, message: 'pods web is forbidden: no'}"
DEVICES = "{gpu.deviceclass.resource.k8s.io/devices: 1}"

# The text, and a part of what the page says about it.
SITUATIONS = {
    "unknown kind": (document("example.com/v1", "Database", "spec: {}") + LIMITS, "paste those Pods"),
    "creator of quotas": (
        WEB + document("kyverno.io/v1", "ClusterPolicy", "spec: {rules: [{generate: {kind: ResourceQuota}}]}"),
        "replace it with a copy of them",
    ),
    "quota with a status": (
        WEB + quota("{pods: 1}", "status: {hard: {pods: 1}, used: {pods: 1}}"),
        "remove the status",
    ),
    "injected sidecar": (
        WEB.replace("{labels: {app: web}}", "{labels: {app: web}, annotations: {linkerd.io/inject: enabled}}") + LIMITS,
        "paste a Pod from your cluster",
    ),
    "DaemonSet": (
        WEB.replace("Deployment", "DaemonSet").replace("  replicas: 1\n", "") + quota("{pods: 2}"),
        "Compare that with the size of your cluster",
    ),
    "devices": (
        WEB + document("resource.k8s.io/v1", "ResourceClaim", "spec: {}") + quota(DEVICES),
        "Compare the claims with the quota",
    ),
    "autoscaler down to zero": (
        WEB
        + document(
            "autoscaling/v2",
            "HorizontalPodAutoscaler",
            f"spec: {{{TARGET}, minReplicas: 0, maxReplicas: 2, metrics: [{METRIC}]}}",
        ),
        "choose Kubernetes 1.37",
    ),
    "kubectl describe": ("Name: web-x\nMessage: The node was low on resource: memory.\n", "Paste YAML instead"),
    "kubectl describe that is valid YAML": ("Name: web-x\nStatus: Failed\n", "Paste YAML instead"),
    "pasted message": ("0/3 nodes are available: 3 Insufficient cpu.", "Paste YAML instead"),
    "manifest with a syntax error": (f"{WEB}a: b: c\n", "mapping values are not allowed"),
    "saved failure": (f"{WEB}status: {{conditions: [{FAILURE}]}}\n", "says that the cluster rejected a Pod"),
}


def shown(policy, text):
    """Return the sentences of the page about a text."""
    request = {"files": [{"name": "manifests", "text": text}], "advice": True}
    job = Job("", Json(json.dumps(request).encode()), "", inf, inf)
    data = json.loads(answer_evaluate(job, [policy], lambda: False, None).data)
    sentences = [*data["errors"], *data["notes"], *(one["text"] for one in data["notChecked"] + data["warnings"])]
    for card in data["objects"]:
        sentences += [card["reason"], *(one["summary"] for one in card.get("verdict", {}).get("findings", ()))]
    return "\n".join(sentences)


@pytest.mark.parametrize(("text", "advice"), SITUATIONS.values(), ids=SITUATIONS)
def test_the_page_names_no_command(policy, text, advice):
    sentences = shown(policy, text)
    assert not OF_THE_COMMAND_LINE.search(sentences), sentences
    assert advice in sentences


def test_a_house_rule_that_needs_more_inputs(tmp_path):
    folder = write_folder(tmp_path / "house")
    rules = [{"name": "a", "when": 'namespace.labels["closed"] is present', "deny": "closed"}]
    content = {"ruleset": "teams", "version": "1.0.0", "stage": "houseRules", "rules": rules}
    (folder / "teams.yaml").write_text(json.dumps(content))
    sentences = shown(Policy.load(folder), WEB)
    assert not OF_THE_COMMAND_LINE.search(sentences), sentences
    assert "paste that object too" in sentences


def test_the_command_still_names_its_own_way(podlaw, tmp_path):
    (tmp_path / "all.yaml").write_text(SITUATIONS["DaemonSet"][0])
    assert "podlaw quota --nodes N" in " ".join(podlaw("evaluate", "-f", tmp_path / "all.yaml").out.split())
