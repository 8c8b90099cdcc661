"""What an author's first draft meets: each mistake gets one message, whose advice works, and a near miss gets none."""

import re

import pytest
import yaml

from podlaw.cli.commands.check import hints_about, problems_of
from podlaw.engine import Policy, Request
from tests.paths.houses import MANIFEST, house, inputs_with, problems_in, rejections, rule
from tests.rule_folders import write

long = pytest.mark.long
DEFAULTS = MANIFEST + "- {stage: houseDefaults, after: injection}\n"


def code_in(problem):
    return re.findall("`(.*?)`", problem.hint)


def folder_with(tmp_path, text, stage="houseRules"):
    header = f"ruleset: own\nversion: 1.0.0\nstage: {stage}\n"
    return write(tmp_path / "house", {"policy.yaml": DEFAULTS, "own.yaml": header + text})


# Rules that never fire


@long
@pytest.mark.parametrize(
    ("when", "stand_in"),
    [('qosClass = "BestEffort"', "pod.computedClass"), ('podRequests["cpu"] > 6', "pod.totalRequests")],
)
def test_the_error_about_a_conclusion_names_the_value_to_read(tmp_path, when, stand_in):
    (problem,) = problems_in(house(tmp_path, rule(when)))
    assert code_in(problem)[-1] == stand_in


@long
@pytest.mark.parametrize(("stage", "is_early"), [("houseRules", True), ("warnings", False)])
def test_a_conclusion_that_is_read_too_early(podlaw, tmp_path, stage, is_early):
    text = """rules:
- name: class
  when: (qosClass otherwise "") != "Guaranteed"
  warn: wrong
  examples: [{given: {container: {}}, warns: [wrong]}]
"""
    ran = podlaw("rules", "check", folder_with(tmp_path, text, stage))
    assert ("before that, read `pod.computedClass`" in " ".join(ran.out.split())) is is_early
    assert ("all are sound" in ran.out) is not is_early
    assert ran.status == 0


@pytest.mark.parametrize(
    ("expected", "is_idle"),
    [({"silent": True}, True), pytest.param({"denies": []}, True, marks=long), ({"denies": ["wrong"]}, False)],
)
def test_a_rule_without_an_example_of_its_effect(podlaw, tmp_path, expected, is_idle):
    example = {"given": {"container": {}, "pod.spec": {"hostPID": not is_idle}}, **expected}
    ran = podlaw("rules", "check", house(tmp_path, rule("pod.spec.hostPID") | {"examples": [example]}))
    assert ("no example shows that `wrong` takes effect" in ran.out) is is_idle
    assert ("sound" in ran.out) is not is_idle
    assert ran.status == 0


@long
def test_try_and_the_vocabulary_name_the_value_to_read(podlaw):
    assert "`pod.computedClass`" in podlaw("rules", "try", "qosClass", "-f", "examples/at-the-maximum.yaml").err
    assert podlaw("rules", "try", "pod.computedClass", "-f", "examples/at-the-maximum.yaml").err == ""
    assert "pod.totalLimits" in podlaw("rules", "vocabulary", "podLimits").out


# Spellings


def test_a_yaml_list_is_the_source_of_a_loop(tmp_path):
    text = """rules:
- name: requests
  for each:
    c: pod.containers
    resource: [cpu, 'memory', nvidia.com/gpu, pod.example.com/x, "pod.name", 'a "b"']
  when: c.requests[resource] is absent
  deny: no {resource}
"""
    found = rejections(Policy.load(folder_with(tmp_path, text)), inputs_with({"resources": {"requests": {"cpu": 1}}}))
    assert found == ["no memory", "no nvidia.com/gpu", "no pod.example.com/x", "no pod.name", 'no a "b"']


@long
def test_a_typo_in_a_yaml_list_gets_its_hint(tmp_path):
    text = (
        "rules:\n- name: a\n  for each:\n    r:\n    - cpu\n    - memroy\n  when: pod.totalRequests[r] > 0\n  deny: a"
    )
    (hint,) = hints_about(Policy.load(folder_with(tmp_path, text)))
    assert (hint.line, hint.hint) == (9, "did you mean `memory`?")


