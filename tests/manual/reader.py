"""What a reader of the manual has: the files that its commands name, and a cluster with a few objects.

All workloads have a memory limit of 1Gi. The LimitRanges and the old rules admit that, and the new ones do not.
"""

import gzip
import json
import shutil
import sys
from contextlib import chdir, contextmanager

import trustme

from tests.builders import container, deployment, limit_range, manifest, namespace, node, pod, summary, usage, within
from tests.cluster.control_plane import control_plane
from tests.git import git
from tests.places import ROOT
from tests.rule_folders import HOUSE_POLICY, house, write
from tests.serving import wait_until

APP = container(limits={"cpu": "100m", "memory": "1Gi"})
BOUNDS = limit_range(max={"memory": "2Gi"})
STRICTER = limit_range(max={"memory": "512Mi"})
RUNNING = pod(APP, name="web-x", nodeName="worker-1")

# No webhook runs, so the API server must not call the one that the chart registers.
_FLAGS = (
    "--disable-admission-plugins=MutatingAdmissionWebhook,ValidatingAdmissionWebhook",
    "--feature-gates=MutatingAdmissionPolicy=true",
    "--runtime-config=admissionregistration.k8s.io/v1beta1=true",
    f"--audit-policy-file={ROOT / 'deploy/audit-policy.yaml'}",
)
_DATABASES = {
    "apiVersion": "apiextensions.k8s.io/v1",
    "kind": "CustomResourceDefinition",
    "metadata": {"name": "databases.example.com"},
    "spec": {
        "group": "example.com",
        "scope": "Namespaced",
        "names": {"kind": "Database", "plural": "databases"},
        "versions": [
            {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
        ],
    },
}


def cap(most):
    return {
        "name": "cap",
        "for each": {"container": "pod.allContainers"},
        "let": {"limit": 'enforcedLimit(pod, container, "memory")'},
        "when": f"limit is absent or limit > {most}",
        "deny": f"the memory limit is above {most}",
        "examples": [{"given": {"container": {}}, "denies": [f"the memory limit is above {most}"]}],
    }


def write_folder(folder, commands):
    """Make a Git repository with the reader's files. It has the folders of our checkout that the commands name."""
    objects = {"manifests/web.json": within("", deployment(APP)), "limits.yaml": within("", BOUNDS)}
    named = {
        "web.yaml": deployment(APP),
        "new.yaml": STRICTER,
        "stricter.yaml": STRICTER,
        "pods.json": RUNNING,
        "summaries/worker-1.json": summary(usage("web-x"), name="worker-1"),
    }
    words = {word.partition("/")[0] for command in commands for word in command.replace("=", " ").split()}
    objects |= {path: value for path, value in named.items() if path.partition("/")[0] in words}
    write(folder, {path: json.dumps(value) for path, value in objects.items()})
    if "npm" in words:
        words.add("proto")  # the example server reads it
    for name in words & {"examples", "deploy", "proto"}:
        shutil.copytree(ROOT / name, folder / name, ignore=shutil.ignore_patterns("node_modules", "testdata"))
    for name in words & {"old", "old-rules", "house-1"}:
        house(folder / name, cap("2Gi"))
    for name in words & {"new", "new-rules", "my-rules", "house-2"}:
        house(folder / name, cap("700Mi"))
        write(folder / name, {"policy.yaml": HOUSE_POLICY.replace("version: 1.0.0", "version: 2.0.0")})
    for name in words & {"decisions.jsonl", "webhook.log"}:
        shutil.copy(ROOT / "tests/released/9837553/decisions.jsonl", folder / name)
    (folder / "audit-1.log.gz").write_bytes(gzip.compress(b""))
    if ".venv" in words:
        (folder / ".venv").symlink_to(sys.prefix)
    _write_credentials(folder)
    with chdir(folder):
        git("init", "--quiet")
        git("add", ".")
        git("commit", "--quiet", "--message=Start")


def _write_credentials(folder):
    authority = trustme.CA()
    issued = authority.issue_cert("127.0.0.1")
    authority.cert_pem.write_to_path(folder / "ca.crt")
    issued.cert_chain_pems[0].write_to_path(folder / "tls.crt")
    issued.private_key_pem.write_to_path(folder / "tls.key")
    (folder / "tokens").write_text(f"web {'x' * 32}\n")


@contextmanager
def cluster_of_reader(folder, audit_log):
    """Yield a cluster in which the Deployment shop/web has been updated once, and a kubeconfig with all contexts."""
    with control_plane(folder, *_FLAGS, f"--audit-log-path={audit_log}") as cluster:
        cluster.kubectl("get", "limitranges,resourcequotas,runtimeclasses,mutatingadmissionpolicies", "-A")
        cluster.apply(namespace(), _DATABASES, node("worker-1"))
        wait_until(lambda: cluster.items("/api/v1/namespaces/shop/serviceaccounts"))
        cluster.apply(BOUNDS, RUNNING, deployment(APP | {"image": "app:0"}))
        assert cluster.kubectl("rollout", "status", "deployment/web", "-n", "shop").returncode == 0
        cluster.apply(deployment(APP))
        assert cluster.kubectl("rollout", "status", "deployment/web", "-n", "shop").returncode == 0
        _create_database(cluster)

        config = json.loads(cluster.kubeconfig.read_text())
        context = config["contexts"][0]["context"] | {"namespace": "shop"}
        config["contexts"] = [{"name": name, "context": context} for name in ("test", "production", "staging")]
        (folder / "reader").write_text(json.dumps(config))
        yield cluster, folder / "reader"


def _create_database(cluster):
    """Create the custom resource database/orders, which owns a Pod."""
    cluster.apply(manifest("Database", "orders", "example.com/v1"))
    (database,) = cluster.items("/apis/example.com/v1/databases")
    owner = {"apiVersion": "example.com/v1", "kind": "Database", "name": "orders", "uid": database["metadata"]["uid"]}
    owned = pod(APP, name="orders-0")
    owned["metadata"]["ownerReferences"] = [owner | {"controller": True}]
    cluster.apply(owned)
