"""A claim without a class gets the cluster's default class, which the files may not show."""

import json

import pytest

from tests.cli.situations import DEFAULT, claim, manifest, quota, workload


def of_class(amount, key="requests.storage"):
    return quota({f"fast.storageclass.storage.k8s.io/{key}": amount})


def storage_class(name, metadata):
    return manifest("storage.k8s.io/v1", "StorageClass", name, metadata, provisioner="example.com/disk")


def claim_with(**metadata):
    return claim() | {"metadata": claim()["metadata"] | metadata}


CASES = {
    "too large": ([of_class("5Gi"), claim()], "not checked"),
    "none allowed": ([of_class("0", "persistentvolumeclaims"), claim()], "not checked"),
    "two claims": ([of_class("10Gi"), claim(), claim_with(name="other")], "not checked"),
    "two replicas": ([of_class("10Gi"), workload(claim(), 2)], "not checked"),
    "fits": ([of_class("8Gi"), claim()], "admitted"),
    "two replicas fit": ([of_class("16Gi"), workload(claim(), 2)], "admitted"),
    "empty class": ([of_class("5Gi"), claim(storageClassName="")], "admitted"),
    "other class": ([of_class("5Gi"), claim(storageClassName="cheap")], "admitted"),
    "stored": ([of_class("5Gi"), claim_with(uid="1")], "admitted"),
    "other default": ([of_class("5Gi"), claim(), storage_class("cheap", DEFAULT)], "admitted"),
    "not the default": ([of_class("5Gi"), claim(), storage_class("fast", {})], "admitted"),
    "the default": ([of_class("5Gi"), claim(), storage_class("fast", DEFAULT)], "rejected"),
}


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize(("objects", "expected"), CASES.values(), ids=CASES)
def test_a_claim_under_the_quota_of_a_class(podlaw, tmp_path, command, objects, expected):
    file = tmp_path / "all.yaml"
    file.write_text("\n---\n".join(map(json.dumps, objects)))
    ran = podlaw(command, "-f", str(file))
    assert ("not checked" in ran.out) == (expected == "not checked")
    assert ran.status == int(expected in ("rejected", "not checked"))
