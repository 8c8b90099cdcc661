"""A folder whose example and test were right until Kubernetes 1.38, where a partly limited Pod has no total limit."""

POLICY = "policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n"
RULE_SET = """\
ruleset: own
version: 1.0.0
stage: limitRanger
rules:
- name: large
  when: (pod.totalLimits["cpu"] otherwise 0) > 1
  deny: too large
  examples:
  - {given: {container: {limits: {cpu: 2}}}, denies: [too large]}
  - {given: {container: {limits: {cpu: 2}}, sidecar: {}}, denies: [too large]}
"""
TESTS = """\
tests: own
cases:
- {name: partly limited, given: {container: {limits: {cpu: 2}}, sidecar: {}}, expect: {allowed: false}}
"""


def write(folder, addition=""):
    """Write the folder, with more keys in the outdated example and the test."""
    folder.mkdir(exist_ok=True)
    (folder / "policy.yaml").write_text(POLICY)
    for name, text in {"own.yaml": RULE_SET, "tests.yaml": TESTS}.items():
        (folder / name).write_text(text.replace("sidecar: {}}, ", f"sidecar: {{}}}}, {addition}"))
    return folder
