"""Steps 2 and 3 of "Add a Kubernetes version" in MAINTAINING.md, followed in a copy of the rules."""

import json
import shutil

import pytest

from tests import builders
from tests.places import RULES
from tests.rule_folders import load_tree
from tests.versions import NEWEST, NEXT


@pytest.fixture
def rules(tmp_path):
    copy = shutil.copytree(RULES, tmp_path / "rules")
    manifest = copy / "policy.yaml"
    manifest.write_text(manifest.read_text("utf-8").replace(f'"{NEWEST}"]', f'"{NEWEST}", "{NEXT}"]', 1), "utf-8")
    return copy


def test_the_subpolicies_about_kubernetes_have_the_new_version(rules):
    assert {name for name, part in load_tree(rules).parts.items() if NEXT in part.policy.minors} == {
        "node",
        "namespace",
    }


@pytest.mark.long
@pytest.mark.slowest
def test_it_gives_the_answers_of_the_previous_version(podlaw, rules, tmp_path):
    web = builders.deployment(builders.container(requests={"cpu": "600m"}), replicas=2)
    large = builders.pod(builders.container(requests={"cpu": "1"}, limits={"cpu": "3"}), name="large")
    items = [web, large, builders.quota({"cpu": "1"}), builders.limit_range(max={"cpu": "2"}), builders.node()]
    (tmp_path / "all.json").write_text(json.dumps({"kind": "List", "items": items}))
    old, new = (
        podlaw("evaluate", "--rules", rules, "--kubernetes", minor, "-f", tmp_path / "all.json")
        for minor in (NEWEST, NEXT)
    )
    assert old.status == 1
    assert "not checked" not in old.out
    assert new.out.replace(NEXT, NEWEST) == old.out
    assert new.status == old.status


@pytest.mark.long
def test_a_changed_rule_answers_for_the_new_version_only(podlaw, rules, tmp_path):
    file = rules / "limit-range" / "limit-range.yaml"
    changed = f'- name: maximum\n  since: "{NEXT}"\n  when: limit is absent\n  deny: a new message\n'
    file.write_text(
        file.read_text("utf-8").replace("- name: maximum\n", f'{changed}- name: maximum\n  until: "{NEXT}"\n')
    )
    items = [builders.pod(), builders.limit_range(type="Pod", max={"cpu": "2"})]
    (tmp_path / "all.json").write_text(json.dumps({"kind": "List", "items": items}))
    old, new = (
        podlaw("evaluate", "--rules", rules, "--kubernetes", minor, "-f", tmp_path / "all.json", "-o", "json").out
        for minor in (NEWEST, NEXT)
    )
    assert "No limit is specified" in old
    assert "a new message" not in old
    assert "a new message" in new
    assert "No limit is specified" not in new
