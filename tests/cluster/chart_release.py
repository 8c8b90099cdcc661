"""A release of the chart in the namespace `policy` of a control plane, whose webhook runs on this machine.

It needs the value `webhook.houseDefaults=true`.
"""

import json
import re
from base64 import b64decode

from tests.chart.helm import CHART, helm, volume_files
from tests.config_map import mount
from tests.serving import started

OWN = "/api/v1/namespaces/policy"
CONFIGURATIONS = [
    f"/apis/admissionregistration.k8s.io/v1/{kind}webhookconfigurations" for kind in ("validating", "mutating")
]
AKS_EXPRESSIONS = [
    {"key": "control-plane", "operator": "NotIn", "values": ["true"]},
    {"key": "kubernetes.azure.com/managedby", "operator": "NotIn", "values": ["aks"]},
]


def release(cluster, *words, values=None, chart=CHART, fails=False, revision=None):
    target = ("podlaw",) if revision is None else ("podlaw", str(revision))
    ran = helm(*words, "--namespace=policy", f"--kubeconfig={cluster.kubeconfig}", *target, values=values, chart=chart)
    assert bool(ran.returncode) == fails, ran.stderr


def certificate(cluster):
    """The files of the Secret, which must have the authorities that the API server trusts."""
    data = cluster.call("GET", f"{OWN}/secrets/podlaw-webhook-certificate")[1]["data"]
    entries = [entry for path in CONFIGURATIONS for one in cluster.items(path) for entry in one["webhooks"]]
    assert {entry["clientConfig"]["caBundle"] for entry in entries} == {data["ca.crt"]}
    return {name: b64decode(value).decode() for name, value in data.items()}


def lead_to_this_machine(cluster, port):
    spec = {"type": "ExternalName", "externalName": "127.0.0.1"}
    assert cluster.call("PATCH", f"{OWN}/services/podlaw-webhook", {"spec": spec})[0] == 200
    for path in CONFIGURATIONS:
        (configuration,) = cluster.items(path)
        for entry in configuration["webhooks"]:
            entry["clientConfig"]["service"]["port"] = port
        assert cluster.call("PUT", f"{path}/podlaw", configuration)[0] == 200


def webhook_of(cluster, folder, port, secret):
    spec = cluster.items(f"{OWN}/pods?labelSelector=app=podlaw-webhook")[0]["spec"]
    return start_webhook(cluster, folder, port, secret, spec)


def start_webhook(cluster, folder, port, secret, spec, *, own=OWN, is_patient=False, clock=None):  # noqa: PLR0913
    """Start a process with the arguments, volumes and rights of a Pod in the namespace at the path ``own``."""
    for source in (volume["configMap"] for volume in spec["volumes"] if "configMap" in volume):
        config_map = cluster.call("GET", f"{own}/configmaps/{source['name']}")[1]
        mount(folder / "house", volume_files(spec, config_map) if "items" in source else config_map["data"])
    mount(folder / "certificate", secret)
    config = json.loads(cluster.kubeconfig.read_text())
    account = (spec["serviceAccountName"], "--namespace", own.rpartition("/")[2])
    config["users"][0]["user"] = {"token": cluster.kubectl("create", "token", *account).stdout.strip()}
    (folder / "account").write_text(json.dumps(config))
    command, *words = (
        part
        for word in spec["containers"][0]["args"]
        for part in re.sub(r"0\.0\.0\.0:\d+", f"127.0.0.1:{port}", word.replace("=/", f"={folder}/")).split("=", 1)
    )
    module = "tests.webhook.patient" if is_patient else "podlaw"
    return started(*words, "--kubeconfig", folder / "account", command=command, module=module, clock=clock)
