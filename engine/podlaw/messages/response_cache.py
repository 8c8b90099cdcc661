"""Caches responses, so that equal requests are evaluated once.

Requests are equal if the rules cannot tell them apart: those about the replicas of a workload are, for example.
"""

import hashlib
import threading
from collections import OrderedDict
from collections.abc import Callable, Hashable, Iterable, Mapping
from dataclasses import replace
from operator import itemgetter
from typing import Any, Final

from podlaw.engine import Policy, Request
from podlaw.engine.cache_key.lone_pod import reduce_lone_pod
from podlaw.engine.cache_key.relevance import Relevant, encode_key
from podlaw.engine.runtime.kept import CachedObject
from podlaw.manifests.json_path import Steps, at, changed
from podlaw.manifests.plain_json import decode, encode
from podlaw.manifests.subjects import TOKEN
from podlaw.messages.facets import ON_NODE, wanted
from podlaw.messages.objects import encode_like
from podlaw.messages.request import INPUT_FIELDS, OBJECTS
from podlaw.v1 import policy_pb2 as pb

_OVERHEAD: Final = 256
"""How many bytes a response takes besides its own, at most."""

_ANY_VOLUME: Final = "JQXZ-JQXZ-JQXZ-JQXZ-Q"
"""Stands for the name of the volume with the token in keys and responses; it is as long."""

_NO_ENTRY: Final = None, 0
_SIZE: Final = itemgetter(1)

_SPEC: Final = ("pod", "spec")
_MOUNTS: Final = (*_SPEC, "containers", "volumeMounts", "name")

_MAX_CREDIT: Final = 500
_SAMPLE: Final = 50
"""Each hit earns this many lookups; without hits, one in this many requests is looked up."""


class ResponseCache:
    """The responses and the objects of nodes that were used last, up to a number of bytes; threads may share it."""

    def __init__(self, max_bytes: int) -> None:
        self.counts = 0, 0
        """How many responses came from the cache, and how many were evaluated."""
        self.size = 0
        self.size_of_nodes = 0
        """The part of the size that the objects of nodes take."""
        self._max_bytes = max_bytes
        self._entries: OrderedDict[Hashable, tuple[Any, int]] = OrderedDict()
        self._lock = threading.Lock()

    def take_objects(self, keys: Iterable[bytes]) -> list[CachedObject | None]:
        """Remove objects of a node, and return them; None for those that are not there."""
        with self._lock:
            entries = [self._entries.pop((key,), _NO_ENTRY) for key in keys]
            self._count(-sum(map(_SIZE, entries)), is_of_node=True)
        return [value for value, _ in entries]

    def keep_objects(self, objects: Iterable[tuple[bytes, CachedObject, int]]) -> None:
        """Add objects of a node, each with its key and about how many bytes it takes."""
        with self._lock:
            self._add({(key,): (value, size) for key, value, size in objects}, is_of_node=True)

    def response(
        self,
        message: pb.EvaluateRequest,
        request: Request,
        policy: Policy,
        evaluate: Callable[[Request], pb.EvaluateResponse],
    ) -> pb.EvaluateResponse:
        """Return the response to a message, without the names of objects; ``request`` is the engine's request for it.

        ``evaluate`` is called if the response is not known, with a request that contains only what the key covers.
        """
        relevant, token, covered = _relevant(message, request, policy)
        key = hashlib.sha256(covered).digest()
        serialized = self._find(key)
        if serialized is None:
            inputs = relevant.inputs
            for place in _places_of_volume(inputs, token.decode()) if token else ():
                inputs = changed(inputs, place, _ANY_VOLUME)
            serialized = evaluate(replace(request, inputs=inputs)).SerializeToString()
            self._keep(key, serialized)
        # Names are as long as their stand-ins, so all lengths in the response stay right.
        stand_in, name = relevant.stand_in.encode(), relevant.name.encode()
        if token:
            serialized = token.join([piece.replace(stand_in, name) for piece in serialized.split(_ANY_VOLUME.encode())])
        else:
            serialized = serialized.replace(stand_in, name)
        response = pb.EvaluateResponse.FromString(serialized)
        if relevant.inputs is not request.inputs and response.verdict.HasField("pod"):
            pod = response.verdict.pod
            after = decode(pod.manifest or pod.text.encode())
            pod.CopyFrom(encode_like(pod, relevant.restored("pod", request.inputs["pod"], after)))
        return response

    def _find(self, key: bytes) -> bytes | None:
        with self._lock:
            if key not in self._entries:
                return None
            self._entries.move_to_end(key)
            self.counts = self.counts[0] + 1, self.counts[1]
            data: bytes = self._entries[key][0]
            return data

    def _keep(self, key: bytes, data: bytes) -> None:
        with self._lock:
            self.counts = self.counts[0], self.counts[1] + 1
            self._add({key: (data, len(data) + _OVERHEAD)}, is_of_node=False)

    def _add(self, entries: Mapping[Hashable, tuple[Any, int]], *, is_of_node: bool) -> None:
        cached, added = self._entries, 0
        for key, entry in entries.items():
            if entry[1] <= self._max_bytes and cached.setdefault(key, entry) is entry:
                added += entry[1]
        self._count(added, is_of_node=is_of_node)
        while self.size > self._max_bytes:
            value, size = cached.popitem(last=False)[1]
            self._count(-size, is_of_node=type(value) is CachedObject)

    def _count(self, size: int, *, is_of_node: bool) -> None:
        self.size += size
        self.size_of_nodes += size if is_of_node else 0


