"""Folders whose example and test were right until Kubernetes 1.38, where LimitRanger counts pod-level huge pages."""

from tests.rule_folders import edit

POLICY = "policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n"
GIVEN = "given: {container: {}, podLevel: {limits: {memory: 1Gi, hugepages-2Mi: 2Mi}}}, "
RULE_SET = f"""\
ruleset: own
version: 1.0.0
stage: limitRanger
rules:
- name: pages
  when: pod.limitRangerLimits["hugepages-2Mi"] is present
  deny: wrong pages
  examples:
  - {{{GIVEN}silent: true}}
"""
TESTS = f"""\
tests: own
cases:
- {{name: pod-level pages, {GIVEN}expect: {{allowed: true}}}}
"""


def write(folder, addition=""):
    """Write a folder that rejects more on 1.38, with further keys in the example and the test."""
    folder.mkdir(exist_ok=True)
    (folder / "policy.yaml").write_text(POLICY)
    for name, text in {"own.yaml": RULE_SET, "tests.yaml": TESTS}.items():
        (folder / name).write_text(text.replace(GIVEN, GIVEN + addition))
    return folder


def write_with_hole(folder):
    """Write a folder that rejects less on 1.38."""
    write(folder)
    edit(folder / "own.yaml", "is present", "is absent")
    edit(folder / "own.yaml", "silent: true", "denies: [wrong pages]")
    edit(folder / "tests.yaml", "allowed: true", "allowed: false")
    return folder
