"""Compares podlaw's answers from each view of generated nodes with Kubernetes' eviction manager."""

import argparse
import sys
from collections.abc import Sequence
from contextlib import closing
from functools import partial

from podlaw.api import load_rules
from recorder.chain import ask
from recorder.differential.recorders import RecorderError, Recorders, build
from recorder.minors import MINORS
from recorder.views.kubelet import Kubelet
from recorder.views.sample import MINOR
from recorder.views.tally import compare


def main(arguments: Sequence[str] | None = None) -> int:
    """Run the comparison; return 0 if there is no fault, 1 if there is one, 2 if the recorder fails."""
    parser = argparse.ArgumentParser(prog="python -m recorder.views", description=__doc__)
    parser.add_argument("--count", type=int, default=500, help="how many nodes to compare (default: 500)")
    parser.add_argument("--seed", type=int, default=1, help="another seed makes other nodes (default: 1)")
    parser.add_argument("--minor", choices=MINORS, default=MINOR, help=f"the Kubernetes version (default: {MINOR})")
    options = parser.parse_args(arguments)
    if options.count < 1:
        parser.error("--count must be at least 1")
    try:
        with closing(Recorders(build([options.minor]))) as recorders:
            kubelet = Kubelet(partial(ask, recorders, options.minor))
            tally = compare(load_rules(), kubelet, options.minor, options.seed, options.count)
    except RecorderError as error:
        sys.stderr.write(f"{error}\n")
        return 2
    faults = list(tally.faults())
    reasons = (f"{count:>7} unknown, because {reason}" for reason, count in tally.reasons.most_common())
    lines = *tally.table(), *reasons, *faults, f"{options.count} nodes, {len(faults)} kinds of faults"
    sys.stdout.write("".join(f"{line}\n" for line in lines))
    return int(bool(faults))


if __name__ == "__main__":
    sys.exit(main())
