"""Reduces a request to its cache key, and completes the cached response for it.

Requests are equal if the rules cannot tell them apart. Two replicas of a workload differ in their names, and in the
name of the *token volume* that Kubernetes adds to each Pod. Both names are replaced by stand-ins:

    web-1 with kube-api-access-7xk2p  ->  qzxjq with JQXZ-JQXZ-JQXZ-JQXZ-Q
    web-2 with kube-api-access-m94tz  ->  qzxjq with JQXZ-JQXZ-JQXZ-JQXZ-Q

The rules evaluate the Pod on the right once, and each replica gets that response with its own names put back.
A mistake here gives a Pod the answer for another, so in case of doubt a name stays in the key.
``engine/cache_key/`` decides which fields matter to the rules.
"""

from collections.abc import Mapping
from typing import Any, Final, NamedTuple

from podlaw.engine import Policy, Request
from podlaw.engine.runtime.json_compare import encode_key
from podlaw.engine.runtime.relevant import Relevant, apply_changes
from podlaw.evaluation.caching.lone_pod import reduce_lone_pod
from podlaw.manifests.decoding.plain_json import decode, encode
from podlaw.manifests.json_path import Steps, at, changed
from podlaw.manifests.units.subjects import TOKEN
from podlaw.messages.requests.facets import ON_NODE, wanted
from podlaw.messages.requests.objects import encode_like
from podlaw.messages.requests.request import INPUT_FIELDS, OBJECTS
from podlaw.v1 import policy_pb2 as pb

_VOLUME_STAND_IN: Final = "JQXZ-JQXZ-JQXZ-JQXZ-Q"
"""Replaces the name of the token volume in keys and cached responses, and has the same length."""

_PREFIX_LENGTH: Final = 4
"""A text that contains this much of the start of a stand-in could be mistaken for it."""

_SPEC: Final = ("pod", "spec")
_MOUNTS: Final = (*_SPEC, "containers", "volumeMounts", "name")


class ReducedRequest(NamedTuple):
    """What the response to a request depends on."""

    relevant: Relevant
    token_volume: bytes
    """The name of the token volume if it gets a stand-in; else empty."""
    key: bytes

    def build_inputs(self) -> Mapping[str, Any]:
        """Return the inputs to evaluate, with both stand-ins."""
        inputs = self.relevant.inputs
        if self.token_volume:
            for path in _find_volume_paths(inputs, self.token_volume.decode()):
                inputs = changed(inputs, path, _VOLUME_STAND_IN)
        return inputs

    def restore(self, serialized: bytes, request: Request) -> pb.EvaluateResponse:
        """Turn the response to those inputs into that to the original request."""
        relevant, token_volume = self.relevant, self.token_volume

        # Names are as long as their stand-ins, so they can be put back without breaking protobuf's length prefixes.
        stand_in = relevant.stand_in.encode()
        name = relevant.name.encode()
        if token_volume:
            # With two calls of replace(), the second could change a name that the first has put back.
            pieces = serialized.split(_VOLUME_STAND_IN.encode())
            serialized = token_volume.join([piece.replace(stand_in, name) for piece in pieces])
        else:
            serialized = serialized.replace(stand_in, name)
        response = pb.EvaluateResponse.FromString(serialized)

        # The rules saw a reduced Pod, but the caller expects the whole one with their changes.
        if relevant.inputs is not request.inputs and response.verdict.HasField("pod"):
            pod = response.verdict.pod
            reduced_pod = decode(pod.manifest or pod.text.encode())
            whole_pod = apply_changes(request.inputs["pod"], relevant.inputs["pod"], reduced_pod)
            pod.CopyFrom(encode_like(pod, whole_pod))
        return response


