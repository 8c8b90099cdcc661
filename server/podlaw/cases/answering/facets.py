"""Answers each facet of the case format from a verdict.

For example, ``CaseEvaluator({"pod": pod}, "1.35", policy.evaluate).answer("qosClass")`` looks up the function for that
facet in ``FACETS``. That asks for the verdict of admission, and returns its conclusion, such as ``"Burstable"``.

The caller passes in the function that evaluates requests (``Ask``), so the same code works for this process and for a
server.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from decimal import Decimal
from functools import partial
from typing import Any, Final

from google.rpc import code_pb2

from podlaw.cases.answering.messages import Answered
from podlaw.cases.answering.node_facets import NODE_FACETS, POD_TOTAL_FACETS, SURROUNDINGS, is_stored, totals
from podlaw.cases.answering.own_facets import DEFAULTS, OUTCOME, defaults, outcome
from podlaw.cases.answering.request_messages import request_of_case
from podlaw.cases.answering.whole_call import CALL_FACETS, POD_FACETS, Call, message_for
from podlaw.engine import Request, RequestError, UnsupportedRequest
from podlaw.engine.values.quantity import parse
from podlaw.engine.verdict import Finding, Outcome
from podlaw.manifests.units.state import NOT_CHECKED
from podlaw.messages.requests.facets import ON_NODE
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import RefusedQuestion


class CaseError(Exception):
    """A case that cannot be evaluated; the text says why."""


Ask = Callable[[Request], Answered]


def expectation(case: Mapping[str, Any], facets: Iterable[str], ask: Ask, call: Call | None = None) -> dict[str, Any]:
    """Return the answers to the facets of a case, by facet; raises what :meth:`CaseEvaluator.answer` raises."""
    evaluator = CaseEvaluator(case["input"], case.get("kubernetes", ""), ask, call)
    answers = {facet: evaluator.answer(facet) for facet in facets}
    return {facet: answer for facet, answer in answers.items() if answer is not None}


class CaseEvaluator:
    """Evaluates one case, whose inputs are ``given``. Each verdict is computed once, even if several facets need it.

    Callers need only :meth:`answer`. The functions in ``FACETS`` use three layers, of which each calls the next:

    - :meth:`judged` chooses the inputs of admission;
    - :meth:`verdict` takes inputs by name, and caches the result;
    - :meth:`answer_to` builds the request, and sends it.

    Their parameter ``question`` names the rules to evaluate alone, such as ``fit``, or is "" for admission.
    """

    def __init__(self, given: Mapping[str, Any], kubernetes: str, ask: Ask, call: Call | None = None) -> None:
        """``kubernetes`` is "" for the default version. Only the ``CALL_FACETS`` need ``call``."""
        self.given = given
        self.kubernetes = kubernetes
        self.ask = ask
        self.call = call
        self.response: pb.EvaluateResponse | None = None
        self.verdicts: dict[tuple[tuple[str, ...], str], Answered] = {}

    def answer(self, facet: str) -> Any:
        """Return the answer to a facet.

        Raises :class:`CaseError` if the case lacks what the facet needs, :class:`UnsupportedRequest` if podlaw
        does not support the facet, and what ``ask`` raises.
        """
        if facet not in FACETS:
            raise UnsupportedRequest(facet)
        return FACETS[facet](self)

    def verdict(self, inputs: Sequence[str], question: str = "", instead: Mapping[str, Any] | None = None) -> Answered:
        """Return the cached verdict on the named inputs of the case.

        ``instead`` overrides inputs. It is not part of the cache key, so it must not vary for one question.
        """
        key = (tuple(inputs), question)
        if key not in self.verdicts:
            given = {**self.given, **(instead or {})}
            self.verdicts[key] = self.answer_to({name: given[name] for name in inputs if name in given}, question)
        return self.verdicts[key]

    def answer_to(self, inputs: Mapping[str, Any], question: str) -> Answered:
        """Evaluate these inputs with the version and operation of the case, without the cache."""
        return self.ask(request_of_case(self.given, inputs, self.kubernetes, question))

    def judged(self, question: str = "") -> Answered:
        """Return the verdict on the object of the case, with its LimitRanges and RuntimeClass."""
        if not subject_of(self.given):
            raise CaseError("a case has a `pod` or a `persistentVolumeClaim`")
        objects = "pod", "persistentVolumeClaim", "oldPod", "oldPersistentVolumeClaim"
        host = ("node",) if self.given.get("subresource") == "resize" and not question else ()
        return self.verdict((*objects, *host, "limitRanges", *SURROUNDINGS), question)

    def whole_response(self, facet: str) -> pb.EvaluateResponse:
        """Return the response to a whole call that has a facet. The last one serves again if it has enough."""
        if self.call is None:
            raise UnsupportedRequest(facet)
        if self.response is not None:
            has_enough = "pod" in self.given if facet in POD_FACETS else self.response.HasField("node_report")
            if has_enough:
                return self.response
        self.response = self.call(message_for(self.given, self.kubernetes, facet))
        return self.response


def subject_of(given: Mapping[str, Any]) -> str:
    """Return the name of the input with the Pod or claim; "" if a case has neither."""
    return next((name for name in ("pod", "persistentVolumeClaim") if name in given), "")


def _outcome(evaluator: CaseEvaluator) -> str:
    if "pod" in evaluator.given and "nodePods" in evaluator.given:  # what the rules about nodes cannot see counts, too
        return outcome(evaluator.whole_response(ON_NODE))
    verdict = evaluator.judged() if subject_of(evaluator.given) else evaluator.verdict(("limitRanges", *SURROUNDINGS))
    has_doubt = any(warning.name == NOT_CHECKED for warning in verdict.warnings)
    return Outcome.decide(has_rejection=verdict.is_rejected, has_doubt=has_doubt).value


def _defaults(evaluator: CaseEvaluator) -> dict[str, Any]:
    patches = evaluator.judged().patches
    subject = subject_of(evaluator.given)
    return defaults(evaluator.given[subject], patches.get(subject, ()))


def _admission(evaluator: CaseEvaluator) -> dict[str, Any]:
    verdict = evaluator.judged()
    answered = {
        "allowed": not verdict.is_rejected,  # a replay compares "not checked" as the outcome
        "stage": verdict.stage,
        "errors": [_error(refusal) for refusal in verdict.refusals],
    }
    # There is no annotation if decoding failed, nor for a claim; clients of a server can leave out the object.
    if "annotation" in verdict.conclusions and "pod" in verdict.objects:
        answered["resources"] = resources_of(verdict.objects["pod"])
        answered["annotation"] = verdict.conclusions["annotation"]
    return answered


def _warnings(evaluator: CaseEvaluator) -> list[str]:
    return [warning.summary for warning in evaluator.judged().warnings]


def _inject(evaluator: CaseEvaluator) -> dict[str, Any]:
    verdict = evaluator.judged("injection")
    if verdict.refusals and "annotation" not in verdict.conclusions:
        raise CaseError(f"the object cannot be decoded: {verdict.refusals[0].message}")
    if "pod" not in evaluator.given:
        raise CaseError("this facet needs a `pod`")
    return {"resources": resources_of(verdict.objects["pod"]), "annotation": verdict.conclusions["annotation"]}


def _check(evaluator: CaseEvaluator) -> list[str]:
    return [refusal.message for refusal in evaluator.judged("check").refusals]


def _validation(name: str, evaluator: CaseEvaluator) -> list[list[Any]]:
    """List the errors of each object in an input, such as ``limitRanges``."""
    # In a case with a Pod or claim, these inputs belong to the request about that object.
    circumstances = () if subject_of(evaluator.given) else ("namespace", "time", "user")
    verdict = evaluator.verdict((name, *circumstances))

    objects = evaluator.given.get(name) or ()
    errors = []
    for index in range(len(objects)):
        root = f"{name}[{index}]"
        errors.append([_error(refusal) for refusal in verdict.refusals if refusal.root == root])
    return errors


def _error(refusal: Finding | pb.Finding) -> str | dict[str, str]:
    if not refusal.field:
        return refusal.message
    return {"field": refusal.field, "type": refusal.type, "detail": refusal.message}


def resources_of(pod: Mapping[str, Any]) -> dict[str, Any]:
    """Return the resources of a Pod in the format of cases."""
    spec = pod.get("spec") or {}
    return {
        "containers": _resources_by_container(spec.get("containers")),
        "initContainers": _resources_by_container(spec.get("initContainers")),
        "pod": _requests_and_limits(spec["resources"]) if spec.get("resources") is not None else {},
    }


def _resources_by_container(containers: list[Mapping[str, Any]] | None) -> dict[str, Any]:
    return {
        container.get("name", ""): _requests_and_limits(container.get("resources") or {})
        for container in containers or ()
    }


def _requests_and_limits(resources: Mapping[str, Any]) -> dict[str, Any]:
    return {name: dict(resources.get(name) or {}) for name in ("requests", "limits")}


def _quantity(evaluator: CaseEvaluator) -> dict[str, Any]:
    """The service has no call for a quantity alone, so ask for the total of a Pod that requests it."""
    if "quantity" not in evaluator.given:
        raise CaseError("this facet needs a `quantity`")
    container = {"name": "app", "resources": {"requests": {"memory": evaluator.given["quantity"]}}}
    try:
        verdict = evaluator.answer_to({"pod": {"spec": {"containers": [container]}}}, "totals")
    except (RefusedQuestion, RequestError) as error:
        if isinstance(error, RefusedQuestion) and error.status.code != code_pb2.INVALID_ARGUMENT:
            raise
        return {"valid": False}
    canonical = verdict.conclusions["podRequests"].get("memory", "0")
    nanos = parse(canonical).exact * 10**9  # a quantity has no smaller part
    return {"valid": True, "value": f"{Decimal(f'{nanos}e-9'):f}", "canonical": canonical}


def _call_facet(facet: str, evaluator: CaseEvaluator) -> Any:
    """Read a facet from the response to a whole call."""
    if (answered := CALL_FACETS[facet](evaluator.whole_response(facet))) is None:
        raise UnsupportedRequest(f"the response lacks {facet}")
    return answered


def _conclusion(name: str, evaluator: CaseEvaluator) -> Any:
    """Answer a facet with the conclusion of the same name."""
    verdict = totals(evaluator) if name in POD_TOTAL_FACETS and is_stored(evaluator) else evaluator.judged()
    if "pod" in evaluator.given and not verdict.conclusions and verdict.is_rejected:
        return None  # the Pod cannot be decoded, so there are no conclusions
    if name not in verdict.conclusions:
        raise UnsupportedRequest(f"this policy does not conclude {name}")
    return verdict.conclusions[name]


VALIDATIONS: Final = ("limitRangeValidation", "resourceQuotaValidation")
"""The facets with the validation errors of the LimitRanges and ResourceQuotas themselves."""

_CONCLUSIONS: Final = ("qosClass", "podRequests", "podLimits", "limitRangerPodRequests", "limitRangerPodLimits")

# The facets that podlaw supports, by their names in the case format.
FACETS: Final[dict[str, Callable[[CaseEvaluator], Any]]] = {
    "admission": _admission,
    OUTCOME: _outcome,
    DEFAULTS: _defaults,
    "warnings": _warnings,
    "limitRangeValidation": partial(_validation, "limitRanges"),
    "resourceQuotaValidation": partial(_validation, "resourceQuotas"),
    "limitRangerInject": _inject,
    "limitRangerCheck": _check,
    "quantity": _quantity,
    **{name: partial(_conclusion, name) for name in _CONCLUSIONS},
    **NODE_FACETS,
    **{facet: partial(_call_facet, facet) for facet in CALL_FACETS},
}

FACETS_BY_INPUT: Final[dict[str, tuple[str, ...]]] = {
    "pod": ("admission", *_CONCLUSIONS),
    "persistentVolumeClaim": ("admission",),
    "limitRanges": ("limitRangeValidation",),
    "resourceQuotas": ("resourceQuotaValidation",),
}
"""The facets that apply to an object without a node, by the input that contains the object."""

FACETS_BY_QUESTION: Final[dict[str, tuple[str, ...]]] = {
    "injection": ("limitRangerInject",),
    "check": ("limitRangerCheck",),
    "fit": ("scheduling",),
    "memoryVolumes": ("emptyDirMemorySize",),
    "oomScore": ("oomScoreAdj",),
    "cgroup": ("cgroup",),
    "localStorage": ("localStorageEvictions", "localStorageEvicted"),
    "ranking": ("ranking", "evicted", "skipped", "rankingTies"),
    "thresholds": ("configError", "thresholds"),
}
"""The facets that one question of the policy answers."""
