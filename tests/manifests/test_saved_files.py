"""Files as editors, shells and Helm save them give the answers of clean ones, wherever podlaw takes files."""

import codecs
import gzip
import json

import pytest
import yaml

from podlaw import api
from podlaw.cli.nodes.files import NodeFiles
from podlaw.engine.syntax.rule_files import rule_files
from podlaw.manifests.decoding.decoder import ManifestError, decode_all
from podlaw.manifests.editing.positions import locate
from podlaw.repositories.inputs.settings import read_settings
from tests.manifests.samples import LIMITS, POD
from tests.workloads.namespaces import WEB, deployment

HEADER = """Release "x" has been upgraded. Happy Helming!
NAME: x
LAST DEPLOYED: Fri Dec 25 00:43:18 2026
NAMESPACE: default
STATUS: pending-upgrade
REVISION: 2
COMPUTED VALUES:
kind: DaemonSet

HOOKS:
"""
NOTES = "\nNOTES:\nOpen: it: now\n-----\n---\nkind: Pod\nEOF\nand then\n"
ENCODINGS = {
    "UTF-16 LE": lambda text: codecs.BOM_UTF16_LE + text.replace("\n", "\r\n").encode("utf-16-le"),
    "UTF-16 BE": lambda text: codecs.BOM_UTF16_BE + text.encode("utf-16-be"),
    "CR": lambda text: text.replace("\n", "\r").encode(),
    "joined": lambda text: ("\ufeff" + text.replace("---\n", "---\n\ufeff").replace("\n{", "\n\ufeff{")).encode(),
}
FORMS = ENCODINGS | {"Windows-1252": lambda text: text.replace("\n", " # Größe… “x”\n", 1).encode("cp1252")}
MANIFEST_FORMS = FORMS | {
    "duplicate": lambda text: text.replace("memory: 3Gi", "memory: 1Mi, memory: 3Gi").encode(),
    "separator with a comment": lambda text: text.replace("---", "---#x").encode(),
    "Helm": lambda text: f"{HEADER}MANIFEST:\n---\n{text}{NOTES}".encode(),
}


def forms(table):
    return pytest.mark.parametrize("save", table.values(), ids=table)


@forms(MANIFEST_FORMS)
@pytest.mark.parametrize("command", ["evaluate", "audit"])
def test_manifests(podlaw, tmp_path, save, command):
    (file := tmp_path / "all.yaml").write_bytes(save(f"{LIMITS}---\n{POD}"))
    ran = podlaw(command, "-f", file)
    assert ran.status == 1
    assert "checkout" in ran.out
    assert "without an answer" not in ran.out


@forms(ENCODINGS)
@pytest.mark.parametrize("form", ["lines", "list", "compressed"])
def test_json_in_an_audit(podlaw, tmp_path, save, form):
    objects = [yaml.safe_load(text) for text in (LIMITS, POD, POD)]
    listed = json.dumps({"apiVersion": "v1", "items": objects, "kind": "List"}, indent=4)
    data = save("\n".join(map(json.dumps, objects)) if form == "lines" else listed)
    (file := tmp_path / "all.json").write_bytes(gzip.compress(data) if form == "compressed" else data)
    assert "2 Pods and PVCs would be rejected" in podlaw("audit", "-f", file).out


def test_the_library_warns_about_a_duplicate_key(policy):
    with pytest.warns(UserWarning, match="pod: line 6: the key 'memory' appears twice"):
        assert not api.evaluate(MANIFEST_FORMS["duplicate"](POD), LIMITS, rules=policy, advice=False).allowed


@forms(FORMS)
def test_node(tmp_path, save):
    files = NodeFiles()
    (file := tmp_path / "pods.yaml").write_bytes(save(POD))
    assert files.objects(str(file), "Pod") == [yaml.safe_load(POD)]
    assert files.errors == []


@forms(FORMS)
def test_library(policy, save):
    assert not api.evaluate(save(POD), save(LIMITS), rules=policy, advice=False).allowed


@forms(FORMS)
def test_settings(tmp_path, save):
    (file := tmp_path / "podlaw.yaml").write_bytes(save('ignore: []\nkubernetes: "1.34"\n'))
    assert read_settings(file).kubernetes == "1.34"


@forms(FORMS)
def test_rule_files(tmp_path, save):
    (tmp_path / "policy.yaml").write_bytes(save("extends: kubernetes\npolicy: house\n"))
    files = rule_files(tmp_path)
    assert files.extends == "kubernetes"
    assert yaml.safe_load(files.files[0].data.decode())["policy"] == "house"


@forms(FORMS)
def test_positions_are_those_of_an_editor(save):
    path = (1, "spec", "containers", 0, "name")
    assert locate(save(f"{LIMITS}---\n{POD}"), [path])[path].value == (11, 12)


@pytest.mark.parametrize("data", [b"a: {b: 1}\na: {c: 2}", b'{"a": {"b": 1}, "a": {"c": 2}}'])
def test_the_last_of_equal_keys_counts(data):
    (document,) = decode_all(data)
    assert document.value == {"a": {"c": 2}}
    assert [key.name for key in document.duplicates] == ["a"]


def test_hooks_and_manifests_around_the_output_of_helm_stay():
    release = f"{HEADER}---\n{POD}MANIFEST:\n---\n{POD}{NOTES}"
    documents = decode_all(f"{LIMITS}---\n{release}{release}---\n{LIMITS}".encode())
    assert [document.value for document in documents] == list(map(yaml.safe_load, [LIMITS, *[POD] * 4, LIMITS]))


def test_notes_in_another_file_are_a_key():
    assert next(decode_all(b"NOTES:\n  a: b\n")).value == {"NOTES": {"a": "b"}}


def test_a_tab_is_named():
    with pytest.raises(ManifestError, match=r"indent with spaces \(line 2, column 1"):
        list(decode_all(b"spec:\n\tcontainers: []\n"))


def test_each_release_of_a_helm_dry_run_has_its_namespace(podlaw, tmp_path):
    header = "NAME: a\nNAMESPACE: {}\nSTATUS: pending-install\nHOOKS:\nMANIFEST:\n---\n# Source: a/templates/a.yaml\n"
    text = "".join(header.format(name) + yaml.safe_dump(deployment({}, name)) + "\n---\n" for name in ("a", "b"))
    (file := tmp_path / "all.yaml").write_text(text + yaml.safe_dump(WEB), "utf-16", newline="\r\n")
    for options, titles in (((), ("a/a", "b/b", "default/web")), (("-n", "c"), ("c/a", "c/b", "c/web"))):
        out = podlaw("evaluate", "-v", "-f", file, *options).out
        assert all(f"Deployment {title} " in out for title in titles), out
