"""Asks the engine and the interpreter the same, on generated requests; `make second-opinion` runs it as a program."""

import argparse
import dataclasses
import itertools
import multiprocessing
import sys
import time
from collections import Counter
from typing import NamedTuple

from podlaw.engine import Policy, RequestError
from podlaw.processes import end_with_parent
from recorder.differential.generator import Generator
from tests.places import RULES
from tests.rule_folders import load_tree
from tests.second_opinion.policy import second_opinion
from tests.second_opinion.requests import ask_all

BLOCK = 100
"""So many cases are compared before the clock is looked at."""


class Difference(NamedTuple):
    """A request that was answered in two ways, with the case that it belongs to."""

    case: str
    request: object
    engine: object
    opinion: object


def answer(policy, request):
    """The verdict on a request, or the error that refuses it."""
    try:
        return policy.evaluate(request)
    except RequestError as error:
        return error


def told(answered):
    """All that an answer says, but for the comparisons by which a case held."""
    if isinstance(answered, RequestError):
        return [(one.field, one.description) for one in answered.violations]
    return (
        (answered.allowed, answered.stage, answered.code, answered.order),
        [plain(one) for one in answered.findings],
        [[plain(one) for one in alternative] for alternative in answered.alternatives],
        answered.values,
        answered.conclusions,
        dict(answered.objects),
        dict(answered.patches),
    )


def plain(finding):
    return dataclasses.replace(finding, comparisons=())


def kind(answered):
    """What sort of answer it is, so that a run shows that all sorts were met."""
    if isinstance(answered, RequestError):
        return "refused"
    return "admitted" if answered.allowed else f"denied in {answered.stage}"


class Comparison:
    """Both policies, what sorts of answers they gave, and the requests that were answered in two ways."""

    def __init__(self, engine, opinion):
        self.engine, self.opinion = engine, opinion
        self.kinds, self.differing = Counter(), []

    def compare(self, cases):
        for case in cases:
            ask_all(case, lambda request, case=case: self.ask(case["id"], request))
        return self

    def ask(self, name, request):
        one, other = answer(self.engine, request), answer(self.opinion, request)
        self.kinds[kind(one)] += 1
        if told(one) != told(other):
            self.differing.append(Difference(name, request, told(one), told(other)))
        if isinstance(one, RequestError):
            raise one
        return one


class Worker:
    """What a process keeps from block to block."""


def start(seed):
    end_with_parent()
    Worker.policies = Policy.load(RULES), second_opinion(load_tree(RULES))
    Worker.generator = Generator(seed, Worker.policies[0].minors)


def compare(numbers):
    comparison = Comparison(*Worker.policies).compare(map(Worker.generator.case, numbers))
    return comparison.kinds, comparison.differing


def main():
    parser = argparse.ArgumentParser(description="Compare the engine with plain Python on generated requests.")
    parser.add_argument("--count", type=int, default=2_000, help="how many cases (default: 2000)")
    parser.add_argument("--seed", type=int, default=1, help="another seed makes other requests (default: 1)")
    parser.add_argument("--seconds", type=float, default=0, help="stop after this time (default: no limit)")
    parser.add_argument("--processes", type=int, default=2)
    options = parser.parse_args()
    began, kinds, differing = time.monotonic(), Counter(), []
    blocks = (range(first, min(first + BLOCK, options.count)) for first in range(0, options.count, BLOCK))
    with multiprocessing.get_context("spawn").Pool(options.processes, start, (options.seed,)) as pool:
        while part := list(itertools.islice(blocks, options.processes)):
            for found, wrong in pool.map(compare, part, chunksize=1):
                kinds += found
                differing += wrong
            if options.seconds and time.monotonic() - began > options.seconds:
                break
    for one in differing[:5]:
        sys.stdout.write(f"{one.case}: {one.request}\n  engine  {one.engine}\n  opinion {one.opinion}\n")
    for what, count in sorted(kinds.items()):
        sys.stdout.write(f"{count:>7} {what}\n")
    seconds = time.monotonic() - began
    sys.stdout.write(f"{kinds.total()} requests, {len(differing)} answered in two ways, {seconds:.0f} s\n")
    return 1 if differing or not kinds else 0


if __name__ == "__main__":
    sys.exit(main())
