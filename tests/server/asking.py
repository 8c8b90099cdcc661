"""Requests in each of their forms, and the fields of their errors."""

import json
from pathlib import Path

import grpc
from google.rpc import error_details_pb2

from podlaw.evaluation.doubts.injected_sidecars import find_injector_signs
from podlaw.evaluation.state import Call
from podlaw.evaluation.steps import admit
from podlaw.messages.requests import typed
from podlaw.v1 import policy_pb2 as pb
from tests.server.conftest import detail

EXAMPLES = Path(__file__).parents[2] / "examples"
POD = b"{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: app, image: a}]}}"


def fields(error: grpc.RpcError) -> dict[str, str]:
    found = detail(error, error_details_pb2.BadRequest())
    return {violation.field: violation.description for violation in found.field_violations}


FORMS = {"pod": "pod", "persistentVolumeClaim": "persistent_volume_claim"}


def typed_object(form, value):
    sent = pb.KubernetesObject()
    typed.write(getattr(sent, form), value)
    getattr(sent, form).SetInParent()
    return sent


def manifest_object(_, value):
    return pb.KubernetesObject(manifest=json.dumps(value, default=str).encode())


def asked(case, make):
    """Return the request about a case, its objects made by a function of their typed form and their value."""
    given = case["input"]
    (name,) = [name for name in FORMS if name in given] or [None]
    objects = {FORMS[name]: make(FORMS[name], given[name])} if name else {}
    if (old := f"old{name[0].upper()}{name[1:]}" if name else "") in given:
        objects["old_object"] = make(FORMS[name], given[old])
    operation = pb.OPERATION_UPDATE if given.get("operation") == "UPDATE" else pb.OPERATION_CREATE
    objects |= {"operation": operation, "subresource": given.get("subresource", "")}
    ranges = [make("limit_range", value) for value in given.get("limitRanges", ())]
    quotas = [manifest_object("", value) for value in given.get("resourceQuotas", ())]
    return pb.EvaluateRequest(kubernetes=case["kubernetes"], limit_ranges=ranges, resource_quotas=quotas, **objects)


def digest_in_process(policy, request):
    """Return the digest of the rules' verdict, which is "not checked" if a cluster could still reject the object."""
    signs, response = find_injector_signs(request, policy), pb.EvaluateResponse()
    admit(Call(pb.EvaluateRequest(), policy, None, (), None, None, request=request, injector_signs=signs), response)
    return response.verdict.digest
