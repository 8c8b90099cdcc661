"""A folder and the policy that it extends keep their meanings when both declare a name."""

import json
import shutil
from itertools import pairwise, product

import pytest
import yaml

from podlaw.authoring.checks import check
from podlaw.engine import Policy, Request
from podlaw.engine.syntax import rule_files
from tests.places import ROOT
from tests.random_house_rules import POLICY
from tests.repetition import long_except
from tests.rule_folders import load_tree

POD = {"metadata": {"name": "web", "ours": "ours", "theirs": "theirs"}, "spec": {"containers": [{"name": "app"}]}}
SORTS = ["field", "input", "definition", "member", "function", "table", "conclusion", "note", "kind"]
SHORT_PAIRS = {*zip(SORTS, SORTS, strict=True), *pairwise(SORTS)}


def declare(sort, side, facts):
    """Declare `team` with the value `side`; return the start of a rule set, and an expression that reads the value."""
    text, value = {"type": "text", "about": "A team."}, f'"{side}"'
    kinds, rule_set = facts.setdefault("kinds", {}), {"rules": []}
    if sort in ("input", "note", "kind"):
        kinds["Team"] = {"about": "A team.", "fields": {side: {**text, "path": side}}}
    if sort == "field":
        kinds.setdefault("Pod", {"fields": {}})["fields"]["team"] = {**text, "path": f"metadata.{side}"}
    elif sort == "input":
        facts.setdefault("inputs", {})["team"] = {**text, "type": "Team"}
    elif sort == "definition":
        rule_set["define"] = {"team": {"about": "A team.", "is": value}}
    elif sort in ("member", "function"):
        rule_set["define"] = {"team": {"about": "A team.", "given": {"subject": "Pod"}, "is": value}}
    elif sort == "table":
        rule_set["tables"] = {"team": {"about": "A team.", "by": ["name"], "gives": "text", "rows": {"web": side}}}
    elif sort == "conclusion":
        facts.setdefault("conclusions", {})["team"] = text
        rule_set["rules"] = [{"name": "first", "conclude": {"team": value}}]
    elif sort == "note":
        facts.setdefault("notes", {})["team"] = {**text, "type": "list of Team"}
        rule_set["rules"] = [{"name": "first", "note": {"team": {side: value}}}]
    return rule_set, {
        "input": f"team.{side}",
        "definition": "team",
        "function": "team(pod)",
        "table": 'team[pod.name] otherwise ""',
        "conclusion": 'team otherwise ""',
        "note": f'join(list of entry.{side} for entry in team, "")',
        "kind": f"Team({side}: {value}).{side}",
    }.get(sort, "pod.team")


def write(folder, sort, manifest, facts, inputs):
    side = "ours" if "extends" in manifest else "theirs"
    rule_set, expression = declare(sort, side, facts)
    for rule in rule_set["rules"]:
        rule["examples"] = [{"given": inputs, "concludes": {"team": side} if sort == "conclusion" else {}}]
    examples = [{"given": inputs, "warns": [side]}]
    rule = {"name": "named", "for each": {"team": f"[{expression}]"}, "warn": "{team}", "examples": examples}
    rule_set = {**rule_set, "ruleset": "teams", "version": "1.0.0", "rules": [*rule_set["rules"], rule]}
    for name, content in {"policy": manifest, "facts": facts, "teams": rule_set}.items():
        (folder / f"{name}.yaml").write_text(yaml.safe_dump(json.loads(json.dumps(content)), sort_keys=False), "utf-8")


@pytest.fixture
def base(tmp_path, monkeypatch):
    folder = shutil.copytree(ROOT / "tests/language/base", tmp_path / "rules")
    monkeypatch.setattr(rule_files, "shipped_folder", lambda: folder)
    return folder


