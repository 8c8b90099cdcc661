"""The result of a definition is cached, but each rule sees what the rules before it have done."""

import pytest

from podlaw.engine import Request
from tests.language.small import load

FACTS = """
inputs:
  items: {type: list of Item, about: Some items.}
notes:
  marks: {type: list of Mark, about: What rules have marked.}
conclusions:
  seen: {type: map of text, about: Texts by name.}
kinds:
  Item:
    about: An item.
    fields:
      name: {type: text, path: name, about: Its name.}
      sizes: {type: quantities, path: sizes, about: Its sizes.}
  Mark: {about: A mark., fields: {name: {type: text, about: Its name.}}}
"""
CHANGES = {
    "note": ("count of mark for mark in marks", "note: {marks: {name: item.name}}"),
    "entry": ("count of key for key in keys of seen", 'conclude: {"seen[item.name]": item.name}'),
    "amount": ("count of key for one in items for key in keys of one.sizes", 'fill: \'item.sizes["a"]\', with: "1"'),
}
USES = {
    "nothing": ("{}", "counted"),
    "a fact": ("{owner: Item}", "counted(item)"),
    "a fact and a text": ("{owner: Item, word: text}", "counted(item, item.name)"),
}


@pytest.mark.parametrize("use", USES)
@pytest.mark.parametrize("change", CHANGES)
def test_a_definition_is_computed_again_after_a_change(tmp_path, change, use):
    (body, effect), (given, value) = CHANGES[change], USES[use]
    rules = f"""for each: {{item: items}}
rules:
- {{name: before, warn: "{{{value}}}"}}
- {{name: change, {effect}}}
- {{name: after, warn: "{{{value}}}"}}
define:
  counted: {{about: A count., given: {given}, is: {body}}}
"""
    verdict = load(tmp_path, FACTS, rules).evaluate(Request({"items": [{"name": "x"}]}))
    assert [finding.message for finding in verdict.findings] == ["0", "1"]
