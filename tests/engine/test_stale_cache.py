"""After every kind of edit, the cache from before the edit gives the same answers as an empty one.

Most tests use a small installation: the folder `team` extends `company`, which extends the built-in `rules`. These
have the subpolicy `node`, and `copy` is a full copy of them.
"""

from contextlib import contextmanager
from dataclasses import fields
from typing import NamedTuple

import pytest

from podlaw.authoring.checks import check
from podlaw.engine import Policy, PolicyError, Request, compiler
from podlaw.engine.inspection import finding_names
from podlaw.engine.precompilation import precompile
from tests.builders import container, pod
from tests.places import RULES
from tests.rule_folders import FACTS, edit, write

BUILT_IN = {
    "policy.yaml": """policy: small
version: 1.0.0
kubernetes: ["1.35"]
operations: [CREATE]
stages:
- {stage: bounds, code: 403, rulesets: [bounds]}
- {stage: advice, rulesets: [advice]}
questions:
- {question: advised, about: Only the advice., needs: [pod], stages: [advice]}
""",
    "facts.yaml": FACTS,
    "bounds.yaml": """ruleset: bounds
version: 1.0.0
define:
  bonus: {given: {pod: Pod}, is: 0 * pod.priority}
  rank: {given: {pod: Pod}, is: pod.priority + pod.bonus}
rules:
- {name: high, when: pod.rank > 100, deny: too high}
- {name: low, when: pod.rank < 1, deny: too low}
""",
    "advice.yaml": "ruleset: advice\nversion: 1.0.0\nrules: [{name: rank, warn: 'its rank is {pod.rank}'}]\n",
    "node/policy.yaml": """policy: node
version: 1.0.0
operations: [CREATE]
shares: [rank]
stages:
- {stage: eviction, code: 403, rulesets: [eviction]}
questions:
- {question: evicted, about: Whether the Pod is evicted., needs: [pod], stages: [eviction]}
""",
    "node/facts.yaml": FACTS,
    "node/eviction.yaml": """ruleset: eviction
version: 1.0.0
define:
  floor: {is: "10"}
rules:
- {name: first, when: pod.rank < floor, deny: 'evicted at {pod.rank}'}
- {name: last, when: pod.rank > 100, warn: never evicted}
""",
}
NEAR = "ruleset: near\nversion: 1.0.0\nstage: house\nrules: [{name: near, when: pod.priority = margin, warn: a}]\n"
OWN = {
    "company/policy.yaml": """policy: company
version: 1.0.0
extends: small
stages:
- {stage: house, after: bounds, code: 403}
""",
    "company/caps.yaml": """ruleset: caps
version: 1.0.0
stage: house
tables:
  parameters: {by: [team], gives: {cap: int64}, rows: {}, otherwise: {cap: 60}}
define:
  margin: {is: "5", internal: true}
rules:
- {name: cap, when: 'pod.priority > (parameters["shop"].cap otherwise 0) + margin', deny: above the cap}
""",
    "company/near.yaml": NEAR,
    "team/policy.yaml": "policy: team\nversion: 1.0.0\nextends: ../company\n",
    "team/facts.yaml": "facts: 1\nkinds: {Pod: {fields: {host: {type: text, path: spec.hostname, about: A host.}}}}\n",
    "team/hosts.yaml": """ruleset: hosts
version: 1.0.0
stage: house
rules:
- name: host
  when: pod.priority > 20
  warn: runs on {pod.host}
  examples:
  - given: {pod.spec: {priority: 10}}
    silent: true
""",
}
REPLACEMENT = "ruleset: ours\nversion: 1.0.0\nreplace: {%s: {given: {pod: Pod}, is: pod.priority * 3}}\n"
NODE_RULE = "ruleset: late\nversion: 1.0.0\nstage: %s\nrules: [{name: late, when: pod.rank > 20, warn: late}]\n"
REQUESTS = [
    Request({"pod": {"spec": {"priority": priority, "hostname": "a", "nodeName": "b"}}}, question=question, trace=True)
    for priority in (0, 5, 50, 70, 200)
    for question in ("", "advised", "evicted")
]