@pytest.mark.parametrize("sorts", long_except(product(SORTS, SORTS), SHORT_PAIRS), ids="-".join)
def test_each_side_reads_its_own_declaration(base, sorts):
    """Both also have a stage and a rule set `teams`, and a variable `team`."""
    ours, theirs = sorts
    inputs = {"pod": POD, **({"team": {"ours": "ours", "theirs": "theirs"}} if "input" in (ours, theirs) else {})}
    stage = {"stage": "teams", "about": "Teams.", "rulesets": ["teams"]}
    manifest, facts = (yaml.safe_load((base / name).read_bytes()) for name in ("policy.yaml", "facts.yaml"))
    manifest["stages"].append(stage)
    write(base, theirs, manifest, facts, inputs)
    house = base.parent / "house"
    house.mkdir()
    manifest = {"policy": "house", "version": "1.0.0", "extends": "problems", "stages": [{**stage, "after": "checks"}]}
    write(house, ours, manifest, {"facts": 1}, inputs)
    policy = Policy.load(house)
    findings = [(finding.name, finding.message) for finding in policy.evaluate(Request(inputs)).findings]
    assert findings == [("teams/named", "ours"), ("teams/named", "theirs")]
    assert check(policy) == []


def test_a_field_of_another_kind_is_not_hidden(base):
    house = shutil.copytree(ROOT / "tests/language/house", base.parent / "house")
    facts = "facts: 1\nkinds: {Pod: {fields: {name: {type: text, path: metadata.ours, about: Ours.}}}}\n"
    (house / "facts.yaml").write_text(facts, "utf-8")
    rule = "{name: names, for each: {container: pod.containers}, deny: '{pod.name} {container.name}'}"
    (house / "rules.yaml").write_text(f"ruleset: house\nversion: 1.0.0\nrules: [{rule}]\n", "utf-8")
    assert [finding.message for finding in Policy.load(house).evaluate(Request({"pod": POD})).findings] == ["ours app"]


def messages_of(base, shipped, own, *rules):
    """Evaluate a folder after the shipped facts have changed."""
    (base / "facts.yaml").write_text(yaml.safe_dump(shipped), "utf-8")
    house = shutil.copytree(ROOT / "tests/language/house", base.parent / "house")
    (house / "facts.yaml").write_text(json.dumps({"facts": 1, **own}), "utf-8")
    (house / "rules.yaml").write_text(json.dumps({"ruleset": "house", "version": "1.0.0", "rules": rules}), "utf-8")
    return [finding.message for finding in Policy.load(house).evaluate(Request({"pod": POD})).findings]


@pytest.mark.parametrize("theirs", [{"of": ["b.io/card"]}, {"most": "2"}, {"least": "50"}], ids=str)
def test_a_unit_that_both_declare_allows_what_either_does(base, theirs):
    shipped = yaml.safe_load((base / "facts.yaml").read_bytes())
    shipped["units"] = {"cards": {"about": "Theirs.", **theirs}}
    own = {"units": {"cards": {"about": "Ours.", "of": ["card"], "most": "16"}}}
    rule = {"name": "few", "when": '(pod.resources.limits["card"] otherwise 0) < 8', "deny": "few"}
    assert messages_of(base, shipped, own, rule) == ["few"]


@pytest.mark.parametrize(
    "gained",
    ["text", "optional text", "boolean", "int64", "quantity", "quantities", "map of text", "list of Pod", "Pod"],
)
def test_a_kind_that_the_folder_constructs_gains_fields(base, gained):
    """The folder has a field `owner` of its own."""
    shipped = yaml.safe_load((base / "facts.yaml").read_bytes())
    fields = {"name": "text", "gained": gained, "owner": "int64"}
    declared = {name: {"type": type_, "about": "A field."} for name, type_ in fields.items()}
    shipped["kinds"]["Team"] = {"about": "A team.", "fields": declared}
    own = {
        "kinds": {"Team": {"fields": {"owner": declared["name"]}}},
        "notes": {"teams": {"type": "list of Team", "about": "Teams."}},
    }
    note = {"name": "noted", "note": {"teams": {"name": '"a"', "owner": '"b"'}}}
    deny = {"name": "all", "for each": {"team": 'teams + [Team(name: "c", owner: "d")]'}, "deny": "{team.owner}"}
    assert messages_of(base, shipped, own, note, deny) == ["b", "d"]


