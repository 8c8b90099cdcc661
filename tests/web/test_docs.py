"""The pages about the service show commands that work, and all metrics."""

import json
import re
import shutil
import subprocess

import pytest

from tests.places import ROOT
from tests.web.asking import get

PAGE = (ROOT / "docs" / "service.md").read_text()
FOR_OPERATORS = (ROOT / "docs" / "deploy.md").read_text()


@pytest.mark.skipif(not shutil.which("curl"), reason="needs curl")
def test_the_example_with_curl(server):
    (command,) = re.findall(r"^    (curl .*?\}')$", PAGE, re.MULTILINE | re.DOTALL)
    shell = ["/bin/bash", "-c", command.replace("http://127.0.0.1:8080", server.url)]
    verdict = json.loads(subprocess.run(shell, capture_output=True, check=True).stdout)["verdict"]
    assert verdict["allowed"] is False
    assert [one["message"] for one in verdict["findings"]] == ["must be less than or equal to cpu limit of 1"]


def test_all_metrics_are_described(server):
    served = re.findall(r"^# TYPE (\w+)", get(server.url, "/metrics").body.decode(), re.MULTILINE)
    served.append("podlaw_certificate_expiry_timestamp_seconds")  # this server has no certificate
    assert sorted(served) == sorted(re.findall(r"^\| `(podlaw_\w+)` \|", FOR_OPERATORS, re.MULTILINE))
