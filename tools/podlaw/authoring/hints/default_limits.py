"""Finds house rules that fill a limit without reading its request.

    fill: container.limits["memory"]
    with: 1Gi

A container that requests 2Gi gets a limit below its request, and Kubernetes then rejects its Pod.
"""

from collections.abc import Iterator

from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.dependencies import walk_with_definitions
from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.listed_values import read_section
from podlaw.engine.checker.terms import Term
from podlaw.engine.errors import Problem
from podlaw.engine.syntax.effects import Fill
from podlaw.engine.syntax.expression_tree import expressions


def default_limit_hints(rule: CheckedRule, checker: Checker) -> Iterator[Problem]:
    """Yield a hint for each case that can set a limit below the request."""
    for position, case in enumerate(rule.cases):
        effect = case.effect
        if not isinstance(effect, Fill) or effect.kind != "fill":
            continue
        request = _write_request(effect.target)
        conditions = tuple(earlier.when for earlier in rule.cases[: position + 1])
        deciding = expressions((rule.shape.bindings, conditions), Term)
        if not request or _reads_request([*deciding, effect.value], effect.target.parts[1], checker):
            continue

        value = effect.value.tree
        message = "hint: this limit can be below the request, and Kubernetes then rejects the Pod"
        advice = f"to keep it at least as large, write `larger({value}, {request} otherwise 0)`"
        yield value.place.problem(message, advice, written=value)


def _write_request(target: Term) -> str:
    """Return the request that a limit must not be below; "" if the target is no limit."""
    field = ".".join(target.data)
    if len(target.parts) == 1:
        return ""
    owner, resource = target.parts
    if field in read_section("maps of limits"):
        holder, _, _ = target.tree.written.rpartition(".")  # `container.resources` of `container.resources.limits`
        return f"{holder}.requests[{resource.tree}]"
    if field in read_section("maps of pod-level limits"):
        pod = next((term for term in owner.all() if term.type.name == "Pod"), None)
        return read_section("advice")["request of the Pod"].format(pod=pod.tree, resource=resource.tree) if pod else ""
    return ""


def _reads_request(terms: list[Term], resource: Term, checker: Checker) -> bool:
    """Whether some terms can read the request for a resource."""
    listed = checker.missing.listed
    filled = listed.presence.list_values(resource)
    for term in walk_with_definitions(terms, checker.find_body):
        entry = listed.find_request(term)
        if entry is None:
            continue
        read = listed.presence.list_values(entry.parts[1])
        if filled is None or read is None or set(filled) <= set(read):
            return True
    return False
