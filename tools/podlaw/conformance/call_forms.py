"""The forms in which callers send a request, such as YAML text or typed messages."""

import json
import re
from collections.abc import Callable, Iterable, Iterator
from copy import deepcopy
from functools import partial
from typing import Final, NamedTuple
from uuid import NAMESPACE_OID, uuid5

from google.rpc import code_pb2

from podlaw.cases.answering.whole_call import Call
from podlaw.conformance.typed_objects import encode_unknown_field, restore_typed_objects
from podlaw.engine import RequestError, UnsupportedRequest
from podlaw.evaluation.doubts.lost_reads import sent_objects
from podlaw.manifests.decoding.decoder import encode
from podlaw.messages.requests.objects import read
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import RefusedQuestion

_REFUSALS: Final = (code_pb2.UNIMPLEMENTED, code_pb2.INVALID_ARGUMENT, code_pb2.PERMISSION_DENIED)
"""The last one comes from a gateway that lets only some methods through."""
_PLAIN_QUANTITY: Final = re.compile(rb'("(?:cpu|memory)":)"((?:0|[1-9]\d{0,8})(?:\.\d{1,3})?)"')

UNKNOWN_FIELD: Final = encode_unknown_field("kept")
"""In a typed container, it stands for the fields that only Kubernetes' own messages have."""


class Service(NamedTuple):
    """The two methods of a server."""

    evaluate: Call
    evaluate_batch: Callable[[pb.BatchEvaluateRequest], pb.BatchEvaluateResponse]


class Form(NamedTuple):
    """One way to send a request. ``name`` completes "a call ...", and ``send`` may change the request."""

    name: str
    send: Callable[[pb.EvaluateRequest, Call], pb.EvaluateResponse]
    fits: Callable[[pb.EvaluateRequest], bool] = lambda _: True
    may_change_answer: bool = False
    """Whether the form loses details of some requests, such as the difference between an empty map and none."""
    optional_feature: str = ""
    """What a server lacks if it rejects this form and may still conform; "" if callers depend on the form."""


def is_refusal(error: Exception) -> bool:
    """Whether an error says openly that a server does not take such a request."""
    if isinstance(error, RefusedQuestion):
        return error.status.code in _REFUSALS
    return isinstance(error, RequestError | UnsupportedRequest)


def name_status(error: Exception) -> str:
    """Return the gRPC status of a failed call, such as "INTERNAL"."""
    names = {number: name for name, number in code_pb2.Code.items()}
    return names.get(error.status.code, "an error") if isinstance(error, RefusedQuestion) else "an error"


def with_facets(request: pb.EvaluateRequest, facets: Iterable[str]) -> pb.EvaluateRequest:
    """Return a copy of a request that asks for other facets."""
    changed = deepcopy(request)
    changed.facets[:] = facets
    return changed


def _list_objects(request: pb.EvaluateRequest) -> Iterator[pb.KubernetesObject]:
    for holder in (request, request.node):
        for field, value in holder.ListFields():
            if field.message_type is pb.KubernetesObject.DESCRIPTOR:
                yield from value if field.is_repeated else [value]


def _as_text(request: pb.EvaluateRequest, call: Call) -> pb.EvaluateResponse:
    for sent in _list_objects(request):
        sent.text = sent.manifest.decode()
    if request.operation == pb.OPERATION_CREATE:  # callers leave out the default
        request.ClearField("operation")
    return call(request)


def _as_yaml(request: pb.EvaluateRequest, call: Call) -> pb.EvaluateResponse:
    """Write each top-level field on a line. The values stay JSON, which a YAML parser also reads."""
    for sent in _list_objects(request):
        fields = read(sent, "", "", []).items()
        sent.text = "".join(f"{json.dumps(key)}: {encode(value).decode()}\n" for key, value in fields) or "{}"
    return call(request)


def _as_typed(request: pb.EvaluateRequest, call: Call) -> pb.EvaluateResponse:
    restore_typed_objects(request, [name for name, sent in sent_objects(request).items() if sent and sent[0].manifest])
    if request.pod.pod.spec.containers and not request.HasField("old_object"):  # an update may not add a field
        request.pod.pod.spec.containers[0].MergeFromString(UNKNOWN_FIELD)
    return call(request)