@long
@pytest.mark.parametrize(("items", "messages"), [("[pod.name, c.name]", ["web", "app"]), ("[80]", ["80"])])
def test_a_yaml_list_of_other_values_needs_quotes(tmp_path, items, messages):
    text = "rules:\n- name: a\n  for each:\n    c: pod.containers\n    one: ITEMS\n  deny: '{one}'"
    (problem,) = problems_in(folder_with(tmp_path, text.replace("ITEMS", items)))
    assert "quotes" in problem.hint
    policy = Policy.load(folder_with(tmp_path, text.replace("ITEMS", f"'{items}'")))
    assert rejections(policy, inputs_with()) == messages


@long
def test_the_errors_about_a_sum_and_a_map_print_the_finished_form(tmp_path):
    lets = {"caps": {"shop": "1Gi"}, "total": 'sum(c.requests["memory"] for c in pod.containers if c.name != "a")'}
    draft = rule('total > (caps[pod.labels["team"]] otherwise 4Gi)') | {"let": lets}
    about_map, about_sum = problems_in(house(tmp_path, draft))
    tables = yaml.safe_load(code_in(about_map)[2])
    policy = Policy.load(house(tmp_path, draft | {"let": {"total": code_in(about_sum)[0]}}, **tables))
    container = {"resources": {"requests": {"memory": "2Gi"}}}
    assert rejections(policy, inputs_with(container, metadata={"labels": {"team": "shop"}})) == ["wrong"]
    assert rejections(policy, inputs_with(container)) == []


@long
def test_an_amount_in_an_annotation_needs_one_correction(tmp_path):
    draft = rule('pod.totalRequests["cpu"] > most')
    (problem,) = problems_in(house(tmp_path, draft | {"let": {"most": 'pod.annotations["most"] otherwise 2'}}))
    policy = Policy.load(house(tmp_path, draft | {"let": {"most": code_in(problem)[0]}}))
    container = {"resources": {"requests": {"cpu": "3"}}}
    assert rejections(policy, inputs_with(container)) == ["wrong"]
    assert rejections(policy, inputs_with(container, metadata={"annotations": {"most": "3"}})) == []


@long
def test_a_ratio_of_quantities_becomes_a_product(tmp_path):
    test, ratio = 'c.limits["cpu"] is present and', 'c.limits["cpu"] / c.requests["cpu"]'
    (problem,) = problems_in(house(tmp_path, rule(f"{test} {ratio} > 4")))
    policy = Policy.load(house(tmp_path, rule(f"{test} {code_in(problem)[0]}")))
    for request, expected in (("249m", ["wrong"]), ("250m", []), ("0", ["wrong"])):
        resources = {"limits": {"cpu": "1"}, "requests": {"cpu": request}}
        assert rejections(policy, inputs_with({"resources": resources})) == expected

    for near_miss in ('c.limits["cpu"] / c.name > 4', 'c.limits["cpu"] / c.requsts["cpu"] > 4', f"{ratio} > 4Gi"):
        (problem,) = problems_in(house(tmp_path, rule(f"{test} {near_miss}")))
        assert "multiply instead" not in problem.hint


@long
@pytest.mark.parametrize("operator", ["%", "mod"])
def test_the_remainder_of_a_quantity_needs_one_correction(tmp_path, operator):
    lets = {"let": {"cpu": 'pod.totalRequests["cpu"]'}}
    (problem,) = problems_in(house(tmp_path, rule(f"cpu {operator} 1 != 0") | lets))
    policy = Policy.load(house(tmp_path, rule(f"not {code_in(problem)[0]}") | lets))
    found = [rejections(policy, inputs_with({"resources": {"requests": {"cpu": cpu}}})) for cpu in ("2", "1500m")]
    assert found == [[], ["wrong"]]


@long
def test_the_longest_advice_is_printed_whole(podlaw, tmp_path):
    folder = house(tmp_path, rule('pod.totalLimits["ephemeral-storage"] > 32Gi'))
    assert problems_in(folder)[0].hint in " ".join(podlaw("rules", "check", folder).out.split())


