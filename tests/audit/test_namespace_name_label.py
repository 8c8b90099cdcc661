"""An audit of files gives a Namespace the label with its name, as the API server and `podlaw evaluate` do."""

import json

import pytest

from tests.builders import container, pod
from tests.paths.houses import house, rule

pytestmark = pytest.mark.long


@pytest.mark.parametrize(("name", "status"), [("shop", 1), ("search", 0)])
@pytest.mark.parametrize("command", ["evaluate", "audit"])
def test_a_rule_can_select_a_namespace_by_that_label(podlaw, tmp_path, command, name, status):
    folder = house(tmp_path, rule('pod.name = "web" and namespace.labels["kubernetes.io/metadata.name"] = "shop"'))
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
    web = pod(container()) | {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web", "namespace": name}}
    (tmp_path / "all.yaml").write_text(f"{json.dumps(namespace)}\n---\n{json.dumps(web)}")
    assert podlaw(command, "-f", tmp_path / "all.yaml", "--rules", folder, "--strict").status == status
