"""A release of the chart in the namespace `policy` of a control plane, whose webhook runs on this machine.

It needs the values `webhook.houseDefaults=true` and `webhook.port=10250`.
"""

import json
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


def release(cluster, *words, values=None, chart=CHART, fails=False):
    ran = helm(*words, "--namespace=policy", f"--kubeconfig={cluster.kubeconfig}", "podlaw", values=values, chart=chart)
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
    (config_map,) = cluster.items(f"{OWN}/configmaps?labelSelector=app.kubernetes.io/name=podlaw")
    mount(folder / "house", volume_files(spec, config_map))
    mount(folder / "certificate", secret)
    config = json.loads(cluster.kubeconfig.read_text())
    token = cluster.kubectl("create", "token", spec["serviceAccountName"], "--namespace=policy").stdout.strip()
    config["users"][0]["user"] = {"token": token}
    (folder / "account").write_text(json.dumps(config))
    command, *words = (
        part
        for word in spec["containers"][0]["args"]
        for part in word.replace("=/", f"={folder}/").replace("0.0.0.0:10250", f"127.0.0.1:{port}").split("=", 1)
    )
    return started(*words, "--kubeconfig", folder / "account", command=command)
