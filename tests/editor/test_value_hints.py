"""The checker follows values through lists, tables and definitions; § marks where a hint must begin."""

import pytest

from podlaw.authoring.editing.open_folder import OpenFolder
from podlaw.authoring.editing.suggestions import suggestions
from podlaw.authoring.values.columns import column_hints
from podlaw.authoring.values.hints import value_hints
from tests.editor.house import FILES
from tests.rule_folders import write

RULES = """\
ruleset: limits
version: 1.0.0
stage: houseRules
when: pod.computedClass not in settings[pod.namespace].exemptClasses
rules:
- name: too large
  for each:
    container: pod.allContainers
    resource: '["cpu", "memory", "example.com/gpu", "hugepages-2Mi"]'
  let:
    most: mostLimit[pod.namespace, resource] otherwise mostLimit["other", "default"]
    limit: container.limits[resource] otherwise 0
  when: most is present and limit > most and pod.computedClass != "Guaranteed"
  deny: container {container.name} is above {most}, see {{"a":1}}
- name: too small
  for each:
    container: pod.allContainers
    resource: measured
  let:
    least: if resource = "cpu" then 10m else 4Mi
    class: pod.computedClass
  when: >-
    isBelow(container, resource, least) and class in ["Burstable", "BestEffort"] and pod.restartPolicy != "Never"
    and tier(pod.namespace) != "silver" and weight[pod.computedClass] > 1 and pod.osName != ""
    and (container.requests["memory"] otherwise 0) < smallMemory
    and (container.limits[resource] otherwise 0) < (settings[pod.namespace].floors[resource] otherwise 0)
    and 2 * amount(settings[pod.namespace].shares[resource] otherwise 1) > 1
    and (any volume in pod.volumes where (volume.emptyDir.medium otherwise "none") in ["Memory", "none"])
  deny: small
define:
  measured: {is: '["cpu", "memory"]'}
  smallMemory: {is: 'if pod.name = "" then 1Mi else 2Mi'}
  isBelow:
    given: {container: Container, name: text, least: quantity}
    is: (container.requests[name] otherwise 0) < least
  tier: {given: {name: text}, is: 'if name = "shop" then "gold" else "silver"'}
tables:
  mostLimit:
    by: [team, resource]
    gives: quantity
    rows:
      other: {cpu: 2, memory: 1Gi, default: 1, storage: 1Ti}
      batch: {cpu: 200m, memory: 512Mi}
  weight:
    by: [class]
    gives: int64
    rows: {Burstable: 2, BestEffort: 3}
    otherwise: 1
  settings:
    by: [team]
    gives: {exemptClasses: list of text, floors: quantities, shares: quantities}
    otherwise:
      exemptClasses: [Guaranteed]
      floors: {cpu: 100m, memory: 64Mi}
      shares: {memory: 0.5}
    rows: {}
"""
NODE = """\
ruleset: on-node
version: 1.0.0
stage: evicted
rules:
- name: pressure
  for each: {pod: activePods}
  when: any name in pressures where name in watched
  warn: under pressure
define:
  watched: {is: '["memory.available", "nodefs.available"]'}
"""
TEXTS = {"policy.yaml": FILES["policy.yaml"], "limits.yaml": RULES, "node.yaml": NODE}
MISTAKES = [
    ('"memory", "example', '§"ephemeral-storge", "example', "did you mean `ephemeral-storage`"),
    ('!= "Guaranteed"', '!= §"Garanteed"', "is not a QoS class"),
    ("deny: container {container.name}", "deny: §container {{container.name}}", "single braces"),
    ("memory: 512Mi", "§memroy: 512Mi", "is not a resource"),
    ("memory: 512Mi", "memory: §512m", "number of bytes"),
    ("cpu: 200m", "cpu: §200Mi", "number of cpus"),
    ('{is: \'["cpu"', '{is: \'[§"CPU"', "did you mean `cpu`"),
    ('"memory", "example', '§"requests.cpu", "example', "is not a resource of a container"),
    ('resource = "cpu" then', 'resource = §"cpus" then', "did you mean `cpu`"),
    ("then 10m", "then §10Gi", "number of cpus"),
    ("else 4Mi", "else §4m", "number of bytes"),
    ('"BestEffort"] and', '§"Besteffort"] and', "did you mean `BestEffort`"),
    ('!= "Never"', '!= §"never"', "is not a restart policy"),
    ('!= "silver" and', '!= §"sliver" and', "did you mean `silver`"),
    ("{Burstable: 2", "{§Bursting: 2", "is not a QoS class"),
    ("[Guaranteed]", "[§Critical]", "such as Guaranteed, Burstable, BestEffort"),
    ("floors: {cpu: 100m", "floors: {§gpu: 100m", "is not a resource"),
    ("memory: 64Mi}", "memory: §64m}", "number of bytes"),
    ('["Memory", "none"]', '[§"memory", "none"]', "is not a medium"),
    ('"nodefs.available"', '§"nodefs.avail"', "is not an eviction signal"),
]


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    opened = OpenFolder(write(tmp_path_factory.mktemp("values") / "house", TEXTS))
    assert opened.update({}) == []
    return opened


