"""Finds what the answer about a Pod without a node depends on: admission, and the questions that need no node."""

from functools import lru_cache
from typing import Final

from podlaw.engine.inspection import questions
from podlaw.engine.policy import Policy
from podlaw.engine.questions import minor_of, operation_of
from podlaw.engine.runtime.relevance import Relevance, Relevant
from podlaw.engine.values.own_names import unqualified
from podlaw.engine.verdict import Request

_OF_NODE: Final = ("nodePods", "onlyPod")
"""The inputs that such a request has about its node; they are always the same."""

_ASSUMED: Final = ("at", "fillIn")
"""What the report adds to them."""

_NAMES: Final = ("name", "generateName", "namespace")
"""The metadata by which the answer names the Pod."""


def relevant_alone(policy: Policy, request: Request) -> Relevant:
    """Return what the answer depends on; the errors are those of :meth:`Policy.evaluate`."""
    settings = minor_of(policy.outline, request.kubernetes), operation_of(policy.outline, request)
    relevance = _relevance(policy, *settings, tuple(request.inputs))
    return relevance.of(request.inputs) if relevance else Relevant(request.inputs, request.inputs)


@lru_cache(64)
def _relevance(policy: Policy, minor: str, operation: str, given: tuple[str, ...]) -> Relevance | None:
    """Return None if everything matters, or if the rules are too old to say."""
    schema, of_admission = policy.outline.fact_schema, [name for name in given if name not in _OF_NODE]
    touched = policy.rules.compiled(minor, None, operation).touched
    handovers = [one for part in policy.parts.values() if (one := part.outline.policy.handover)]
    if touched is None or len(handovers) != 1 or not schema.inputs.keys() >= set(of_admission):
        return None
    if any(
        unqualified(name) != name for one in (policy, *policy.parts.values()) for name in one.outline.fact_schema.inputs
    ):
        return None  # a folder's own input can get the value of a shipped one
    relevance, (handover,) = Relevance(schema, touched, of_admission), handovers
    available = {*given, *_ASSUMED}
    for question, part in questions(policy):
        is_asked = question.in_reports or question.name == handover.question or part.outline.policy.handover
        if question.as_given or not is_asked or not available.issuperset(question.needs):
            continue
        compiled = part.rules.compiled(minor, question, part.operations[0]) if minor in part.minors else None
        if compiled is None or compiled.touched is None:
            return None
        other = Relevance(part.outline.fact_schema, compiled.touched, available)
        for name in compiled.reads.union(question.needs).intersection(of_admission):
            relevance.widen(name, other, name)
        if handover.joins in compiled.reads:
            relevance.widen(handover.admitted, other, handover.joins)
    for name in _NAMES:
        relevance.keep((handover.admitted, "metadata", name))
    relevance.mask(handover.admitted)
    return relevance
