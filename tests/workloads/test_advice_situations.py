"""Advice speaks of amounts as they were written, and does all that it promises."""

import re
import shutil

import pytest

from tests.builders import container, limit_range, pod, quota, within
from tests.places import ROOT
from tests.workloads.workers import as_text

FOLDER = ROOT / "tests/situations/advice"


def read_screen(podlaw, path):
    return " ".join(podlaw("evaluate", "-f", path).out.split())


def test_tenths_of_a_gibibyte_are_no_typo(podlaw):
    text = read_screen(podlaw, FOLDER / "decimal-gi.yaml")
    assert re.findall(r"(\S+) of container app is not a whole number", text) == ["2.2Gi", "0.8Gi", "1.2Gi"]
    assert "Fix: limits.memory: 820Mi" in text
    assert "typo" not in text


@pytest.mark.parametrize(("amount", "is_fixed"), [("0.8Gi", True), ("200.1Gi", False)])
def test_a_fix_builds_on_an_amount_that_is_meant(podlaw, tmp_path, amount, is_fixed):
    file = tmp_path / "all.yaml"
    file.write_text(as_text(limit_range(default={"memory": "512Mi"}), pod(container(requests={"memory": amount}))))
    podlaw("evaluate", "--fix", "-f", file)
    assert (podlaw("evaluate", "-f", file).status == 0) == is_fixed


# Ten replicas and the extra Pod of an update request 2200m, and are limited to 5500m.
@pytest.mark.parametrize(("requests", "further_raise"), [("2", {"requests.cpu": "2200m"}), ("2200m", {})])
def test_a_raise_with_updates_names_each_key_that_they_exceed(podlaw, tmp_path, requests, further_raise):
    folder = shutil.copytree(FOLDER / "two-keys", tmp_path / "files")

    def find_raises(hard):
        (folder / "quota.yaml").write_text(as_text(within("shop", quota(hard))))
        text = " ".join(podlaw("evaluate", "-v", "-f", folder).out.split())
        return dict(re.findall(r"(\S+) of quota \S+ to (\w+)", text))

    hard = {"requests.cpu": requests, "limits.cpu": "4"}
    raises = find_raises(hard)
    assert raises == {"limits.cpu": "5500m", **further_raise}
    assert find_raises(hard | raises) == {}
