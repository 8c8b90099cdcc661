"""The forms in which callers send a request, such as YAML text, typed messages or a batch."""

import json
import re
from collections.abc import Callable, Iterable, Iterator
from copy import deepcopy
from functools import partial
from typing import Final, NamedTuple

from google.rpc import code_pb2

from podlaw.cases.answering.whole_call import Call
from podlaw.conformance.typed_objects import encode_unknown_field, restore_typed_objects
from podlaw.engine import RequestError, UnsupportedRequest
from podlaw.evaluation.doubts.lost_reads import sent_objects
from podlaw.manifests.decoding.decoder import encode
from podlaw.messages.requests.objects import read
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import RefusedQuestion

_BATCHES: Final = "batches"
_REFUSALS: Final = (code_pb2.UNIMPLEMENTED, code_pb2.INVALID_ARGUMENT, code_pb2.PERMISSION_DENIED)
"""The last one comes from a gateway that lets only some methods through."""
_ALL_REJECTED: Final = pb.KubernetesObject(
    manifest=encode({"metadata": {"name": "other"}, "spec": {"limits": [{"type": "Pod", "min": {"cpu": "1M"}}]}})
)
"""A LimitRange that does not belong to the request. If a server applies it all the same, its answer changes."""
_INVALID_REQUEST: Final = pb.EvaluateRequest(pod=pb.KubernetesObject(manifest=b"{"))
_PLAIN_QUANTITY: Final = re.compile(rb'("(?:cpu|memory)":)"((?:0|[1-9]\d{0,8})(?:\.\d{1,3})?)"')

UNKNOWN_FIELD: Final = encode_unknown_field("kept")
"""In a typed container, it stands for the fields that only Kubernetes' own messages have."""


class TimedOutError(UnsupportedRequest):
    """A server has given up a call. That is neither an answer nor a sign that it lacks something."""


class WrongBatchError(Exception):
    """The results of a batch do not match its requests; the text says how."""


class Service(NamedTuple):
    """The two methods of a server."""

    evaluate: Call
    evaluate_batch: Callable[[pb.BatchEvaluateRequest], pb.BatchEvaluateResponse]


class Form(NamedTuple):
    """One way to send a request. ``name`` completes "a call ...", and ``send`` may change the request."""

    name: str
    send: Callable[[pb.EvaluateRequest, Service], pb.EvaluateResponse]
    fits: Callable[[pb.EvaluateRequest], bool] = lambda _: True
    may_change_answer: bool = False
    """Whether the form loses details of some requests, such as the difference between an empty map and none."""
    optional_feature: str = ""
    """What a server lacks if it rejects this form and may still conform; "" if callers depend on the form."""

    def only_casts_doubt(self, *, is_about_node: bool) -> bool:
        """Whether a different answer in this form makes a case incomplete, instead of failing it.

        The typed messages of early releases lack fields that the rules about nodes read, such as a volume's type.
        """
        return self.may_change_answer and is_about_node


def is_refusal(error: Exception) -> bool:
    """Whether an error says openly that a server does not take such a request."""
    if isinstance(error, RefusedQuestion):
        return error.status.code in _REFUSALS
    return isinstance(error, RequestError | UnsupportedRequest) and not isinstance(error, TimedOutError)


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


def _as_text(request: pb.EvaluateRequest, service: Service) -> pb.EvaluateResponse:
    for sent in _list_objects(request):
        sent.text = sent.manifest.decode()
    if request.operation == pb.OPERATION_CREATE:  # callers leave out the default
        request.ClearField("operation")
    return service.evaluate(request)


def _as_yaml(request: pb.EvaluateRequest, service: Service) -> pb.EvaluateResponse:
    """Write each top-level field on a line. The values stay JSON, which a YAML parser also reads."""
    for sent in _list_objects(request):
        fields = read(sent, "", "", []).items()
        sent.text = "".join(f"{json.dumps(key)}: {encode(value).decode()}\n" for key, value in fields) or "{}"
    return service.evaluate(request)


def _as_typed(request: pb.EvaluateRequest, service: Service) -> pb.EvaluateResponse:
    restore_typed_objects(request, [name for name, sent in sent_objects(request).items() if sent and sent[0].manifest])
    if request.pod.pod.spec.containers and not request.HasField("old_object"):  # an update may not add a field
        request.pod.pod.spec.containers[0].MergeFromString(UNKNOWN_FIELD)
    return service.evaluate(request)


def _has_plain_quantity(request: pb.EvaluateRequest) -> bool:
    return any(_PLAIN_QUANTITY.search(sent.manifest) for sent in _list_objects(request))


def _with_numbers(request: pb.EvaluateRequest, service: Service) -> pb.EvaluateResponse:
    """Write a quantity such as ``"2"`` as people do, without the quotes."""
    for sent in _list_objects(request):
        sent.manifest = _PLAIN_QUANTITY.sub(rb"\1\2", sent.manifest)
    return service.evaluate(request)