def _has_plain_quantity(request: pb.EvaluateRequest) -> bool:
    return any(_PLAIN_QUANTITY.search(sent.manifest) for sent in _list_objects(request))


def _with_numbers(request: pb.EvaluateRequest, call: Call) -> pb.EvaluateResponse:
    """Write a quantity such as ``"2"`` as people do, without the quotes."""
    for sent in _list_objects(request):
        sent.manifest = _PLAIN_QUANTITY.sub(rb"\1\2", sent.manifest)
    return call(request)


def _as_configz(request: pb.EvaluateRequest, call: Call) -> pb.EvaluateResponse:
    request.node.kubelet_config = f'{{"kubeletconfig": {request.node.kubelet_config}}}'
    return call(request)


def _has_lists(request: pb.EvaluateRequest) -> bool:
    return bool(request.limit_ranges or request.resource_quotas or request.node.pods)


def _in_lists(request: pb.EvaluateRequest, call: Call) -> pb.EvaluateResponse:
    """Send the objects of each kind in one list: several as kubectl prints them, and one as the API server does."""
    lists = {"LimitRange": request.limit_ranges, "ResourceQuota": request.resource_quotas, "Pod": request.node.pods}
    for kind, objects in lists.items():
        if items := [{"apiVersion": "v1", "kind": kind, **read(sent, "", "", [])} for sent in objects]:
            list_kind = "List" if len(items) > 1 else f"{kind}List"
            del objects[:]
            objects.add(manifest=encode({"apiVersion": "v1", "kind": list_kind, "items": items}))
    return call(request)


def _has_one_version(request: pb.EvaluateRequest) -> bool:
    """With ``control_plane``, the kubelet's version would come from the Node."""
    return bool(request.kubernetes) and not request.node.HasField("node")


def _with_full_version(request: pb.EvaluateRequest, call: Call, *, field: str) -> pb.EvaluateResponse:
    minor, request.kubernetes = request.kubernetes, ""
    setattr(request, field, f"v{minor}.1")
    response = call(request)
    answered = response.verdict.kubernetes or response.kubernetes
    if answered not in ("", minor):  # a server may ignore `control_plane`
        raise UnsupportedRequest(f"the answer is for Kubernetes {answered} instead of {minor}")
    return response


def _after_edit(request: pb.EvaluateRequest, call: Call) -> pb.EvaluateResponse:
    """Send each LimitRange without its items first, and then as it is after an edit, which keeps the ``uid``."""
    earlier = deepcopy(request)
    for before, after in zip(earlier.limit_ranges, request.limit_ranges, strict=True):
        edited = read(after, "", "", [])
        metadata = {**edited.get("metadata", {}), "uid": str(uuid5(NAMESPACE_OID, after.manifest.decode()))}
        before.manifest = encode({**edited, "metadata": {**metadata, "resourceVersion": "1"}, "spec": {"limits": []}})
        after.manifest = encode({**edited, "metadata": {**metadata, "resourceVersion": "2"}})
    call(earlier)
    return call(request)


PLAIN: Final = Form("", lambda request, call: call(request))
"""The form of a case's first call, which has each object as a JSON manifest."""

FORMS: Final = (
    Form("as text", _as_text),
    Form("as typed messages", _as_typed, may_change_answer=True, optional_feature="typed messages"),
    Form("using control_plane", partial(_with_full_version, field="control_plane"), _has_one_version),
    Form("as YAML", _as_yaml, may_change_answer=True),
    Form("after an edit of its LimitRanges", _after_edit, lambda sent: bool(sent.limit_ranges), may_change_answer=True),
    Form("in Lists", _in_lists, _has_lists, may_change_answer=True),
    Form("using numbers as quantities", _with_numbers, _has_plain_quantity, may_change_answer=True),
    Form("using /configz", _as_configz, lambda request: bool(request.node.kubelet_config), may_change_answer=True),
    Form("using a patch version", partial(_with_full_version, field="kubernetes"), _has_one_version),
)
