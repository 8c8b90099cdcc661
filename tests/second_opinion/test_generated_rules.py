"""The compiler and the interpreter agree on random rules, which combine what the shipped ones do not."""

import json
import random
import re

import pytest

from podlaw.engine import PolicyError, Request
from tests.language.small import load
from tests.second_opinion.policy import second_opinion

FACTS = """
inputs:
  box: {type: Box, about: A box.}
  extra: {type: optional Item, about: One more item.}
kinds:
  Box: {about: A box., fields: {items: {type: list of Item, path: items, about: Its items.}}}
  Item:
    about: An item.
    fields:
      name: {type: text, path: name, about: Its name.}
      tags: {type: list of text, path: tags, about: Its tags.}
      sizes: {type: quantities, path: sizes, about: Its sizes.}
"""
DEFINITIONS = {
    "letters": {"is": 'split("x,y", ",")'},
    "pair": {"is": '["x", "z"]'},
    "isLetter": {"given": {"word": "text"}, "is": "any letter in letters where letter = word"},
    "isLarge": {"given": {"it": "optional quantity"}, "is": "it is present and it > 1"},
    "isNamed": {"given": {"it": "Item"}, "is": 'it.name != "x"'},
    "total": {"given": {"it": "Box"}, "is": "(sum of part.sizes for part in it.items)"},
    "named": {"given": {"it": "Box"}, "is": "(list of part for part in it.items where part.isNamed)"},
}
# Each capital letter is a type. Its first form has no parts but items. I is an item, and P the item of a new loop.
GRAMMAR = {
    "T": ["I.name", '"x"', '"y"', "(T + T)", "text(Q)", "text(M)", "(if B then T else T)", 'join(W, "")'],
    "Q": ['(I.sizes["x"] otherwise 1)', "(M[T] otherwise Q)", "(Q + Q)", "((max of Q for P in L) otherwise 0)"],
    "M": ["I.sizes", "box.total", "(M + M)", "larger(M, M)", "(sum of P.sizes for P in L where B)"],
    "W": ["I.tags", "letters", "pair", "(keys of M)", "(keys of M, M)", "(list of P.name for P in L where B)"],
    "L": ["box.items", "box.named", "before(box.items, I)"],
    "B": [
        *("I.isNamed", "I.name = T", "Q > Q", "Q = Q", "T in W", "isLetter(T)", "isLarge(M[T])", "M[T] is present"),
        *("B and B", "B and B", "B or B", "not B", "extra is present and extra.name = T", "size(L) > size(W)"),
        *("any P in L where P.name = T and B", "every P in L where B", "(last P in L where B) is present"),
    ],
}


def expression(dice, type_, items, depth=3):
    form, new = dice.choice(GRAMMAR[type_]) if depth else GRAMMAR[type_][0], f"inner{depth}"

    def part(match):
        if match[0] in "IP":
            return dice.choice(items) if match[0] == "I" else new
        knows_new = match[0] != "L" and re.search(r"\bP\b", form)
        return expression(dice, match[0], [*items, new] if knows_new else items, depth - 1)

    text = re.sub(r"\b[A-Z]\b", part, form)
    return f"({text})" if type_ == "B" else text


def rule(dice, number):
    loops = {"a": dice.choice(GRAMMAR["L"][:2])}
    if dice.random() < 0.4:
        loops["b"] = f"{expression(dice, 'L', ['a'])} where {expression(dice, 'B', ['a', 'b'], 2)}"
    items = list(loops)
    if dice.random() < 0.3:
        loops["word"] = expression(dice, "W", items, 2) + dice.choice(["", " where not word in pair"])
    named = {"flag": expression(dice, "B", items), "shown": expression(dice, "T", items)}
    when = dice.choice(["{}", "flag and {}", "{} and not flag", "flag or {}"]).format(expression(dice, "B", items))
    effect = {"warn": "{a.name} {shown}"} if dice.random() < 0.8 else {"fill": 'a.sizes["y"]', "with": "2"}
    return {"name": f"rule {number}", "for each": loops, "let": named, "when": when, **effect}


def item(dice):
    sizes = {name: dice.choice(["1", "1000m", "2", "0", "1Ki"]) for name in dice.sample("xyz", dice.randrange(3))}
    return {"name": dice.choice("xyz"), "tags": dice.sample("xyz", dice.randrange(3)), "sizes": sizes}


@pytest.mark.parametrize("policies", [8, pytest.param(100, marks=pytest.mark.long)])
def test_random_rules(tmp_path, policies):
    dice, errors, findings = random.Random(policies), [], 0  # noqa: S311 - the same rules each time
    for _ in range(policies):
        rules = json.dumps([rule(dice, number) for number in range(4)])
        try:
            policy = load(tmp_path, FACTS, f"define: {json.dumps(DEFINITIONS)}\nrules: {rules}")
        except PolicyError as error:  # such as a condition that never holds
            errors.append(str(error))
            continue
        interpreted = second_opinion(policy.rules.tree)
        for size in (0, 1, 2, 3, 4):
            extra = item(dice) if size % 2 else None
            request = Request({"box": {"items": [item(dice) for _ in range(size)]}, "extra": extra})
            ours, expected = (
                ([(finding.name, finding.message) for finding in verdict.findings], verdict.objects["box"])
                for verdict in (policy.evaluate(request), interpreted.evaluate(request))
            )
            assert ours == expected, (rules, request)
            findings += len(ours[0])
    assert len(errors) < policies / 2, "\n".join(errors)
    assert findings > policies
