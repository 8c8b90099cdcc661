"""Compares podlaw with Kubernetes' own code on generated requests."""

import argparse
import json
import sys
import time
from collections.abc import Sequence
from concurrent.futures.process import BrokenProcessPool
from itertools import islice
from pathlib import Path
from typing import Final

from recorder.differential.asking import Both
from recorder.differential.differences import Difference, reduced_differences
from recorder.differential.podlaw import denying_rules
from recorder.differential.recorders import RecorderError, build
from recorder.differential.reporting import report
from recorder.differential.running import Run, compared
from recorder.differential.tally import Tally
from recorder.minors import MINORS

_COUNT: Final = 10_000
_ENDLESS: Final = 10**9
_MAX_SHOWN: Final = 30
"""The number of differences that are reduced and shown, the most frequent first."""


def main(arguments: Sequence[str] | None = None) -> int:
    """Run the comparison; return 0 if there is no difference, 1 if there is one, 2 if a recorder fails."""
    options = _parser().parse_args(arguments)
    start = time.monotonic()
    try:
        recorders = _recorders(options.minors.split(","), dict(options.recorder))
        count = options.count or (_ENDLESS if options.seconds else _COUNT)
        run = Run(count, options.seed, recorders, options.seconds, options.processes)
        tally = _tally(run)
        differences = _differences(run, tally)
    except (BrokenProcessPool, RecorderError) as error:
        sys.stderr.write(f"{error}\n")
        return 2
    if options.differences:
        lines = [json.dumps(one.case, ensure_ascii=False) + "\n" for one in differences]
        options.differences.write_text("".join(lines), "utf-8")
    for line in report(tally, denying_rules(), differences, time.monotonic() - start):
        sys.stdout.write(f"{line}\n")
    return 1 if tally.differing else 0


def _parser() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog="python -m recorder.differential", description=__doc__)
    parser.add_argument(
        "--count", type=int, help=f"how many requests to compare (default: {_COUNT}; no limit with --seconds)"
    )
    parser.add_argument("--seed", type=int, default=1, help="another seed makes other requests (default: 1)")
    parser.add_argument("--minors", default=",".join(MINORS), help="Kubernetes versions, such as 1.34,1.35")
    parser.add_argument("--seconds", type=float, default=0, help="stop after this time (default: no limit)")
    parser.add_argument("--processes", type=int, default=2, help="how many processes compare (default: 2)")
    parser.add_argument(
        "--differences", type=Path, metavar="FILE", help="write reduced cases for `podlaw cases replay`"
    )
    parser.add_argument(
        "--recorder", type=_recorder, action="append", default=[], metavar="MINOR=PATH", help="a recorder that is built"
    )
    return parser


def _recorder(text: str) -> tuple[str, Path]:
    minor, _, path = text.partition("=")
    return minor, Path(path)


def _recorders(minors: Sequence[str], known: dict[str, Path]) -> dict[str, Path]:
    """Return the recorder of each version; build the missing ones."""
    missing = [minor for minor in minors if minor not in known]
    built = build(missing) if missing else {}
    return {minor: known.get(minor) or built[minor] for minor in minors}


def _tally(run: Run) -> Tally:
    """Compare everything; progress goes to standard error."""
    tally = Tally()
    for part in compared(run):
        tally.merge(part)
        if sys.stderr.isatty():
            sys.stderr.write(f"\r{tally.requests.total()} of {run.count} requests, {tally.differing} differences ")
    return tally


def _differences(run: Run, tally: Tally) -> list[Difference]:
    """Reduce the differences; if a recorder fails, the rest are still counted in the report."""
    found: list[Difference] = []
    if tally.found:
        both = Both(run.recorders)
        reducing = reduced_differences(tally.found, lambda case: next(both.compared([case]))[1])
        try:
            found.extend(islice(reducing, _MAX_SHOWN))
        except RecorderError as error:
            sys.stderr.write(f"{error}\n")
        finally:
            both.close()
    return found


if __name__ == "__main__":
    sys.exit(main())
