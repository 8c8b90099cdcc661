"""Lets a :class:`HouseCheck` run its evaluations in this process, with the inputs of one ``Evaluate`` request.

That check compares the old and the new version of an object, by evaluating each as if it were created. Each such
request is a copy of the update, so it has the same LimitRanges, Namespace and user. *House values* are the defaults
that users' own rules set. The webhook has another subclass, which looks the inputs up in the cluster.
"""

from collections.abc import Mapping, Sequence
from copy import deepcopy
from typing import Any, Final, override

from podlaw.engine.syntax.outline import Hazard
from podlaw.engine.verdict import UNDECIDED_RULE
from podlaw.evaluation.state import Call
from podlaw.evaluation.updates.house_check import HouseCheck
from podlaw.evaluation.updates.violations import house_findings
from podlaw.messages.requests.objects import encode_like, read
from podlaw.messages.requests.request import OBJECTS
from podlaw.v1 import policy_pb2 as pb

_BEYOND_DECISION: Final = ("facets", "node", "advice", "orders", "trace")
"""The fields that ask for more than the decision about admission."""
_OF_UPDATE: Final = ("operation", "subresource", "old_object", "check_as_new")


class LocalHouseCheck(HouseCheck):
    """The check of one update. With ``send_all`` and ``look_up_hazards``, it is also its own ``Tracer``."""

    def __init__(self, call: Call, minor: str) -> None:
        update = _copy_without(call.message, (*_BEYOND_DECISION, "control_plane"))  # `minor` replaces that
        update.kubernetes, update.check_as_new = minor, False  # else each evaluation would start this check again
        self._object_field = next(field for field in OBJECTS if update.HasField(field))  # such as `pod`
        _, kind = OBJECTS[self._object_field]
        super().__init__(kind, tracer=self)
        self._update = update
        self._policy = call.policy
        self._ask = call.evaluate

    async def send_all(self, requests: Sequence[pb.EvaluateRequest]) -> list[pb.EvaluateResponse]:
        """Return the response to each request."""
        return list(map(self._ask, requests))

    async def look_up_hazards(self, findings: Sequence[str]) -> Mapping[str, Sequence[Hazard]]:
        """Return the changes that can make some findings worse, by the name of the finding."""
        hazards = self._policy.rules.hazards(self._update.kubernetes)
        return {name: hazards[name] for name in findings if name in hazards}

    def apply_update(self) -> Any:
        """Return the object that the update would store. For example, a resize ignores new labels."""
        request = _copy_without(self._update, ["facets"])
        request.facets.append("object")
        stored = getattr(self._ask(request).verdict, self._object_field)
        return read(stored, self._object_field, self.kind, [])

    def select_warnings(self, verdict: pb.Verdict) -> list[pb.Finding]:
        """Return the warnings of house rules, including the rejections that warn mode or an exception has softened."""
        warnings = house_findings(verdict, self.kind, pb.SEVERITY_WARNING)
        return [warning for warning in warnings if UNDECIDED_RULE not in warning.explanation.more]

    @override
    def _build_creation(self, value: Any, *, without_house_values: bool) -> pb.EvaluateRequest:
        request = _copy_without(self._update, _OF_UPDATE)
        sent = getattr(request, self._object_field)
        sent.CopyFrom(encode_like(sent, value))
        request.facets.extend(("values", "jsonPatch"))  # they show which defaults the object lacks
        request.without_house_values = without_house_values
        return request

    @override
    async def _send_creation(self, request: pb.EvaluateRequest) -> pb.EvaluateResponse:
        return self._ask(request)

    @override
    async def _ask_about_defaults(self, pod: Any, question: str) -> pb.Verdict | None:
        """Ask which amounts of a Pod are defaults, according to its annotation; None if there is no LimitRange."""
        update = self._update
        if not update.limit_ranges:
            return None
        sent = encode_like(update.pod, pod)
        request = pb.EvaluateRequest(pod=sent, question=question, kubernetes=update.kubernetes, time=update.time)
        return self._ask(request).verdict

    @override
    def _may_get_house_values(self, _: Any) -> bool:
        return not self._update.without_house_values


def _copy_without(request: pb.EvaluateRequest, fields: Sequence[Any]) -> pb.EvaluateRequest:
    copy = deepcopy(request)
    for field in fields:
        copy.ClearField(field)
    return copy
