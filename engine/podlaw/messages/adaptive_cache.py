"""A response cache that is mostly bypassed while hits are rare."""

from collections.abc import Callable
from typing import Final

from podlaw.engine import Policy, Request
from podlaw.messages.response_cache import Memory
from podlaw.v1 import policy_pb2 as pb

_MAX_CREDIT: Final = 500
_SAMPLE: Final = 50
"""Each hit earns this many lookups; without hits, one in this many requests is looked up."""


class AdaptiveMemory(Memory):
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