class Edit(NamedTuple):
    """Replaces a text in a file. Without an old text, it appends to the file, or creates it."""

    path: str
    old: str
    new: str

    def apply(self, root):
        file = root / self.path
        if self.old:
            edit(file, self.old, self.new)
        else:
            write(root, {self.path: (file.read_text() if file.exists() else "") + self.new})


EDITS = {
    "a condition": [Edit("team/hosts.yaml", "> 20", "> 60")],
    "a rule that breaks its example": [Edit("team/hosts.yaml", "> 20", "> 2")],
    "an example": [Edit("team/hosts.yaml", "priority: 10", "priority: 30")],
    "a comment that moves lines": [Edit("team/hosts.yaml", "rules:", "# A comment.\nrules:")],
    "a typo": [Edit("team/hosts.yaml", "pod.host", "pod.hots")],
    "a broken test": [Edit("team/tests.yaml", "", "tests: ours\ncases: 3\n")],
    "facts.yaml": [Edit("team/facts.yaml", "hostname", "nodeName"), Edit("team/facts.yaml", "{host:", "{node:")],
    "the type of an own field": [
        Edit("team/facts.yaml", "type: text", "type: quantity"),
        Edit("team/facts.yaml", "type: quantity", "type: int64"),
    ],
    "the stage of a rule": [Edit("team/hosts.yaml", "stage: house", "stage: advice")],
    "the order of stages": [Edit("company/policy.yaml", "after:", "before:")],
    "a table": [Edit("company/caps.yaml", "cap: 60", "cap: 30")],
    "a parameter": [
        Edit("team/policy.yaml", "", "tables: {parameters: {rows: {shop: {cap: 30}}}}\n"),
        Edit("team/policy.yaml", "cap: 30", "cap: 90"),
    ],
    "switch off": [
        Edit("team/policy.yaml", "", "switch off: {bounds/high: not wanted}\n"),
        Edit("team/policy.yaml", "bounds/high", "bounds/low"),
    ],
    "switch off in a subpolicy": [
        Edit("team/policy.yaml", "", "switch off: {eviction/first: not wanted}\n"),
        Edit("team/policy.yaml", "eviction/first", "eviction/last"),
    ],
    "a shared definition": [Edit("team/ours.yaml", "", REPLACEMENT % "rank"), Edit("team/ours.yaml", "* 3", "- 3")],
    "a helper of a shared definition": [
        Edit("company/ours.yaml", "", REPLACEMENT % "bonus"),
        Edit("company/ours.yaml", "* 3", "- 3"),
    ],
    "replace in a subpolicy": [
        Edit("team/node/ours.yaml", "", 'ruleset: ours\nversion: 1.0.0\nreplace: {floor: {is: "60"}}\n'),
        Edit("team/node/ours.yaml", "60", "80"),
    ],
    "a rule in a subpolicy": [Edit("team/late.yaml", "", NODE_RULE % "eviction"), Edit("team/late.yaml", "20", "60")],
    "a copied file": [
        Edit("team/bounds.yaml", "", BUILT_IN["bounds.yaml"]),
        Edit("team/bounds.yaml", "> 100", "> 60"),
        Edit("team/bounds.yaml", "0 * pod", "2 * pod"),
    ],
    "a copied file of a subpolicy": [
        Edit("team/node/eviction.yaml", "", BUILT_IN["node/eviction.yaml"]),
        Edit("team/node/eviction.yaml", "< floor", "> floor"),
    ],
}
BUILT_IN_EDITS = {
    "a rule": Edit("rules/bounds.yaml", "> 100", "> 60"),
    "a shared definition": Edit("rules/bounds.yaml", "0 * pod", "2 * pod"),
    "a rule of a subpolicy": Edit("rules/node/eviction.yaml", "< floor", "> floor"),
    "the facts of a subpolicy": Edit("rules/node/facts.yaml", "spec.priority", "spec.other"),
    "a typo in a subpolicy": Edit("rules/node/eviction.yaml", "< floor", "< flor"),
}


