"""What the manual shows exists: its Python names, commands, flags, JSON keys and metrics. All else may change."""

import argparse
import json
import re
from pkgutil import resolve_name

import pytest

from podlaw.cli.arguments import parser
from tests.builders import container, deployment, limit_range, manifest, pod, quota
from tests.cluster.fake_cluster import fake_cluster
from tests.diagnosis.stored_pods import evicted, stored
from tests.places import ROOT
from tests.serving import wait_until
from tests.webhook.asking import asked

PAGES = {page.name: page.read_text("utf-8") for page in (ROOT / "README.md", *ROOT.glob("docs/*.md"))}
MANUAL = "\n".join(PAGES.values())
CODE = re.findall(r"`([^`\n]+)`", MANUAL) + re.findall(r"^ {4}(?:\$ )?(podlaw .*)", MANUAL, re.MULTILINE)

ALL_OF = {
    "podlaw.api": """ADMISSION_ADMITTED ADMISSION_NOT_CHECKED ADMISSION_REJECTED DECISION_NO DECISION_UNKNOWN
        DECISION_YES SEVERITY_REFUSED SEVERITY_WARNING EvaluationFault Finding Manifest NodeState Outcome PodOnNode
        Policy PolicyError RequestError User Verdict evaluate evaluate_manifests load_rules node_state outcome_of""",
    "podlaw.engine": """Cancelled EvaluationFault FieldViolation Policy PolicyError Problem Quantity Request
        RequestError UnsupportedRequest Verdict""",
}
"""The manual promises all names in the ``__all__`` of these modules."""

FLAGS_OF_OTHERS = {
    "--emulated-version",
    *("--atomic", "--reset-then-reuse-values", "--rollback-on-failure", "--set-file"),  # Helm
    *("--min-compatibility-version", "--timestamps"),  # Kubernetes
}


def commands(current=None, words=()):
    """Yield the words of each command, with its flags."""
    current = current or parser()
    yield words, set(current._option_string_actions)  # noqa: SLF001
    for action in current._actions:  # noqa: SLF001
        if action.nargs == argparse.PARSER:
            for word, inner in action.choices.items():
                yield from commands(inner, (*words, word))


def keys_in(value):
    if isinstance(value, dict):
        return set(value).union(*map(keys_in, value.values()))
    return set().union(*map(keys_in, value)) if isinstance(value, list) else set()


def shown_keys(page, heading):
    """Return the keys in the tables, lists and examples of a section."""
    text = PAGES[page].partition(heading)[2].partition("\n#")[0]
    cells = re.findall(r"^(?:\||-) (`\w+`(?:, `\w+`)*)", text, re.MULTILINE)
    keys = {*re.findall(r"\w+", " ".join(cells)), *re.findall(r'"(\w+)":', text)}
    assert keys
    return keys


def test_python_names():
    names = {f"{module}.{name}" for module, text in ALL_OF.items() for name in text.split()}
    names |= {code for code in CODE if re.fullmatch(r"podlaw\.(api|engine|conformance)[\w.]*", code)}
    names.add("podlaw.conformance.comparison.differences")
    for module, imported in re.findall(r"^ *from (podlaw\S*) import (.*)", MANUAL, re.MULTILINE):
        names |= {f"{module}.{name.split()[0]}" for name in imported.split(",")}
    for name in names:
        resolve_name(name)


def test_commands_and_flags():
    flags = dict(commands())
    for code in CODE:
        if shown := re.match(r"(?:kubectl )?podlaw ([a-z]+)( [a-z]+\b(?![-./]))?([^|>#]*)", code):
            group = (shown[1],)
            is_group = sum(words[:1] == group for words in flags) > 1 and group != ("node",)
            command = (*group, shown[2].strip()) if is_group and shown[2] else group
            assert set(re.findall(r" (--?[a-z][\w-]*)", re.sub("[\"'].*[\"']", "", shown[3]))) <= flags[command], code

    alone = {flag for code in CODE if code.startswith("--") for flag in re.findall(r"--[a-z][\w-]*", code)}
    assert alone - set().union(*flags.values()) - FLAGS_OF_OTHERS == set()


def test_the_json_of_evaluate(podlaw, tmp_path):
    objects = [
        *(limit_range(), quota({"pods": "9"}), deployment(container()), pod(container(), priority=1)),
        *(manifest("Service", "web"), pod(container(), name="broken") | {"spec": []}),
    ]
    (tmp_path / "all.json").write_text("\n---\n".join(map(json.dumps, objects)))
    printed = keys_in(json.loads(podlaw("evaluate", "-o", "json", "-f", tmp_path).out))
    assert shown_keys("cli.md", "## Formats") - printed == set()


def test_the_json_of_why(podlaw, tmp_path, monkeypatch):
    cause = "The node was low on resource: memory. Container app was using 700Mi, request is 256Mi, has larger use."
    dead = stored(pod(container(requests={"memory": "256Mi"}), nodeName="n1"), evicted(cause))
    with fake_cluster(tmp_path, dead) as cluster:
        monkeypatch.setenv("KUBECONFIG", str(cluster.kubeconfig))
        printed = keys_in(json.loads(podlaw("why", "-o", "json").out))
    assert shown_keys("why.md", "## Output for programs") - printed == set()


def test_the_json_of_audit_and_diff(podlaw):
    lines = podlaw("audit", "--processes", "1", "-f", "examples/workloads", "-o", "jsonl").out.splitlines()
    assert shown_keys("audit.md", "-f examples/workloads -o jsonl") - keys_in(list(map(json.loads, lines))) == set()

    log = ROOT / "tests/released/a879e1d/decisions.jsonl"
    printed = json.loads(podlaw("rules", "diff", "shipped", "shipped", "--decisions", log, "-o", "json").out)
    assert re.search(r"`rules diff -o json` has the key `(\w+)`", MANUAL)[1] in printed


@pytest.mark.long
def test_metrics(tmp_path):
    """The webhook has those of the service, too."""
    with fake_cluster(tmp_path) as cluster, asked(tmp_path, cluster.kubeconfig) as webhook:
        wait_until(lambda: webhook.send("GET", "/readyz")[0] == 200)
        served = re.findall(r"# TYPE (\w+)", webhook.send("GET", "/metrics")[1].decode())
    assert set(re.findall(r"\bpodlaw_[a-z_]+", MANUAL)) - set(served) == set()