def marked(old, new):
    [(file, text)] = [(file, text) for file, text in TEXTS.items() if old in text]
    before, _, after = text.replace(old, new, 1).partition("§")
    return file, before + after, before.count("\n"), len(before.rpartition("\n")[2])


@pytest.mark.long
def test_near_misses_stay_quiet(folder):
    assert folder.update({}) == []
    assert folder.hints() == []
    assert not value_hints(folder.tree)
    assert not list(column_hints(folder.tree))


@pytest.mark.long
@pytest.mark.parametrize(("old", "new", "message"), MISTAKES, ids=[new for _, new, _ in MISTAKES])
def test_a_mistake_gets_a_hint_while_typing(folder, old, new, message):
    file, text, line, column = marked(old, new)
    assert folder.update({folder.path / file: text.encode()}) == []
    hints = [hint for hint in folder.hints() if message in str(hint)]
    assert [(hint.file, hint.line, hint.column) for hint in hints] == [(f"house/{file}", line + 1, column + 1)]
    assert value_hints(folder.tree) == set(folder.hints())


def test_a_column_that_no_rule_reads(folder):
    text = RULES.replace("when: pod.computedClass not in settings[pod.namespace].exemptClasses\n", "")
    assert folder.update({folder.path / "limits.yaml": text.encode()}) == []
    (hint,) = column_hints(folder.tree)
    assert "no rule reads `exemptClasses`" in hint.message


@pytest.mark.long
@pytest.mark.parametrize(
    ("old", "new", "offered", "left_out"),
    [
        ('!= "Guaranteed"', '!= "§"', "Guaranteed Burstable BestEffort", "cpu"),
        ('"BestEffort"] and', '"§"] and', "BestEffort", "cpu"),
        ('!= "Never"', '!= "§"', "OnFailure", "Burstable"),
        ('!= "silver" and', '!= "§" and', "gold silver", "shop"),
        ('resource = "cpu" then', 'resource = "§" then', "cpu memory", "storage"),
        ('requests["memory"]', 'requests["§"]', "cpu ephemeral-storage", "configmaps requests.cpu"),
        ('"memory", "example', '"§", "example', "memory", "configmaps"),
        ('"other", "default"', '"other", "§"', "default cpu", "batch"),
        ("].exemptClasses", "].§", "floors exemptClasses", "name"),
        ("memory: 512Mi", "§", "memory", "Burstable configmaps"),
        ("{Burstable: 2", "{§: 2", "Guaranteed", "cpu"),
        ("[Guaranteed]", "[§]", "Burstable", "cpu"),
        ("shares: {memory: 0.5}", "§", "shares", "cpu"),
        ("{memory: 0.5}", "{§}", "cpu", "shares"),
        ("name in watched", 'name = "§"', "pid.available", "cpu"),
    ],
)
def test_completion(folder, old, new, offered, left_out):
    folder.update({})
    file, text, line, column = marked(old, new)
    names = {found.word.name for found in suggestions(folder, f"house/{file}", text.split("\n"), line, column)}
    assert set(offered.split()) <= names
    assert not set(left_out.split()) & names