@pytest.mark.long
@pytest.mark.parametrize("name", ["floor", "owner"])
@pytest.mark.parametrize("added", ["text", "optional text", "int64", "list of Pod", "Pod"])
def test_the_folder_adds_a_field_to_a_kind_that_shipped_rules_construct(base, name, added):
    shipped, manifest = (yaml.safe_load((base / file).read_bytes()) for file in ("facts.yaml", "policy.yaml"))
    shipped["kinds"]["Team"] = {"about": "A team.", "fields": {"owner": {"type": "boolean", "about": "A field."}}}
    shipped.setdefault("notes", {})["teams"] = {"type": "list of Team", "about": "Teams."}
    manifest["stages"].insert(0, {"stage": "teams", "about": "Teams.", "rulesets": ["teams"]})
    note = {"name": "noted", "note": {"teams": {"owner": "true"}}}
    warn = {"name": "all", "for each": {"team": "teams + [Team(owner: false)]"}, "when": "team.owner", "warn": "owned"}
    (base / "policy.yaml").write_text(json.dumps(manifest), "utf-8")
    (base / "teams.yaml").write_text(
        json.dumps({"ruleset": "teams", "version": "1.0.0", "rules": [note, warn]}), "utf-8"
    )
    own = {"kinds": {"Team": {"fields": {name: {"type": added, "about": "Ours."}}}}}
    assert messages_of(base, shipped, own, {"name": "count", "warn": "{size(teams)}"}) == ["owned", "1"]


@pytest.mark.long
@pytest.mark.parametrize("path", ["facts.yaml", "node/facts.yaml", "namespace/facts.yaml"])
@pytest.mark.slowest
def test_every_shipped_kind_takes_a_field(tmp_path, path):
    """Definitions that a subpolicy shares construct its kinds, too."""
    kinds = yaml.safe_load((ROOT / "rules" / path).read_bytes())["kinds"]
    added = {"fields": {"ours": {"type": "text", "path": "ours", "about": "Ours."}}}
    (tmp_path / path).parent.mkdir(exist_ok=True)
    (tmp_path / path).write_text(json.dumps({"facts": 1, "kinds": dict.fromkeys(kinds, added)}), "utf-8")
    (tmp_path / "policy.yaml").write_text("policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n", "utf-8")
    pod = {**POD, "spec": {"containers": [{"name": "app", "image": "app:1"}]}}
    assert Policy.load(tmp_path).evaluate(Request({"pod": pod})).allowed


@pytest.mark.slowest
def test_a_folder_can_define_any_word_within_a_shared_definition(tmp_path):
    """A variable or field in a shipped definition does not take the folder's namesake into a subpolicy."""
    shipped = load_tree(ROOT / "rules")
    shared = [one for part in shipped.parts.values() for rule_set in part.shared for one in rule_set.definitions]
    nodes = [node for definition in shared for tree in definition.trees for node in tree.walk()]
    words = {node.word for node in nodes if node.form in ("name", "field")} - {"namespace"}
    assert "label" in words
    define = {word: {"given": {"someKey": "text"}, "is": 'namespace.labels[someKey] otherwise ""'} for word in words}
    rules = [{"name": "edge", "when": 'label("zone") = "edge"', "deny": "no"}]
    rule_set = {"ruleset": "ours", "version": "1.0.0", "stage": "houseRules", "define": define, "rules": rules}
    (tmp_path / "ours.yaml").write_text(json.dumps(rule_set, sort_keys=True), "utf-8")
    (tmp_path / "policy.yaml").write_text(POLICY, "utf-8")

    policy = Policy.load(tmp_path)
    pod = {**POD, "spec": {"containers": [{"name": "app", "image": "app:1"}]}}
    for zone in ("edge", "core"):
        request = Request({"pod": pod, "namespace": {"metadata": {"labels": {"zone": zone}}}})
        assert policy.evaluate(request).allowed == (zone == "core")
