"""What a real API server sends to a webhook is enough for a definite answer, as JSON and as Kubernetes' bytes.

The caller adds the LimitRanges and quotas of the namespace, or the Node of a binding, but no class and no Namespace.
"""

import json
import lzma
from base64 import b64decode
from pathlib import Path

import pytest

from podlaw import cli
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.callers.capture import CAPTURED
from tests.callers.kinds import KINDS, UNDER_DEFAULT_CLASS
from tests.conftest import known

CLUSTER = json.loads(lzma.decompress(CAPTURED.read_bytes()))
LIBRARY = Path(cli.__file__).with_name("starter")


def as_json(_form, captured):
    return pb.KubernetesObject(text=json.dumps(captured["json"]))


def as_bytes(form, captured):
    sent = pb.KubernetesObject()
    getattr(sent, form).ParseFromString(b64decode(captured["bytes"]))
    return sent


def request_for(kind, webhook, send):
    user = kind["reviews"][webhook]["userInfo"]
    request = pb.EvaluateRequest(
        pod=send("pod", kind["pods"][webhook]),
        user={"username": user["username"], "groups": user["groups"]},
        kubernetes=CLUSTER["kubernetes"],
        facets=["onNode", "values"],
    )
    if webhook == "binding":
        request.operation = pb.OPERATION_BIND
        request.node.node.CopyFrom(send("node", CLUSTER["node"]))
    else:
        request.limit_ranges.extend(send("limit_range", value) for value in kind["limitRanges"])
        request.resource_quotas.extend(pb.KubernetesObject(text=json.dumps(value)) for value in kind["resourceQuotas"])
    return request


def responses(kind, policy):
    """Return the response for each webhook that was called, which must be the same for both forms."""
    found = {}
    for webhook in kind["reviews"]:
        found[webhook] = evaluate(request_for(kind, webhook, as_json), policy)
        assert str(evaluate(request_for(kind, webhook, as_bytes), policy)) == str(found[webhook]), webhook
    return found


@pytest.mark.parametrize("name", KINDS | UNDER_DEFAULT_CLASS)
def test_the_shipped_rules_say_what_the_api_server_did(policy, name):
    kind = CLUSTER["kinds"][name]
    found = responses(kind, policy)
    for webhook, response in found.items():
        if kind["rejection"]:
            assert response.outcome == pb.ADMISSION_REJECTED, (webhook, response.reason)
            assert response.verdict.findings[0].message in kind["rejection"]
        else:
            assert response.outcome == pb.ADMISSION_ADMITTED, (webhook, response.reason)
    if not kind["rejection"]:
        assert list(found) == ["mutating", "validating", "binding"]
        assert found["binding"].verdict.on_node.fit.fits == pb.DECISION_YES


@pytest.mark.long
@pytest.mark.parametrize("name", KINDS | UNDER_DEFAULT_CLASS)
def test_the_rules_of_the_library_decide_too(name):
    outcomes = {key: response.outcome for key, response in responses(CLUSTER["kinds"][name], known(LIBRARY)).items()}
    assert outcomes.pop("binding", pb.ADMISSION_ADMITTED) == pb.ADMISSION_ADMITTED
    if name == "above-the-default-limit":  # admitted only if a webhook applies a default of the library
        assert outcomes == {"mutating": pb.ADMISSION_NOT_CHECKED}
    else:
        assert set(outcomes.values()) in ({pb.ADMISSION_ADMITTED}, {pb.ADMISSION_REJECTED})
