"""A no never becomes a plain yes because an input is left out, a file is damaged, or a field is added."""

import copy
import json
from collections import Counter
from functools import partial
from random import Random

import pytest

from podlaw.engine import Policy, PolicyError
from podlaw.evaluation.caching.response_cache import ResponseCache
from tests.places import RULES
from tests.random_house_rules import write_rules
from tests.repetition import search_except
from tests.workloads.situations import LISTS, NO_FILES, by_audit, by_call, by_evaluate, by_node, situation

IN_EVERY_CLUSTER = ("namespace", "user", "time", "node", "pods", "summary", "kubelet_config")
NAMED_BY_THE_POD = ("priority_class", "runtime_class")

FIXED_RULES = """ruleset: fixed
version: 1.0.0
stage: houseRules
rules:
- {name: too urgent, when: priorityClass is present and priorityClass.value > 100, deny: "no"}
- {name: edge, when: '(namespace.labels["zone"] otherwise "") = "edge" and pod.labels["team"] is present', deny: "no"}
- {name: bob, when: '(user.name otherwise "") = "bob" and size(pod.containers) > 1', deny: "no"}
- {name: sandbox, when: 'runtimeClass is present and size(pod.containers) > 1', deny: "no"}
"""
FORBIDDEN = {"kind": "Status", "apiVersion": "v1", "status": "Failure", "message": "forbidden", "code": 403}
OTHER_CONTENTS = {
    "empty": "",
    "only a comment": "# nothing\n",
    "an empty object": "{}",
    "the error of a server": json.dumps(FORBIDDEN),
    "a kubeconfig": json.dumps({"kind": "Config", "apiVersion": "v1", "clusters": []}),
    "the values of a chart": "replicas: 2\n",
    "a Git LFS pointer": "version https://git-lfs.github.com/spec/v1\noid sha256:4d7a\nsize 12345\n",
    "a web page": "<html><body>502 Bad Gateway</body></html>",
}
TINY = {"cpu": "1m", "memory": "1Mi"}
OWN_FIELDS = (
    *({"presence": word} for word in ("new", "running", "replaced", "duplicate", "unbound", "elsewhere")),
    {"isDaemon": True},
    {"requests": TINY, "limits": TINY},
    {"assumed": True},
)
STATUSES = (
    {"phase": "Succeeded"},
    {"phase": "Failed"},
    {
        "phase": "Running",
        "conditions": [{"type": "PodResizePending", "status": "True", "reason": "Infeasible"}],
        "containerStatuses": [{"name": "c0", "allocatedResources": TINY, "resources": {"requests": TINY}}],
    },
)
MAPS = {"labels", "limits", "requests", "max", "hard", "used", "overhead", "podFixed", "capacity", "allocatable"}
MAPS |= {"evictionHard", "resources"}
"""Any key in these means something, or gets the warning about a misspelt field."""


def objects_in(value):
    if isinstance(value, dict):
        yield value
        yield from objects_in([inner for key, inner in value.items() if key not in MAPS])
    elif isinstance(value, list):
        for inner in value:
            yield from objects_in(inner)


def with_field(given, name, content):
    """Add a field to every object of the files, except for limits: a misspelling there leaves the Pod not checked."""
    changed = copy.deepcopy(given)
    for one in list(objects_in([value for key, value in changed.items() if key not in (*NO_FILES, *LISTS)])):
        one[name] = content
    return changed


def contradicted_classes(given):
    """Yield the classes whose value is not the Pod's. Without such a class, the Pod's value is believed."""
    spec = given["pod"]["spec"]
    if "priority" in spec and spec["priority"] != given["priority_class"]["value"]:
        yield "priority_class"
    if "overhead" in spec and spec["overhead"] != given["runtime_class"]["overhead"]["podFixed"]:
        yield "runtime_class"


