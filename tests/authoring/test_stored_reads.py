"""``rules check`` points out a rule that claims CREATE, but reads the stored object."""

import pytest

from podlaw.authoring.hints.stored_reads import creation_hints
from podlaw.engine import Policy

POLICY = "policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n"
HEAD = """\
ruleset: own
version: 1.0.0
stage: limitRanger
define:
  isRenamed: {about: a, is: 'operation = "UPDATE" and oldPod.name != pod.name'}
  isRenamedLately: {about: a, versions: [{until: "1.38", is: "false"}, {since: "1.38", is: isRenamed}]}
rules:
"""
RULES = """\
- {name: direct, on: [CREATE, UPDATE], when: 'oldPod.name = "a"', deny: a}
- {name: defined, on: [CREATE, UPDATE], when: not isRenamed, deny: a}
- {name: lately, on: [CREATE, UPDATE], until: "1.39", when: not isRenamedLately, deny: a}
- {name: claim, on: [CREATE, UPDATE], when: 'oldPersistentVolumeClaim.name = "a"', deny: a}
- {name: only updates, on: [UPDATE], when: isRenamed, deny: a}
- {name: no stored object, on: [CREATE, UPDATE], when: 'pod.name = "a"', deny: a}
- {name: ends before, on: [CREATE, UPDATE], until: "1.38", when: not isRenamedLately, deny: a}
- {name: a problem already, when: isRenamed, deny: a}
"""
WITH_EXAMPLE = """\
- name: lately
  on: [CREATE, UPDATE]
  when: not isRenamedLately
  warn: a
  examples: [{on: UPDATE, given: {container: {}, oldContainer: {}}, warns: [a]}]
"""


def write(folder, rules):
    (folder / "policy.yaml").write_text(POLICY)
    (folder / "own.yaml").write_text(HEAD + rules)
    return folder


@pytest.mark.long
def test_only_rules_that_lose_their_creations_get_the_hint(tmp_path):
    assert [hint.message for hint in creation_hints(Policy.load(write(tmp_path, RULES)))] == [
        "hint: `direct` never applies on CREATE, because it reads `oldPod`",
        "hint: `defined` never applies on CREATE, because it reads `oldPod`",
        "hint: `lately` never applies on CREATE in Kubernetes 1.38, because it reads `oldPod`",
        "hint: `claim` never applies on CREATE, because it reads `oldPersistentVolumeClaim`",
    ]


@pytest.mark.long
def test_the_check_still_passes(podlaw, tmp_path):
    ran = podlaw("rules", "check", write(tmp_path, WITH_EXAMPLE))
    assert "`lately` never applies on CREATE" in ran.out
    assert ran.status == 0


@pytest.mark.long
def test_no_shipped_rule_gets_it(policy):
    assert list(creation_hints(policy)) == []
