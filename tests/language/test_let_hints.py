"""Each slip with `let` gets a hint, and following it ends the error."""

import pytest

from podlaw.engine import PolicyError
from tests.language.small import load

FACTS = """
inputs:
  box: {type: Box, about: A box.}
kinds:
  Box:
    about: A box.
    fields:
      name: {type: text, path: name, about: Its name.}
      weight: {type: quantity, path: weight, about: Its weight.}
"""
RULE = "rules: [{name: only, when: isWrong, deny: wrong}]\n"
HEAVY = "is: box.weight > most"
NAMED = "is: box.name = wanted"


def defined(entries):
    return f"{RULE}define: {{isWrong: {{{entries}}}}}\n"


SLIPS = [
    # wrong, part of the hint, corrected
    (
        defined(f"let: {{most: half * 2, half: 1Gi}}, {HEAVY}"),
        "move `half` up",
        defined(f"let: {{half: 1Gi, most: half * 2}}, {HEAVY}"),
    ),
    (defined(f"let: {{most: most * 2}}, {HEAVY}"), "its own name", defined(f"let: {{most: 2Gi}}, {HEAVY}")),
    (
        defined(f"versions: [{{until: '1.36', let: {{most: 1Gi}}, {HEAVY}}}, {{since: '1.36', {HEAVY}}}]"),
        "a `let` beside `versions`",
        defined(f"let: {{most: 1Gi}}, versions: [{{until: '1.36', {HEAVY}}}, {{since: '1.36', {HEAVY}}}]"),
    ),
    ("let: {most: 1Gi}\n" + defined(HEAVY), "sees only its own `let`", defined(f"let: {{most: 1Gi}}, {HEAVY}")),
    (defined(HEAVY), "name it in `for each` or `let`", defined(f"let: {{most: 1Gi}}, {HEAVY}")),
    (
        "rules: [{name: only, for each: {one: all}, let: {all: '[box]'}, deny: wrong}]",
        "write the value out here",
        "rules: [{name: only, for each: {one: '[box]'}, deny: wrong}]",
    ),
    (
        defined(f'let: {{wanted: "app"}}, {NAMED}'),
        "write `wanted: '\"app\"'`",
        defined(f"let: {{wanted: '\"app\"'}}, {NAMED}"),
    ),
    (defined(f"let: {{most: 2}}, {HEAVY}"), "write `most: 2000m`", defined(f"let: {{most: 2000m}}, {HEAVY}")),
    (defined(f"let: {{most: 0.5}}, {HEAVY}"), "write `most: 500m`", defined(f"let: {{most: 500m}}, {HEAVY}")),
]


@pytest.mark.parametrize(("wrong", "hint", "corrected"), SLIPS, ids=[hint for _, hint, _ in SLIPS])
def test_a_slip(tmp_path, wrong, hint, corrected):
    with pytest.raises(PolicyError) as raised:
        load(tmp_path, FACTS, wrong)
    (problem,) = raised.value.problems
    assert hint in problem.hint
    load(tmp_path, FACTS, corrected)
