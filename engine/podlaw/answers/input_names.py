"""Says what is wrong in the state of a node by naming the file or option, instead of the field of the request."""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Final

from podlaw.manifests.json_path import is_below
from podlaw.messages.outcome import UNUSABLE
from podlaw.v1 import policy_pb2 as pb

_PATH: Final = re.compile(r"node\.(?P<part>(?P<name>\w+)(?:\[\d+\])?)(?:\[(?P<key>.*)\]|\.?(?P<rest>.*))")
_OPTIONS: Final = {"signal": "--signal", "assumedUsage": "--assumed-usage", "diskInfo": "--layout", "at": "--steps: at"}
_NOUNS: Final = {
    "node": "the Node",
    "pods": "the list of Pods",
    "summary": "the summary",
    "summaryAfterReclaim": "a later summary",
    "kubeletConfig": "the kubelet's configuration",
    "metrics": "the metrics API",
}


@dataclass(frozen=True, slots=True)
class InputNames:
    """The ``files`` that the parts of a ``NodeState`` came from, and ``steps`` that supply the others.

    Both are by the name of the part, such as ``summary`` or ``pods[2]``.
    """

    files: Mapping[str, str] = field(default_factory=dict)
    steps: Mapping[str, str] = field(default_factory=dict)

    def text(self, path: str, problem: str) -> str:
        """Return the problem of a field of the request."""
        found = _PATH.fullmatch(path)
        if found is None:
            return f"{path}: {problem}"
        part, rest = found["part"], found["key"] or found["rest"]
        rest = "the field `node`" if rest == "node" else rest
        noun, step = _NOUNS.get(found["name"], part), "" if part in self.files else self.steps.get(part, "")
        if label := self.files.get(part) or _OPTIONS.get(part):
            text = f"{label}: {rest} {problem}" if rest else f"{label}: {problem}"
        elif rest:
            text = f"{noun} is missing" if step else f"in {noun}, {rest} {problem}"
        else:
            text = f"{noun} {problem}"
        return f"{text}; {step}" if step else text

    def cause(self, gap: pb.Unknown) -> str:
        """Return why a question is open."""
        return self.text(gap.input, gap.reason) if _PATH.fullmatch(gap.input) else f"{gap.input} {gap.reason}"

    def errors(self, findings: Iterable[pb.Finding]) -> dict[str, str]:
        """Return the errors among findings by their paths. The same field of all items of a list counts once."""
        alike: dict[str, dict[str, str]] = defaultdict(dict)
        for finding in findings:
            if finding.name == UNUSABLE:
                alike[re.sub(r"\[\d+\]", "[]", finding.field)].setdefault(finding.field, finding.message)
        texts = {}
        for shape, problems in alike.items():
            (path, problem), *others = problems.items()
            if not is_below(shape, alike):  # otherwise it follows from the error of its parent
                texts[path] = self.text(path, problem) + (f" (and {len(others)} more)" if others else "")
        return texts