class AdaptiveResponseCache(ResponseCache):
    """A single-threaded cache. If nearly all requests differ, it looks up only a sample, as misses add overhead."""

    _credit = _MAX_CREDIT
    """How many more misses are accepted; below zero, it counts the requests since the last sample."""

    def response(
        self,
        message: pb.EvaluateRequest,
        request: Request,
        policy: Policy,
        evaluate: Callable[[Request], pb.EvaluateResponse],
    ) -> pb.EvaluateResponse:
        """Return the response; requests that take many evaluations are always looked up."""
        hits, misses = self.counts
        self._credit -= 1
        if -_SAMPLE < self._credit < 0 and not (message.advice or message.orders):
            response = evaluate(request)
            self.counts = hits, misses + 1
            return response
        response = super().response(message, request, policy, evaluate)
        self._credit = min(max(self._credit, 0) + (self.counts[0] - hits) * _SAMPLE, _MAX_CREDIT)
        return response


def _relevant(message: pb.EvaluateRequest, request: Request, policy: Policy) -> tuple[Relevant, bytes, bytes]:
    """Return what a response depends on, the token volume that gets a stand-in, and the key with all settings."""
    settings = _settings(message, policy)
    facets = settings.get("facets", ())
    can_restore_pod = settings.get("pod") in ("manifest", "text") and "advice_verdicts" not in settings
    wants_object = wanted(facets)("object")
    if can_restore_pod or not wants_object:
        relevant = reduce_lone_pod(policy, request) if ON_NODE in facets else policy.relevant(request)
        if "advice" in settings:
            from podlaw.analysis.fixes.preferences import SURROUNDINGS

            whole = {name: request.inputs[name] for name in SURROUNDINGS if name in request.inputs}
            relevant = relevant._replace(inputs={**relevant.inputs, **whole}, key={**relevant.key, **whole})
        covered = encode_key((settings, relevant.key))
        if token := _token(relevant, covered):
            covered = covered.replace(token, _ANY_VOLUME.encode())
        stand_in = relevant.stand_in.encode()
        is_distinct = not stand_in or covered.count(stand_in[:4]) == stand_in.count(stand_in[:4])
        needs_escapes = wants_object and len(encode(relevant.name)) != len(encode(relevant.stand_in))
        if is_distinct and not needs_escapes:
            return relevant, token, covered
    forms = [limit_range.WhichOneof("form") for limit_range in message.limit_ranges[:]]  # they may be returned
    return Relevant(request.inputs, request.inputs), b"", encode_key((settings, forms, request.inputs))


def _token(relevant: Relevant, covered: bytes) -> bytes:
    """Return the name of the volume with the token, if the compiler found that rules only show it; else nothing."""
    found = TOKEN.search(covered)
    if found is None or _ANY_VOLUME[:4].encode() in covered:
        return b""
    places = _places_of_volume(relevant.inputs, found[0].decode())
    if covered.count(found[0]) != len(places):  # rules could compare it with that other place
        return b""
    paths = dict.fromkeys([place[:3] + place[4::2] for place in places])  # without the indices
    return found[0] if relevant.is_only_shown(*paths, _MOUNTS) else b""


def _places_of_volume(inputs: Mapping[str, Any], name: str) -> list[Steps]:
    """Return the places where a Pod names a volume: in the list of volumes, and in the mounts of containers."""
    spec = at(inputs, _SPEC)
    places: list[Steps] = []
    for field, items in spec.items() if type(spec) is dict else ():
        for index, item in enumerate(items if type(items) is list else ()):
            if type(item) is not dict:
                continue
            if field == "volumes" and item.get("name") == name:
                places.append((*_SPEC, field, index, "name"))
            for number, mount in enumerate(mounts if type(mounts := item.get("volumeMounts")) is list else ()):
                if type(mount) is dict and mount.get("name") == name:
                    places.append((*_SPEC, field, index, "volumeMounts", number, "name"))
    return places


def _settings(message: pb.EvaluateRequest, policy: Policy) -> dict[str, Any]:
    """Return the digest of the rules, the fields of a message that do not become inputs, and the form of its object."""
    settings: dict[str, Any] = {"rules digest": policy.digest}
    for field, value in message.ListFields():
        if (name := field.name) not in INPUT_FIELDS:
            settings[name] = value[:] if field.is_repeated else value
        elif name in OBJECTS:
            settings[name] = value.WhichOneof("form")
    return settings
