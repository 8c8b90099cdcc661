"""PriorityClasses, RuntimeClasses and StorageClasses: what they set, and what follows if one is missing."""

import pytest

from podlaw.manifests.units.classes import default_class
from tests.cli.situations import CPU, DEFAULT, pod
from tests.repositories.manifests import words
from tests.workloads.namespaces import saved


@pytest.mark.parametrize(
    "command", ["evaluate", "explain", "audit", "quota", "cases record", "upgrade --from 1.35 --to 1.35"]
)
def test_an_unknown_overhead_is_named(podlaw, tmp_path, command):
    ran = podlaw(*command.split(), "-f", saved(tmp_path, *CPU, pod("1", runtimeClassName="gvisor")))
    assert "RuntimeClass gvisor was not found" in " ".join((ran.out + ran.err).split())


@pytest.mark.parametrize("command", ["evaluate", "audit"])
def test_a_stored_pod_whose_class_has_changed(podlaw, tmp_path, command):
    stored = pod("100m", runtimeClassName="kata", overhead={"cpu": "100m"})
    ran = podlaw(command, "-f", saved(tmp_path, *CPU, stored))
    assert "Overhead doesn't match" in words(ran)
    assert ran.status == 1
    stored["metadata"]["uid"] = "1"
    assert podlaw(command, "-f", saved(tmp_path, *CPU, stored)).status == 0


def test_several_default_classes():
    priorities = {name: {"globalDefault": True, "value": value} for name, value in (("a", 9), ("b", 2))}
    assert default_class("PriorityClass", priorities) == "b"
    years = {"a": 2024, "c": 2025, "b": 2025}
    storage = {
        name: {"metadata": DEFAULT | {"creationTimestamp": f"{year}-01-01T00:00:00Z"}} for name, year in years.items()
    }
    assert default_class("StorageClass", storage) == "b"
