"""The checker accepts its own advice, for every form of expression in every place of a rule."""

import json
import re
from collections import defaultdict

import pytest

from podlaw.authoring.values.hints import house_rules_of
from podlaw.engine import Policy, PolicyError
from podlaw.engine.cache import Cache
from podlaw.engine.caching.source import load_tree
from podlaw.engine.syntax.rule_files import rule_files
from tests.builders import container
from tests.paths.houses import MANIFEST, house, inputs_with, rejections, rule
from tests.rule_folders import write

pytestmark = pytest.mark.long

WORDS = {
    "tables": {
        "most": {"by": ["team"], "gives": "quantity", "rows": {"a": "1Gi"}},
        "tiers": {"by": ["team"], "gives": "text", "rows": {"a": "gold"}},
        "flags": {"by": ["team"], "gives": "boolean", "rows": {"a": True}},
        "names": {"by": ["team"], "gives": "list of text", "rows": {"a": ["b"]}},
    },
    "define": {
        "limitOf": {"given": {"it": "Container"}, "is": 'it.limits["memory"]'},
        "isLarge": {"given": {"size": "quantity"}, "is": "size > 1Gi"},
        "isShort": {"given": {"word": "text"}, "is": "bytes(word) < 3"},
        "isNamed": {"given": {"it": "Container"}, "is": "it.name is not empty"},
    },
}
LIMIT = 'o.limits["memory"]'
FIRST = '(first o in pod.containers where o.name != "a")'
AMOUNTS = [
    'c.limits["memory"]',
    'pod.totalLimits["memory"]',
    'pod.podLevelRequests["memory"]',
    'enforcedLimit(pod, c, "memory")',
    "limitOf(c)",
    "c.limitOf",
    "most[pod.name]",
    'most[pod.labels["team"]]',
    'quantity(pod.annotations["most"])',
    'larger(c.limits["memory"], 1Gi)',
    'c.limits["memory"] + 1Gi',
    'c.limits["memory"] * 2',
    'c.limits["memory"] + pod.totalLimits["memory"]',
    "1Gi / size(pod.containers)",
    'c.limits["memory"] otherwise pod.totalLimits["memory"]',
    '(if c.name = "a" then c.limits["memory"] else 1Gi)',
    '(if pod.labels["team"] = "a" then 1Gi else absent)',
    f"(max of {LIMIT} for o in pod.containers)",
    f"(min of {LIMIT} for o in pod.containers)",
    f"(min of {LIMIT} for o in pod.containers where o.name != c.name)",
    f"(min of {LIMIT} for o in pod.containers where {LIMIT} is present)",
    f'(max of {LIMIT} for o in pod.containers where pod.labels["team"] = o.name)',
    f"(max of {LIMIT} for o in pod.containers) * 2",
    f"(max of {LIMIT} for o in pod.containers) - (min of {LIMIT} for o in pod.containers)",
    f"larger((max of {LIMIT} for o in pod.containers), 1Gi)",
    f"(max of total for o in pod.containers with total as running sum of ({LIMIT} otherwise 0))",
    '(min of item.max["memory"] for range in limitRanges for item in range.items)',
    '(min of (max of item.max["memory"] for item in range.items) for range in limitRanges)',
    '(sum of o.limits for o in pod.containers)["memory"]',
    '(map of r: 1Gi for r in ["memory"])[c.name]',
    f'{FIRST}.limits["memory"]',
    '(last o in pod.containers).resources.limits["memory"]',
    "(first size in [1Gi, 2Gi] where size > 1Gi)",
    f"item(list of ({LIMIT} otherwise 0) for o in pod.containers, 1)",
    "1Gi / (count of o in pod.containers)",
    "(first v in pod.volumes).emptyDir.sizeLimit",
]
INHERITED = "c.securityContext.seccompProfile.type"
TEXTS = [
    'pod.labels["team"]',
    "owner.kind",
    'owner.labels["team"]',
    "tiers[pod.name]",
    "lowercased(owner.name)",
    'owner.name + "a"',
    INHERITED,
    f"{FIRST}.name",
    '(last word in ["a", "b"] where word != c.name)',
    f"tiers[{FIRST}.name otherwise c.name]",
]
CONDITIONS = [
    "c.securityContext.privileged",
    "pod.spec.automountServiceAccountToken",
    "c.securityContext.runAsNonRoot",
    "flags[pod.name]",
    'startsWith(owner.name, "a")',
    '(if c.name = "a" then flags[pod.name] else false)',
    f"{FIRST}.securityContext.privileged",
    f'startsWith({FIRST}.name, "a")',
    "(first flag in [true, false])",
]
OBJECTS = [FIRST, "(last o in pod.containers)", "item(pod.containers, 1)"]
LISTS = ["names[pod.name]", '(if c.name = "a" then names[pod.name] else [])', '(first o in [["a"]])']

