"""Counts the grades of a run, and writes them as a table."""

from collections import Counter, defaultdict
from collections.abc import Iterator
from typing import Final

from podlaw.engine import Policy
from recorder.views.calls import Call, View
from recorder.views.grading import FAULTS, Grade, Result, calls, graded
from recorder.views.kubelet import Kubelet

_MAX_WRONG_ORDER: Final = 0.005


class Tally:
    """The grades by view and part, the reasons of fair unknowns, and the first node with each kind of fault."""

    def __init__(self) -> None:
        """Start with nothing."""
        self.grades: dict[tuple[View, str], Counter[Grade]] = defaultdict(Counter)
        self.reasons: Counter[str] = Counter()
        self.examples: dict[tuple[View, str, Grade], Call] = {}

    def add(self, call: Call, result: Result) -> None:
        """Count one answer."""
        self.grades[call.view, result.part][result.grade] += 1
        self.examples.setdefault((call.view, result.part, result.grade), call)
        if result.reason:
            self.reasons[result.reason] += 1

    def faults(self) -> Iterator[str]:
        """Describe each kind of fault. A wrong order is one if it is frequent, which a single case does not show."""
        for (view, part, grade), call in self.examples.items():
            count, total = self.grades[view, part][grade], self.grades[view, part].total()
            if grade in FAULTS or (grade == Grade.WRONG_ORDER and count >= max(2, _MAX_WRONG_ORDER * total)):
                yield f"{view}, {part}: {grade} in {count} of {total} answers, as on {call.machine}"

    def table(self) -> Iterator[str]:
        """Yield the lines of a Markdown table."""
        yield f"| view | field | {' | '.join(Grade)} |"
        yield "|---|---|" + "---:|" * len(Grade)
        for view, part in sorted(self.grades, key=lambda key: list(View).index(key[0])):
            counts = (f"{self.grades[view, part][grade]:,}" for grade in Grade)
            yield f"| {view} | `{part}` | {' | '.join(counts)} |"


def compare(policy: Policy, kubelet: Kubelet, minor: str, seed: int, count: int) -> Tally:
    """Grade all views of some nodes."""
    tally = Tally()
    for call in calls(kubelet, seed, count):
        for result in graded(call, policy, minor):
            tally.add(call, result)
    return tally
