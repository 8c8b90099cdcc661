"""A small rules folder, and mistakes of different kinds to plant in it."""

from pathlib import Path

FILES = {
    "policy.yaml": """\
policy: house
version: 1.0.0
extends: kubernetes-resources >=0.1.0 <1.0.0
stages:
- stage: houseRules
  after: runtimeClassCheck
  code: 403
switch off:
  default-limits/order-of-the-limitranges-decides: each namespace has one
""",
    "facts.yaml": """\
facts: 1
kinds:
  Pod:
    fields:
      pool: {type: text, path: spec.pool, about: The pool of nodes.}
""",
    "sizes.yaml": """\
ruleset: sizes
version: 1.0.0
define:
  isLarge:
    about: Whether a container may use more than 4 cpus.
    given: {container: Container}
    is: (container.limits["cpu"] otherwise 0) > 4
""",
    "memory.yaml": """\
ruleset: memory
version: 1.0.0
stage: houseRules
rules:
- name: memory stays small
  on: [CREATE]
  since: "1.34"
  for each:
    container: pod.allContainers
  let:
    limit: container.limits["memory"]
  first:
  - when: limit is absent
    warn: container {container.name} has no limit
  - when: >-
      limit > 8Gi
      and not container.isLarge
      and startsWith(pod.pool, "")
    deny: container {container.name} has {limit}
  examples:
  - given: {container: {limits: {memory: 9Gi}}}
    denies: [container app has 9Gi]
""",
}

# The file, a text in it, what replaces it with § where the diagnostic must begin, and a part of its message.
MISTAKES = {
    "misspelt key": ("memory.yaml", "  examples:", "  §exampels:", "did you mean `examples`"),
    "unknown field": ("memory.yaml", 'container.limits["m', 'container.§limts["m', "did you mean `limits`"),
    "unknown name": ("memory.yaml", "pod.allContainers", "§pods.allContainers", "`pods` is not known"),
    "unknown function": ("memory.yaml", "startsWith", "§beginsWith", "no function `beginsWith`"),
    "too few arguments": ("memory.yaml", 'startsWith(pod.pool, "")', "§startsWith(pod.pool)", "takes 2 values"),
    "unknown stage": ("memory.yaml", "houseRules", "§houseRule", "no stage `houseRule`"),
    "stage that cannot reject": ("memory.yaml", "houseRules", "§warnings", "lacks `code`"),
    "unknown operation": ("memory.yaml", "[CREATE]", "[CREATE, §UPDAT]", "operation `UPDAT`"),
    "not a version": ("memory.yaml", '"1.34"', '§"v1.34"', "v1.34"),
    "operator of another language": ("memory.yaml", "and not", "§&& not", "write `and`"),
    "broken expression": ("memory.yaml", "limit > 8Gi", "limit > §> 8Gi", "a value was expected"),
    "unknown suffix": ("memory.yaml", "8Gi", "§8GB", "`8GB`"),
    "types that differ": ("memory.yaml", "> 8Gi", '§> "8Gi"', "without quotes"),
    "value that may be absent": ("memory.yaml", "limit is absent", "§limit < 1Mi", "may be absent"),
    "not a condition": ("memory.yaml", "limit is absent", "§container.name", "not a condition"),
    "not a list": ("memory.yaml", "pod.allContainers", "§pod.name", "not a list"),
    "open brace in a message": ("memory.yaml", "has {limit}", "has §{limit", "not closed"),
    "fact in a message": ("memory.yaml", "{container.name} has no", "{§container} has no", "cannot show"),
    "two effects": ("memory.yaml", "no limit\n", "no limit\n    §deny: no\n", "several effects"),
    "repeated key": ("memory.yaml", "  let:\n", '  §since: "1.35"\n  let:\n', "given twice"),
    "not YAML": ("memory.yaml", "has no limit", "has§: no limit", ":"),
    "unused value": ("memory.yaml", "  let:\n", "  let:\n    spare: §pod.name\n", "nothing uses `spare`"),
    "amount in the wrong unit": (
        "sizes.yaml",
        '(container.limits["cpu"] otherwise 0) > 4',
        '§(container.limits["cpu"] otherwise 0) > 4Gi',
        "number of cpus",
    ),
    "unknown type": ("sizes.yaml", ": Container", ": §Containr", "not a type"),
    "recursion": ("sizes.yaml", "> 4", "> 4 or §container.isLarge", "defined by itself"),
    "unknown type of a field": ("facts.yaml", "type: text", "type: §string", "did you mean `text`"),
    "stage after an unknown one": ("policy.yaml", "runtimeClassCheck", "§runtimeCheck", "no stage `runtimeCheck`"),
    "unknown rule switched off": ("policy.yaml", "default-limits/", "§defaults/", "has no rule"),
}


def write_house(parent: Path) -> Path:
    folder = parent / "house"
    folder.mkdir()
    for name, text in FILES.items():
        (folder / name).write_text(text)
    return folder


def marked(file: str, old: str, new: str) -> tuple[str, int, int]:
    """Return a changed file without its §, and the line and column of that (from 0)."""
    assert old in FILES[file]
    before, _, after = FILES[file].replace(old, new, 1).partition("§")
    return before + after, before.count("\n"), len(before.rpartition("\n")[2])
