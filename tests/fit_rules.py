"""House rules that treat Pods with the label ``kind: batch`` differently, each in another way."""

from podlaw.engine import Policy
from tests.rule_folders import write

_IS_BATCH = '(pod.labels["kind"] otherwise "") = "batch"'
_BATCH_POD = "container: {requests: {cpu: 1}}, pod.metadata.labels: {kind: batch}"

ADMISSION = f"""
stage: warnings
rules:
- name: batch
  when: {_IS_BATCH} and pod.name = "nightly"
  warn: it runs at night
  examples:
  - {{given: {{container: {{}}, pod.metadata: {{name: nightly, labels: {{kind: batch}}}}}}, warns: [it runs at night]}}
"""
WARNING = f"""
stage: fit
rules:
- name: wrong pool
  when: {_IS_BATCH} and node.nodeName != "spot"
  warn: it belongs on a spot node
  examples:
  - {{question: fit, given: {{{_BATCH_POD}, node: {{}}}}, warns: [it belongs on a spot node]}}
"""
OVERWRITE = f"""
stage: preparation
rules:
- name: overcommit
  when: {_IS_BATCH} and node.nodeName = "spot"
  overwrite: node.allocatable["cpu"]
  with: "4"
  examples:
  - question: fit
    given: {{{_BATCH_POD}, node.metadata.name: spot, allocatable: {{cpu: 2}}}}
    fills: {{node.allocatable.cpu: 4}}
"""
NAMED_OVERWRITE = f"""
stage: preparation
define:
  isOnSpot:
    about: Only the named value reads the Node.
    let: {{pool: node.nodeName}}
    is: pool = "spot"
rules:
- name: less on spot
  when: {_IS_BATCH} and isOnSpot
  for each: {{container: pod.containers}}
  overwrite: container.requests["cpu"]
  with: "100m"
  examples:
  - question: fit
    given: {{{_BATCH_POD}, node.metadata.name: spot}}
    fills: {{container.requests.cpu: 100m}}
"""
SIMULATION = f"""
replace:
  isFinished:
    about: Batch Pods hold no room against others.
    given: {{pod: Pod}}
    is: pod.phase in ["Succeeded", "Failed"] or {_IS_BATCH}
"""


def load_house_rules(folder, rules):
    """The folder has one name in all tests, so that they share the compiled rules."""
    texts = {
        "policy.yaml": "policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n",
        "batch.yaml": "ruleset: batch\nversion: 1.0.0" + rules,
    }
    return Policy.load(write(folder / "house", texts))