USE = "  when: size(x) > 0\n  deny: wrong\n"
LOST_NAMES = {
    "a list in let": "rules:\n- name: a\n  let: {x: [a, b]}\n" + USE,
    "a map in let": "rules:\n- name: a\n  let: {x: {a: b}}\n" + USE,
    "a map at the top": "let: {x: {a: b}}\nrules:\n- name: a\n" + USE,
    "let as a list": "rules:\n- name: a\n  let: [{x: pod.containers}]\n" + USE,
    "a map as a source": "rules:\n- name: a\n  for each: {x: {a: b}}\n" + USE,
    "no source": "rules:\n- name: a\n  for each: {x: }\n" + USE,
    "a loop as a text": "rules:\n- name: a\n  for each: x in pod.containers\n" + USE,
    "a misspelt key": "rules:\n- name: a\n  foreach: {x: pod.containers}\n" + USE,
    "a table in a rule": "rules:\n- name: a\n  tables: {x: {by: [a], gives: text, rows: {}}}\n" + USE,
    "a definition that is a list": "define: {x: {is: [a, b]}}\nrules:\n- name: a\n" + USE,
    "a definition without a body": "define: {x: {about: a}}\nrules:\n- name: a\n" + USE,
    "a call of such a definition": "define: {x: {is: [a]}}\nrules:\n- {name: a, when: x(pod) and pod.x, deny: a}",
}


@long
@pytest.mark.parametrize("text", LOST_NAMES.values(), ids=LOST_NAMES)
def test_an_error_is_not_followed_by_an_unknown_name(tmp_path, text):
    assert len(problems_in(folder_with(tmp_path, text))) == 1


def test_another_unknown_name_is_still_reported(tmp_path):
    text = "rules:\n- name: a\n  let: {x: [a, b]}\n  when: size(x) > y\n  deny: wrong"
    _, unknown = problems_in(folder_with(tmp_path, text))
    assert unknown.message == "`y` is not known here"


# Failed examples


def hint_for(tmp_path, loops, given, when='pod.name = "web"'):
    draft = rule(when, **loops) | {"examples": [{"given": given, "denies": ["wrong"]}]}
    return [problem.hint for problem in problems_of(Policy.load(house(tmp_path, draft)))]


@long
def test_a_failed_example_names_its_empty_loop(tmp_path):
    (hint,) = hint_for(tmp_path, {"c": "pod.sidecars"}, {"container": {}})
    assert hint.startswith("the loop over `pod.sidecars` is empty in this example: give it an element with `sidecar`")
    assert hint_for(tmp_path, {"c": "pod.sidecars"}, {"container": {}, "sidecar": {}}) == []


@long
@pytest.mark.parametrize(
    ("loops", "ending"),
    [
        (
            {"c": "pod.containers", "port": "c.ports"},
            "`c.ports` is empty in this example: give it an element under `given`",
        ),
        ({"c": 'pod.containers where c.name = "a"'}, 'for which `c.name = "a"` holds'),
    ],
)
def test_an_inner_or_filtered_loop_is_empty(tmp_path, loops, ending):
    (hint,) = hint_for(tmp_path, loops, {"container": {}})
    assert hint.endswith(ending)


@long
def test_a_loop_with_elements_is_not_blamed(tmp_path):
    assert hint_for(tmp_path, {"c": "pod.containers"}, {"container": {}}, when='c.name = "a"') == [""]


@long
def test_a_failed_example_names_the_namespace_that_it_lacks(tmp_path):
    when = 'pod.name = "web" and namespace.labels["env"] != "dev"'
    (hint,) = hint_for(tmp_path, {}, {"container": {}}, when)
    addition = yaml.safe_load(re.findall("`(.*?)`", hint)[1])
    assert hint_for(tmp_path, {}, {"container": {}} | addition, when) == []


@long
def test_a_field_under_a_shorthand_is_sent_to_its_place(tmp_path):
    (hint,) = hint_for(tmp_path, {"c": "pod.containers"}, {"container": {"name": "proxy"}}, 'c.name = "proxy"')
    addition = yaml.safe_load(re.findall("`(.*?)`", hint)[-1].replace("...", "proxy"))
    assert hint_for(tmp_path, {"c": "pod.containers"}, {"container": {}} | addition, 'c.name = "proxy"') == []


# Default limits

