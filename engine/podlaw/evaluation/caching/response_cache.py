"""Caches responses, so that equal requests are evaluated once. :mod:`response_key` decides which are equal."""

import hashlib
import threading
from collections import OrderedDict
from collections.abc import Callable, Hashable, Iterable, Mapping
from dataclasses import replace
from operator import itemgetter
from typing import Any, Final

from podlaw.engine.runtime.json_compare import encode_key
from podlaw.engine.runtime.kept import CachedObject
from podlaw.evaluation.caching.response_key import reduce_request
from podlaw.evaluation.state import Call
from podlaw.v1 import policy_pb2 as pb

_OVERHEAD: Final = 256
"""The bytes that are counted for the key and the bookkeeping of each response."""

_Entry = tuple[Any, int]
"""A serialized response or an object of a node, and about how many bytes it takes."""

_NO_ENTRY: Final = None, 0
_size_of_entry: Final = itemgetter(1)

_MAX_CREDIT: Final = 500
_SAMPLE: Final = 50
"""Each hit earns this many lookups; without hits, one in this many requests is looked up."""


class ResponseCache:
    """A thread-safe LRU cache for responses and for the objects of nodes, which share one budget of bytes."""

    def __init__(self, max_bytes: int) -> None:
        self._hits = 0
        self._misses = 0
        self.size = 0
        self.size_of_nodes = 0
        """The part of the size that the objects of nodes take."""
        self._max_bytes = max_bytes
        self._entries: OrderedDict[Hashable, _Entry] = OrderedDict()
        """Least recently used first. The key of an object is wrapped in a tuple, so it never equals a response's."""
        self._lock = threading.Lock()

    @property
    def counts(self) -> tuple[int, int]:
        """How many responses came from the cache, and how many were evaluated."""
        return self._hits, self._misses

    def take_objects(self, keys: Iterable[bytes]) -> list[CachedObject | None]:
        """Remove objects of a node, and return them; None for those that are not there."""
        with self._lock:
            entries = [self._entries.pop((key,), _NO_ENTRY) for key in keys]
            self._adjust_size(-sum(map(_size_of_entry, entries)), is_of_node=True)
        return [value for value, _ in entries]

    def keep_objects(self, objects: Iterable[tuple[bytes, CachedObject, int]]) -> None:
        """Add objects of a node, each with its key and about how many bytes it takes."""
        with self._lock:
            self._add({(key,): (value, size) for key, value, size in objects}, is_of_node=True)

    def response(self, call: Call, evaluate: Callable[[Call], pb.EvaluateResponse]) -> pb.EvaluateResponse:
        """Return the response to a call, without the names of objects.

        ``evaluate`` is called if the response is not known, with a request that contains only what the key covers.
        """
        request = call.request
        reduced = reduce_request(call.message, request, call.policy)
        key = reduced.key
        if call.injector_signs or request.silenced_rules:
            key += encode_key((call.injector_signs, request.silenced_rules))
        digest = hashlib.sha256(key).digest()
        serialized = self._find_response(digest)
        if serialized is None:
            call.request = replace(request, inputs=reduced.build_inputs())
            serialized = evaluate(call).SerializeToString()
            call.request = request
            self._keep_response(digest, serialized)
        return reduced.restore(serialized, request)

    def _find_response(self, key: bytes) -> bytes | None:
        with self._lock:
            if key not in self._entries:
                return None
            self._entries.move_to_end(key)
            self._hits += 1
            data: bytes = self._entries[key][0]
            return data

    def _keep_response(self, key: bytes, data: bytes) -> None:
        with self._lock:
            self._misses += 1
            self._add({key: (data, len(data) + _OVERHEAD)}, is_of_node=False)

    def _add(self, entries: Mapping[Hashable, _Entry], *, is_of_node: bool) -> None:
        """Add the entries that are new, and drop the oldest until the rest fit. The caller holds the lock."""
        added_bytes = 0
        for key, entry in entries.items():
            _, size = entry
            # Another thread may have added the key meanwhile; its entry then stays.
            if size <= self._max_bytes and self._entries.setdefault(key, entry) is entry:
                added_bytes += size
        self._adjust_size(added_bytes, is_of_node=is_of_node)

        while self.size > self._max_bytes:
            _, (value, size) = self._entries.popitem(last=False)
            self._adjust_size(-size, is_of_node=type(value) is CachedObject)

    def _adjust_size(self, difference: int, *, is_of_node: bool) -> None:
        self.size += difference
        if is_of_node:
            self.size_of_nodes += difference


class AdaptiveResponseCache(ResponseCache):
    """A single-threaded cache. If nearly all requests differ, it looks up only a sample, as misses add overhead."""

    _credit = _MAX_CREDIT
    """How many more misses are accepted before only samples are looked up."""
    _requests_since_sample = 0

    def response(self, call: Call, evaluate: Callable[[Call], pb.EvaluateResponse]) -> pb.EvaluateResponse:
        """Return the response; requests that take many evaluations are always looked up."""
        if self._credit:
            self._credit -= 1
        else:
            self._requests_since_sample += 1
        is_between_samples = 0 < self._requests_since_sample < _SAMPLE
        if is_between_samples and not (call.message.advice or call.message.orders):
            response = evaluate(call)
            self._misses += 1
            return response

        hits_before = self._hits
        response = super().response(call, evaluate)
        self._requests_since_sample = 0
        if self._hits > hits_before:
            self._credit = min(self._credit + _SAMPLE, _MAX_CREDIT)
        return response
