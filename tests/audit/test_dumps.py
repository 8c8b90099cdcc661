"""The logs in the output of ``kubectl cluster-info dump`` can contain anything."""

import json

import pytest
import yaml

from podlaw.audit import files
from podlaw.engine.syntax.yaml_reader import Limits
from podlaw.manifests.decoding.decoder import ManifestError, decode_all
from tests.builders import container, limit_range, pod

LINES = ["---", "-" * 40, "kind: Pod", '{"kind": "Pod"}', "--- FAIL: TestA", "caf\udce9"]
LOG = "\n".join(
    ["==== START logs for container app of pod shop/web ====", *LINES * 20, "==== END logs for container app ====", ""]
)
FORMS = {
    "json": lambda value: json.dumps(value, indent=4) + "\n",
    "yaml": lambda value: "---\n" + yaml.safe_dump(value),
}


def dump(form):
    def listing(value):
        return FORMS[form]({"kind": f"{value['kind']}List", "apiVersion": "v1", "items": [value]})

    late = pod(container(limits={"cpu": "2"}), name="late")
    text = listing(pod()) + LOG + listing(limit_range(max={"cpu": "1"})) + LOG + listing(late)
    return text.encode(errors="surrogateescape")


@pytest.mark.parametrize("part_size", [300, 700, 1 << 20])
@pytest.mark.parametrize("form", FORMS)
def test_an_audit_finds_the_objects_between_logs(podlaw, tmp_path, monkeypatch, form, part_size):
    monkeypatch.setattr(files, "_PART", part_size)
    (tmp_path / "dump.txt").write_bytes(dump(form))
    ran = podlaw("audit", "-f", tmp_path / "dump.txt", "-o", "jsonl")
    facts = [json.loads(line) for line in ran.out.splitlines()[:-1]]
    assert [fact for fact in facts if fact["fact"] in ("failed", "unchecked", "left")] == []
    assert [fact["workload"] for fact in facts if fact["fact"] == "refused"] == ["Pod shop/late"]


@pytest.mark.parametrize("form", FORMS)
def test_a_huge_dump_gets_the_option_that_leaves_the_logs_out(tmp_path, monkeypatch, form):
    with pytest.raises(ManifestError, match="--output-directory"):
        list(decode_all(dump(form), Limits(size=1000, nodes=1000)))

    monkeypatch.setattr(files, "_PART", 100)
    monkeypatch.setattr(files, "MAX_RECORD", 1000)
    (tmp_path / "dump.txt").write_bytes(dump(form))
    with pytest.raises(OSError, match="--output-directory"):
        list(files.parts(str(tmp_path / "dump.txt")))


def test_another_huge_file_gets_no_such_advice():
    with pytest.raises(ManifestError, match=r"is larger than 10 bytes$"):
        list(decode_all(json.dumps(pod()).encode(), Limits(size=10, nodes=1000)))


def test_a_huge_list_is_read_once_it_is_saved_as_advised(podlaw, tmp_path, monkeypatch):
    monkeypatch.setattr(files, "_PART", 1000)
    monkeypatch.setattr(files, "_TAIL", 900)
    monkeypatch.setattr(files, "MAX_RECORD", 1000)
    pods = {"apiVersion": "v1", "items": [pod(name=f"web-{number}") for number in range(30)], "kind": "List"}
    (tmp_path / "pods.yaml").write_text(yaml.safe_dump(pods))
    (tmp_path / "pods.json").write_text(json.dumps(pods, indent=4))

    assert "save it with `kubectl get -o json`" in podlaw("audit", "-f", tmp_path / "pods.yaml").err
    assert podlaw("audit", "-f", tmp_path / "pods.json").status == 0


@pytest.mark.parametrize(
    ("start", "advice"), [(b"apiVersion: v1\nitems:\n", "kubectl get -o json"), (b"kind: Pod\n---\n", "smaller files")]
)
def test_the_limit_is_given_in_mebibytes(start, advice):
    with pytest.raises(ManifestError, match=f"is larger than 1 MiB: .*{advice}"):
        list(decode_all(start + b" " * 2**20, Limits(size=2**20, nodes=1000)))