def reduce_request(message: pb.EvaluateRequest, request: Request, policy: Policy) -> ReducedRequest:
    """Leave out all that cannot change the response; ``request`` is the engine's request for the message."""
    settings = _collect_settings(message, policy)
    if request.without_house_values:  # a UID has the same effect as the field
        settings["without_house_values"] = True
    facets = settings.get("facets", ())

    # Objects in the response must be whole. We can restore only the Pod of the main verdict, and no typed one.
    wants_object = wanted(facets)("object")
    can_restore_pod = settings.get("pod") in ("manifest", "text") and "advice_verdicts" not in settings
    if wants_object and not can_restore_pod:
        return _keep_whole_request(message, request, settings)

    relevant = reduce_lone_pod(policy, request) if ON_NODE in facets else policy.relevant(request)
    if "advice" in settings:
        relevant = _add_advice_inputs(relevant, request)
    key = encode_key((settings, relevant.key))
    token_volume = _find_replaceable_volume(relevant, key)
    if token_volume:
        key = key.replace(token_volume, _VOLUME_STAND_IN.encode())

    # If another text of the request looks like the stand-in, the Pod's name would be put there too.
    stand_in = relevant.stand_in.encode()
    prefix = stand_in[:_PREFIX_LENGTH]
    is_ambiguous = stand_in and key.count(prefix) != stand_in.count(prefix)
    # A name that JSON escapes cannot be pasted into the returned Pod.
    needs_escapes = wants_object and len(encode(relevant.name)) != len(encode(relevant.stand_in))
    if is_ambiguous or needs_escapes:
        return _keep_whole_request(message, request, settings)
    return ReducedRequest(relevant, token_volume, key)


def _keep_whole_request(message: pb.EvaluateRequest, request: Request, settings: Mapping[str, Any]) -> ReducedRequest:
    """Return the result of :func:`reduce_request` for a request that shares its response only with identical ones."""
    # The response may return the LimitRanges, each in the form in which it was sent.
    forms = [limit_range.WhichOneof("form") for limit_range in message.limit_ranges[:]]
    key = encode_key((settings, forms, request.inputs))
    return ReducedRequest(Relevant(request.inputs, request.inputs), token_volume=b"", key=key)


def _add_advice_inputs(relevant: Relevant, request: Request) -> Relevant:
    """Put back the whole of some inputs, because the search for a fix reads more of them than admission does."""
    from podlaw.analysis.fixes.preferences import SURROUNDINGS

    whole = {name: request.inputs[name] for name in SURROUNDINGS if name in request.inputs}
    return relevant._replace(inputs={**relevant.inputs, **whole}, key={**relevant.key, **whole})


def _find_replaceable_volume(relevant: Relevant, key: bytes) -> bytes:
    """Return the name of the token volume if a stand-in for it cannot change the answer; else ``b""``."""
    match = TOKEN.search(key)
    if match is None:
        return b""
    if _VOLUME_STAND_IN[:_PREFIX_LENGTH].encode() in key:
        return b""  # another text looks like the stand-in

    name = match[0]
    paths = _find_volume_paths(relevant.inputs, name.decode())
    if key.count(name) != len(paths):
        return b""  # the name also occurs elsewhere, and rules could compare the two

    # The compiler knows fields without list indices, which are steps 3 and 5 of a path:
    # pod.spec.containers[0].volumeMounts[1].name becomes pod.spec.containers.volumeMounts.name.
    fields = dict.fromkeys([path[:3] + path[4::2] for path in paths])
    # Rules compare volumes with mounts, which is harmless if both are renamed. So mounts count even if there are none.
    return name if relevant.can_rename(*fields, _MOUNTS) else b""


def _find_volume_paths(inputs: Mapping[str, Any], name: str) -> list[Steps]:
    """Return the paths at which a Pod names a volume: in its volumes, and in the mounts of all kinds of containers.

    The Pod has not been validated yet, so any field can have the wrong type.
    """
    spec = at(inputs, _SPEC)
    if type(spec) is not dict:
        return []

    paths: list[Steps] = []
    for field, items in spec.items():
        if type(items) is not list:
            continue
        for index, item in enumerate(items):
            if type(item) is not dict:
                continue
            if field == "volumes" and item.get("name") == name:
                paths.append((*_SPEC, field, index, "name"))

            mounts = item.get("volumeMounts")
            if type(mounts) is not list:
                continue
            for mount_index, mount in enumerate(mounts):
                if type(mount) is dict and mount.get("name") == name:
                    paths.append((*_SPEC, field, index, "volumeMounts", mount_index, "name"))
    return paths


def _collect_settings(message: pb.EvaluateRequest, policy: Policy) -> dict[str, Any]:
    """Return what a response depends on besides the inputs: the rules, the options, and the form of the object."""
    settings: dict[str, Any] = {"rules digest": policy.digest}
    for field, value in message.ListFields():
        name = field.name
        if name not in INPUT_FIELDS:
            settings[name] = value[:] if field.is_repeated else value
        elif name in OBJECTS:
            settings[name] = value.WhichOneof("form")
    return settings
