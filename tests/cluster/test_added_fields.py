"""Whatever a real API server adds to a Pod or PVC is a default in the table of fields, or gets a hint."""

import json

import pytest

from podlaw.engine.syntax.api_fields import fields_of, read_api_file, type_at
from tests.builders import claim, container, manifest, namespace, pod
from tests.cluster.api_server import api_server
from tests.serving import wait_until

pytestmark = pytest.mark.cluster

STORAGE_CLASS = manifest("StorageClass", "usual", "storage.k8s.io/v1", provisioner="example.com/disk")
STORAGE_CLASS["metadata"]["annotations"] = {"storageclass.kubernetes.io/is-default-class": "true"}
IN_CLUSTER = [
    namespace(),
    STORAGE_CLASS,
    manifest("ServiceAccount", "default", imagePullSecrets=[{"name": "registry"}]),
    manifest("PriorityClass", "usual", "scheduling.k8s.io/v1", value=1, globalDefault=True),
    manifest("RuntimeClass", "safe", "node.k8s.io/v1", handler="safe", scheduling={"nodeSelector": {"pool": "safe"}}),
]
BY_LABEL = {"topologyKey": "zone", "labelSelector": {}, "matchLabelKeys": ["app"]}
CONTAINER = container() | {
    "ports": [{"containerPort": 80}],
    "env": [{"name": "POD", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}}],
    "readinessProbe": {"httpGet": {"port": 80}},
    "livenessProbe": {"grpc": {"port": 80}},
    "securityContext": {},
}
POD = pod(
    CONTAINER,
    hostNetwork=True,
    runtimeClassName="safe",
    affinity={"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [BY_LABEL]}},
    topologySpreadConstraints=[BY_LABEL | {"maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}],
    volumes=[
        {"name": "a", "hostPath": {"path": "/data"}},
        {"name": "b", "secret": {"secretName": "b"}},
        {"name": "c", "ephemeral": {"volumeClaimTemplate": {"spec": claim()["spec"]}}},
    ],
)
POD["metadata"]["labels"] = {"app": "web"}
POD["metadata"]["annotations"] = {"container.apparmor.security.beta.kubernetes.io/app": "runtime/default"}
CLAIM = claim(dataSource={"kind": "PersistentVolumeClaim", "name": "old"})
EXPLAINED_ELSEWHERE = {"Pod.status", "ObjectMeta.namespace", "PodSpec.priority", "PodSpec.nodeSelector"}
EXPLAINED_ELSEWHERE |= {"PersistentVolumeClaimSpec.storageClassName"}
"""podlaw sets these too, or has another hint about them."""


def find_differences(api_type, written, stored):
    """Yield each field whose stored value is neither the written one nor the default of the table."""
    for name, field in fields_of(api_type).items():
        before, after = written.get(name, field.default), stored.get(name)
        inner = type_at(api_type, [name])
        if f"{api_type}.{name}" in EXPLAINED_ELSEWHERE or after is None:  # the server may be older than a field
            continue
        if field.is_group or (field.type.kind and before is not None and inner != "LabelSelector"):
            yield from find_differences(inner, before or {}, after)
        elif inner and field.type.of:
            if len(before or ()) != len(after):
                yield f"{api_type}.{name}"
            for element, stored_element in zip(before or (), after, strict=False):
                yield from find_differences(inner, element, stored_element)
        elif before != after:
            yield f"{api_type}.{name}"


def test_each_addition_has_a_hint(tmp_path):
    def compare(value):
        command = "create", "--dry-run=server", "--show-managed-fields", "-o", "json", "-f", "-"
        stored = json.loads(wait_until(lambda: server.kubectl(*command, stdin=json.dumps(value)).stdout))
        return set(find_differences(value["kind"], value, stored))

    with api_server(tmp_path, with_service_accounts=True) as server:
        server.apply(*IN_CLUSTER)
        added = compare(POD) | compare(CLAIM)

    with_hints = {name for section in read_api_file("set-by-cluster.json").values() for name in section}
    assert added - with_hints == set()
    assert added >= {"PodSpec.tolerations", "PodSpec.volumes", "PodSpec.serviceAccountName", "ContainerPort.hostPort"}
