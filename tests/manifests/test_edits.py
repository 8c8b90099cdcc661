"""Amounts change in the text of a manifest, and everything else in it stays."""

import pytest

from podlaw.manifests.editing.edits import applied, edits

TEXT = """\
# a comment
kind: Pod
spec:
  containers:
  - name: app  # 🙂
    resources:
      requests: {cpu: 100m, memory: "1Gi"}
      limits:
        cpu: 900m  # much
        memory: 1Gi
  - name: empty
    resources:
  - name: none
    image: a
  - {name: flow, resources: {limits: {cpu: 1}}}
"""
JSON = '{"spec": {"containers": [{"resources": {"limits": {"cpu": "2", "memory": 5}}}]}}'


def after(text, *changes):
    """The text after changes, each written as `container.list.resource=amount`."""
    group = {}
    for change in changes:
        path, _, new = change.partition("=")
        container, name, resource = path.split(".")
        group[0, "spec", "containers", int(container), "resources", name, resource] = new
    (found,) = edits(text.encode(), [group])
    return applied(text, found)


@pytest.mark.parametrize(
    ("changes", "old", "new"),
    [
        (["0.limits.cpu=400m"], "cpu: 900m  # much", "cpu: 400m  # much"),
        (["0.requests.memory=2Gi"], 'memory: "1Gi"', 'memory: "2Gi"'),
        (["0.limits.cpu="], "cpu: 900m  # much", "# much"),
        (["0.limits.memory="], "        memory: 1Gi\n", ""),
        (["0.requests.cpu="], "cpu: 100m, ", ""),
        (["0.requests.memory="], ', memory: "1Gi"', ""),
        (["0.limits.gpu=1"], "# much\n", "# much\n        gpu: 1\n"),
        (["1.limits.cpu=1"], "resources:\n  - name: none", "resources: {limits: {cpu: 1}}\n  - name: none"),
        (
            ["2.limits.cpu=1", "2.requests.cpu=1"],
            "name: none\n",
            "name: none\n    resources:\n      limits:\n        cpu: 1\n      requests:\n        cpu: 1\n",
        ),
        (["3.limits.cpu=2", "3.limits.memory=1Gi"], "{cpu: 1}", "{memory: 1Gi, cpu: 2}"),
    ],
)
def test_only_the_amounts_change(changes, old, new):
    assert TEXT.count(old) == 1
    assert after(TEXT, *changes) == TEXT.replace(old, new)


def test_json_stays_json():
    assert after(JSON, "0.limits.cpu=1", "0.requests.cpu=1") == JSON.replace('"2"', '"1"').replace(
        '{"limits"', '{"requests": {"cpu": "1"}, "limits"'
    )


def test_a_number_in_json_gets_quotes_with_a_unit():
    assert after(JSON, "0.limits.memory=5Mi") == JSON.replace("5", '"5Mi"')


@pytest.mark.parametrize(
    ("before", "result"),
    [
        ("resources: {limits: {cpu: &a !!str 1}}", "resources: {limits: {cpu: &a !!str 2}}"),
        ("resources: null # none", "resources: {limits: {cpu: 2}} # none"),
        ("resources: {limits: ~}", "resources: {limits: {cpu: 2}}"),
        ("resources:\n      limits:\n        cpu:", "resources:\n      limits:\n        cpu: 2"),
        ("args:\n    - a", "resources:\n      limits:\n        cpu: 2\n    args:\n    - a"),
        ("name: a\n\n      b", "resources:\n      limits:\n        cpu: 2\n    name: a\n\n      b"),
        ("resources: &r # c\n      a: b", "resources: &r # c\n      a: b\n      limits:\n        cpu: 2"),
        ("resources: {\n      a: b\n    }", "resources: {\n      limits: {cpu: 2},\n      a: b\n    }"),
    ],
)
def test_other_ways_to_write_a_container(before, result):
    assert after(f"spec:\n  containers:\n  - {before}\n", "0.limits.cpu=2") == f"spec:\n  containers:\n  - {result}\n"


def test_no_edit_if_other_fields_use_the_same_text():
    text = "spec: {containers: [{resources: &shared {limits: {cpu: 1}}}, {resources: *shared}]}"
    assert after(text, "1.limits.cpu=2") == text


def test_all_objects_of_a_text_together():
    first, second = ({(number, "cpu"): "3"} for number in (0, 1))
    found = edits(b"cpu: 1\n---\ncpu: 2\n", [first, second])
    assert [edit.line for (edit,) in found] == [1, 3]


def test_a_value_that_several_fields_share_gets_one_edit():
    text = "first: &shared {memory: 64Mi}\nsecond: *shared\n"
    (found,) = edits(text.encode(), [{(0, "first", "memory"): "128Mi", (0, "second", "memory"): "128Mi"}])
    assert applied(text, found) == "first: &shared {memory: 128Mi}\nsecond: *shared\n"
