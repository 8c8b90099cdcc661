"""Programs that read the output of a release, or call its server, keep working."""

import json

import pytest
from google.protobuf import descriptor_pb2, json_format, message_factory

from tests.cli.recorded_cluster import recorded_cluster
from tests.released.outputs import CALLS, COMMANDS, PROJECT, gone, http_shapes, shape, shape_of_output
from tests.released.surface import RELEASE
from tests.serving import DEADLINE
from tests.web.asking import get

SHAPES = json.loads((RELEASE / "outputs.json").read_bytes())
LONG = ("rules diff",)


@pytest.mark.parametrize(
    "name", [pytest.param(name, marks=pytest.mark.long) if name in LONG else name for name in COMMANDS]
)
@pytest.mark.slowest
def test_a_command_keeps_its_keys(podlaw, monkeypatch, tmp_path, name):
    monkeypatch.chdir(PROJECT)
    with recorded_cluster(tmp_path) as (kubeconfig, _):
        ran = podlaw(*(word.format(kubeconfig=kubeconfig) for word in COMMANDS[name].split()))
    assert ran.out, ran.err
    assert gone(SHAPES[name], shape_of_output(ran.out)) == []


@pytest.mark.long
def test_http_keeps_its_keys_and_metrics(server):
    for name, current in http_shapes(server.url).items():
        assert gone(SHAPES[name], current) == [], name


@pytest.mark.parametrize("path", ["/healthz", "/readyz", "/metrics"])
def test_http_keeps_its_routes(server, path):
    assert get(server.url, path).status == 200


@pytest.mark.parametrize("method", CALLS)
def test_the_messages_of_old_stubs_are_understood(server, method):
    files = descriptor_pb2.FileDescriptorSet.FromString((RELEASE / "stubs.binpb").read_bytes()).file
    classes = message_factory.GetMessages(files)
    request = json_format.ParseDict(CALLS[method], classes[f"podlaw.v1.{method}Request"]())
    with server.channel() as channel:
        data = channel.unary_unary(f"/podlaw.v1.PolicyService/{method}")(request.SerializeToString(), timeout=DEADLINE)
    response = classes[f"podlaw.v1.{method}Response"].FromString(data)
    pool = response.DESCRIPTOR.file.pool
    text = json_format.MessageToJson(response, always_print_fields_with_no_presence=True, descriptor_pool=pool)
    assert gone(SHAPES[method], shape_of_output(text)) == []
    if method == "Evaluate":
        assert response.verdict.code == 403
        assert response.verdict.findings[0].message.startswith("cpu max limit to request ratio per Container is 4")


@pytest.mark.parametrize(
    ("pod", "missing"),
    [
        pytest.param({"allowed": True, "findings": [], "new": 1}, [], id="new key"),
        pytest.param({"allowed": "no", "findings": []}, [".pods[].allowed bool"], id="other type"),
        pytest.param({"allowed": False, "findings": [{"id": "x"}]}, [".pods[].findings[].name str"], id="renamed key"),
    ],
)
def test_additions_and_corrections_pass_but_renames_do_not(pod, missing):
    released = shape({"pods": [{"allowed": False, "findings": [{"name": "x"}]}]})
    assert gone(released, set(shape({"pods": [pod]}))) == missing