def _as_configz(request: pb.EvaluateRequest, service: Service) -> pb.EvaluateResponse:
    request.node.kubelet_config = f'{{"kubeletconfig": {request.node.kubelet_config}}}'
    return service.evaluate(request)


def _has_lists(request: pb.EvaluateRequest) -> bool:
    return bool(request.limit_ranges or request.resource_quotas or request.node.pods)


def _in_lists(request: pb.EvaluateRequest, service: Service) -> pb.EvaluateResponse:
    """Send the objects of each kind as one List, as ``kubectl get`` prints them."""
    lists = {"LimitRange": request.limit_ranges, "ResourceQuota": request.resource_quotas, "Pod": request.node.pods}
    for kind, objects in lists.items():
        if items := [{"apiVersion": "v1", "kind": kind, **read(sent, "", "", [])} for sent in objects]:
            del objects[:]
            objects.add(manifest=encode({"apiVersion": "v1", "kind": "List", "items": items}))
    return service.evaluate(request)


def _has_one_version(request: pb.EvaluateRequest) -> bool:
    """With ``control_plane``, the kubelet's version would come from the Node."""
    return bool(request.kubernetes) and not request.node.HasField("node")


def _with_full_version(request: pb.EvaluateRequest, service: Service, *, field: str) -> pb.EvaluateResponse:
    minor, request.kubernetes = request.kubernetes, ""
    setattr(request, field, f"v{minor}.1")
    response = service.evaluate(request)
    answered = response.verdict.kubernetes or response.kubernetes
    if answered not in ("", minor):  # a server may ignore `control_plane`
        raise UnsupportedRequest(f"the answer is for Kubernetes {answered} instead of {minor}")
    return response


def _beside_invalid_request(request: pb.EvaluateRequest, service: Service) -> pb.EvaluateResponse:
    shared_ranges = [_ALL_REJECTED] if request.limit_ranges else []
    try:
        return _last_response(
            pb.BatchEvaluateRequest(requests=[_INVALID_REQUEST, request], limit_ranges=shared_ranges), service
        )
    except (RefusedQuestion, UnsupportedRequest) as error:
        if not is_refusal(error):
            raise
    _last_response(pb.BatchEvaluateRequest(requests=[request]), service)  # a server without batches rejects this, too
    raise WrongBatchError("one invalid request makes the whole batch fail")


def _can_share_ranges(request: pb.EvaluateRequest) -> bool:
    """A batch gives its LimitRanges only to a request with an object."""
    return bool(request.limit_ranges) and (request.HasField("pod") or request.HasField("persistent_volume_claim"))


def _with_shared_ranges(request: pb.EvaluateRequest, service: Service) -> pb.EvaluateResponse:
    batch = pb.BatchEvaluateRequest(requests=[request, request], limit_ranges=request.limit_ranges)
    for one in batch.requests:
        one.ClearField("limit_ranges")
    batch.requests[0].limit_ranges.append(_ALL_REJECTED)
    return _last_response(batch, service)


def _last_response(batch: pb.BatchEvaluateRequest, service: Service) -> pb.EvaluateResponse:
    results = service.evaluate_batch(batch).results
    if len(results) != len(batch.requests):
        raise WrongBatchError(f"the number of results is {len(results)}, but that of requests {len(batch.requests)}")
    if results[-1].error.code == code_pb2.DEADLINE_EXCEEDED:
        raise TimedOutError(results[-1].error.message)
    if results[-1].error.code == code_pb2.UNIMPLEMENTED:
        raise UnsupportedRequest(results[-1].error.message)
    if not results[-1].HasField("response"):
        raise WrongBatchError(f"a valid request gets an error: {results[-1].error.message}")
    return results[-1].response


PLAIN: Final = Form("", lambda request, service: service.evaluate(request))
"""The form of a case's first call, which has each object as a JSON manifest."""

FORMS: Final = (
    Form("as text", _as_text),
    Form("in a batch that has unrelated LimitRanges", _beside_invalid_request, optional_feature=_BATCHES),
    Form("as typed messages", _as_typed, may_change_answer=True, optional_feature="typed messages"),
    Form("using control_plane", partial(_with_full_version, field="control_plane"), _has_one_version),
    Form("as YAML", _as_yaml, may_change_answer=True),
    Form("in a batch that has its LimitRanges", _with_shared_ranges, _can_share_ranges, optional_feature=_BATCHES),
    Form("in Lists", _in_lists, _has_lists, may_change_answer=True),
    Form("using numbers as quantities", _with_numbers, _has_plain_quantity, may_change_answer=True),
    Form("using /configz", _as_configz, lambda request: bool(request.node.kubelet_config), may_change_answer=True),
    Form("using a patch version", partial(_with_full_version, field="kubernetes"), _has_one_version),
)
