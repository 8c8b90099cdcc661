"""What the chart renders. `tests/cluster/test_chart.py` installs it."""

import itertools
import json

import pytest
import yaml

from podlaw.cli.arguments import parser
from scripts.kustomizations import DEPLOY, manifests
from tests.chart.helm import CHART, helm, of_kind, program, rendered, volume_files
from tests.places import ROOT

pytestmark = pytest.mark.renderers

FILES = {
    "policy.yaml": "policy: house\n",
    "policy.lock": "{}",
    "node/my rules.yaml": '\ufeff  deny: "{{ .Values }} größer \\ \U0001f600"\r\n\n\n',
    "node_my_rules.yaml": "",
}
CERT_MANAGER = {"certificate": {"certManager": True}}
MODES = ("off", "warn", "deny")


def pod_specs(objects):
    return [deployment["spec"]["template"]["spec"] for deployment in of_kind(objects, "Deployment")]


def test_the_kustomizations_are_those_of_the_chart():
    generated = manifests(program())
    assert generated == {path: (DEPLOY / path).read_text() for path in generated}, "run `make kustomizations`"


@pytest.mark.parametrize(
    "release",
    [
        "3e3239d",
        "fccbed1",
        "686086d",
        "b11175a",
        "9dc072c",
        "f83348a",
        "3daa048",
        "b2c11c0",
        "a879e1d",
        "ce46cd4",
        "1dffe8e",
        "48c578e",
        "9837553",
    ],
)
def test_the_values_of_a_release_are_still_the_defaults(release):
    released = yaml.safe_load((ROOT / "tests/released" / release / "chart-values.yaml").read_bytes())
    objects = rendered(**released)
    assert pod_specs(objects) == pod_specs(rendered())
    assert failure_policies(of_kind(objects, "ValidatingWebhookConfiguration")[0]["webhooks"], "namespaces") == [
        "Ignore"
    ]


def test_the_chart_passes_helm_lint_and_podlaw(podlaw, monkeypatch):
    assert helm("lint", "--strict", CHART).returncode == 0
    monkeypatch.setenv("PATH", str(program().parent), prepend=":")
    ran = podlaw("evaluate", "--strict", "-f", CHART)
    assert ran.status == 0, ran.out
    assert "2 admitted" in ran.out


def test_podlaw_knows_all_arguments():
    webhook = {"defaultMode": "deny", "ignoreLooserLabels": True, "decisionLog": True, "extraArgs": ["--waiting=7"]}
    service = {"decisionLog": True, "controlPlane": "v1.37.2-gke.100"}
    objects = rendered(rules={"configMap": "ours"}, webhook=webhook, service=service)
    service, webhook = (parser().parse_args(spec["containers"][0]["args"]) for spec in pod_specs(objects))
    for options, spec in zip((service, webhook), pod_specs(objects), strict=True):
        assert options.locked
        assert str(options.decision_log) == "-"
        assert str(options.rules) in [mount["mountPath"] for mount in spec["containers"][0]["volumeMounts"]]
        assert spec["terminationGracePeriodSeconds"] > options.delay + options.grace + 20
    assert webhook.default_mode == "deny"
    assert webhook.ignore_looser_labels is True
    assert webhook.waiting == 7
    assert service.control_plane == "v1.37.2-gke.100"


def test_the_settings_that_providers_need():
    marks = {"podLabels": {"mesh": "false"}, "podAnnotations": {"example.com/note": "a: {{ b }}"}}
    objects = rendered(webhook={"port": 9443, "hostNetwork": True}, **marks)
    service, webhook = pod_specs(objects)
    assert service.get("hostNetwork") is None
    assert webhook["hostNetwork"] is True
    assert "--listen=0.0.0.0:9443" in webhook["containers"][0]["args"]
    assert webhook["containers"][0]["ports"] == [{"name": "https", "containerPort": 9443}]
    assert {"port": 9443} in of_kind(objects, "NetworkPolicy")[1]["spec"]["ingress"][0]["ports"]
    for pod in (deployment["spec"]["template"] for deployment in of_kind(objects, "Deployment")):
        assert pod["metadata"]["labels"].items() > marks["podLabels"].items()
        assert pod["metadata"]["annotations"] == marks["podAnnotations"]
        assert not {"runAsUser", "runAsGroup"} & pod["spec"]["containers"][0]["securityContext"].keys()


