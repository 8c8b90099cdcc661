"""Runs the examples of a folder, except those that are known to pass.

Each example gets a digest of its own text and of the rules that can change its result. The cache keeps the digests that
passed. After an author has edited one rule, only the examples that depend on it have new digests, and run again.
Likewise, an example that passed on 1.35 does not run on 1.36 if its rules are the same there.

A policy with an observer ignores the cache. Each example then also runs with all rules whose coverage is measured.
"""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace
from itertools import chain
from pathlib import Path
from typing import NamedTuple

from podlaw.authoring.testing.empty_loops import explain_empty_loop
from podlaw.authoring.testing.example_policies import ExamplePolicies
from podlaw.authoring.testing.example_runner import run_example
from podlaw.authoring.testing.example_versions import examples_of, is_skipped
from podlaw.authoring.testing.influences import Influences
from podlaw.authoring.testing.measured_rules import find_measured_rules
from podlaw.engine.compiler import SoundPolicy
from podlaw.engine.errors import Place, Problem
from podlaw.engine.inspection import policy_of
from podlaw.engine.loading.plain_data import meaning
from podlaw.engine.policy import Policy
from podlaw.engine.syntax.rule_tree import Example, Rule, Source
from podlaw.engine.syntax.yaml_nodes import plain_value
from podlaw.engine.values.minors import in_order


class FailedExample(NamedTuple):
    """An example that does not hold, and the versions on which it has each problem."""

    source: Source
    example: Example
    minors_by_problem: dict[Problem, list[str]]

    @property
    def first_minor(self) -> str:
        """The oldest version on which it fails."""
        return in_order(chain.from_iterable(self.minors_by_problem.values()))[0]


class _Job(NamedTuple):
    """An example to run on one minor version."""

    source: Source
    example: Example
    minor: str
    needed_rules: frozenset[int]
    """The numbers of the rules that can change its result."""
    digest: bytes
    """Covers the example and these rules, so that equal digests mean equal results."""


def find_failed_examples(policy: Policy, sound: SoundPolicy) -> list[FailedExample]:
    """Return the examples that fail, and store the digests of those that pass for the next run."""
    runner = _Runner(policy, sound)
    cache = policy.rules.cache.made_by(Path(__file__).parents[1])  # all of podlaw.authoring
    cache_key = policy.rules.keys.passed_examples()
    passed_before: frozenset[bytes] = frozenset()
    if not runner.is_observed:
        passed_before = cache.read(cache_key) or frozenset()

    passed: set[bytes] = set()  # starts empty, so that the cache loses the digests that no example has any more
    failed: dict[Place, FailedExample] = {}
    for minor in policy.minors:
        jobs = list(runner.list_jobs(minor))
        passed |= {job.digest for job in jobs if job.digest in passed_before}
        pending = [job for job in jobs if job.digest not in passed]
        for job, problems in runner.run(pending):
            if not problems:
                passed.add(job.digest)
                continue
            failure = failed.setdefault(job.example.place, FailedExample(job.source, job.example, defaultdict(list)))
            for problem in problems:
                failure.minors_by_problem[problem].append(job.minor)

    if passed != passed_before and not runner.is_observed:
        cache.write(cache_key, lambda: frozenset(passed))
    return list(failed.values())


class _Runner:
    """Lists and runs the jobs of one policy."""

    def __init__(self, policy: Policy, sound: SoundPolicy) -> None:
        self.is_observed = policy.rules.observer is not None
        self._policy = policy
        self._tree = policy.rules.tree
        self._influences = Influences(sound, find_measured_rules(sound.digests) if self.is_observed else ())
        self._policies = ExamplePolicies(policy, self._tree.house_files)
        self._loop_hints: dict[Place, str] = {}
        self._example_digests = {
            example.place: _digest_example(source.rule, example) for source, example in examples_of(self._tree)
        }

    def list_jobs(self, minor: str) -> Iterator[_Job]:
        """Yield a job for each example that applies to a minor version."""
        for source, example in examples_of(self._tree, minor):
            needed_rules = self._influences.on(source, example)
            if self.is_observed and self._policies.runs_with_defaults(source, example):
                # Unless some rule rejects the object, it is evaluated again without the defaults, which covers more.
                needed_rules = self._influences.all_rules
            digest = meaning(self._example_digests[example.place], self._influences.state(needed_rules, minor))
            yield _Job(source, example, minor, needed_rules, digest)

    def run(self, jobs: list[_Job]) -> Iterator[tuple[_Job, set[Problem]]]:
        """Run the jobs that are not skipped, grouped by their tables, because other tables mean compiling again."""
        by_tables = defaultdict(list)
        for job in jobs:
            if not is_skipped(self._tree, job.example, job.minor):
                needs_all = job.needed_rules == self._influences.all_rules
                by_tables[meaning(job.example.tables), needs_all].append(job)

        for group in by_tables.values():
            policies = ExamplePolicies(self._reduce_policy(group), self._tree.house_files)
            for job in group:
                problems = run_example(policies, self._tree, job.source, job.example, job.minor)
                if problems and (hint := self._explain_empty_loop(job, policies)):
                    problems = [replace(one, hint="; ".join(filter(None, (hint, one.hint)))) for one in problems]
                yield job, set(problems)

    def _explain_empty_loop(self, job: _Job, policies: ExamplePolicies) -> str:
        """Return the hint for a failed example of a house rule. It needs compiling, so one minor version serves all."""
        source, example = job.source, job.example
        if not source.rule.bindings or not self._tree.is_house(source.rule):
            return ""
        if example.place not in self._loop_hints:
            left_out = [] if example.with_defaults else policies.other_defaults(source)
            tree = policies.of(example, left_out).rules.tree
            self._loop_hints[example.place] = explain_empty_loop(tree, source, example, job.minor)
        return self._loop_hints[example.place]

    def _reduce_policy(self, jobs: list[_Job]) -> Policy:
        """Return the policy with only the rules that some jobs need, so that no others are compiled."""
        needed_rules = {number for job in jobs for number in job.needed_rules}
        if self.is_observed and (not self._tree.extends or needed_rules == self._influences.all_rules):
            return self._policy  # tests and recorded cases share its compiled rules
        return policy_of(self._influences.only(needed_rules), self._policy.rules.observer)


def _digest_example(rule: Rule, example: Example) -> bytes:
    settings = rule.name, example.on, example.kubernetes, example.question, example.tables, example.with_defaults
    inputs = plain_value(example.given, decimals=True)
    expectations = [(word, plain_value(node)) for word, node in example.expected]
    return meaning(*settings, repr(inputs), repr(expectations))
