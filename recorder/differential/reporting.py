"""Formats the report of a run for people, at 80 columns.

- *Requests* counts the requests by operation and by Kubernetes' decision. If most are rejected early, they never reach
  the later checks, and the test finds little.
- *Out of scope* counts Kubernetes' errors about fields other than resources, which ``scope.py`` excludes from the
  comparison. They should affect fewer than 1% of the requests.
- *Rules that deny* lists the rules that the generator hardly tests. A short run lists only those that rejected nothing.
- Each kind of difference follows with its smallest case, the most frequent first.
"""

import json
import textwrap
from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any, Final

from recorder.differential.differences import Difference
from recorder.differential.podlaw import Rule
from recorder.differential.tally import Tally

WIDTH: Final = 80
ENOUGH: Final = 100
"""In a big run, rules that denied less often are listed by name."""
BIG: Final = 100_000
_SHOWN: Final = 1200


def report(tally: Tally, rules: Collection[Rule], differences: Sequence[Difference], seconds: float) -> Iterator[str]:
    """Yield the lines of the report."""
    yield from _requests(tally.requests)
    yield from _counted("Out of scope, by field", tally.out_of_scope)
    yield from _counted("Not answered by Kubernetes' code", tally.unanswered)
    yield from _rules(tally.denied, rules, tally.requests.total())
    for number, one in enumerate(differences, 1):
        yield from _difference(number, one)
    total, partly = tally.requests.total(), tally.partly_compared
    share = 100 * partly / total if total else 0
    yield f"{total} requests, {tally.differing} differences, {partly} out of scope ({share:.2f} %), {seconds:.0f} s"


def _requests(requests: Mapping[tuple[str, str], int]) -> Iterator[str]:
    """Yield a table: a row for each operation, a column for each verdict."""
    operations = sorted({operation for operation, _ in requests})
    headings = {verdict: verdict.removeprefix("denied by ") for verdict in sorted({verdict for _, verdict in requests})}
    yield f"{'Requests':<17}" + "".join(f" {heading}" for heading in headings.values())
    for operation in operations:
        counts = (f" {requests.get((operation, verdict), 0):>{len(heading)}}" for verdict, heading in headings.items())
        yield f"{operation:<17}" + "".join(counts)
    yield ""


def _counted(title: str, counts: Counter[str]) -> Iterator[str]:
    if counts:
        yield title
        yield from (f"{count:>8}  {text}"[:WIDTH] for text, count in counts.most_common())
        yield ""


def _rules(denied: Counter[Rule], rules: Collection[Rule], total: int) -> Iterator[str]:
    """Yield the rules that denied rarely, with their counts, and the number of the others."""
    enough = ENOUGH if total >= BIG else 1
    rare = sorted((denied[rule], rule) for rule in rules if denied[rule] < enough)
    yield f"Rules that deny: {len(rules) - len(rare)} of {len(rules)} denied at least {enough} times"
    yield from (f"{count:>8}  {name} / {rule}"[:WIDTH] for count, (name, rule) in rare)
    yield ""


def _difference(number: int, one: Difference) -> Iterator[str]:
    for kind in one.kinds:
        yield from textwrap.wrap(f"Difference {number}: {kind}", WIDTH, subsequent_indent="  ")
    yield f"  in {one.count} requests; smallest example, Kubernetes {one.case['kubernetes']}, {one.case['id']}:"
    for name in ("input", "expect"):
        yield from textwrap.wrap(_text(name, one.case[name]), WIDTH, initial_indent="  ", subsequent_indent="    ")
    yield ""


def _text(name: str, value: Any) -> str:
    text = f"{name}: {json.dumps(value, ensure_ascii=False)}"
    return text if len(text) <= _SHOWN else f"{text[:_SHOWN]}..."
