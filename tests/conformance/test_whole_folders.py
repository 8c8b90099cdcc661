"""A replay or an audit of a folder reads every log in it or fails, and a large input is streamed or refused."""

import gzip
import json
import lzma
import tracemalloc

import pytest

from podlaw.conformance.case_files import format as case_format
from podlaw.manifests import documents
from tests.builders import container, limit_range, pod, quota
from tests.conformance.log_samples import STOPPED, TIME


def logged(name, cpu, **spec):
    """Return a call that was logged as admitted. Kubernetes rejects it with more than one CPU."""
    subject = pod(container(limits={"cpu": cpu}), **spec)
    subject["metadata"]["name"] = name
    inputs = {"pod": subject, "limitRanges": [limit_range(max={"cpu": "1"})]}
    case = {"id": f"{TIME}/{name}", "time": TIME, "kubernetes": "1.35", "input": inputs}
    return (json.dumps(case | {"expect": {"outcome": "admitted"}}, separators=(",", ":")) + "\n").encode()


RIGHT, WRONG = logged("right", "1"), logged("wrong", "2")
each_command = pytest.mark.parametrize("command", [("cases", "replay"), ("audit", "-f")], ids=str)


@pytest.fixture
def folder(tmp_path):
    (tmp_path / "logs").mkdir()
    (tmp_path / "logs/decisions.jsonl").write_bytes(RIGHT)
    return tmp_path / "logs"


@each_command
@pytest.mark.parametrize(
    "name",
    [
        "decisions.jsonl.1",
        "decisions.jsonl.2.gz",
        "decisions.jsonl-20270105",
        "decisions.jsonl.gz",
        "old.jsonl.gz",
        "old.ndjson",
        "pod-b/decisions.jsonl",
        "decisions.log.1",
        "decisions.jsonl.old",
        "decisions.log.old.gz",
    ],
)
def test_every_log_counts(podlaw, folder, command, name):
    (folder / name).parent.mkdir(exist_ok=True)
    (folder / name).write_bytes(gzip.compress(WRONG) if name.endswith(".gz") else WRONG)
    ran = podlaw(*command, folder)
    assert ran.status == 1, ran
    assert "wrong" in ran.out, ran


@each_command
def test_the_rotated_file_of_a_linked_log_counts(podlaw, folder, command):
    (folder.parent / "on-volume").write_bytes(logged("linked", "1"))
    (folder.parent / "on-volume.1").write_bytes(WRONG)
    (folder / "linked.jsonl").symlink_to("../on-volume")
    assert podlaw(*command, folder).status == 1


@each_command
@pytest.mark.parametrize(
    ("name", "data", "cause"),
    [
        ("decisions.jsonl.1.xz", lzma.compress(WRONG), "is compressed with"),
        ("decisions.log.1.xz", lzma.compress(WRONG), "is compressed with"),
        ("decisions.log.2.gz", gzip.compress(WRONG)[:30], "cannot be decompressed"),
    ],
    ids=["xz", "xz under another name", "cut off"],
)
def test_a_log_that_cannot_be_unpacked_fails(podlaw, folder, command, name, data, cause):  # noqa: PLR0913, PLR0917
    (folder / name).write_bytes(data)
    ran = podlaw(*command, folder)
    assert ran.status == 2
    assert f"{name}: {cause}" in " ".join((ran.out + ran.err).split())


def test_a_replay_follows_a_link_to_a_folder_once(podlaw, folder):
    (folder.parent / "volume").mkdir()
    (folder.parent / "volume/decisions.jsonl").write_bytes(WRONG)
    (folder.parent / "volume/back").symlink_to(folder)
    (folder / "pod-b").symlink_to("../volume")
    ran = podlaw("cases", "replay", folder)
    assert ran.status == 1, ran
    assert "2 requests replayed" in ran.out, ran


def test_other_files_do_not_end_an_audit_early(podlaw, folder, monkeypatch):
    monkeypatch.setattr("podlaw.repositories.inputs.sources.MAX_FILES", 3)
    for number in range(5):
        (folder / f"{number}.png").touch()
    (folder / "pod-b").mkdir()
    (folder / "pod-b/decisions.jsonl").write_bytes(WRONG)
    assert podlaw("audit", "-f", folder).status == 1


@each_command
def test_copies_and_other_files_do_no_harm(podlaw, folder, command):
    (folder / "decisions.jsonl.gz").write_bytes(gzip.compress(RIGHT))
    (folder / "decisions.jsonl.sha256").write_text("0123  decisions.jsonl\n")
    (folder / "decisions.jsonl.bak").write_bytes(RIGHT)
    (folder / "server.log").write_text(f"{STOPPED}Traceback\n")
    assert podlaw(*command, folder).status == 0


