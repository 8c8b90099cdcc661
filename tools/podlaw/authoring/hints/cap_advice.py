"""Writes the condition that corrects a *cap*, a comparison of a ``sum of`` or ``max of`` limits with a bound.

    most: 2 * (max of c.limits["memory"] for c in pod.containers)   *aggregate* `max of ...`, *limit* `c.limits[...]`
    when: most is present and most > 4Gi     *guard* `most is present and`, *total* `most`, *bound* `4Gi`

A container without a limit adds nothing to such a total. So the advice is the author's whole condition again, with a
test in front of the cap. Here `unlimited` is `any c in pod.containers where enforcedLimit(pod, c, "memory") is absent`:

    plain     most > 4Gi                       (unlimited) or most > 4Gi
    guarded   most is present and most > 4Gi   (unlimited) or (most is present and most > 4Gi)
    negated   not (most <= 4Gi)                not ((not (unlimited) and most <= 4Gi))

The condition is edited as text, so that all else in it keeps the spelling of its author.
"""

from typing import NamedTuple

from podlaw.engine.checker.enforced_limits import find_owner, write_call
from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.known_comparisons import without_conversions
from podlaw.engine.checker.named_values import expand
from podlaw.engine.checker.terms import Term
from podlaw.engine.syntax.effects import Deny
from podlaw.engine.syntax.expression_tree import Tree, bare_names, expressions
from podlaw.engine.syntax.rule_tree import Rule
from podlaw.engine.syntax.types import QUANTITY


class Cap(NamedTuple):
    """A comparison, turned so that the rule applies if ``total operator bound``. The operator is ``>`` or ``>=``."""

    comparison: Tree
    is_negated: bool
    """Whether the rule applies if the comparison is false, as it is written."""
    total: Term
    operator: str
    bound: Term


def resource_of(limit: Term) -> Term:
    """Return the `"cpu"` of `c.limits["cpu"]` or `enforcedLimit(pod, c, "cpu")`."""
    return limit.parts[-1]


def write_remedy(cap: Cap, aggregate: Term, limit: Term, rule: Rule, checker: Checker) -> str:
    """Return the advice about a cap in a rule, whose total has a `sum of` or `max of` that reads a limit."""
    condition, declared_names = _find_condition(cap.comparison, rule, checker)
    unlimited = _write_unlimited_test(cap, aggregate, limit, checker)
    if not unlimited or not _are_names_visible(aggregate, limit, {*declared_names, *checker.fact_schema.inputs}):
        return "test the limit of each container"

    remedy = f"write the condition as `{_insert_test(unlimited, cap, condition)}`"
    needs_fallback = _may_show_absent(cap, condition, rule)
    return f"{remedy}, and `{cap.total.tree} otherwise 0` in the message" if needs_fallback else remedy


def _are_names_visible(aggregate: Term, limit: Term, known_names: set[str]) -> bool:
    """Whether the condition knows all names that the test copies. Those of a definition mean nothing outside it."""
    copied_names = bare_names(aggregate.tree.loops, aggregate.tree.where, resource_of(limit).tree)
    return copied_names <= known_names | {loop.name for loop in aggregate.tree.loops}


def _may_show_absent(cap: Cap, condition: str, rule: Rule) -> bool:
    """Whether a message shows a guarded total. It needs `otherwise 0`, as the new test lets an absent total through."""
    messages = [case.effect.message for case in rule.written_cases if isinstance(case.effect, Deny)]
    return _guard_of(cap) in condition and str(cap.total.tree) in bare_names(*messages)


def _guard_of(cap: Cap) -> str:
    """Return what an author puts before a cap, because `max of` is absent if all containers are unlimited."""
    return f"{cap.total.tree} is absent or " if cap.is_negated else f"{cap.total.tree} is present and "


def _insert_test(unlimited: str, cap: Cap, condition: str) -> str:
    """Return a condition with the test before each copy of its comparison. All copies of the guard move there too."""
    guard, comparison = _guard_of(cap), str(cap.comparison)
    original = f"({guard}{comparison})" if guard in condition else comparison  # guarded, or plain
    if cap.is_negated:  # the rule applies if this is false, so an unlimited container must make it false
        corrected = f"not ({unlimited}) and {original}"
    else:
        corrected = f"({unlimited}) or {original}"
    unguarded = condition.replace(guard, "")
    return corrected if unguarded == comparison else unguarded.replace(comparison, f"({corrected})")


def _write_unlimited_test(cap: Cap, aggregate: Term, limit: Term, checker: Checker) -> str:
    """Return the test that the aggregate's loop meets an unlimited container; "" if it cannot be written."""
    container, pod = find_owner(limit, "Container"), find_owner(aggregate, "Pod")
    if container is None or pod is None:
        return ""
    arguments = {"pod": pod.tree, "container": container.tree, "resource": resource_of(limit).tree}
    enforced = write_call("limit of the container", checker.policy, **arguments)
    if not enforced:
        return ""

    test = f"{enforced} is absent"
    # `c.limits[...]` also misses a pod-level limit of 16Gi. So `X is absent` becomes `X is absent or X > 4Gi`.
    if limit.operation == "index" and _is_bare_aggregate(cap.total, checker):
        test += f" or {enforced} {cap.operator} {cap.bound.tree}"
    if where := aggregate.tree.where:
        test = f"({where}) and ({test})"
    return "".join(f"any {loop.name} in {loop.source} where " for loop in aggregate.tree.loops) + test


def _is_bare_aggregate(total: Term, checker: Checker) -> bool:
    """Whether a total does no arithmetic, so that its bound also fits a single limit."""
    # An "index" is `(sum of c.limits ...)["cpu"]`. A "binary" element calculates, as in `sum of 2 * c.limits["cpu"]`.
    value = without_conversions(expand(total, checker, checker.policy.is_added))
    is_aggregate = value.operation == "aggregate" and without_conversions(value.parts[0]).operation != "binary"
    return total.type == QUANTITY and (is_aggregate or value.operation == "index")


def _find_condition(comparison: Tree, rule: Rule, checker: Checker) -> tuple[str, set[str]]:
    """Return the whole expression around a comparison, and the names that its rule or definition uses."""
    definitions = (source for source in checker.sources.values() if source.place.file == comparison.place.file)
    rule_parts = (rule.bindings, rule.lets, rule.when, rule.written_cases)
    for declaration in (rule_parts, *definitions):
        for root in expressions(declaration, Tree):
            # `_insert_test` needs the text. The place tells it from an equal comparison in another expression.
            if str(comparison) in str(root) and any(node.place == comparison.place for node in root.walk()):
                return str(root), bare_names(declaration)
    return str(comparison), set()  # it is neither in the rule, nor in a definition of its file
