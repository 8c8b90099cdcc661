"""`kubectl logs` joins the decisions on standard output with the log on standard error."""

import pytest

from podlaw.conformance.case_files.format import CasesError, read_cases
from podlaw.server.log import log_event, log_to
from tests.places import ROOT

DECISIONS = ROOT / "tests/released/3e3239d/decisions.jsonl"
GRPC = (
    "WARNING: All log messages before absl::InitializeLog() is called are written to STDERR\n"
    "I0000 00:00:1798356451.635950      17 ssl_transport_security.cc:1884] Handshake failed\n"
)


def pod_log(folder, decisions):
    file = folder / "pod.log"
    with file.open("w", buffering=1) as stream, log_to(stream, "INFO"):
        log_event("serving")
        stream.write(decisions + GRPC)
        log_event("cut off", findings=["name"] * 1000)
    return file


def test_the_lines_of_the_log_are_skipped(tmp_path):
    cases = read_cases([pod_log(tmp_path, DECISIONS.read_text())])
    assert [case.id for case in cases] == [case.id for case in read_cases([DECISIONS])]


@pytest.mark.parametrize(
    ("text", "error"),
    [('{"id": "cut\n', "pod.log:2: "), ('{"time": "2026-12-27T07:27:31Z"}\n', "pod.log:2: "), ("", "there is no case")],
)
def test_damaged_or_missing_decisions_are_still_errors(tmp_path, text, error):
    with pytest.raises(CasesError, match=error) as raised:
        read_cases([pod_log(tmp_path, text)])
    assert len(raised.value.errors) == 1


@pytest.mark.parametrize("source", ["", "[pod/podlaw-webhook-7c9d8f6b54-x2k9q/webhook] "])
@pytest.mark.parametrize("time", ["", "2026-12-27T07:27:31.635950112Z ", "2026-12-27T08:27:31.635950112+01:00 "])
def test_the_prefixes_and_timestamps_of_kubectl_are_skipped(tmp_path, source, time):
    file = pod_log(tmp_path, DECISIONS.read_text().splitlines()[0] + "\n\n")
    plain = read_cases([file])
    file.write_text("".join(source + time + line for line in file.read_text().splitlines(keepends=True)))
    assert read_cases([file]) == plain