def test_an_invalid_line_is_an_error_with_msgspec_0_19(podlaw, folder, monkeypatch):
    monkeypatch.setattr(case_format, "ValueError", UnicodeError, raising=False)  # its errors are no ValueErrors
    (folder / "other.jsonl").write_text("x\n")
    ran = podlaw("cases", "replay", folder, "--id", f"{TIME}/right")
    assert ran.status == 2, ran
    assert "other.jsonl:1:" in ran.err, ran


@pytest.mark.parametrize("line", [b"\n", STOPPED.encode()])
@pytest.mark.parametrize(("count", "status"), [(9, 0), (10, 2)])
def test_the_lines_of_a_file_are_limited(podlaw, tmp_path, monkeypatch, line, count, status):  # noqa: PLR0913, PLR0917
    monkeypatch.setattr(case_format, "MAX_LINES", 10)
    (tmp_path / "log.gz").write_bytes(gzip.compress(line * count + RIGHT))
    ran = podlaw("cases", "replay", tmp_path / "log.gz")
    assert ran.status == status
    assert ("more than 10 lines" in ran.err) == bool(status)


def test_reading_ends_after_many_invalid_lines(podlaw, tmp_path):
    (tmp_path / "log").write_text("x\n" * 1000)
    assert len(podlaw("cases", "replay", tmp_path / "log").err.splitlines()) == case_format.MAX_MISTAKES + 1


@pytest.mark.parametrize("is_list", [True, False])
@pytest.mark.parametrize(("count", "status"), [(3, 0), (5, 2)])
def test_too_many_objects_are_not_evaluated(podlaw, tmp_path, monkeypatch, is_list, count, status):  # noqa: PLR0913, PLR0917
    monkeypatch.setattr(documents, "MAX_OBJECTS", 4)
    pods = [pod() | {"metadata": {"name": f"pod-{number}"}} for number in range(count)]
    for number, value in enumerate([{"kind": "List", "items": pods}] if is_list else pods):
        (tmp_path / f"{number}.json").write_text(json.dumps({"apiVersion": "v1", **value}))
    ran = podlaw("evaluate", "-f", tmp_path, "-o", "json")
    assert ran.status == status
    assert ("pod-0" in ran.out) == (not status)
    assert ("above 4 objects" in ran.err) == bool(status)


@pytest.mark.parametrize("is_list", [False, True])
@pytest.mark.parametrize("constraint", [quota({"pods": "1"}), limit_range(max={"cpu": "1"})], ids=["quota", "range"])
def test_too_many_objects_do_not_pass_an_audit(podlaw, tmp_path, monkeypatch, constraint, is_list):
    large = pod(container(limits={"cpu": "2"}))
    objects = [*(large | {"metadata": {"name": f"p{number}", "namespace": "shop"}} for number in range(6)), constraint]
    lines = [{"kind": "List", "items": objects}] if is_list else objects
    (tmp_path / "all.jsonl").write_text("\n".join(json.dumps({"apiVersion": "v1", **line}) for line in lines))
    assert podlaw("audit", "-f", tmp_path / "all.jsonl").status == 1

    monkeypatch.setattr(documents, "MAX_OBJECTS", 4)
    ran = podlaw("audit", "-f", tmp_path / "all.jsonl")
    assert ran.status == 2, ran.out
    assert "too many objects" in ran.err


@pytest.mark.long
@pytest.mark.parametrize("cpu", ["1", "2"])
def test_a_replay_does_not_hold_the_log_in_memory(podlaw, tmp_path, monkeypatch, cpu):
    monkeypatch.setattr("podlaw.cli.cases.spool._IN_MEMORY_BYTES", 1)
    log = tmp_path / "log.jsonl"
    log.write_bytes(logged("first", cpu))
    podlaw("cases", "replay", log)  # loads the rules
    log.write_bytes(b"".join(logged(f"pod-{number}", cpu, hostname=f"{number}" * 50_000) for number in range(400)))

    tracemalloc.start()
    try:
        ran = podlaw("cases", "replay", log)
        _, peak = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()

    assert "400 requests replayed" in ran.out
    assert peak < log.stat().st_size / 2


@each_command
@pytest.mark.parametrize("name", ["OLD.JSONL", "old.Log.1", "OLD.NDJSON.GZ"])
def test_a_log_whose_extension_has_capitals_is_read(podlaw, tmp_path, command, name):
    (tmp_path / "new.jsonl").write_bytes(RIGHT)
    (tmp_path / name).write_bytes(gzip.compress(WRONG) if name.endswith("GZ") else WRONG)
    assert podlaw(*command, tmp_path).status == 1