# A place is a rule in which `@` stands for the value, and « » enclose a comparison with it.
FILL = 'c.limits["memory"]'
PLACES = [
    (AMOUNTS, {"when": "«@ > 4Gi»"}),
    (AMOUNTS, {"when": "not («4Gi >= @»)"}),
    (AMOUNTS, {"when": 'c.name = "a" and «@ < 4Gi»'}),
    (AMOUNTS, {"when": "«@ in [1Gi, 2Gi]»"}),
    (AMOUNTS, {"when": '«amount(@) > amount(c.requests["memory"]) * 2»'}),
    (AMOUNTS, {"when": "any other in pod.containers where «@ > 4Gi»"}),
    (AMOUNTS, {"let": {"large": "«@ > 4Gi»"}, "when": "large"}),
    (AMOUNTS, {"let": {"value": "@"}, "when": "«value > 4Gi»"}),
    (AMOUNTS, {"when": "isLarge(@)"}),
    (AMOUNTS, {"when": "1Gi in [@]"}),
    (AMOUNTS, {"deny": "it has {@}"}),
    (AMOUNTS, {"deny": "it has {@ as bytes}"}),
    (AMOUNTS, {"fill": FILL, "with": "@"}),
    (AMOUNTS, {"when": 'c.name = "a" or c.name = "b"', "fill": FILL, "with": "larger(@, 1Gi)"}),
    (TEXTS, {"when": '«@ = ""»'}),
    (TEXTS, {"when": '«@ not in ["", "a"]»'}),
    (TEXTS, {"when": '«@ != pod.labels["other"]»'}),
    (TEXTS, {"when": '«pod.labels["other"] = @»'}),
    (TEXTS, {"when": "isShort(@)"}),
    (TEXTS, {"when": "c.limits[@] is present"}),
    (TEXTS, {"when": "most[@] is present"}),
    (TEXTS, {"when": "(@) is empty"}),
    (TEXTS, {"deny": "it has {@}"}),
    (CONDITIONS, {"when": "@"}),
    (CONDITIONS, {"when": "not @"}),
    (CONDITIONS, {"when": 'c.name = "a" or @'}),
    (CONDITIONS, {"when": "(if @ then 1 else 2) = 1"}),
    (OBJECTS, {"when": "isNamed(@)"}),
    (OBJECTS, {"when": "@.isNamed"}),
    (OBJECTS, {"when": "[@] is empty"}),
    (LISTS, {"when": '«"a" in @»'}),
    (LISTS, {"when": 'any word in @ where word = "a"'}),
    (LISTS, {"for each": {"word": "@"}}),
]