@pytest.mark.parametrize(
    ("arguments", "probe_scheme", "scrape_scheme"),
    [
        (["--tls-cert=/tls/tls.crt", "--tls-key=/tls/tls.key"], "HTTPS", "https"),
        (["--tls-key", "/tls/tls.key", "--tls-cert", "/tls/tls.crt"], "HTTPS", "https"),
        (["--also-rules=/no--tls-cert"], None, None),
        ([], None, None),
    ],
)
def test_probes_and_prometheus_use_https_if_the_service_has_tls(arguments, probe_scheme, scrape_scheme):
    objects = rendered(service={"extraArgs": arguments}, alerts={"enabled": True})
    (container,) = pod_specs(objects)[0]["containers"]
    assert container["readinessProbe"]["httpGet"].get("scheme") == probe_scheme
    assert container["livenessProbe"]["httpGet"].get("scheme") == probe_scheme
    (monitor,) = of_kind(objects, "PodMonitor")
    schemes = {endpoint["port"]: endpoint.get("scheme") for endpoint in monitor["spec"]["podMetricsEndpoints"]}
    assert schemes == {"http": scrape_scheme, "https": "https"}


def test_rule_files_arrive_unchanged_and_a_change_replaces_the_pods():
    objects = rendered(rules={"files": FILES})
    (config_map,) = of_kind(objects, "ConfigMap")
    assert [volume_files(spec, config_map) for spec in pod_specs(objects)] == [FILES, FILES]
    changed = rendered(rules={"files": FILES | {"policy.lock": "{ }"}})
    for old, new in zip(pod_specs(objects), pod_specs(changed), strict=True):
        assert old != new


@pytest.mark.parametrize(
    ("values", "error"),
    [
        ({"webhook": {"defaultmode": "deny"}}, "defaultmode"),
        ({"webhook": {"defaultMode": False}}, "defaultMode"),
        ({"webhook": {"failurePolicy": "fail"}}, "failurePolicy"),
        ({"webhook": {"port": 443}}, "webhook/port"),
        ({"webhook": {"port": 10250, "hostNetwork": True}}, "kubelet"),
        ({"podLabels": {"app": "mine"}}, "'app'"),  # the Deployments select by it
        ({"service": {"controlPlane": 1.40}}, "controlPlane"),  # without quotes, it would become 1.4
        ({"service": {"controlPlane": "latest"}}, "controlPlane"),
        ({"service": {"callers": []}}, "callers"),  # a NetworkPolicy with an empty `from` admits everybody
        ({"rules": {"files": {"policy": {"yaml": ""}}}}, "files/policy"),  # from --set-file without a backslash
        ({"rules": {"files": FILES | {"../a.yaml": ""}}}, "../a.yaml"),
        ({"rules": {"files": FILES, "configMap": "ours"}}, "keep one of them"),
        ({"rules": {"files": {"policy.yaml": ""}}}, "--lock"),
        ({"rules": {"files": {"rules.yaml": ""}, "locked": False}}, "no policy.yaml"),
    ],
)
def test_wrong_values_are_rejected(values, error):
    ran = helm("template", values=values)
    assert ran.returncode != 0
    assert error in ran.stderr


def failure_policies(entries, resource):
    return [one["failurePolicy"] for one in entries if any(resource in rule["resources"] for rule in one["rules"])]


def selects(selector, labels):
    return all(
        (labels.get(term["key"]) in term["values"]) == (term["operator"] == "In")
        for term in selector["matchExpressions"]
    )


