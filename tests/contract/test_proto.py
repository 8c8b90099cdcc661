"""The contract is well formed, breaks nothing that was released, and what is generated from it is fresh."""

import json
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from google.protobuf.descriptor_pb2 import FileDescriptorProto, FileDescriptorSet
from google.rpc import error_details_pb2, status_pb2

from podlaw.core.v1 import core_pb2
from podlaw.server.calls import Limits
from podlaw.v1 import policy_pb2

ROOT = Path(__file__).parents[2]
PROTO = ROOT / "proto"
BUF = Path(sys.executable).with_name("buf")
FILES = ("podlaw/v1/policy.proto", "podlaw/core/v1/core.proto")


def run(*command, **options):
    return subprocess.run(list(map(str, command)), capture_output=True, check=False, timeout=120, **options)


@pytest.mark.long
def test_lint():
    found = run(BUF, "lint", PROTO)
    assert found.stdout == b""
    assert found.returncode == 0


def breaking(folder):
    return run(BUF, "breaking", folder, "--against", PROTO / "released.binpb")


@pytest.mark.long
def test_nothing_that_was_released_breaks():
    found = breaking(PROTO)
    assert found.stdout == b""
    assert found.returncode == 0


@pytest.mark.long
def test_a_break_is_found(tmp_path):
    for name in FILES:
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        text = (PROTO / name).read_text()
        (tmp_path / name).write_text(text.replace("string kubernetes = 3;", "string kubernetes = 99;"))
    (tmp_path / "buf.yaml").write_text((PROTO / "buf.yaml").read_text())
    shutil.copytree(PROTO / "include", tmp_path / "include")
    found = breaking(tmp_path)
    assert found.returncode != 0
    assert b'"3"' in found.stdout


def contract(file):
    """Return what a file declares, without the names in JSON: only some tools write them out."""
    return re.sub(r'\s+json_name: ".*"', "", str(file))


def test_generated_code_is_fresh():
    """The Python code contains the contract; `.ci/run` compares all generated files."""
    command = (BUF, "build", PROTO, "--as-file-descriptor-set", "--exclude-source-info", "-o", "-")
    built = {file.name: contract(file) for file in FileDescriptorSet.FromString(run(*command).stdout).file}
    for module in (policy_pb2, core_pb2):
        generated = FileDescriptorProto()
        module.DESCRIPTOR.CopyToProto(generated)
        assert contract(generated) == built[generated.name], "run `make proto`"


def test_the_folder_has_the_messages_in_the_details_of_errors():
    built = FileDescriptorSet.FromString(run(BUF, "build", PROTO, "-o", "-").stdout)
    declared = {f"{file.package}.{message.name}" for file in built.file for message in file.message_type}
    sent = re.findall(r"error_details_pb2\.(\w+)", (ROOT / "engine/podlaw/messages/requests/status.py").read_text())
    assert sent
    assert {f"google.rpc.{name}" for name in sent} <= declared


@pytest.mark.parametrize("module", [status_pb2, error_details_pb2])
def test_our_declarations_of_errors_are_those_of_the_standard(module):
    built = FileDescriptorSet.FromString(run(BUF, "build", PROTO, "--as-file-descriptor-set", "-o", "-").stdout)
    standard = FileDescriptorProto.FromString(module.DESCRIPTOR.serialized_pb)
    (ours,) = (file for file in built.file if file.name == standard.name)
    standard.options.ClearField("cc_enable_arenas")  # older versions spell out this default
    assert (ours.package, ours.syntax, ours.options) == (standard.package, standard.syntax, standard.options)
    assert list(map(contract, ours.message_type)) == list(map(contract, standard.message_type))


@pytest.mark.parametrize("folder", ["proto/podlaw/v1", "clients/go/v1"])
def test_the_service_config_allows_the_longest_deadline_of_a_server(folder):
    """A gRPC client takes the shorter of this timeout and the deadline of a call."""
    (method_config,) = json.loads((ROOT / folder / "service_config.json").read_text())["methodConfig"]
    assert float(method_config["timeout"].removesuffix("s")) >= Limits().max_seconds


@pytest.mark.long
def test_the_page_of_the_contract_is_fresh():
    found = run(sys.executable, ROOT / "scripts" / "api_docs.py")
    assert found.stdout.decode() == (ROOT / "docs" / "api.md").read_text()


def uncommented():
    built = FileDescriptorSet.FromString(run(BUF, "build", PROTO, "-o", "-").stdout)
    for file in built.file:
        if file.name in FILES:
            told = {tuple(place.path) for place in file.source_code_info.location if place.leading_comments.strip()}
            for number, message in enumerate(file.message_type):
                if (4, number) not in told:
                    yield message.name, ""
                yield from (
                    (message.name, field.name)
                    for place, field in enumerate(message.field)
                    if (4, number, 2, place) not in told
                )


def test_every_field_is_explained():
    assert list(uncommented()) == []


@pytest.mark.parametrize("name", FILES)
def test_one_package_one_folder(name):
    assert f"package {name.rpartition('/')[0].replace('/', '.')};" in (PROTO / name).read_text()