@pytest.fixture
def root(tmp_path, monkeypatch):
    built_in = write(tmp_path / "rules", BUILT_IN)
    write(tmp_path / "copy", BUILT_IN)
    for module in ("caching.keys", "loading.house_rules", "syntax.rule_files"):
        monkeypatch.setattr(f"podlaw.engine.{module}.shipped_folder", built_in.resolve)
    return write(tmp_path, OWN)


@contextmanager
def cache_in(folder):
    with pytest.MonkeyPatch.context() as changed:
        changed.setenv("XDG_CACHE_HOME", str(folder))
        yield


def describe(verdict):
    """All of a verdict except for the digest of the policy, which any edit changes."""
    parts = {field.name: getattr(verdict, field.name) for field in fields(verdict) if field.name != "policy_digest"}
    return repr(parts | {"objects": dict(verdict.objects), "patches": dict(verdict.patches)})


def ask_everything(folder):
    """Return what commands and servers say about a small folder, using each kind of entry in the cache."""
    try:
        policy = Policy.load(folder)
        problems = check(policy)
    except PolicyError as error:
        return {"errors": error.problems}

    served = Policy.load(folder)
    list(precompile(served, shares=True))
    rules = policy.rules
    return {
        "problems": problems,
        "verdicts": [describe(policy.evaluate(request)) for request in REQUESTS],
        "served": [describe(served.evaluate(request)) for request in REQUESTS],
        "keys of responses": [policy.relevant(request).key for request in REQUESTS],
        "digests": [rules.digest("1.35", None), policy.parts["node"].rules.digest("1.35", None)],
        "contents": [policy.describe(), finding_names(policy), rules.house_inputs(), rules.hazards("1.35")],
        "changes": [rules.described_simulations(), rules.changed_rule_sets, rules.partial_edits()],
    }


def assert_nothing_is_stale(folder, edits, ask=ask_everything):
    root = folder.parent
    with cache_in(root / "warm"):
        before = ask(folder)
    for number, step in enumerate(edits):
        assert "errors" not in before
        step.apply(root)
        with cache_in(root / "warm"):
            warm = ask(folder)
        with cache_in(root / f"empty {number}"):
            fresh = ask(folder)
        assert fresh != before, f"{step} has no effect, so it tests nothing"
        assert warm == fresh, step
        before = fresh
    return before


@pytest.mark.long
@pytest.mark.parametrize("name", EDITS)
def test_an_edit_of_a_folder(root, name):
    answers = assert_nothing_is_stale(root / "team", EDITS[name])
    assert ("errors" in answers) == (name in ("a typo", "a broken test", "facts.yaml"))


@pytest.mark.long
@pytest.mark.parametrize("folder", ["rules", "team"])
@pytest.mark.parametrize("name", BUILT_IN_EDITS)
def test_an_edit_of_the_built_in_rules(root, name, folder):
    assert_nothing_is_stale(root / folder, [BUILT_IN_EDITS[name]])


def test_a_rule_of_a_full_copy_becomes_a_house_rule_when_its_original_changes(root):
    with cache_in(root / "warm"):
        assert not Policy.load(root / "copy").outline.has_house_rules
        BUILT_IN_EDITS["a rule"].apply(root)
        assert Policy.load(root / "copy").outline.has_house_rules


def test_a_rule_that_moves_to_another_folder_loses_the_internal_words_of_its_old_one(root):
    with cache_in(root / "warm"):
        Policy.load(root / "team")
        (root / "company/near.yaml").rename(root / "team/first.yaml")  # the order of the rules stays
        with pytest.raises(PolicyError, match="`margin` is internal to company"):
            Policy.load(root / "team")