@pytest.mark.parametrize(
    ("default", "ignores", "policy"), [*itertools.product(MODES, (False, True), ("Ignore", "Fail"))]
)
def test_each_namespace_is_called_once_and_only_deny_can_fail(default, ignores, policy):
    values = {"defaultMode": default, "ignoreLooserLabels": ignores, "failurePolicy": policy, "houseDefaults": True}
    configurations = [one for one in rendered(webhook=values | CERT_MANAGER) if "webhooks" in one]
    assert len(configurations) == 2
    for configuration, label in itertools.product(configurations, (*MODES, None, "unknown")):
        mode = label if label in MODES else default
        if ignores:
            mode = max(mode, default, key=MODES.index)
        expected = {"off": [], "warn": ["Ignore"], "deny": [policy]}[mode]
        for name, policies in (("shop", expected), ("policy", []), ("kube-system", [])):
            labels = {"kubernetes.io/metadata.name": name, "podlaw.dev/mode": label}
            called = [one for one in configuration["webhooks"] if selects(one["namespaceSelector"], labels)]
            assert failure_policies(called, "pods") == policies, (label, name)

            gets_labels = name == "shop" and configuration["kind"] == "ValidatingWebhookConfiguration"
            assert failure_policies(called, "namespaces") == (["Ignore"] if gets_labels else []), (label, name)


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({}, ["Ignore"]),
        ({"rules": {"files": FILES}}, ["Fail", "Ignore"]),
        ({"rules": {"configMap": "ours"}}, ["Fail", "Ignore"]),
        ({"webhook": {"extraArgs": ["--rules=/ours"]}}, ["Fail", "Ignore"]),
        ({"webhook": {"extraArgs": ["--rules", "/ours"]}}, ["Fail", "Ignore"]),
        ({"webhook": {"extraArgs": ["--waiting=7"]}}, ["Ignore"]),
        ({"rules": {"configMap": "ours"}, "webhook": {"failurePolicy": "Ignore"}}, ["Ignore"]),
    ],
)
def test_deny_fails_closed_with_house_rules(values, expected):
    (configuration,) = of_kind(rendered(**values), "ValidatingWebhookConfiguration")
    assert failure_policies(configuration["webhooks"], "pods") == expected


@pytest.mark.parametrize(
    ("cluster", "values", "expected"),
    [
        ("1.37.0", {}, "1.37"),
        ("v1.37.2-gke.100", {}, "1.37"),
        ("v1.33.5-eks-113cf36", {}, "1.33"),
        ("v1.36.1+k3s1", {}, "1.36"),
        ("v1.30.4", {}, "1.33"),
        ("v1.100.0", {}, "1.38"),
        ("v1.37.2", {"service": {"controlPlane": "1.34"}}, "1.34"),
        ("v1.38.0", {"rules": {"files": FILES}}, "1.38"),
        ("v1.38.0", {"rules": {"files": FILES | {"policy.yaml": 'kubernetes: ["1.35", "1.37", "1.36"]'}}}, "1.37"),
    ],
)
def test_the_service_gets_the_nearest_version_to_that_of_the_cluster(cluster, values, expected):
    ran = helm("template", "--show-only=templates/service.yaml", f"--kube-version={cluster}", values=values)
    assert f"- --control-plane={expected}\n" in ran.stdout, ran.stderr


def test_the_chart_knows_the_versions_of_the_rules(policy):
    annotations = yaml.safe_load((CHART / "Chart.yaml").read_text())["annotations"]
    assert annotations["podlaw.dev/kubernetes"].split() == sorted(policy.minors)


def test_cert_manager_issues_the_secret_that_the_pods_mount():
    objects = rendered(webhook=CERT_MANAGER, service={"enabled": False})
    (certificate,), (configuration,) = (
        of_kind(objects, kind) for kind in ("Certificate", "ValidatingWebhookConfiguration")
    )
    assert not of_kind(objects, "Secret")
    assert pod_specs(objects)[0]["volumes"][0]["secret"]["secretName"] == certificate["spec"]["secretName"]
    assert certificate["spec"]["dnsNames"] == ["podlaw-webhook.policy.svc"]
    assert configuration["metadata"]["annotations"]["cert-manager.io/inject-ca-from"] == "policy/podlaw-webhook"
    assert "caBundle" not in json.dumps(configuration)
