"""Text that people paste from kubectl is answered with the command that explains it."""

import json
from textwrap import indent

import pytest

from podlaw.manifests.json_path import changed
from tests import builders

POD = (
    "Name:         web-x\nNamespace:    shop\nNode:         n1/\nMessage:      The node was low on resource: memory.\n"
)
HEADER = "LAST SEEN   TYPE      REASON    OBJECT      MESSAGE\n"
EVENT = "2m          Warning   Evicted   pod/web-x   The node was low on resource: memory.\n"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize(
    ("text", "name"),
    [
        (POD, "web-x"),
        ("$ kubectl describe pod web-x\r\n" + POD.replace("\n", "\r\n"), "web-x"),
        (indent(HEADER + EVENT, "  "), "NAME"),
        ("Status:   Failed\nReason:   Evicted\n", "NAME"),
        ("Containers:\n  app:\n    Last State:  Terminated\n      Exit Code:  137\n", "NAME"),
        ('pods "web-x" is forbidden: exceeded quota: compute', "NAME"),
        ("0/3 nodes are available: 3 Insufficient cpu.", "NAME"),
    ],
)
def test_one_hint_for_all_pasted_text(podlaw, tmp_path, text, name, encoding):
    (tmp_path / "pasted.txt").write_bytes(text.encode(encoding))
    ran = podlaw("evaluate", "-f", tmp_path / "pasted.txt")
    assert ran.status == 2
    assert f"`kubectl podlaw why KIND/{name} -n NAMESPACE`" in ran.err
    assert len(ran.err.splitlines()) == 1


def test_a_manifest_may_quote_such_text(podlaw, tmp_path):
    quoting = f"kind: Pod\nmetadata: {{name: a}}\nspec: {{containers: [{{name: a, image: b}}]}}\n---\n{HEADER}"
    (tmp_path / "pod.yaml").write_text(quoting)
    assert "kubectl podlaw why" not in podlaw("evaluate", "-f", tmp_path / "pod.yaml").err


def test_so_may_a_value_of_a_manifest_in_json(podlaw, tmp_path):
    pod = changed(builders.pod(), ("metadata", "annotations"), {"note": POD})
    (tmp_path / "pod.json").write_text(json.dumps(pod, indent=2))
    assert podlaw("evaluate", "-f", tmp_path / "pod.json").status == 0


@pytest.mark.parametrize(
    ("words", "command"),
    [
        (["The node was low on resource: memory."], "why -A"),
        (["The", "node", "was", "low", "on", "resource:", "memory."], "why -A"),
        (["0/3 nodes are available: 3 Insufficient cpu."], "why -A"),
        (['pods "web-x" is forbidden: exceeded quota'], "why -A"),
        (['Error from server (Forbidden): pods "web" is forbidden'], "why -f MANIFEST"),
        ([POD], "why KIND/web-x -n NAMESPACE"),
    ],
)
def test_a_message_in_the_place_of_a_name(podlaw, words, command):
    ran = podlaw("why", *words, "--kubeconfig", "absent")
    assert ran.status == 2
    assert f"`kubectl podlaw {command}`" in " ".join(ran.err.split())


@pytest.mark.parametrize("heading", ["Type       Resource  Min  Max  Default Request", "Resource  Used  Hard"])
def test_described_constraints_are_to_be_saved_as_yaml(podlaw, tmp_path, heading):
    (tmp_path / "pasted.txt").write_text(f"Name:       defaults\nNamespace:  shop\n{heading}\n----  ----  ----\n")
    assert "`kubectl get limitranges,resourcequotas" in podlaw("evaluate", "-f", tmp_path / "pasted.txt").err