def withheld(given, random):
    """Yield what was done, the name of the input, and the situation after it."""
    for name in (*IN_EVERY_CLUSTER, *NAMED_BY_THE_POD):
        if name in given and name not in contradicted_classes(given):
            yield f"no {name}", name, {key: value for key, value in given.items() if key != name}
    for part in ("memory", "fs", "runtime") if "summary" in given else ():
        measured = {key: value for key, value in given["summary"]["node"].items() if key != part}
        yield f"no {part} in the summary", "summary", given | {"summary": given["summary"] | {"node": measured}}
    for name in (name for name in given if name not in NO_FILES):
        text = json.dumps(given[name])
        what, content = random.choice([*OTHER_CONTENTS.items(), ("cut off", text[: random.randrange(1, len(text))])])
        if what != "only a comment" or name not in LISTS:  # limits that are commented out do not exist
            yield f"{name} is {what}", name, given | {name: content}


def added(given, random):
    yield "an unknown field", with_field(given, "zzFromTheFuture", random.choice((1, "yes", {"a": []})))
    for note in random.sample(OWN_FIELDS, 3):
        yield f"podlaw: {next(iter(note))}", with_field(given, "podlaw", note)
    yield "a status", given | {"pod": given["pod"] | {"status": random.choice(STATUSES)}}


def faults(given, ask, random, counts):
    """Yield each change of a situation with a no that gives a wrong answer."""
    whole = ask(given)
    noes = [question for question, word in whole.says.items() if word == "no"]
    counts.update(noes)
    for what, name, changed in withheld(given, random) if noes else ():
        reply = ask(changed)
        counts["changes"] += 1
        is_another_pod = name in ("pod", "runtime_class") and reply.says.get("admitted") == "no"  # and it is rejected
        for question in () if is_another_pod else noes:
            if reply.says.get(question) == "yes":
                yield f"{what}: {question}"
    for what, changed in added(given, random) if noes else ():
        counts["changes"] += 1
        if ask(changed) != whole:
            yield f"{what} changes the answer"


def house_rules(random, folder):
    """Return a folder of random rules that the checker accepts."""
    folder.mkdir()
    (folder / "fixed.yaml").write_text(FIXED_RULES)
    for _ in range(30):
        (folder / "sets.yaml").unlink(missing_ok=True)
        write_rules(random, random.choice(("open", "three inputs")), folder)
        try:
            return Policy.load(folder)
        except PolicyError:
            continue
    return Policy.load(folder)  # raises the last error


QUICK = (0, 3)


@pytest.mark.long
@pytest.mark.parametrize("seed", search_except(range(8), QUICK))
@pytest.mark.slowest
def test_a_no_never_becomes_a_plain_yes(seed, policy, podlaw, tmp_path, monkeypatch):
    has_house_rules, (count, by_commands) = seed % 4 > 0, (24, 4) if seed in QUICK else (48, 6)
    random, counts, found = Random(seed), Counter(), Counter()  # noqa: S311
    rules = tmp_path / "house" if has_house_rules else RULES
    policy = house_rules(random, rules) if has_house_rules else policy
    monkeypatch.setattr(Policy, "load", lambda *_: policy)  # each command would load the same rules again
    memory = ResponseCache(2**24)
    call = partial(by_call, policy=policy, memory=memory)
    command = {"podlaw": podlaw, "rules": rules, "folder": tmp_path}
    for number in range(count):
        has_node = number % 2 == 0
        given = situation(random, has_node)
        if not has_house_rules:
            del given["user"]  # no rule reads it
        facets = ("onNode",) if has_node else ("", "decision")
        ways = {f"Evaluate {facet}".strip(): partial(call, facet=facet) for facet in facets}
        if number < by_commands:  # they are slower
            ways |= {way.__name__: partial(way, **command) for way in (by_evaluate, by_node if has_node else by_audit)}
        for name, ask in ways.items():
            found.update(f"{name}: {fault}" for fault in faults(given, ask, random, counts))
    print(dict(counts))  # noqa: T201 - `pytest -rP` shows what was tried
    assert not found, "\n".join(f"{fault} ({times} times)" for fault, times in sorted(found.items()))
    assert counts["admitted"]
    assert counts["fits"]
    assert counts["stays"] or has_house_rules  # these may reject most Pods
