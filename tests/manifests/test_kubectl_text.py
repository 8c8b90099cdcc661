"""Text that people paste from kubectl is answered with the command that explains it."""

import pytest

POD = (
    "Name:         web-x\nNamespace:    shop\nNode:         n1/\nMessage:      The node was low on resource: memory.\n"
)
HEADER = "LAST SEEN   TYPE      REASON    OBJECT      MESSAGE\n"
EVENT = "2m          Warning   Evicted   pod/web-x   The node was low on resource: memory.\n"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
@pytest.mark.parametrize(
    ("text", "words"),
    [
        (POD, " pod/web-x -n shop"),
        ("$ kubectl describe pod web-x\r\n" + POD.replace("\n", "\r\n"), " pod/web-x -n shop"),
        ("Name:   n1\nRoles:  <none>\n", " node/n1"),
        ("Name:   web\nNamespace:  shop\nStrategyType:  Recreate\n", " deployment/web -n shop"),
        ("Name:   compute\nNamespace:  shop\n", " -n shop"),
        (HEADER + EVENT, " pod/web-x"),
        (f"NAMESPACE   {HEADER}shop        {EVENT}", " pod/web-x -n shop"),
        (HEADER, ""),
    ],
)
def test_the_command_for_its_object(podlaw, tmp_path, text, words, encoding):
    (tmp_path / "pasted.txt").write_bytes(text.encode(encoding))
    ran = podlaw("evaluate", "-f", tmp_path / "pasted.txt")
    assert ran.status == 2
    assert f"`kubectl podlaw why{words}`" in ran.err
    assert len(ran.err.splitlines()) == 1


def test_a_manifest_may_quote_such_text(podlaw, tmp_path):
    quoting = f"kind: Pod\nmetadata: {{name: a}}\nspec: {{containers: [{{name: a, image: b}}]}}\n---\n{HEADER}"
    (tmp_path / "pod.yaml").write_text(quoting)
    assert "kubectl podlaw why" not in podlaw("evaluate", "-f", tmp_path / "pod.yaml").err