MAPS = ["c.limits", "c.limits + c.requests", "sum of o.limits for o in pod.containers"]
WORD_LISTS = ["keys of c.limits", "list of o.name for o in pod.containers", '["a"] + c.command']
WRONG_PLACES = [
    (MAPS, {"when": "isLarge(@)"}),
    (MAPS, {"deny": "it has {@}"}),
    (MAPS, {"for each": {"word": "@"}}),
    (WORD_LISTS, {"when": "isShort(@)"}),
    (WORD_LISTS, {"deny": "it has {@}"}),
    (["keys of c.limits", '["a"] + c.command'], {"when": "«@ = c.args»"}),
    (["pod.containers + pod.sidecars", "list of o for o in pod.containers"], {"deny": "it has {@}"}),
    (["c", "first o in pod.containers", 'if c.name = "a" then c else c'], {"when": "isShort(@)"}),
    (['c.name = "a"', "any o in pod.containers where o.name = c.name"], {"deny": "it has {@}"}),
    (["pod.name", 'pod.labels["most"]', "size(pod.containers) div size(pod.volumes)"], {"when": "isLarge(@)"}),
    (['c.limits["memory"]'], {"when": "isShort(@)"}),
    (["size(pod.containers) + 1", "count of o in pod.containers"], {"when": "isLarge(@)"}),
]


def substitute(draft, pattern, text):
    """Return a rule with a text in place of a pattern, wherever that occurs."""
    return json.loads(re.sub(pattern, lambda _: json.dumps(text)[1:-1], json.dumps(draft, ensure_ascii=False)))


def check(folder, groups):
    """Return each rule with its problems. Each group of rules gets a file, and each rule a line."""
    header = "ruleset: own{}\nversion: 1.0.0\nstage: houseRules\nrules:\n"
    files = {"policy.yaml": MANIFEST, "words.yaml": json.dumps({"ruleset": "words", "version": "1.0.0", **WORDS})}
    for number, drafts in enumerate(groups):
        lines = [f"- {json.dumps(complete(draft, f'r{at}'))}\n" for at, draft in enumerate(drafts)]
        if lines:
            files[f"own{number}.yaml"] = header.format(number) + "".join(lines)

    problems = defaultdict(list)
    try:
        list(house_rules_of(load_tree(rule_files(write(folder, files)), Cache.of_user())))
    except PolicyError as error:
        for problem in error.problems:
            problems[problem.file.rpartition("/")[2], problem.line].append(problem)
    found = [
        [(draft, problems.pop((f"own{number}.yaml", line), [])) for line, draft in enumerate(drafts, start=5)]
        for number, drafts in enumerate(groups)
    ]
    assert not problems
    return found


def complete(draft, name):
    effect = {} if "fill" in draft else {"deny": "no"}
    loops = {"c": "pod.containers", **draft.get("for each", {})}
    return {"name": name, **effect, **substitute(draft, "[«»]", ""), "for each": loops}


def follow(draft, problem):
    """Yield the rule that each choice of some advice leads to."""
    wrong = re.escape(json.dumps(problem.written)[1:-1])
    comparison = re.search("«(.*)»", draft.get("let", {}).get("large") or draft.get("when", ""))
    for before, code, after in re.findall(r"([^`]*)`([^`]*)`(?=([^`]*))", problem.hint):
        if code == "for each":
            continue
        if code.startswith("when: "):
            yield draft | {"when": code.removeprefix("when: ")}
        elif after.startswith(" first") and comparison:
            yield substitute(draft, "«.*»", f"({code} and {comparison[1]})")
        elif after.startswith(" first"):
            yield draft | {"when": f"{code} and ({draft['when']})" if "when" in draft else code}
        elif "print" in before:
            yield draft | {"deny": f"it has {{{code}}}"}
        elif after.startswith(" instead"):
            yield substitute(draft, r"pod\.podLevelRequests\[.*?\]", code)
        elif comparison and not after.startswith(" treats it") and not re.search("is not set.*write $", before):
            yield substitute(draft, "«.*»", code)
        else:
            yield substitute(draft, f'{wrong}(?!":)', code)  # not the key under `let`


