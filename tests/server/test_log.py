"""Log lines that a slow reader loses."""

import json
import os

from podlaw.server.log import flush_log, log_event, log_to, lost_lines

LINES = 400


def test_each_line_is_written_or_counted():
    reading, writing = os.pipe()
    with os.fdopen(reading, "rb", buffering=0) as reader, os.fdopen(writing, "w") as stream, log_to(stream, "INFO"):
        for _ in range(LINES):
            log_event("call", text="x" * 1000)
        written = reader.read(LINES * 2000).count(b"\n")
        assert 0 < lost_lines() == LINES - written
        flush_log()
        flush_log()
        (line,) = map(json.loads, reader.read(2000).splitlines())
    assert (line["event"], line["count"], line["total"]) == ("log lines lost", LINES - written, LINES - written)


def test_a_line_is_whole_with_the_small_pipes_of_macos(tmp_path, monkeypatch):
    monkeypatch.setattr("select.PIPE_BUF", 512)
    with (tmp_path / "log").open("w") as stream, log_to(stream, "INFO"):
        log_event("call", text="x" * 1000)
    assert json.loads((tmp_path / "log").read_text())["text"] == "x" * 1000
