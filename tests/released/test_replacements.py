"""A folder can replace every definition that was public in a release with `replace`, or is public now."""

import json
import re
import shutil
from pathlib import Path

import pytest
import yaml

from podlaw.engine import Policy
from tests.places import ROOT, RULES
from tests.rule_folders import write

pytestmark = pytest.mark.long

BEFORE_REPLACE = "13b3c2b", "44580e0", "28000ff", "9dbc305", "3e3239d"
RECOMMENDED = "qosClassOf", "computedClass", "storageBudget", "oomScoreOfRequest", "isProtected"


def list_public(rules):
    """Yield the subfolder, the name and the parameters of each public definition."""
    for file in sorted(rules.rglob("*.yaml")):
        top = file.relative_to(rules).parts[0]
        if top in ("diagnosis", "fixes") or file.name.endswith(("retired.yaml", ".examples.yaml")):
            continue
        document = yaml.load(file.read_bytes(), yaml.CBaseLoader)  # noqa: S506
        for name, entry in document.get("define", {}).items():
            if entry.get("internal", document.get("internal")) != "true":
                yield top if top in ("node", "namespace") else ".", name, tuple(entry.get("given", {}).items())


@pytest.fixture(scope="module")
def public(tmp_path_factory):
    found = set(list_public(RULES))
    for archive in Path(__file__).parent.glob("*/rules.tar.xz"):
        if archive.parent.name not in BEFORE_REPLACE:
            folder = tmp_path_factory.mktemp("release")
            shutil.unpack_archive(archive, folder, filter="data")
            found.update(list_public(folder / "rules"))
    assert len(found) >= 33
    return sorted(found)


def write_replacements(folder, definitions, form='if startsWith("ab", "a") then {0} else {0}'):
    """Write replacements that keep the meaning. Like many real ones, they use the original twice."""
    files = {"policy.yaml": "policy: same\nversion: 1.0.0\nextends: kubernetes-resources\n"}
    for number, (part, name, given) in enumerate(definitions):
        original = f"{name}({', '.join(dict(given))})" if given else name
        replacement = {"given": dict(given), "is": form.format(original)}
        rule_set = {"ruleset": f"same{number}", "version": "1.0.0", "replace": {name: replacement}}
        files[f"{part}/{number}.yaml"] = json.dumps(rule_set)
    return write(folder, files)


def test_all_definitions_can_be_replaced_at_once(tmp_path, public):
    policy = Policy.load(write_replacements(tmp_path / "same", public, "{0}"))
    assert set(policy.rules.simulations) == {name for _, name, _ in public}


@pytest.mark.slowest
def test_each_replacement_can_use_its_original_twice(tmp_path, public):
    for number, (part, name, given) in enumerate(public):
        folder = write_replacements(tmp_path / str(number) / "same", [(part, name, given)])
        assert Policy.load(folder).rules.simulations == (name,)


@pytest.fixture
def recommended(tmp_path, public):
    return write_replacements(tmp_path / "same", [one for one in public if one[1] in RECOMMENDED])


def test_the_recommended_ones_can_do_so_together(recommended):
    assert set(Policy.load(recommended).rules.simulations) == set(RECOMMENDED)


@pytest.mark.slowest
def test_recorded_cases_pass_with_them(podlaw, recommended):
    sample = ROOT / "tests/cases", "--kubernetes", "1.35", "--shard", "1/10"
    ran = podlaw("cases", "replay", *sample, "--rules", recommended)
    assert ran.status == 0, ran.out
    assert max(map(int, re.findall(r"(\d+) passed", ran.out))) > 500
