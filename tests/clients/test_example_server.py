"""The example server conforms. It was written from the manual, so suspect the suite first if a test here fails."""

import json
import re
import shutil
import subprocess
from concurrent.futures import ThreadPoolExecutor

import grpc
import pytest

from podlaw.v1 import policy_pb2 as pb
from podlaw.v1.policy_pb2_grpc import PolicyServiceStub
from tests.builders import container, limit_range, pod
from tests.places import ROOT

SECONDS = 300

pytestmark = pytest.mark.clients


@pytest.fixture(scope="module")
def address(tmp_path_factory):
    """The address of the server. It runs from a copy, so that its packages stay out of `examples`."""
    checkout = tmp_path_factory.mktemp("checkout")
    ignore = shutil.ignore_patterns("node_modules")
    shutil.copytree(ROOT / "examples" / "server", checkout / "examples" / "server", ignore=ignore)
    (checkout / "proto").symlink_to(ROOT / "proto")
    install = ["npm", "ci", "--prefix", "examples/server", "--no-audit", "--no-fund"]
    subprocess.run(install, cwd=checkout, timeout=SECONDS, check=True)

    command = ["node", "examples/server/server.js", "127.0.0.1:0"]
    with ThreadPoolExecutor(1) as pool, subprocess.Popen(command, cwd=checkout, stdout=subprocess.PIPE) as process:
        try:
            first_line = pool.submit(process.stdout.readline).result(SECONDS).decode()
            assert first_line.startswith("serving on 127.0.0.1:")
            yield first_line.split()[-1]
        finally:
            process.kill()


def evaluate(address, **fields):
    with grpc.insecure_channel(address) as channel:
        return PolicyServiceStub(channel).Evaluate(pb.EvaluateRequest(**fields), timeout=SECONDS)


def text(value):
    return {"text": json.dumps(value)}


@pytest.mark.parametrize("profile", ["limit-range", "qos"])
def test_it_conforms_in_every_version(podlaw, policy, address, profile):
    ran = podlaw("cases", "replay", "shipped", "--profile", profile, "--server", address)
    versions = ", ".join(sorted(policy.minors))
    assert f"\nlacks: typed messages\nresult: conforms to {profile} for Kubernetes {versions}\n" in ran.out
    assert re.fullmatch(r"\d+ passed, 0 failed", ran.out.splitlines()[-1])
    assert ran.status == 0


def test_it_answers_a_request_without_a_version_and_with_a_limit_range_list(address):
    """No profile sends such a request."""
    ranges = {"kind": "LimitRangeList", "items": [limit_range(max={"cpu": "1"})]}
    response = evaluate(address, pod=text(pod(container(limits={"cpu": "2"}))), limit_ranges=[text(ranges)])
    messages = [finding.message for finding in response.verdict.findings]
    assert messages == ["maximum cpu usage per Container is 1, but limit is 2"]


@pytest.mark.parametrize(
    "fields",
    [
        pytest.param({"resource_quotas": [text({})]}, id="quota"),
        pytest.param({"operation": pb.OPERATION_UPDATE}, id="update"),
        pytest.param({"facets": ["onNode"]}, id="facet"),
        pytest.param({"kubernetes": "1.99"}, id="version"),
        pytest.param({"pod": text(pod(container(limits={"cpu": "0.0001"})))}, id="tiny quantity"),
    ],
)
def test_it_does_not_guess_beyond_its_profiles(address, fields):
    with pytest.raises(grpc.RpcError) as raised:
        evaluate(address, **{"pod": text(pod())} | fields)
    assert raised.value.code() == grpc.StatusCode.UNIMPLEMENTED