def test_a_file_loses_the_internal_words_of_other_folders_with_its_last_replacement(root):
    replacement = "replace: {bonus: {given: {pod: Pod}, is: pod.priority}}\n"
    helper = "ruleset: ours\nversion: 1.0.0\ndefine: {wideMargin: {is: margin * 2}}\n"
    write(root, {"team/ours.yaml": helper + replacement})
    with cache_in(root / "warm"):
        Policy.load(root / "team")
        write(root, {"team/ours.yaml": helper})
        with pytest.raises(PolicyError, match="`margin` is internal to company"):
            Policy.load(root / "team")


@pytest.mark.long
def test_an_example_runs_again_after_an_edit_of_the_definition_that_sets_its_field(root):
    edit(root / "team/facts.yaml", "type: text,", "type: optional text, set to: usualHost,")
    edit(root / "company/caps.yaml", "define:", """define:\n  usualHost: {given: {pod: Pod}, is: '"x"'}""")
    edit(root / "team/hosts.yaml", "pod.priority > 20", 'pod.host is present and pod.host = "y"')
    answers = assert_nothing_is_stale(root / "team", [Edit("company/caps.yaml", '"x"', '"y"')])
    assert answers["problems"]


@pytest.fixture
def compiled_questions(monkeypatch):
    """The question of each module that is compiled; "" for admission."""
    questions, compile_policy = [], compiler.compile_policy

    def record(tree, minor, question, operation, **options):
        questions.append(question.name if question else "")
        return compile_policy(tree, minor, question, operation, **options)

    monkeypatch.setattr(compiler, "compile_policy", record)
    return questions


@pytest.mark.parametrize(
    ("name", "expected"), [("a condition", [""]), ("a shared definition", ["", "advised", "evicted"])]
)
def test_a_server_compiles_only_what_an_edit_can_affect(root, compiled_questions, name, expected):
    with cache_in(root / "warm"):
        list(precompile(Policy.load(root / "team")))
        compiled_questions.clear()
        EDITS[name][0].apply(root)
        list(precompile(Policy.load(root / "team")))
    assert compiled_questions == expected


def test_a_server_without_a_cache_compiles_nothing_twice(root, compiled_questions):
    with cache_in(root / "team/policy.yaml"):  # no folder can be made there
        policy = Policy.load(root / "team")
        list(policy.compile())
        list(precompile(policy))
    assert compiled_questions == ["", "advised", "evicted"]


QOS_CLASS = """ruleset: class
version: 1.0.0
replace:
  qosClassOf:
    given: {requests: quantities, limits: quantities}
    is: if (requests["memory"] otherwise 0) = 0 then "BestEffort" else "Guaranteed"
"""


def ask_admission_and_node(folder):
    policy = Policy.load(folder)
    web = pod(container(requests={"cpu": "150m"}))
    limit_range = {"metadata": {"name": "a"}, "spec": {"limits": [{"type": "Container", "min": {"cpu": "100m"}}]}}
    node = {"metadata": {"name": "a"}, "status": {"capacity": {"memory": "8Gi"}}}
    admission = Request({"pod": web, "limitRanges": [limit_range]}, trace=True)
    on_node = Request({"pod": web, "node": node}, question="oomScore")
    return {"admission": describe(policy.evaluate(admission)), "node": describe(policy.evaluate(on_node))}


@pytest.mark.long
@pytest.mark.slowest
def test_edits_of_a_folder_that_extends_the_real_rules(tmp_path):
    folder = write(tmp_path / "my", {"policy.yaml": "policy: my\nversion: 1.0.0\nextends: kubernetes-resources\n"})
    bounds = (RULES / "limit-range/limit-range.yaml").read_text("utf-8")
    edits = [
        Edit("my/class.yaml", "", QOS_CLASS),
        Edit("my/class.yaml", '"memory"', '"cpu"'),
        Edit("my/bounds.yaml", "", bounds.replace("Request < comparedMin", "Request < comparedMin * 2")),
    ]
    assert_nothing_is_stale(folder, edits, ask_admission_and_node)
