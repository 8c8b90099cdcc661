"""No input that somebody named is dropped: neither a file without objects, nor the first of two options."""

import argparse
import json

import pytest

from podlaw.cli.arguments import parser
from tests.builders import container, deployment, limit_range, node, pod
from tests.repositories.manifests import words

CONTENTS = {
    "": "is empty",
    '{"uid": "1", "kind": {"kind": "Pod"}, "operation": "CREATE", "object": {}}': (
        "is an admission request, not a manifest: give podlaw the value of its field `object`"
    ),
    "replicas: 2\nimage: app\n": "has no Kubernetes object: there is no `kind`, only image, replicas",
    "{}": "has no Kubernetes object, only {}",
    "apiVersion: v1\nkind: Config\nclusters: []\n": "is a kubeconfig, not a manifest",
    '{"kind": "Status", "apiVersion": "v1", "message": "no"}': "is a response of the API server, not a manifest: no",
}


@pytest.fixture
def app(tmp_path):
    (tmp_path / "app.json").write_text(json.dumps(pod()))
    return tmp_path / "app.json"


@pytest.mark.parametrize("command", ["evaluate -f", "explain -f", "upgrade --to 1.37 -f", "audit -f"])
@pytest.mark.parametrize("content", CONTENTS)
def test_a_named_file_without_objects(podlaw, app, command, content):
    file = app.with_name("limits.yaml")
    file.write_text(content)
    ran = podlaw(*command.split(), app, file)
    assert ran.err == f"podlaw: {file}: {CONTENTS[content]}\n"
    assert ran.status == 2


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize("content", ["apiVersion: v1\nkind: List\nitems: []\n", "apiVersion: v1\nkind: Secret\n"])
def test_a_list_can_be_empty_and_an_object_of_any_kind(podlaw, app, command, content):
    app.with_name("other.yaml").write_text(content)
    assert podlaw(command, "-f", app, app.with_name("other.yaml")).status == 0


@pytest.mark.parametrize("command", ["evaluate", "explain", "audit"])
def test_a_file_with_only_comments_needs_other_input(podlaw, app, command):
    file = app.with_name("off.yaml")
    file.write_text("# rendered nothing\n---\n")
    assert podlaw(command, "-f", app, file).status == 0
    ran = podlaw(command, "-f", file)
    assert "off.yaml: is empty" in words(ran)
    assert ran.status == 2


def test_limits_beside_a_folder_without_workloads(podlaw, tmp_path):
    (tmp_path / "limits.json").write_text(json.dumps(limit_range(max={"cpu": "1"})))
    (tmp_path / "config").mkdir()
    (tmp_path / "config/map.yaml").write_text("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n")
    assert podlaw("evaluate", "-f", tmp_path / "limits.json", tmp_path / "config").status == 0


def test_nobody_names_a_file_in_a_folder_and_an_option_excuses_one(podlaw, app):
    app.with_name("empty.yaml").touch()
    assert podlaw("evaluate", "-f", app.parent).status == 0
    assert podlaw("evaluate", "--allow-empty", "-f", app, app.with_name("empty.yaml")).status == 0


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize(
    ("key", "content", "text"),
    [
        ("limitRanges", "", "is empty"),
        ("limitRanges", json.dumps(deployment()), "has no LimitRange, only Deployment"),
        ("namespaces", json.dumps(limit_range()), "has no Namespace, only LimitRange"),
    ],
)
def test_a_file_of_the_settings(podlaw, app, command, key, content, text):  # noqa: PLR0913, PLR0917
    app.with_name("podlaw.yaml").write_text(f"{key}: [cluster.yaml]\n")
    app.with_name("cluster.yaml").write_text(content)
    ran = podlaw(command, "--config", app.with_name("podlaw.yaml"), "-f", app)
    assert ran.err == f"podlaw: {app.with_name('cluster.yaml')}: {text}\n"
    assert ran.status == 2


def file_options(parent):
    for action in parent._actions:  # noqa: SLF001
        if isinstance(action, argparse._SubParsersAction):  # noqa: SLF001
            for command in action.choices.values():
                yield from file_options(command)
        elif action.option_strings and action.metavar in ("FILE", "DIR", "PATH", "CASES", "LOG"):
            yield parent, action


def test_no_option_forgets_its_first_file():
    forgetful = set()
    for command, action in file_options(parser()):
        given = argparse.Namespace(**{action.dest: action.default})
        try:
            for name in ("first", "second"):
                action(command, given, [name] if action.nargs in ("+", "*") else name)
        except argparse.ArgumentError:
            continue
        if getattr(given, action.dest) != ["first", "second"]:
            forgetful.add(action.option_strings[-1])
    assert forgetful == {"--decision-log", "--junit"}  # they are written, not read


@pytest.mark.parametrize(
    "arguments", ["evaluate -f x --rules a --rules b", "evaluate -f x -n a -n b", "rules check a --rules b"]
)
def test_a_second_input_is_an_error(podlaw, arguments):
    ran = podlaw(*arguments.split())
    assert ran.status == 2
    assert "error: argument" in ran.err.splitlines()[-1]


def test_the_same_input_and_a_setting_can_be_repeated(podlaw, app):
    ran = podlaw("evaluate", "-f", app, "--rules", "rules", "--rules", "rules", "-o", "yaml", "-o", "json")
    assert json.loads(ran.out)["outcome"] == "admitted"


def test_the_pods_of_a_node_add_up(podlaw, tmp_path):
    halves = {name: pod(container(requests={"cpu": "1500m"}), name=name) for name in ("a", "b", "new")}
    for name, value in (halves | {"node": node()}).items():
        (tmp_path / name).write_text(json.dumps(value))
    arguments = "node", "--node", tmp_path / "node", "--pod", tmp_path / "new", "--pods", tmp_path / "a"
    assert podlaw(*arguments).status == 0
    ran = podlaw(*arguments, "--pods", tmp_path / "b")
    assert "Insufficient cpu" in words(ran)
    assert ran.status == 1


@pytest.mark.parametrize(
    "command",
    [
        "evaluate -f examples/at-the-maximum.yaml --config",
        "cases replay tests/cases/qos.jsonl",
        "cases record --requests",
        "node simulate --steps",
        "node --node examples/node/node.json --pods",
    ],
)
def test_other_empty_files(podlaw, tmp_path, command):
    (tmp_path / "empty").touch()
    assert podlaw(*command.split(), tmp_path / "empty") == (2, "", f"podlaw: {tmp_path / 'empty'}: is empty\n")
