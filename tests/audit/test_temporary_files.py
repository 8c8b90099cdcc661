"""What commands write to temporary files, and that nothing of it stays."""

import errno
import json
import os
import signal
import subprocess
import sys
import tempfile
from contextlib import contextmanager
from signal import SIGHUP, SIGINT, SIGTERM
from unittest.mock import Mock

import pytest

from podlaw.audit.namespace_files import ObjectFiles
from podlaw.cli.commands import audit
from podlaw.fixing.files import WritableFiles
from podlaw.repositories.inputs.settings import Settings
from tests.builders import deployment, manifest, quota
from tests.serving import DEADLINE, wait_until

PRIVATE = "nobodyMaySeeThis"
AUDIT = (sys.executable, "-m", "podlaw", "audit", "-f", "-")
WAITING_WORKERS = """
import sys
from podlaw.cli.__main__ import main
from podlaw.cli.commands import audit

def wait_after_the_first(results, *_):
    yield next(results)
    print(flush=True)
    sys.stdin.read()

audit.estimated = wait_after_the_first
sys.exit(main())
"""


def applied(value):
    value["metadata"]["annotations"] = {"kubectl.kubernetes.io/last-applied-configuration": json.dumps(value)}
    return value


@pytest.fixture
def export(tmp_path):
    objects = [
        quota({"secrets": "1"}),
        applied(deployment()),
        applied(manifest("Secret", "first", data={"a": PRIVATE})),
        applied(manifest("Secret", "second", stringData={"a": PRIVATE})),
        applied(manifest("ConfigMap", "settings", binaryData={"a": PRIVATE})),
    ]
    file = tmp_path / "repository" / "prod" / "export.json"
    file.parent.mkdir(parents=True)
    file.write_text(json.dumps({"apiVersion": "v1", "items": objects, "kind": "List"}, indent=4))
    return file


@pytest.fixture
def temporary(tmp_path_factory):
    return tmp_path_factory.mktemp("tmp")


@contextmanager
def running(temporary, *command):
    """Start a command in its own process group, without the ignored signals that it could inherit."""
    for number in (SIGHUP, SIGINT):
        signal.signal(number, signal.default_int_handler)
    pipes = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE)
    with subprocess.Popen(command, env=os.environ | {"TMPDIR": str(temporary)}, process_group=0, **pipes) as process:
        try:
            yield process
        finally:
            process.kill()


@pytest.mark.parametrize("is_repository", [False, True])
def test_secrets_are_counted_but_not_written(podlaw, export, monkeypatch, is_repository):
    written = []

    def read_folder(tally, folder):
        written.extend(file.read_text("latin-1") for file in folder.iterdir())
        return tally

    monkeypatch.setattr(audit, "_remove_folder_name", read_folder)
    repository = export.parent.parent
    (repository / "dev").mkdir()
    (repository / "dev" / "export.json").write_text(export.read_text().replace('"replicas": 1', '"replicas": 2'))
    ran = podlaw("audit", "-f", repository if is_repository else export)

    assert "secrets" in ran.out
    assert PRIVATE not in "".join(written)
    assert is_repository or "last-applied-configuration" in "".join(written)  # house rules can read that of a workload


@pytest.mark.long
@pytest.mark.parametrize(("number", "status"), [(SIGTERM, -SIGTERM), (SIGHUP, -SIGHUP), (SIGINT, 130)])
def test_a_signal_removes_the_copy_of_standard_input(temporary, number, status):
    with running(temporary, *AUDIT) as process:
        wait_until(lambda: list(temporary.glob("*/standard-input")))
        process.send_signal(number)
        assert process.communicate(timeout=DEADLINE) == (b"", b"")
    assert process.returncode == status
    assert list(temporary.iterdir()) == []


@pytest.mark.long
def test_nohup_keeps_an_audit_running(temporary):
    with running(temporary, "nohup", *AUDIT) as process:
        wait_until(lambda: list(temporary.glob("*/standard-input")))
        process.send_signal(SIGHUP)
        process.communicate(json.dumps(deployment()).encode(), timeout=DEADLINE)
    assert process.returncode == 0
    assert list(temporary.iterdir()) == []


@pytest.mark.long
@pytest.mark.parametrize(("send", "number"), [(os.kill, SIGTERM), (os.killpg, SIGHUP)])
def test_a_signal_with_several_processes(temporary, export, send, number):
    with running(temporary, sys.executable, "-c", WAITING_WORKERS, "audit", "-f", export, "--processes=2") as process:
        process.stdout.readline()
        send(process.pid, number)
        process.communicate(timeout=DEADLINE)  # the workers hold the output open, so this waits for them
    assert process.returncode == -number
    assert list(temporary.iterdir()) == []


@pytest.mark.long
@pytest.mark.parametrize("options", [(), ("--diff",)])
def test_a_signal_while_a_folder_is_rendered(temporary, export, tmp_path, monkeypatch, options):
    (export.parent / "kustomization.yaml").write_text("resources: [export.json]")
    (tmp_path / "kustomize").write_text("#!/bin/sh\nkill $PPID")
    (tmp_path / "kustomize").chmod(0o700)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=os.pathsep)
    with running(temporary, sys.executable, "-m", "podlaw", "evaluate", "-f", export.parent, *options) as process:
        process.communicate(timeout=DEADLINE)
    assert process.returncode == -SIGTERM
    assert list(temporary.iterdir()) == []


def test_a_signal_waits_until_fixes_are_saved(export, monkeypatch):
    seen = []
    signal.signal(SIGTERM, lambda *_: seen.extend(file.read_text() for file in export.parent.iterdir()))
    monkeypatch.setattr(os, "fsync", lambda _: signal.raise_signal(SIGTERM))
    WritableFiles([str(export)], Settings()).save({export: b"fixed"})
    assert seen == ["fixed"]


@pytest.mark.parametrize(
    ("code", "ending"),
    [
        (errno.ENOSPC, "to {} (failed): free some space, or set TMPDIR to another folder\n"),
        (errno.EFBIG, "to {} (failed): raise `ulimit -f`, or set TMPDIR to another folder\n"),
        (errno.EIO, "podlaw: failed\n"),
    ],
)
def test_a_lack_of_space_names_the_folder(podlaw, export, monkeypatch, code, ending):
    monkeypatch.setattr(ObjectFiles, "flush", Mock(side_effect=OSError(code, "failed")))
    ran = podlaw("audit", "-f", export)
    assert ran.status == 2
    assert ran.err.endswith(ending.format(tempfile.gettempdir()))
