"""An answer that holds for every value of a manifest's variables is given, and no other."""

import itertools
import json
import random

import pytest
import re2
import yaml

from podlaw.engine.values.variable_patterns import match_all_values
from tests.builders import container, limit_range, pod, quota
from tests.paths.houses import MANIFEST, rule, rule_set
from tests.rule_folders import write

ADMITTED, REJECTED, NOT_CHECKED = "admitted", "rejected", "not checked"

TABLES = {
    "parameters": {
        "by": ["team"],
        "gives": {"most": "quantities", "cpu": "quantities", "banned": "list of text"},
        "otherwise": {"most": {"cpu": 4}, "cpu": {"cpu": "100m"}, "banned": ["old:1"]},
        "rows": {"search": {"most": {"cpu": 8, "memory": "1Gi"}}, "batch": {"cpu": {"cpu": "200m"}}},
    }
}
OWN = "parameters[pod.metadata.namespace]"
RULES = [
    {
        "name": "most",
        "for each": {"c": "pod.spec.containers", "resource": f"keys of {OWN}.most"},
        "when": f"(c.requests[resource] otherwise 0) > {OWN}.most[resource]",
        "deny": "too much",
    },
    rule(f'c.name = "old" and c.image in {OWN}.banned', "banned"),
    rule('pod.spec.hostPID and any one in pod.containers where (one.requests["cpu"] otherwise 0) > 1', "any"),
    rule('c.tty and c.requests["cpu"] is absent', "required"),
]
DEFAULT = {
    "name": "cpu",
    "for each": {"c": "pod.spec.containers"},
    "when": 'not startsWith(c.image, "registry.k8s.io/")',
    "fill": 'c.requests["cpu"]',
    "with": f'{OWN}.cpu["cpu"] otherwise 0',
}


def asking(cpu, limit=None, **requests):
    return container("a", requests={"cpu": cpu, **requests}, limits={"cpu": limit} if limit else {})


OTHER = container("b", "${IMAGE}")
ANY_TEAM = "${NS}"
SITUATIONS = {
    "another container is invalid": ("", [pod(asking("2", limit="1"), OTHER)], REJECTED),
    "another container is valid": ("", [pod(asking("1", limit="1"), OTHER)], NOT_CHECKED),
    "another container exceeds a LimitRange": (
        "",
        [pod(asking("3", limit="3"), OTHER), limit_range(max={"cpu": "2"})],
        REJECTED,
    ),
    "another container breaks a house rule": ("", [pod(asking("40"), OTHER)], REJECTED),
    "another container breaks a rule about the Pod": ("", [pod(asking("2"), OTHER, hostPID=True)], REJECTED),
    "the same container lacks the default": ("", [pod(asking("1"), OTHER | {"tty": True})], NOT_CHECKED),
    "another container lacks a request": (
        "",
        [pod(container("a", "registry.k8s.io/pause") | {"tty": True}, OTHER)],
        REJECTED,
    ),
    "a quota needs the default": ("", [pod(asking("1"), OTHER), quota({"requests.cpu": "2"})], NOT_CHECKED),
    "a quota lacks another resource": ("", [pod(asking("1"), OTHER), quota({"requests.memory": "1Gi"})], REJECTED),
    "an unknown default for another container": (ANY_TEAM, [pod(asking("2", limit="1"), container("b"))], REJECTED),
    "an unknown default for the same container": (ANY_TEAM, [pod(container() | {"tty": True})], NOT_CHECKED),
    "every row rejects": (ANY_TEAM, [pod(asking("40"))], REJECTED),
    "no row rejects": ("s${NS}", [pod(asking("1"))], ADMITTED),
    "only the default row rejects": (ANY_TEAM, [pod(asking("6"))], NOT_CHECKED),
    "only one row rejects": (ANY_TEAM, [pod(asking("1", memory="2Gi"))], NOT_CHECKED),
    "that row cannot apply": ("shop-${NS}", [pod(asking("1", memory="2Gi"))], ADMITTED),
    "no row has the column": (ANY_TEAM, [pod(container("old", "old:1", requests={"cpu": "1"}))], REJECTED),
}


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    files = {
        "policy.yaml": MANIFEST + "- {stage: houseDefaults, after: injection}\ndefaults are applied: true\n",
        "own.yaml": rule_set(*RULES, tables=TABLES),
        "defaults.yaml": rule_set(DEFAULT, name="defaults", stage="houseDefaults"),
    }
    return write(tmp_path_factory.mktemp("certain") / "house", files)


def test_defaults_and_tables(podlaw, folder, tmp_path):
    names = {f"object-{number}": about for number, about in enumerate(SITUATIONS)}
    objects = []
    for name, about in names.items():
        namespace, values, _ = SITUATIONS[about]
        objects += [value | {"metadata": {"name": name, "namespace": namespace or name}} for value in values]
    write(tmp_path, {"objects.yaml": yaml.safe_dump_all(objects)})
    ran = podlaw("evaluate", "--rules", folder, "-f", tmp_path / "objects.yaml", "-o", "json")
    assert ran.status == 1, ran.err
    outcomes = {names[answer["name"]]: answer["outcome"] for answer in json.loads(ran.out)["pods"]}
    assert outcomes == {about: outcome for about, (*_, outcome) in SITUATIONS.items()}


@pytest.mark.parametrize(
    ("pattern", "text", "result"),
    [
        (r"registry\.corp/.+", "registry.corp/app:%", True),
        (r"registry\.corp/.+", "registry.corp/%", None),
        (r"^(?:a\.io|b\.io)/.*$", "c.io/%", False),
        (r"(?i).*:LATEST", "%/app:latest", True),
        (r".*@sha256:[a-f0-9]{64}", "%/app:1", False),
        (r".*@sha256:[a-f0-9]{64}", "app:%", None),
        (r".*\bls\b.*", "% ls %", True),
        (r".*\bls\b.*", "%ls %", None),
        (r"[[:alpha:]]+/.*", "a1/%", False),
        (r"[^é]*", "a%", None),
        (r"[\x00-\x{10FFFF}]*a.{30}", "%", None),
        (r".*a.{30}", "%", None),
    ],
)
def test_patterns(pattern, text, result):
    assert match_all_values(pattern, tuple(text.split("%"))) is result


def test_re2_agrees_with_each_result():
    generator = random.Random(1)  # noqa: S311
    atoms = ["a", "b", "/", ".", ".*", "[^a]", "[]a]", r"\w", r"\b", r"\B", "^", "$", "{", "(a|b/|)", "(?:a*b)", "|"]
    repeats = ["", "", "", "*", "+", "?", "*?", "{2}", "{1,}", "{0,2}", "{,2}"]
    values = ["".join(letters) for size in range(4) for letters in itertools.product("ab/é", repeat=size)]
    options = re2.Options()
    options.log_errors = False
    results = []
    for _ in range(400):
        pattern = "".join(generator.choice(atoms) + generator.choice(repeats) for _ in range(generator.randint(1, 3)))
        pattern += generator.choice(["", ".*"])
        try:
            compiled = re2.compile(pattern, options)
        except re2.error:
            continue
        start, end = generator.choices(values[:21], k=2)
        assert match_all_values(pattern, (start + end,)) is bool(compiled.fullmatch(start + end)), pattern
        results.append(result := match_all_values(pattern, (start, end)))
        if result is not None:
            assert {bool(compiled.fullmatch(start + value + end)) for value in values} == {result}, pattern
    assert min(map(results.count, (True, False, None))) > 20