def follow_all(folder, checked):
    """Return the rules that all advice leads to, each with its problems."""
    groups = []
    for group in checked:
        groups.append([])
        for draft, problems in group:
            if problems:
                choices = list(follow(draft, problems[0]))
                assert choices, (draft, problems[0])
                groups[-1] += choices
    return check(folder, groups)


def list_failures(checked):
    return [f"{draft}: {problems[0].message}" for group in checked for draft, problems in group if problems]


def drafts_for(places):
    return [[substitute(place, "@", value) for value in values] for values, place in places]


@pytest.mark.slowest
def test_the_advice_for_an_absent_value_passes(tmp_path):
    pasted = follow_all(tmp_path / "pasted", check(tmp_path / "drafts", drafts_for(PLACES)))
    assert list_failures(pasted) == []
    assert [place for (_, place), rules in zip(PLACES, pasted, strict=True) if not rules] == []


def test_the_advice_for_a_wrong_type_passes(tmp_path):
    drafts = check(tmp_path / "drafts", drafts_for(WRONG_PLACES))
    assert all(problems for group in drafts for _, problems in group)
    pasted = follow_all(tmp_path / "pasted", drafts)
    assert list_failures(pasted) == []


MISSPELT = {
    "c.limits.memory": "@ > 1Gi",
    "c.resources.limits.memory": "@ > 1Gi",
    "c.resources.requests.memory": "isLarge(@)",
    "pod.labels.team": '@ = "a"',
    "pod.metadata.labels.team": "isShort(@)",
    "c.command[0]": '@ = "sh"',
    "(c.command + c.args)[0]": '@ = "sh"',
}


def test_the_advice_for_another_spelling_passes(tmp_path):
    drafts = [{"when": when.replace("@", value)} for value, when in MISSPELT.items()]
    (checked,) = check(tmp_path / "drafts", [drafts])
    advice = [re.search("`(.*?)`", problems[0].hint)[1] for _, problems in checked]
    pasted = [{"when": when.replace("@", code)} for code, when in zip(advice, MISSPELT.values(), strict=True)]
    assert list_failures(check(tmp_path / "pasted", [pasted])) == []
    assert ["is absent" in code for code in advice] == ["limits" in value for value in MISSPELT]  # 0 is under any cap


def test_a_tested_loop_decides_as_a_named_one_does(tmp_path):
    most = f"(max of {LIMIT} for o in pod.containers)"
    renamed = '(max of x.limits["memory"] for x in pod.containers)'
    second = '(first o in pod.containers where o.name = "second")'
    rules = [
        rule(f"{most} is present and {renamed} > 4Gi", "large"),
        rule(f"{most} is absent or {most} > 4Gi", "large or none"),
        rule(f"{most} is present and ({most} otherwise 0) > 4Gi", "as in earlier releases"),
        rule(f'{second} is present and {second}.name != "app"', "second"),
    ]
    policy = Policy.load(house(tmp_path, *rules))
    assert rejections(policy, inputs_with()) == ["large or none"]
    assert rejections(policy, inputs_with({"resources": {"limits": {"memory": "4Gi"}}})) == []
    containers = [container("second", limits={"memory": "5Gi"})]
    inputs = inputs_with()
    inputs["pod"]["spec"]["containers"] += containers
    assert rejections(policy, inputs) == ["large", "large or none", "as in earlier releases", "second"]


def test_a_test_says_nothing_about_another_loop(tmp_path):
    most = f"(max of {LIMIT} for o in pod.containers)"
    others = [
        f"(min of {LIMIT} for o in pod.containers)",
        f"(max of {LIMIT} for o in pod.initContainers)",
        f'(max of {LIMIT} for o in pod.containers where o.name = "a")',
        '(max of c.limits["memory"] for o in pod.containers)',
    ]
    (checked,) = check(tmp_path, [[{"when": f"{most} is present and {other} > 4Gi"} for other in others]])
    assert [problems[0].written for _, problems in checked] == others
