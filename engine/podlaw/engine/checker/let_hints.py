"""Hints for errors whose cause is in a `let`."""

from collections.abc import Iterable
from decimal import Decimal

from podlaw.engine.checker.terms import Term
from podlaw.engine.syntax.expression_tree import Tree, list_nodes
from podlaw.engine.syntax.rule_tree import Definition, Rule, RuleSet
from podlaw.engine.syntax.types import QUANTITY, Type


def explain_hidden_name(name: str, use: Tree, rule_sets: Iterable[RuleSet]) -> str:
    """Say why a use cannot see a name that a `let` of its file has; "" if none has it."""
    declarations = _list_declarations(rule_sets, use.place.file)
    user = next((declared for declared in declarations if _contains(declared, use)), None)
    namers = [declared for declared in declarations if name in dict(declared.lets)]
    if user is None:
        return ""

    if name in dict(user.lets):
        if _contains(dict(user.lets)[name], use):
            return "a value of `let` cannot use its own name"
        if _contains(user.lets, use):
            return f"a value of `let` sees only the names before it: move `{name}` up"
        return "`for each` comes before `let`: write the value out here, or test it under `when`"

    if isinstance(user, Definition):
        if any(namer.place == user.place for namer in namers):
            return "only another version names it: move it to a `let` beside `versions`"
        if any(isinstance(namer, Rule) for namer in namers):
            return "a definition sees only its own `let`: repeat it there, or pass it under `given`"
    return ""


def suggest_quotes(use: Tree, rule_sets: Iterable[RuleSet]) -> str:
    """Say how to write a text, if an unknown name is a whole value of `let`; else ""."""
    for declared in _list_declarations(rule_sets, use.place.file):
        for name, value in declared.lets:
            if value is use:
                return f"YAML removes one pair of quotes, so for a text, write `{name}: '\"{use}\"'`"
    return ""


def suggest_unit(use: Term, expected: Type) -> str:
    """Say how to make a quantity of a plain number that `let` names; "" for any other term."""
    if expected != QUANTITY or use.definition is None or use.definition.tree.form != "number":
        return ""
    thousandths = Decimal(use.definition.tree.word).scaleb(3)
    return f"under `let`, a quantity needs a suffix: write `{use.tree}: {thousandths:f}m`, or an amount such as `1Gi`"


def _list_declarations(rule_sets: Iterable[RuleSet], file: str) -> list[Rule | Definition]:
    return [declared for rule_set in rule_sets for declared in rule_set.declarations if declared.place.file == file]


def _contains(part: object, use: Tree) -> bool:
    return any(node is use for node in list_nodes(part))
