"""``tests/slips/undecodable.txt`` lists the slips that a real API server cannot decode. PODLAW_RECORD=1 renews it."""

import os
from http import HTTPStatus

import pytest
import yaml

from tests.cluster.control_plane import connect
from tests.slips.slips import RECORDING, SCENES, recording_of, slips_of

pytestmark = pytest.mark.cluster

CLUSTER_SCOPED = ("Node", "Namespace", "PriorityClass", "RuntimeClass", "StorageClass")
DRY_RUN = "dryRun=All&fieldValidation=Ignore"  # an unknown field does not count, only a wrong type


def path_of(value):
    version, kind = value["apiVersion"], value["kind"]
    api = "api" if version == "v1" else "apis"
    namespace = "" if kind in CLUSTER_SCOPED else "namespaces/shop/"
    plural = kind.lower() + ("es" if kind.endswith("s") else "s")
    return f"/{api}/{version}/{namespace}{plural}"


def cannot_decode(cluster, slip):
    try:
        document = slip.document()
    except yaml.YAMLError:
        return False
    status, answer = cluster.call("POST", f"{path_of(slip.valid_document)}?{DRY_RUN}", document)
    if status != HTTPStatus.BAD_REQUEST:
        return False
    return "cannot be handled" in answer["message"] or "unmarshal" in answer["message"]


def test_the_recording_is_what_the_api_server_says(api_server):
    slips = [slip for scene in SCENES for slip in slips_of(scene) if slip.is_in_built_in_object]
    with connect(api_server) as cluster:
        recording = recording_of(slip for slip in slips if cannot_decode(cluster, slip))
    if os.environ.get("PODLAW_RECORD"):
        RECORDING.write_text(recording)
    assert recording == RECORDING.read_text()


def test_kubectl_rejects_wrong_metadata_of_any_kind(api_server):
    manifest = "{apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: {name: web, namespace: 4711}}"
    ran = api_server.kubectl("apply", "--dry-run=server", "-f", "-", stdin=f"---\n{manifest}")
    assert "cannot unmarshal number" in ran.stderr
