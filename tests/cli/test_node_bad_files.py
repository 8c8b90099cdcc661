"""``podlaw node`` on files that do not hold what their option expects."""

import pytest

from tests.cli.node_example import CONFIG, NODE, PODS, SUMMARY, screen, write_json


@pytest.mark.parametrize(
    ("option", "text", "error"),
    [
        ("--node", "", "is empty"),
        ("--node", "{", "input: "),
        ("--node", '{"kind": "Pod"}', "contains a Pod instead of a Node"),
        ("--pods", "[1]", "contains a value that is not an object instead of a Pod"),
        ("--pods", '{"kind": "Node"}', "contains a Node instead of a Pod; give it to --node, in a file of its own"),
        ("--summary", "[]", "is not the output of a kubelet's /stats/summary"),
        ("--kubelet-config", "- a", "is not a kubelet's configuration"),
    ],
)
def test_a_wrong_file_is_an_error(podlaw, tmp_path, option, text, error):
    (tmp_path / "input").write_text(text)
    ran = podlaw("node", option, tmp_path / "input")
    assert ran.status == 2
    assert error in screen(ran)


def test_a_field_of_the_wrong_type_in_a_summary_is_named(podlaw, tmp_path):
    ran = podlaw("node", *NODE, *PODS, "--summary", write_json(tmp_path / "summary", {"pods": 1}))
    assert ran.status == 2
    assert "summary: pods must be a list" in screen(ran)


def options_with_pod(tmp_path, pod):
    """Return the options for the example's node, on which this Pod is listed twice."""
    pods = write_json(tmp_path / "pods", {"kind": "List", "items": [pod, pod]})
    return (*NODE, "--pods", pods, *SUMMARY, *CONFIG)


@pytest.mark.parametrize(
    ("pod", "error"),
    [
        ({}, "has no Kubernetes object"),
        ({"metadata": []}, "metadata must be an object"),
        ({"metadata": {"name": 7}}, "metadata.name must be a text"),
        (
            {"metadata": {"name": "a", "uid": "uid-a"}, "spec": {"containers": [{"name": "x", "resources": 1}]}},
            "spec.containers[0].resources must be an object",
        ),
    ],
)
def test_an_unreadable_pod_is_an_error(podlaw, tmp_path, pod, error):
    options = options_with_pod(tmp_path, pod)
    ran = podlaw("node", *options)
    assert ran.status == 2
    assert error in screen(ran)
    assert podlaw("node", *options, "-o", "json").status == 2


@pytest.mark.parametrize(("output", "escaped"), [("text", r"\x1b[31m"), ("json", r"\u001b[31m")])
def test_control_characters_in_a_name_are_escaped(podlaw, tmp_path, output, escaped):
    pod = {"metadata": {"name": "\x1b[31m", "uid": "\x1b"}, "spec": {"containers": []}}
    ran = podlaw("node", *options_with_pod(tmp_path, pod), "-o", output)
    assert escaped in ran.out
    assert "\x1b" not in ran.out
