"""Builds the cache key of a request that has the facet ``onNode`` but no node.

Such a request gets the admission of its Pod, and what any kubelet would do with it. The key must cover both:

    when: pod.uid is empty

If a rule about nodes reads the UID like this, the key of admission is not enough, because it has no UID. So this module
widens that key by the fields of each question that the call can ask. This rule cannot tell two UIDs apart, so they are
*masked*: all become the same text, and the replicas of a workload still share an entry.

A ``Relevance`` lists the fields that matter to some rules. It reduces the inputs of one request to a ``Relevant``.
"""

from collections.abc import Iterator
from functools import lru_cache
from typing import Final

from podlaw.analysis.handover import receiver
from podlaw.engine.cache_key.field_usage import FieldUsage
from podlaw.engine.cache_key.follow_ups import FollowUps, ForwardedInput
from podlaw.engine.cache_key.relevance import Relevance
from podlaw.engine.policy import Policy
from podlaw.engine.questions import minor_of, operation_of
from podlaw.engine.runtime.relevant import Relevant
from podlaw.engine.syntax.outline import Handover, Question
from podlaw.engine.values.own_names import unqualified
from podlaw.engine.verdict import Request

_NODE_INPUTS: Final = ("nodePods", "onlyPod")
"""The inputs that such a request has about its node; they are always the same."""

_REPORT_INPUTS: Final = ("at", "fillIn")
"""What the report adds to them."""

_NAMES: Final = ("name", "generateName", "namespace")
"""The metadata by which the answer names the Pod."""


def reduce_lone_pod(policy: Policy, request: Request) -> Relevant:
    """Return what the answer depends on; the errors are those of :meth:`Policy.evaluate`."""
    minor = minor_of(policy.outline, request.kubernetes)
    operation = operation_of(policy.outline, request)
    relevance = _build_relevance(policy, minor, operation, tuple(request.inputs))
    if relevance is None:
        return Relevant(inputs=request.inputs, key=request.inputs)
    return relevance.reduce(request.inputs)


@lru_cache(64)
def _build_relevance(policy: Policy, minor: str, operation: str, given: tuple[str, ...]) -> Relevance | None:
    """Return what matters of the ``given`` inputs; None if everything does, or if the rules cannot say."""
    schema = policy.outline.fact_schema
    admission_inputs = set(given).difference(_NODE_INPUTS)
    admission_key = policy.rules.compiled(minor, None, operation).cache_key
    receiving = receiver(policy)
    knows_inputs = admission_inputs.issubset(schema.inputs) and not _shadows_an_input(policy)
    if admission_key is None or receiving is None or not knows_inputs:
        return None

    _node_rules, handover = receiving
    forwarded = []
    available_inputs = {*given, *_REPORT_INPUTS}
    for question, subpolicy in _list_asked_questions(policy, handover, available_inputs):
        if minor not in subpolicy.minors:
            return None
        compiled = subpolicy.rules.compiled(minor, question, subpolicy.operations[0])
        if compiled.cache_key is None:
            return None
        usage = FieldUsage(subpolicy.outline.fact_schema, compiled.cache_key, available_inputs)
        for name in compiled.reads.union(question.needs) & admission_inputs:
            forwarded.append(ForwardedInput(name, name, usage))
        if handover.joins in compiled.reads:  # the admitted Pod joins the list of the node's Pods
            forwarded.append(ForwardedInput(handover.admitted, handover.joins, usage))

    name_paths = [(handover.admitted, "metadata", name) for name in _NAMES]
    follow_ups = FollowUps(forwarded, kept_paths=name_paths, masked_input=handover.admitted)
    return Relevance(schema, admission_key, admission_inputs, follow_ups)


def _shadows_an_input(policy: Policy) -> bool:
    """Whether a folder has its own input with the name of a shipped one, whose value it could get unnoticed."""
    names = (name for subpolicy in (policy, *policy.parts.values()) for name in subpolicy.outline.fact_schema.inputs)
    return any(unqualified(name) != name for name in names)


def _list_asked_questions(
    policy: Policy, handover: Handover, available_inputs: set[str]
) -> Iterator[tuple[Question, Policy]]:
    """Yield the questions that a call with these inputs can ask, each with its policy or subpolicy."""
    for question, subpolicy in policy.questions.values():
        is_about_node = subpolicy.outline.policy.handover is not None
        is_asked = is_about_node or question.in_reports or question.name == handover.question
        is_admission_step = question.as_given  # no report has such a question
        if is_asked and not is_admission_step and available_inputs.issuperset(question.needs):
            yield question, subpolicy
