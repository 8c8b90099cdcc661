"""``upgrade`` and ``audit`` name the same rule as the cause of a change."""

import json

import pytest
import yaml

from podlaw.engine.values.finding_names import finding_name
from tests.places import ROOT

EXAMPLE = ROOT / "examples" / "upgrade" / "market.yaml"


def causes(podlaw, file, before, after):
    """The cause for each Pod, on which both commands must agree."""
    arguments = "--from", before, "--to", after, "-f", file
    upgrade = {
        pod["name"]: finding_name(*group["rule"].partition(",")[0].partition(" (")[0].split(": "))
        for group in json.loads(podlaw("upgrade", *arguments, "-o", "json").out)["rules"]
        for pod in group["objects"]
    }
    lines = map(json.loads, podlaw("audit", *arguments, "-o", "jsonl").out.splitlines())
    assert {line["workload"].partition("/")[2]: line["rule"] for line in lines if "rule" in line} == upgrade
    return {name: rule.partition("/")[0] for name, rule in upgrade.items()}


@pytest.mark.parametrize("versions", [("1.35", "1.37"), ("1.37", "1.35")])
def test_the_example(podlaw, versions):
    expected = {"cart": "pod-level-defaulting", "search": "qos-class", "import": "resize-policies"}
    assert causes(podlaw, EXAMPLE, *versions) == expected


def test_a_new_rejection_is_not_blamed_on_an_earlier_change(podlaw, tmp_path):
    objects = {value["metadata"]["name"]: value for value in yaml.safe_load_all(EXAMPLE.read_text())}
    objects["import"]["spec"]["resources"] = {"limits": {"cpu": "4", "memory": "4Gi"}}
    file = tmp_path / "pods.yaml"
    file.write_text(yaml.safe_dump_all(objects.values()))
    assert causes(podlaw, file, "1.35", "1.37")["import"] == "resize-policies"


def test_one_pod_is_singular(podlaw):
    assert "1 Pod or PVC that is admitted" in podlaw("audit", "--from", "1.35", "--to", "1.37", "-f", EXAMPLE).out
