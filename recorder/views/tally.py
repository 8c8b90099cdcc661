"""Counts the grades of a run, and writes them as a table."""

from collections import Counter, defaultdict
from collections.abc import Iterator
from itertools import product
from typing import Final, NamedTuple

from podlaw.engine import Policy
from recorder.views.calls import Call, View
from recorder.views.grading import FAULTS, Grade, Result, calls, graded
from recorder.views.kubelet import Kubelet
from recorder.views.machines import Resource

_MAX_WRONG_ORDER: Final = 0.02
_RESOURCES: Final[tuple[Resource, ...]] = ("memory", "disk")


class Row(NamedTuple):
    """The answers that one line of the table counts."""

    resource: Resource
    view: View
    field: str


class Tally:
    """The grades of each row, the reasons of fair unknowns, and the first node with each kind of fault."""

    def __init__(self) -> None:
        """Start with nothing."""
        self.grades: dict[Row, Counter[Grade]] = defaultdict(Counter)
        self.evictions: Counter[Row] = Counter()
        self.reasons: Counter[str] = Counter()
        self.examples: dict[tuple[View, str, Grade], Call] = {}

    def add(self, call: Call, result: Result) -> None:
        """Count one answer."""
        row = Row(call.machine.resource, call.view, result.field)
        self.grades[row][result.grade] += 1
        self.evictions[row] += result.has_eviction
        self.examples.setdefault((call.view, result.field, result.grade), call)
        if result.reason:
            self.reasons[result.reason] += 1

    def faults(self) -> Iterator[str]:
        """Describe each kind of fault. A wrong order is one if it is frequent, which a single case does not show."""
        for (view, field, grade), call in self.examples.items():
            grades = self.grades[Row("memory", view, field)] + self.grades[Row("disk", view, field)]
            count, total = grades[grade], grades.total()
            if grade in FAULTS or (grade == Grade.WRONG_ORDER and count >= max(2, _MAX_WRONG_ORDER * total)):
                yield f"{view}, {field}: {grade} in {count} of {total} answers, as on {call.machine}"

    def table(self) -> Iterator[str]:
        """Yield the lines of a Markdown table."""
        yield f"| resource | view | field | real evictions | {' | '.join(Grade)} |"
        yield "|---|---|---|---:|" + "---:|" * len(Grade)
        for resource, view, field in product(_RESOURCES, View, ("evicted", "victims")):
            row = Row(resource, view, field)
            if not self.grades[row]:
                continue
            counts = [self.evictions[row], *(self.grades[row][grade] for grade in Grade)]
            cells = " | ".join(f"{count:,}" for count in counts)
            yield f"| {resource} | {view} | `{field}` | {cells} |"


def compare(policy: Policy, kubelet: Kubelet, minor: str, seed: int, count: int) -> Tally:
    """Grade all views of some nodes."""
    tally = Tally()
    for call in calls(kubelet, seed, count):
        for result in graded(call, policy, minor):
            tally.add(call, result)
    return tally
