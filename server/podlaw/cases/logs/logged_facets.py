"""Turns a logged response into the ``expect`` of a case: the *facets* that a replay compares.

    in the response                             in ``expect``
    outcome: ADMISSION_ADMITTED                 outcome: admitted
    verdict.conclusions.qos_class: Burstable    qosClass: Burstable

A case expects only what the caller has received. The caller chooses that with ``EvaluateRequest.facets``, whose entries
are called *sections* here, to tell them from the facets of a case. For example, a call for the section ``onNode`` gets
no report on the other Pods, so its case lacks the facet ``evictionOrder``.

    facets                          read from                     a replay needs
    such as qosClass                the verdict and the outcome   ``logged.inputs``, such as the Pod
    such as evictionOrder           the rest of the response      also ``logged.node_inputs``, the state of the node
    defaults                        the patch of the verdict      ``logged.inputs``
"""

import json
from collections.abc import Mapping
from dataclasses import replace
from typing import Any, Final

from podlaw.analysis.binding import BIND
from podlaw.cases.answering.facets import FACETS_BY_INPUT, FACETS_BY_QUESTION, Ask, CaseError, CaseEvaluator, subject_of
from podlaw.cases.answering.messages import Answered, read_verdict
from podlaw.cases.answering.node_facets import POD_TOTAL_FACETS
from podlaw.cases.answering.own_facets import DEFAULTS, OUTCOME, defaults, outcome
from podlaw.cases.answering.whole_call import CALL_FACETS
from podlaw.cases.logs.logged_request import LoggedRequest
from podlaw.engine import Request, RequestError, UnsupportedRequest
from podlaw.messages.requests.facets import DECISION, ON_NODE, wanted
from podlaw.messages.requests.typed import without_unknown
from podlaw.messages.responses.outcome import is_rejected

_SECTIONS_WITH_DEFAULTS: Final = ("values", "object", "jsonPatch")
"""Each of these tells the caller the defaults, in its own form."""


def read_facets_without_node(logged: LoggedRequest) -> dict[str, Any]:
    """Return the facets that a replay can answer without the node: those of the verdict, and the outcome."""
    if logged.engine_request.operation == BIND:  # a binding cannot be replayed without its node
        return {}
    expect = _read_verdict_facets(logged) if logged.response.HasField("verdict") else {}
    if logged.response.outcome:
        expect[OUTCOME] = outcome(logged.response)
    return expect


def read_node_facets(logged: LoggedRequest) -> dict[str, Any]:
    """Return the facets that a replay can answer only if the case also has the ``node_inputs``."""
    expect = {}
    if logged.covers_admission_and_node:
        for facet, read in CALL_FACETS.items():  # these are read from the whole response, not from its verdict
            if answer := read(logged.response):
                expect[facet] = answer
    if logged.engine_request.operation == BIND and logged.response.outcome:
        expect[OUTCOME] = outcome(logged.response)
    return expect


def read_defaults_facet(logged: LoggedRequest, masked_inputs: Mapping[str, Any]) -> dict[str, Any]:
    """Return the facet with the values that admission has changed, if the caller has received them.

    ``masked_inputs`` are the inputs as the case stores them, with private values hidden.
    """
    has_section = wanted(logged.api_request.facets)
    if is_rejected(logged.response.verdict) or not any(map(has_section, _SECTIONS_WITH_DEFAULTS)):
        return {}

    verdict = logged.response.verdict
    subject = subject_of(logged.inputs)
    if verdict.json_patch and logged.engine_request.operation == "CREATE":
        return {DEFAULTS: defaults(logged.inputs[subject], json.loads(verdict.json_patch))}
    if verdict.policy_digest != logged.policy.digest:  # the rules that set the values are gone
        return {}

    # The patch of an update can copy private values from the old object, so the rules get the masked objects.
    inputs = {name: masked_inputs[name] for name in logged.inputs}
    request = replace(logged.engine_request, inputs=inputs, decision_only=True, trace=False)
    patch = logged.policy.evaluate(request).patches[subject]
    return {DEFAULTS: defaults(inputs[subject], without_unknown(patch))}


def _read_verdict_facets(logged: LoggedRequest) -> dict[str, Any]:
    """Answer facets with the same code as a replay, but from the logged verdict."""
    evaluator = CaseEvaluator(logged.inputs, logged.engine_request.kubernetes, _stand_in_for_engine(logged))
    expect = {}
    for facet in _list_facets(logged):
        try:
            answer = evaluator.answer(facet)
        except CaseError, RequestError, UnsupportedRequest:
            continue
        if answer is not None and _is_repeatable(facet, logged):
            expect[facet] = answer
    return expect


def _list_facets(logged: LoggedRequest) -> tuple[str, ...]:
    """Return the facets of the request's question, such as ``fit``. Without one, they depend on the kind of object."""
    if logged.engine_request.question:
        return FACETS_BY_QUESTION.get(logged.engine_request.question, ())
    subject = next((name for name in FACETS_BY_INPUT if name in logged.inputs), "")
    return (*FACETS_BY_INPUT.get(subject, ()), "warnings")


def _is_repeatable(facet: str, logged: LoggedRequest) -> bool:
    """Whether a replay with the same rules would give the same answer."""
    if facet in POD_TOTAL_FACETS:  # for those of a stored Pod, a replay asks another question
        return not logged.node_inputs.get("stored")
    if facet == "warnings":  # `onNode` adds warnings about the node, and `decision` leaves out most warnings
        sections = logged.api_request.facets
        return ON_NODE not in sections and DECISION not in sections
    return True


def _stand_in_for_engine(logged: LoggedRequest) -> Ask:
    """Return a function that answers with the logged verdict, as far as the caller asked for its conclusions.

    A facet that needs another question or other inputs gets :class:`UnsupportedRequest`, and so stays out of the case.
    """
    has_section = wanted(logged.api_request.facets)
    verdict = read_verdict(logged.response.verdict)
    conclusions = {name: value for name, value in verdict.conclusions.items() if has_section(name)}
    received = replace(verdict, conclusions=conclusions)
    input_names = _nonempty_names(logged.inputs)

    def ask(request: Request) -> Answered:
        if request.question != logged.engine_request.question or _nonempty_names(request.inputs) != input_names:
            raise UnsupportedRequest(request.question)
        return received

    return ask


def _nonempty_names(inputs: Mapping[str, Any]) -> frozenset[str]:
    return frozenset(name for name, value in inputs.items() if value not in ([], {}, None))
