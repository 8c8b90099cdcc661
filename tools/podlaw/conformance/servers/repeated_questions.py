"""Repeats the questions of a shipped case in another form, and as the main call. Both must give the recorded answer.

The cases of several profiles ask a single question, such as ``ranking``. Callers read the same answer from the main
call, in ``verdict.on_node`` or ``node_report``, which a server may compute in another way.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from copy import deepcopy
from functools import partial
from typing import Any, Final

from podlaw.cases.answering.facets import CaseEvaluator
from podlaw.cases.answering.whole_call import EVICTION_ORDER, Call, message_for
from podlaw.conformance.call_forms import PLAIN, Form, with_facets
from podlaw.conformance.case_files.format import Case
from podlaw.conformance.comparison import differences
from podlaw.conformance.objections import Objection, attempt
from podlaw.conformance.servers.response_fields import ExpectedFrom
from podlaw.conformance.service_calls import ServiceCalls
from podlaw.manifests.decoding.decoder import encode
from podlaw.messages.requests.facets import ON_NODE
from podlaw.v1 import policy_pb2 as pb

MAIN_CALL: Final = PLAIN._replace(name="without a question", may_change_answer=True)
"""Admission can reject or change a Pod that the question takes as it is."""

POD_REQUESTS: Final = "podRequests"
"""The name of a facet both of a case and of a call."""


def ask_in_form(case: Case, facets: Iterable[str], form: Form, call: Call) -> Iterator[Objection]:
    """Answer the facets again, with every request in another form."""

    def send(request: pb.EvaluateRequest) -> pb.EvaluateResponse:
        return form.send(deepcopy(request), call)  # the request is sent again if the server reads the time

    evaluator = CaseEvaluator(case.input, case.kubernetes, ServiceCalls(send).ask, send)
    for facet in facets:
        yield from _judge(case, facet, partial(evaluator.answer, facet), form, form.name)


def ask_as_main_call(case: Case, facets: Iterable[str], call: Call) -> Iterator[Objection]:
    """Answer those of the facets again that the main call also answers."""
    for facet in filter(_MAIN_CALLS.__contains__, facets):
        field, answer = _MAIN_CALLS[facet]
        how_called = f"{MAIN_CALL.name}, for {field}"
        yield from _judge(case, facet, partial(answer, case, call), MAIN_CALL, how_called)


def ask_for_pod_requests(case: Case, call: Call) -> list[Objection]:
    """Answer ``podRequests`` again as callers without a node do, with the facet of the same name."""
    pod = pb.KubernetesObject(manifest=encode(case.input["pod"]))
    request = pb.EvaluateRequest(pod=pod, kubernetes=case.kubernetes, facets=[POD_REQUESTS])

    def answer() -> dict[str, str]:
        return dict(call(request).verdict.conclusions.pod_requests)

    how_called = f"{MAIN_CALL.name}, for verdict.conclusions.pod_requests with facets [{POD_REQUESTS}]"
    return _judge(case, POD_REQUESTS, answer, MAIN_CALL, how_called)


def _judge(case: Case, facet: str, answer: Callable[[], Any], form: Form, how_called: str) -> list[Objection]:
    def check() -> Iterator[Objection]:
        for found in differences(facet, case.expect[facet], answer(), case.expect, by_value=True):
            yield Objection(f"{how_called}, {ExpectedFrom.RECORDING.describe(found)}", facet)

    return attempt(check, how_called, facet, form.optional_feature)


def _ask_about_pod(given: Mapping[str, Any], kubernetes: str, call: Call) -> pb.PodOnNode:
    request = with_facets(message_for(given, kubernetes, ON_NODE), [ON_NODE])
    return call(request).verdict.on_node


def _requests(case: Case, call: Call) -> dict[str, str]:
    return dict(_ask_about_pod(case.input, case.kubernetes, call).requests)


def _storage_eviction(case: Case, call: Call) -> dict[str, Any]:
    """Leave out the statistics of the node itself. Without them, only a storage limit can be known to evict the Pod."""
    summary = {"pods": (case.input.get("summary") or {}).get("pods", [])}
    eviction = _ask_about_pod({"diskInfo": {}, **case.input, "summary": summary}, case.kubernetes, call).eviction
    if eviction.evicted == pb.DECISION_YES:
        return {"evict": True, "cause": eviction.check, "message": eviction.message}
    return {"evict": False, "cause": "", "message": ""}


def _ranking(case: Case, call: Call) -> list[str]:
    response = call(message_for({"diskInfo": {}, **case.input, "stored": True}, case.kubernetes, EVICTION_ORDER))
    signal = case.input.get("signal")
    ranked = [
        (rank.rank, pod.object.name) for pod in response.node_report.pods for rank in pod.ranks if rank.signal == signal
    ]
    names = []
    for position, (rank, name) in enumerate(sorted(ranked), start=1):
        # Callers look for rank 1, so the right order with other numbers must differ from the recording, too.
        names.append(name if rank == position else f"{name} (rank {rank} instead of {position})")
    return names


_MAIN_CALLS: Final[dict[str, tuple[str, Callable[[Case, Call], Any]]]] = {
    POD_REQUESTS: ("verdict.on_node.requests", _requests),
    "localStorageEviction": ("verdict.on_node.eviction", _storage_eviction),
    "ranking": ("node_report.pods.ranks", _ranking),
}
"""For a facet, the field of the main call that has the same answer, and the function that asks for it."""
