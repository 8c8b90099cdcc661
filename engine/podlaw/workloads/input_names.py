"""Says what is wrong in the state of a node by naming the file or option, instead of the field of the request."""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import Final

import msgspec

from podlaw.engine.values.records import Record
from podlaw.manifests.json_path import is_below
from podlaw.messages.responses.outcome import UNUSABLE
from podlaw.messages.responses.topics import FIELD_PROBLEM
from podlaw.v1 import policy_pb2 as pb

_PATH: Final = re.compile(r"node\.(?P<part>(?P<name>\w+)(?:\[\d+\])?)(?:\[(?P<key>.*)\]|\.?(?P<rest>.*))")
"""Splits ``node.pods[2].spec`` into the part ``pods[2]``, its name ``pods``, and the rest ``spec``.

An entry of a map, such as ``node.assumedUsage[memory]``, has a key instead of a rest.
"""

_OPTIONS: Final = {"signal": "--signal", "assumedUsage": "--assumed-usage", "diskInfo": "--layout", "at": "--steps: at"}
_NOUNS: Final = {
    "node": "the Node",
    "pods": "the list of Pods",
    "summary": "the summary",
    "summaryAfterReclaim": "a later summary",
    "kubeletConfig": "the kubelet's configuration",
    "metrics": "the metrics API",
}


class InputNames(Record, frozen=True):
    """Knows where the parts of a ``NodeState`` came from, such as ``summary`` or ``pods[2]``.

    ``files`` has the file of each part that was supplied. ``steps`` tells users how to supply a missing part.
    """

    files: Mapping[str, str] = msgspec.field(default_factory=dict)
    steps: Mapping[str, str] = msgspec.field(default_factory=dict)

    def text(self, path: str, problem: str) -> str:
        """Describe a problem with a field of the request in the user's terms, with a next step if there is one."""
        match = _PATH.fullmatch(path)
        if match is None:
            return f"{path}: {problem}"

        part = match["part"]
        inner_field = match["key"] or match["rest"]
        if inner_field == "node":
            inner_field = "the field `node`"  # not to be mistaken for the Node
        origin = self.files.get(part) or _OPTIONS.get(part)
        noun = _NOUNS.get(match["name"], part)
        next_step = "" if part in self.files else self.steps.get(part, "")

        if origin and inner_field:
            text = f"{origin}: {inner_field} {problem}"
        elif origin:
            text = f"{origin}: {problem}"
        elif inner_field and next_step:  # the whole part was not supplied, so do not blame one of its fields
            text = f"{noun} is missing"
        elif inner_field:
            text = f"in {noun}, {inner_field} {problem}"
        else:
            text = f"{noun} {problem}"
        return f"{text}; {next_step}" if next_step else text

    def cause(self, unknown: pb.Unknown) -> str:
        """Return why a part of the answer is unknown, in the user's terms."""
        if _PATH.fullmatch(unknown.input):
            return self.text(unknown.input, unknown.reason)
        return f"{unknown.input} {unknown.reason}"

    def summary(self, finding: pb.Finding) -> str:
        """Return the summary of a warning. One about a misspelt field names the file."""
        problem = finding.explanation.more.get(FIELD_PROBLEM)
        return self.text(finding.field, problem) if problem else finding.summary

    def errors(self, findings: Iterable[pb.Finding]) -> dict[str, str]:
        """Return the errors among findings by their paths. The same field of all items of a list counts once."""
        by_pattern: dict[str, dict[str, str]] = defaultdict(dict)
        for finding in findings:
            if finding.name == UNUSABLE:
                pattern = re.sub(r"\[\d+\]", "[]", finding.field)
                by_pattern[pattern].setdefault(finding.field, finding.message)

        texts = {}
        for pattern, problems in by_pattern.items():
            if is_below(pattern, by_pattern):
                continue  # it follows from the error of its parent
            first_path, *other_paths = problems
            texts[first_path] = self.text(first_path, problems[first_path])
            if other_paths:
                texts[first_path] += f" (and {len(other_paths)} more)"
        return texts
