"""A folder can replace every definition that was public in a release with `replace`, or is public now."""

import json
import re
import shutil
from pathlib import Path

import pytest

from podlaw.engine import Policy
from tests.places import ROOT, RULES
from tests.released.copying import BEFORE_REPLACE, list_public
from tests.rule_folders import write

pytestmark = pytest.mark.long

RECOMMENDED = "qosClassOf", "computedClass", "storageBudget", "oomScoreOfRequest", "isProtected"


@pytest.fixture(scope="module")
def public(tmp_path_factory):
    found = set(list_public(RULES))
    for archive in Path(__file__).parent.glob("*/rules.tar.xz"):
        if archive.parent.name not in BEFORE_REPLACE:
            folder = tmp_path_factory.mktemp("release")
            shutil.unpack_archive(archive, folder)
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
