"""The page for operators describes all metrics, and shows a real log line."""

import json
import re

from tests.http_api.asking import POD, call, get
from tests.places import ROOT
from tests.serving import wait_until

FOR_OPERATORS = (ROOT / "docs" / "deploy.md").read_text()


def test_all_metrics_are_described(server):
    served = re.findall(r"^# TYPE (\w+)", get(server.url, "/metrics").body.decode(), re.MULTILINE)
    served.append("podlaw_certificate_expiry_timestamp_seconds")  # this server has no certificate
    assert sorted(served) == sorted(re.findall(r"^\| `(podlaw_\w+)` \|", FOR_OPERATORS, re.MULTILINE))


def test_the_log_line_is_an_excerpt_of_a_real_one(server):
    (shown,) = map(json.loads, re.findall(r'^ {4}(\{"event": "call".*)$', FOR_OPERATORS, re.MULTILINE))
    call(server.url, "Evaluate", {"pod": {"text": POD}}, x_request_id="docs-test")
    (line,) = wait_until(lambda: [line for line in server.log("call") if line["requestId"] == "docs-test"])

    for duration in ("milliseconds", "waited"):
        assert type(shown.pop(duration)) is type(line[duration])
    assert shown.items() <= line.items()
