"""Writes folders that copy files of a release and replace their definitions, and asks them.

It imports nothing else of the tests. Run it like ``asking.py`` to write the ``copies.json`` of a release; the folder
of that release must be named after its commit.
"""

import json
import sys
import tarfile
import tempfile
from functools import cache
from pathlib import Path

import yaml

from podlaw.engine import Policy, Request

try:
    from podlaw.engine.version_lock import versions_of
except ModuleNotFoundError:  # before 0.4.0
    from podlaw.authoring.version_lock import versions_of

HERE = Path(__file__).resolve().parent
SHIPPED = "kubernetes-resources"
BEFORE_REPLACE = "13b3c2b", "44580e0", "28000ff", "9dbc305", "3e3239d"
CHANGES = {
    "computedClass": 'if pod.labels["gold"] is present then "Guaranteed" else {0}',
    "effectiveRequests": '{0} + only({0}, ["cpu"])',
    "totalLimits": "{0} + {0}",
    "limitRangerLimits": "{0} + {0}",
    "oomScoreOfRequest": "{0} - 1",
}
"""The replacements that change answers. The others only call their originals."""


def read_definitions(path, text):
    """Yield the subfolder, the name and the parameters of each definition in a file that is not internal."""
    top = path.partition("/")[0]
    if top in ("diagnosis", "fixes") or path.endswith(("retired.yaml", ".examples.yaml")) or "\ndefine:" not in text:
        return
    document = yaml.load(text, yaml.CBaseLoader)  # noqa: S506
    for name, entry in document["define"].items():
        if entry.get("internal", document.get("internal")) != "true":
            yield top if top in ("node", "namespace") else ".", name, tuple(entry.get("given", {}).items())


@cache
def list_public(rules):
    files = {file.relative_to(rules).as_posix(): file.read_text("utf-8") for file in rules.rglob("*.yaml")}
    return {definition for path, text in files.items() for definition in read_definitions(path, text)}


@cache
def read_files(release):
    with tarfile.open(HERE / release / "rules.tar.xz") as archive:
        entries = (entry for entry in archive if entry.name.endswith(".yaml"))
        return {entry.name.removeprefix("rules/"): archive.extractfile(entry).read().decode() for entry in entries}


@cache
def find_public(release):
    """Return the definitions of a release that are public today, by file."""
    public = list_public(HERE.parents[1] / "rules")
    found = {path: public.intersection(read_definitions(path, text)) for path, text in read_files(release).items()}
    return {path: sorted(definitions) for path, definitions in found.items() if definitions}


def replacing_files(definitions):
    files = {}
    for part, name, given in definitions:
        original = f"{name}({', '.join(dict(given))})" if given else name
        replacement = {"given": dict(given), "is": CHANGES.get(name, "{0}").format(original)}
        rule_set = {"ruleset": f"other-{name.lower()}", "version": "1.0.0", "replace": {name: replacement}}
        files[f"{part}/other-{name}.yaml"] = json.dumps(rule_set)
    return files


def write_chain(parent, *folders):
    """Write folders, each of which extends the one before it, and return the last."""
    extends = SHIPPED
    for name, files in zip(("company", "team"), folders, strict=False):
        for path, text in (files | {"policy.yaml": f"policy: {name}\nversion: 1.0.0\nextends: {extends}\n"}).items():
            (parent / name / path).parent.mkdir(parents=True, exist_ok=True)
            (parent / name / path).write_text(text, "utf-8")
        extends = f"../{name}"
    return parent / name


def write_recorded(parent, release, paths):
    """Write copies of some files, and a second folder with replacements if the release had `replace`."""
    copies = {path: read_files(release)[path] for path in paths}
    if release in BEFORE_REPLACE:
        return write_chain(parent, copies)
    definitions = [definition for path in paths for definition in find_public(release)[path]]
    if release == "686086d":  # its limit on the size of definitions leaves no room for more
        definitions = [one for one in definitions if one[1] in CHANGES.keys() - {"effectiveRequests"}]
    return write_chain(parent, copies, replacing_files(definitions))


def ask(policy, minor):
    """Return the rejections, totals, classes and OOM scores of three Pods."""
    bounds = {"metadata": {"name": "bounds"}, "spec": {"limits": [{"type": "Pod", "max": {"memory": "3Gi"}}]}}
    node = {"metadata": {"name": "node"}, "status": {"capacity": {"memory": "8Gi"}}}
    answers = []
    for labels, limit in (({}, "1Gi"), ({"gold": "yes"}, "1Gi"), ({}, "2Gi")):
        resources = {"requests": {"cpu": "1", "memory": "512Mi"}, "limits": {"cpu": "2", "memory": limit}}
        container = {"name": "app", "image": "app:1", "resources": resources}
        pod = {"metadata": {"name": "web", "labels": labels}, "spec": {"containers": [container]}}
        verdict = policy.evaluate(Request({"pod": pod, "limitRanges": [bounds]}, minor))
        on_node = policy.evaluate(Request({"pod": pod, "node": node}, minor, question="oomScore"))

        answer = {"rejections": [refusal.message for refusal in verdict.refusals]}
        if verdict.allowed:
            answer |= {name: verdict.conclusions[name] for name in ("qosClass", "podRequests", "podLimits")}
        answers.append(answer | {"oomScoreAdj": on_node.conclusions["oomScoreAdj"]})
    return json.loads(json.dumps(answers, default=str))


def record(source):
    assert Path(versions_of.__code__.co_filename).resolve().is_relative_to(source), "another podlaw is on the path"
    release = source.name
    paths = sorted(find_public(release))
    with tempfile.TemporaryDirectory() as parent:
        folder = write_recorded(Path(parent), release, paths)
        policy = Policy.load(folder)
        recorded = {"files": paths, "answers": ask(policy, "1.35"), "lock": versions_of(policy, folder)}
    (HERE / release / "copies.json").write_text(json.dumps(recorded) + "\n", "utf-8")


if __name__ == "__main__":
    record(Path(sys.argv[1]).resolve())
