"""The keys of `rank` say which of them decided, so the reasons follow a changed order."""

import json
import re

import pytest

from podlaw.authoring.hints.stale_reasons import stale_reason_hints
from podlaw.engine import Policy, Request
from tests.language import small
from tests.language.things import FACTS, load, thing
from tests.places import RULES
from tests.rule_folders import write

RANK = """rules:
- name: order
  for each: {part: thing.parts}
  rank: part
  into: ordered
  by:
  - {lowest: part.size, name: size, says: "has size {part.size}"}
  - highest: part.amount otherwise 0
- name: reasons
  for each: {part: ordered}
  let:
    next: item(ordered, size(before(ordered, part)) + 1)
    key: keyBetween(ordered, part, next) otherwise "none"
  conclude:
    texts: >-
      message "{part.name}|{key}|{keyValue(ordered, part, key) otherwise part.name}"
      + (keyWording(ordered, part, key) otherwise "")
  keep: each
"""
BATCH = '(pod.labels["tier"] otherwise "") = "batch"'


def test_the_first_key_that_differs_decides(tmp_path):
    parts = [{"name": "c", "size": 5}, {"name": "b", "size": 5, "amount": "1Gi"}, {"name": "a", "size": 3}]
    found = small.conclusions(load(tmp_path, RANK), thing=thing(parts=[*parts, {"name": "d", "size": 5}]))
    assert found["texts"] == ["a|size|3has size 3", "b|part.amount otherwise 0|1Gi", "c|none|c", "d|none|d"]


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("- highest: part.amount", "- name: size\n    highest: part.amount", "two keys are named `size`"),
        ("lowest: part.size, ", "", "a key of the order needs one of `first`, `lowest` and `highest`"),
        ("keyBetween(ordered", "keyBetween(thing.parts", "`thing.parts` is not a ranking"),
    ],
)
def test_mistakes(tmp_path, old, new, message):
    assert small.problems(tmp_path, FACTS, RANK.replace(old, new)) == [message]


def test_an_older_definition_keeps_the_name_of_a_function(tmp_path):
    rules = (
        'rules: [{name: a, conclude: {says: keyValue("x")}}]\ndefine: {keyValue: {about: It., given: {a: text}, is: a}}'
    )
    assert small.conclusions(load(tmp_path, rules), thing=thing()) == {"says": "x"}


@pytest.mark.parametrize(("body", "count"), [('"size"', 1), ('keyBetween(ordered, a, a) otherwise ""', 0)])
def test_a_second_copy_of_changed_keys_gets_a_hint(tmp_path, body, count):
    policy = load(tmp_path, f"{RANK}define:\n  decidingKey: {{about: It., given: {{a: Part}}, is: '{body}'}}")
    assert len(list(stale_reason_hints(policy.rules.tree))) == count


@pytest.fixture(scope="module")
def batch_first(tmp_path_factory):
    """The shipped rule with one more key, and without names, as releases before 0.3.0 had it."""
    text = (RULES / "node/eviction/ranking.yaml").read_text()
    rule = text[text.index("- name: rank by memory") :].partition("  by:\n")[0]
    keys = f"first: {BATCH}", "first: pod.statistics is absent", "first: isAbove", "lowest: pod.priority"
    rule += "  by:\n" + "".join(f"  - {key}\n" for key in (*keys, "highest: above"))
    loops = "{pressure: pressures, pod: activePods}"
    files = {
        "policy.yaml": "policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n",
        "a.yaml": f"ruleset: ranking\nversion: 0.6.0\nfor each: {loops}\nrules:\n{rule}",
    }
    return write(tmp_path_factory.mktemp("order") / "house", files)


@pytest.mark.long
def test_the_reasons_follow_a_changed_eviction_order(batch_first):
    pods = [
        {"metadata": {"name": name, "uid": name, "labels": labels}, "spec": {"priority": priority}}
        for name, labels, priority in (("a", {}, 0), ("b", {}, 5), ("c", {"tier": "batch"}, 9))
    ]
    summary = {"pods": [{"podRef": {"uid": name}, "memory": {"workingSetBytes": 1024}} for name in "abc"]}
    request = Request({"nodePods": pods, "summary": summary, "signal": "memory.available"}, question="outlook")
    first, second, _ = Policy.load(batch_first).evaluate(request).conclusions["ranks"]
    assert first["index"] == 2
    assert first["criterion"] == BATCH
    assert second["criterion"] == "priority"
    assert re.search(rf"true .*{re.escape(BATCH)}.*\ba\b.* false .*{re.escape(BATCH)}", first["reason"])
    assert second["reason"].endswith("and has priority 0; before b, which has priority 5")


@pytest.mark.long
def test_a_diff_shows_two_orders(podlaw, batch_first):
    (generated,) = json.loads(podlaw("rules", "diff", "shipped", batch_first, "-o", "json").out)["generated"]
    assert {generated["example"][side]["texts"][0] for side in ("old", "new")} == {
        "ranking: web, api",
        "ranking: api, web",
    }
