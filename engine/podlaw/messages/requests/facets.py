"""The parts of a verdict that a caller can request: checks their names, and cuts an answer down to them."""

from collections.abc import Callable, Collection
from typing import Any, Final

from podlaw.engine import FieldViolation, Policy
from podlaw.manifests.problems.reasons import INVALID, TOO_MANY
from podlaw.v1 import policy_pb2 as pb

ON_NODE: Final = "onNode"
"""The short answer about a Pod."""

DECISION: Final = "decision"
"""Whether an object is admitted, and nothing else."""

NODE_REPORT: Final = "nodeReport"
"""The typed report on a node, without the untyped answers."""

ANSWERS: Final = "answers"
"""The untyped answer to each question about a node."""

WHOLE_VERDICT: Final = "wholeVerdict"
"""All parts of the verdict, and nothing about the other Pods on a node. This is the default for a Pod."""

OFFERED: Final = (ON_NODE, WHOLE_VERDICT, NODE_REPORT, ANSWERS, DECISION, "values", "object", "jsonPatch")
"""The parts that every policy has; the others are the names of its conclusions."""

MAX_FACETS: Final = 100

_COMPATIBLE_FACETS: Final = frozenset((DECISION, "jsonPatch", "object"))
_INCOMPATIBLE_FIELDS: Final = frozenset(("node", "question", "objects", "trace", "advice", "orders"))
"""What a request can and cannot have beside the facet ``decision``."""

_DETAILS: Final = ("rule", "comparisons", "object", "stage", "type")
"""The fields of a finding that the facet ``onNode`` leaves out."""

Wanted = Callable[[str], bool]


def known_facets(policy: Policy) -> tuple[str, ...]:
    """Return the names of all parts."""
    return (*OFFERED, *policy.conclusions)


def internal_facets(policy: Policy) -> tuple[str, ...]:
    """Return the conclusions that only internal questions answer with."""
    asked = [question for question, _ in policy.questions.values()]
    internal = {name for question in asked if question.is_internal for name in question.answers}
    for subpolicy in policy.participants[1:]:
        if all(question.is_internal for question, _ in subpolicy.questions.values()):
            internal.update(subpolicy.conclusions - policy.outline.fact_schema.conclusions.keys())
    internal.difference_update(*(question.answers for question in asked if not question.is_internal))
    return tuple(name for name in policy.conclusions if name in internal)


def check_facets(message: pb.EvaluateRequest, policy: Policy, errors: list[FieldViolation]) -> None:
    """Add errors for facets that are unknown or too many."""
    facets = message.facets[:]  # a slice is faster to loop over
    if len(facets) > MAX_FACETS:
        text = f"has {len(facets)} names; the limit is {MAX_FACETS}"
        errors.append(FieldViolation("facets", text, TOO_MANY))
        return
    for number, facet in enumerate(facets):
        if facet not in OFFERED and facet not in policy.conclusions:
            text = f"{facet[:60]!r} is not known; known facets: {', '.join(OFFERED)}, qosClass"
            errors.append(FieldViolation(f"facets[{number}]", text, INVALID))
        elif facet == ON_NODE and (message.question or not message.HasField("pod")):
            errors.append(FieldViolation(f"facets[{number}]", f"{ON_NODE!r} needs a pod, and no question", INVALID))
        elif facet in (NODE_REPORT, ANSWERS) and (message.question or not message.HasField("node")):
            if facet in policy.conclusions:  # a house rule concludes something under this name
                continue
            text = f"{facet!r} needs a node, and no question"
            errors.append(FieldViolation(f"facets[{number}]", text, INVALID))


def is_about_pod_only(message: pb.EvaluateRequest) -> bool:
    """Whether the response leaves out the other Pods on a node. A request with a Pod must ask for them."""
    facets = message.facets[:]
    if NODE_REPORT in facets:
        return False
    return WHOLE_VERDICT in facets or (message.HasField("pod") and not message.question)


def wanted(facets: Collection[str]) -> Wanted:
    """Return a function that says whether a facet is requested; without facets, all are."""
    if not facets or WHOLE_VERDICT in facets:
        return lambda _: True
    return set(facets).__contains__


def asks_decision_alone(fields: dict[str, Any], policy: Policy, errors: list[FieldViolation]) -> bool:
    """Return whether a request has the facet ``decision``, and add an error for each field that conflicts with it."""
    facets = fields["facets"][:] if "facets" in fields else ()
    # A house rule may conclude something under the same name; the facet then is that conclusion.
    if DECISION not in facets or DECISION in policy.conclusions:
        return False
    if _COMPATIBLE_FACETS.issuperset(facets) and _INCOMPATIBLE_FIELDS.isdisjoint(fields):
        return True

    conflicts = [f"facets[{number}]" for number, facet in enumerate(facets) if facet not in _COMPATIBLE_FACETS]
    conflicts += sorted(_INCOMPATIBLE_FIELDS & fields.keys())
    text = f"cannot be combined with the facet {DECISION!r}, which allows only jsonPatch and object"
    errors.extend(FieldViolation(field, text, INVALID) for field in conflicts)
    return True


def shorten(verdict: pb.Verdict, *, keeps_details: bool) -> None:
    """Cut a verdict down to what ``onNode`` promises.

    That removes repetitions, the terms of sums and, unless ``keeps_details``, how each finding came about.
    That a finding is from a house rule stays. A caller keeps the details by setting ``trace`` in the request.
    """
    verdict.ClearField("order")
    verdict.ClearField("has_namespace_rules")

    on_node = verdict.on_node
    if verdict.HasField("on_node"):
        on_node.ClearField("findings")
    if on_node.fit.fits == pb.DECISION_YES:
        on_node.fit.ClearField("resources")
    if on_node.HasField("storage"):
        storage = on_node.storage
        del storage.budget_terms[:], storage.usage_terms[:], storage.uses[:]
        if not storage.ByteSize():
            on_node.ClearField("storage")

    if keeps_details:
        return
    for finding in verdict.findings:
        is_house = finding.rule.house
        for name in _DETAILS:
            finding.ClearField(name)
        if is_house:
            finding.rule.house = True
        if not finding.changes:  # with changes, it has their risk
            finding.ClearField("explanation")
