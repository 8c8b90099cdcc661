"""The recipes of clients/README.md, and the rules with which the tests try them."""

import shutil

from tests.places import ROOT
from tests.rule_folders import write

CLIENTS = ROOT / "clients"
ADDRESS = "podlaw.podlaw.svc:8080"
UNCHECKED = "podlaw did not check the Pod: "
NO_DEFAULT_DEADLINE = ("--default-seconds", 0)
"""With these options, a server fails each call that brings no deadline of its own."""

_RULES = """
ruleset: recipes
version: 1.0.0
stage: houseRules
rules:
- name: debug
  "on": [CREATE, UPDATE/resize]
  when: >-
    pod.labels["debug"] is present and (user.name otherwise "") != "admin"
    and not ("operators" in (user.groups otherwise []))
  deny: only operators may have a debug Pod
- name: request
  for each: {container: pod.containers}
  when: pod.labels["critical"] is present and container.requests["memory"] is absent
  deny: a critical Pod needs a memory request
"""


def write_rules(parent):
    """Return examples/house with two more rules: one reads the user, and one a value that a house default would set."""
    return write(shutil.copytree(ROOT / "examples" / "house", parent / "house"), {"recipes.yaml": _RULES})


def recipe(name, address):
    """Return the text of a recipe, for a podlaw at another address."""
    text = (CLIENTS / name).read_text()
    assert ADDRESS in text
    return text.replace(ADDRESS, address)
