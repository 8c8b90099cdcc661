"""Fields that authors declare: lists of quantities, maps or lists, and quantities at unusual paths."""

import pytest

from podlaw.engine import Request, RequestError
from podlaw.engine.runtime.fact_reader import WARM_UP
from tests.language import small

FACTS = """
about: A thing with a list.
inputs:
  thing: {type: Thing, about: A thing.}
conclusions:
  matches: {type: int64, about: The number of elements that match.}
kinds:
  Thing:
    about: A thing.
    fields:
      items: {type: list of ELEMENT, path: spec.items, about: The list.}
"""
CONDITIONS = {
    "quantity": "item > 1Gi",
    "quantities": '(item["memory"] otherwise 0) > 1Gi',
    "map of text": '(item["zone"] otherwise "") = "a"',
    "list of text": '"a" in item',
}


def load(folder, element, facts=FACTS):
    count = f"count of item in thing.items where {CONDITIONS[element]}"
    rules = f"about: a\nrules:\n- name: r\n  conclude: {{matches: '{count}'}}\n"
    return small.load(folder, facts.replace("ELEMENT", element), rules)


@pytest.mark.parametrize(
    ("element", "items"),
    [
        ("quantity", ["1024Mi", "1025Mi", 5, "2G"]),
        ("quantities", [{"memory": "2Gi"}, {"memory": "1Gi"}, {}, {"cpu": 1, "memory": "3Gi"}]),
        ("map of text", [{"zone": "a"}, {"zone": "b"}, {}, {"rack": "1", "zone": "a"}]),
        ("list of text", [["a"], ["b"], [], ["b", "a"]]),
    ],
)
def test_a_rule_reads_each_element(tmp_path, element, items):
    policy = load(tmp_path, element)
    for _ in range(WARM_UP + 1):  # the last objects go through the generated readers
        assert small.conclusions(policy, thing={"spec": {"items": items}}) == {"matches": 2}
        assert small.conclusions(policy, thing={}) == {"matches": 0}


@pytest.mark.parametrize(
    ("element", "items", "field"),
    [
        ("quantity", "2Gi", "thing.spec.items"),
        ("quantity", ["2Gi", "2 GB"], "thing.spec.items[1]"),
        ("quantity", ["2Gi", None], "thing.spec.items[1]"),
        ("quantities", [{"memory": True}], "thing.spec.items[0][memory]"),
        ("map of text", [{}, "a"], "thing.spec.items[1]"),
        ("list of text", [["a", 1]], "thing.spec.items[0]"),
    ],
)
def test_an_invalid_element_is_reported_with_its_position(tmp_path, element, items, field):
    policy = load(tmp_path, element)
    for _ in range(WARM_UP + 1):
        with pytest.raises(RequestError) as error:
            small.conclusions(policy, thing={"spec": {"items": items}})
        assert [violation.field for violation in error.value.violations] == [field]


@pytest.mark.parametrize(
    ("path", "spec", "field"),
    [
        ("spec.items", {"items": ["2Gi", "2 GB"]}, "spec.items[1]"),
        ("[spec, example.com/items]", {"example.com/items": ["2 GB"]}, "spec.example.com/items[0]"),
        ("[spec, example.com/items]", {"example": ["a"], "example.com/items": ["2 GB"]}, "spec.example.com/items[0]"),
    ],
)
def test_an_invalid_quantity_rejects_the_object_whatever_its_path(tmp_path, path, spec, field):
    facts = FACTS.replace("{type: Thing,", "{type: Thing, refused quantities: only,").replace("spec.items", path)
    verdict = load(tmp_path, "quantity", facts).evaluate(Request(inputs={"thing": {"spec": spec}}, kubernetes="1.35"))
    assert not verdict.allowed
    assert [finding.summary.split()[0] for finding in verdict.findings] == [field]


@pytest.mark.parametrize("key", ["size", "example.com/size"])
@pytest.mark.parametrize("section", ["annotations", "labels"])
def test_an_invalid_quantity_in_metadata_is_no_rejection_by_kubernetes(tmp_path, section, key):
    """For the API server, annotations and labels are texts, so it admits any of them as it is."""
    field = f"size: {{type: optional quantity, path: [metadata, {section}, {key}], about: A size.}}"
    facts = FACTS.replace("inputs:", "inputs:\n  pod: {type: Thing, refused quantities: only, about: A Pod.}")
    policy = load(tmp_path, "quantity", facts + f"      {field}\n")
    verdict = policy.evaluate(Request({"pod": {"metadata": {section: {key: "2GB"}}}}))
    assert verdict.allowed
    assert verdict.findings == ()


def test_an_input_that_is_a_map_with_too_many_entries_is_an_error(tmp_path):
    facts = FACTS.replace("inputs:\n", "inputs:\n  zones: {type: map of text, about: The zones.}\n")
    policy = load(tmp_path, "quantity", facts)
    zones = {f"zone-{number}": "a" for number in range(10_000)}
    assert policy.evaluate(Request({"thing": {}, "zones": zones})).allowed

    with pytest.raises(RequestError, match=r"zones.* must be an object of at most 10000 values"):
        policy.evaluate(Request({"thing": {}, "zones": {**zones, "one-more": "a"}}))


@pytest.mark.parametrize(
    ("type_", "value", "field"),
    [
        ("text", 3, "zones"),
        ("optional quantity", "large", "zones"),
        ("map of text", {"a": 3}, "zones[a]"),
        ("map of text", dict.fromkeys(map(str, range(10_001)), "a"), "zones"),
    ],
    ids=["text", "quantity", "entry", "too many"],
)
def test_an_error_in_an_input_that_is_no_object_names_that_input(tmp_path, type_, value, field):
    facts = FACTS.replace("inputs:\n", f"inputs:\n  zones: {{type: {type_}, about: The zones.}}\n")
    with pytest.raises(RequestError) as caught:
        load(tmp_path, "quantity", facts).evaluate(Request({"thing": {}, "zones": value}))
    assert [violation.field for violation in caught.value.violations] == [field]
