"""The alerts of the chart, with Prometheus' own promtool."""

import json
import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest

from tests.chart.helm import of_kind, rendered
from tests.places import ROOT

pytestmark = pytest.mark.renderers


@pytest.fixture(scope="module")
def objects():
    return rendered(alerts={"enabled": True})


def test_each_alert_fires_and_ends(objects, tmp_path):
    (tmp_path / "rules.json").write_text(json.dumps(of_kind(objects, "PrometheusRule")[0]["spec"]))
    cases = shutil.copy(Path(__file__).with_name("alerts.yaml"), tmp_path)
    command = [os.environ["PODLAW_PROMTOOL"], "test", "rules", cases]
    ran = subprocess.run(command, capture_output=True, text=True, timeout=120, check=False)
    assert ran.returncode == 0, ran.stdout + ran.stderr


def test_the_alerts_read_metrics_that_exist(objects):
    read = set(re.findall(r"\bpodlaw_\w+", json.dumps(of_kind(objects, "PrometheusRule"))))
    manual = "".join((ROOT / "docs" / page).read_text() for page in ("deploy.md", "webhook.md"))
    assert read
    assert read <= set(re.findall(r"^\| `(podlaw_\w+)", manual, re.MULTILINE))


def test_prometheus_finds_each_pod(objects):
    (monitor,) = (one["spec"] for one in of_kind(objects, "PodMonitor"))
    scraped = {endpoint["port"] for endpoint in monitor["podMetricsEndpoints"]}
    for pod in (deployment["spec"]["template"] for deployment in of_kind(objects, "Deployment")):
        assert monitor["selector"]["matchLabels"].items() <= pod["metadata"]["labels"].items()
        assert len(scraped & {port["name"] for port in pod["spec"]["containers"][0]["ports"]}) == 1
