"""A small policy that stands in for the shipped one, and folders that extend it.

0.6.0 wrote `released/686086d/small-locks.json` for these files, so they must stay as they are.
"""

from tests.rule_folders import FACTS, write

BOUNDS = """\
ruleset: bounds
version: 1.0.0
rules:
- name: high
  when: pod.rank > highest
  deny: too high
  examples: [{given: {pod: {}}, silent: true}]
define:
  highest: {is: 100}
"""
SHIPPED = {
    "policy.yaml": """\
policy: small
version: 1.0.0
kubernetes: ["1.35"]
operations: [CREATE]
stages:
- {stage: first, code: 403, rulesets: [bounds]}
- {stage: last, code: 403, rulesets: []}
""",
    "facts.yaml": FACTS,
    "bounds.yaml": BOUNDS,
    "words.yaml": """\
ruleset: words
version: 1.0.0
define:
  rank: {given: {pod: Pod}, is: pod.priority}
  lowest: {is: 1}
""",
}
LOW = """\
ruleset: low
version: 1.0.0
stage: house
rules:
- name: low
  when: pod.priority = reserved or pod.priority = lowest
  deny: reserved
  examples: [{given: {pod: {}}, silent: true}]
"""
CLASH = """\
ruleset: clash
version: 1.0.0
stage: house
rules:
- {name: top, when: pod.priority = highest, deny: taken, examples: [{given: {pod: {}}, silent: true}]}
define: {highest: {is: 50}}
"""
EXTRAS = {"plain": {}, "clash": {"clash.yaml": CLASH}, "copy": {"bounds.yaml": BOUNDS}}
"""What the company's folder can have besides: a name of the shipped rules, or a copy of one of their files."""


def manifest(name, extends):
    return f"policy: {name}\nversion: 1.0.0\nextends: {extends}\n"


def write_chain(parent, extra):
    """Write the folder `company`, and `team`, which extends it."""
    company = {
        "policy.yaml": manifest("company", "small") + "stages: [{stage: house, after: first, code: 403}]\n",
        "low.yaml": LOW,
        "numbers.yaml": "ruleset: numbers\nversion: 1.0.0\ndefine: {reserved: {is: 7}}\n",
    }
    write(parent / "company", company | EXTRAS[extra])
    team = {"policy.yaml": manifest("team", "../company"), "team.yaml": LOW.replace("ruleset: low", "ruleset: team")}
    write(parent / "team", team)