FILLS = "rules:\n- name: a\n  for each: {c: pod.containers, r: [memory]}\n"


@long
@pytest.mark.parametrize(
    "lines",
    [
        '  fill: c.resources.limits["memory"]\n  with: 1Gi',
        "  fill: c.limits[r]\n  with: 1Gi",
        '  when: c.requests["cpu"] < 1\n  fill: c.limits["memory"]\n  with: if c.name = "app" then 1Gi else 2Gi',
        '  fill: pod.spec.resources.limits["memory"]\n  with: 1Gi',
    ],
)
def test_a_default_limit_gets_the_expression_that_keeps_it_valid(tmp_path, lines):
    large = inputs_with({"resources": {"requests": {"memory": "4Gi"}}})
    draft = Policy.load(folder_with(tmp_path, FILLS + lines, "houseDefaults"))
    assert not draft.evaluate(Request(large)).allowed

    (hint,) = hints_about(draft)
    text = f"{FILLS}{lines.rpartition('with:')[0]}with: {code_in(hint)[0]}"
    policy = Policy.load(folder_with(tmp_path, text, "houseDefaults"))
    assert hints_about(policy) == []
    assert policy.evaluate(Request(large)).allowed
    assert str(policy.evaluate(Request(inputs_with())).conclusions["podLimits"]["memory"]) == "1Gi"


@long
@pytest.mark.parametrize(
    "lines",
    [
        '  fill: c.requests["memory"]\n  with: 1Gi',
        '  when: c.requests[r] <= 1Gi\n  fill: c.limits["memory"]\n  with: 1Gi',
        "  let:\n    asked: c.requests[r]\n  when: asked > 0\n  fill: c.limits[r]\n  with: asked * 2",
    ],
)
def test_a_default_that_cannot_be_below_the_request_gets_no_hint(tmp_path, lines):
    assert hints_about(Policy.load(folder_with(tmp_path, FILLS + lines, "houseDefaults"))) == []


# Noise

VOLUMES = {"v": "pod.spec.volumes"}
QUIET = [
    rule("pod.metadata.ownerReferences is empty"),
    rule("v.hostPath is present", **VOLUMES),
    rule("v.emptyDir is present and v.emptyDir.sizeLimit is absent", **VOLUMES),
    rule("v.isInMemory and v.sizeLimit is absent", v="pod.volumes"),
    rule("(v.emptyDir.sizeLimit otherwise 0) > 1Gi", **VOLUMES),
    rule('not startsWith(v.hostPath.path, "/data")', v="pod.spec.volumes where v.hostPath is present"),
    rule("(sum of v.emptyDir.sizeLimit for v in pod.spec.volumes) > 1Gi"),
    rule("(count of v in pod.spec.volumes where v.emptyDir is present) > 2"),
    rule("not (every v in pod.spec.volumes where v.hostPath is absent)"),
    rule("v.hostPath is present and (any m in c.volumeMounts where m.name = v.name)", **VOLUMES),
]
LOUD = [
    rule("v.emptyDir is absent", **VOLUMES),
    rule("v.emptyDir.sizeLimit is absent", **VOLUMES),
    rule('(v.emptyDir.medium otherwise "") != "Memory"', **VOLUMES),
    rule("v.hostPath is present or v.projected is present", **VOLUMES),
    rule("v.emptyDir is present and size(pod.spec.volumes) > 3", **VOLUMES),
    rule("not (every v in pod.spec.volumes where v.emptyDir is present)"),
    rule("size(c.volumeMounts) > 0", c="pod.containers"),
]


@long
def test_only_a_rule_that_can_meet_an_added_volume_gets_the_hint(tmp_path):
    files = {"policy.yaml": MANIFEST}
    for prefix, rules in (("quiet", QUIET), ("loud", LOUD)):
        for number, one in enumerate(rules):
            name = f"{prefix}-{number}"
            content = {"ruleset": name, "version": "1.0.0", "stage": "houseRules", "rules": [one]}
            files[f"{name}.yaml"] = yaml.safe_dump(content, sort_keys=False)
    hints = hints_about(Policy.load(write(tmp_path / "house", files)))
    assert {hint.file for hint in hints} == {f"house/loud-{number}.yaml" for number in range(len(LOUD))}
