"""Warns about an edited condition that means something different in each Kubernetes version.

A rule can compare two values whose unit depends on the version, such as ``comparedLimit > comparedMax``. The unit
cancels out there, but not in ``comparedLimit > comparedMax + 100``.
"""

from collections.abc import Iterator, Mapping

from podlaw.engine.errors import Problem
from podlaw.engine.syntax.expression_tree import Tree, list_nodes
from podlaw.engine.syntax.rule_tree import Rule

_WHOLE_NUMBER = "compared"
_VARYING = frozenset((_WHOLE_NUMBER, "ratioToCompare", "maxRatioToCompare"))
"""The shipped definitions whose unit depends on the version."""
_HINT = (
    "write the comparison without the names that start with `compared`, "
    "as in `limit > max * 1.5` or `amount(limit) > amount(request) * amount(ratio)`"
)


def check_varying_units(rule: Rule) -> Iterator[Problem]:
    """Yield a warning for each comparison of such a value with one that has a fixed unit."""
    varying = {name: value.word for name, value in rule.lets if value.form == "call" and value.word in _VARYING}
    for comparison in (node for node in list_nodes(rule) if node.form == "compare"):
        names = sorted(node.word for node in comparison.walk() if node.form == "name" and node.word in varying)
        if names and not all(_scales_with_unit(side, varying) for side in comparison.parts):
            message = f"the type and unit of `{names[0]}` depend on the Kubernetes version, so this comparison may too"
            yield comparison.place.problem(message, _HINT)


def _scales_with_unit(value: Tree, varying: Mapping[str, str]) -> bool:
    """Whether a value is 0, one of the varying names, or a sum or multiple of those."""
    if value.form == "binary" and value.word in ("+", "-"):
        return all(_scales_with_unit(operand, varying) for operand in value.parts)
    if value.form == "binary" and value.word == "*":
        scaled, factor = sorted(value.parts, key=lambda operand: operand.form == "number")
        is_valid_factor = factor.word.isdigit() or varying.get(scaled.word) != _WHOLE_NUMBER
        return factor.form == "number" and is_valid_factor and _scales_with_unit(scaled, varying)
    return value.word in varying or value.word == "0"
