"""Files as a new user types them, and every way to make one typing mistake in them."""

import re
from collections.abc import Iterator
from typing import NamedTuple

FILES = {
    "pod.yaml": """\
apiVersion: v1
kind: Pod
metadata:
  name: web
  namespace: shop
spec:
  containers:
  - name: app
    image: nginx
    resources:
      requests:
        cpu: 200m
      limits:
        memory: 512Mi
        ephemeral-storage: 6Gi
    volumeMounts:
    - name: data
      mountPath: /data
  volumes:
  - name: data
    emptyDir:
      medium: Memory
      sizeLimit: 64Mi
""",
    "limits.yaml": """\
apiVersion: v1
kind: LimitRange
metadata:
  name: bounds
  namespace: shop
spec:
  limits:
  - type: Container
    defaultRequest:
      memory: 128Mi
    default:
      cpu: 300m
    min:
      cpu: 50m
    max:
      memory: 768Mi
    maxLimitRequestRatio:
      cpu: 4
""",
    "node.yaml": """\
apiVersion: v1
kind: Node
metadata:
  name: worker
status:
  capacity:
    cpu: 4
    memory: 8Gi
    pods: 110
    ephemeral-storage: 100Gi
""",
    "summary.yaml": """\
node:
  nodeName: worker
  memory:
    availableBytes: 1073741824
    workingSetBytes: 7516192768
pods:
- podRef:
    name: web
    namespace: shop
  memory:
    workingSetBytes: 314572800
- {podRef: {name: db, namespace: shop}, memory: {workingSetBytes: 419430400}}
""",
    "other.yaml": """\
{apiVersion: v1, kind: Pod, metadata: {name: db, namespace: shop}, spec: {containers: [{name: db, image: db}]}}
""",
}
_LINE = re.compile(r"(?P<start>[ -]*)(?P<key>[\w-]+):(?: (?P<value>.+))?")


class Typo(NamedTuple):
    """A line of a file, counted from 1, and what was typed instead."""

    file: str
    line: int
    typed: str

    @property
    def files(self) -> dict[str, str]:
        """The text of all files, with this mistake."""
        lines = FILES[self.file].splitlines()
        lines[self.line - 1] = self.typed
        return FILES | {self.file: "\n".join(lines) + "\n"}

    def __str__(self) -> str:
        return f"{self.file}:{self.line}:{self.typed}"


def typos() -> Iterator[Typo]:
    """Yield each mistake in letter case, a missing letter, a unit or the indentation."""
    for file, text in FILES.items():
        for number, line in enumerate(text.splitlines(), 1):
            if found := _LINE.fullmatch(line):
                yield from (Typo(file, number, typed) for typed in _mistyped(line, **found.groupdict("")))


def _mistyped(line: str, start: str, key: str, value: str) -> Iterator[str]:
    yield from (f"{start}{word}: {value}".rstrip() for word in _misspelt(key))
    if number := re.match(r"\d+", value):
        yield f"{start}{key}: {number[0]}{'MB' if key != 'cpu' else 'mc'}"
    elif value:
        yield from (f"{start}{key}: {word}" for word in _misspelt(value))
    yield f"  {line}"
    if line.startswith("  "):
        yield line[2:]


def _misspelt(word: str) -> tuple[str, str]:
    return word[0].swapcase() + word[1:], word[:-1]
