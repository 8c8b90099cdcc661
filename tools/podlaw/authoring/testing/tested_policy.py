"""Shortens the wait for tests after an edit, most of which is spent on compiling the rules for each version."""

import os
from collections.abc import Iterable, Sequence
from concurrent.futures.process import BrokenProcessPool
from contextlib import suppress

from podlaw.authoring.testing.example_inputs import given_inputs
from podlaw.authoring.testing.influences import Influences
from podlaw.authoring.testing.policy_tests import TestRequest
from podlaw.engine.caching.modules import Module
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.policy import Policy
from podlaw.engine.syntax.rule_tree import Example
from podlaw.processes import ProcessPool


class _Work:
    """Data that the worker processes share; it is set before they are forked."""

    policy: Policy


def reduce_for_tests(policy: Policy, tests: Sequence[TestRequest], examples: Iterable[Example] = ()) -> PolicyTree:
    """Return a policy with only the rules that can change the result of some tests and examples."""
    given = {name for test in tests for name in test.request.inputs}
    for example in examples:
        inputs, _problem = given_inputs(policy.rules.tree.fact_schema, example.given)
        given.update(inputs)

    influences = Influences(policy.rules.check_main())
    return influences.only(influences.on_tests(given, with_warnings=any(test.needs_warnings for test in tests)))


def compile_side_by_side(policy: Policy, tests: Sequence[TestRequest]) -> None:
    """Compile the rules of admission for the versions of some tests, which then find them in the cache."""
    asked = {(test.request.kubernetes, test.operation) for test in tests if not test.request.question}
    known = [(minor, name) for minor in policy.minors for name in policy.operations if (minor, name) in asked]
    processes = min(len(known), os.process_cpu_count() or 1)
    if processes > 1:
        _Work.policy = policy
        with suppress(BrokenProcessPool):  # the tests compile what is missing
            list(ProcessPool(processes, start_method="fork").map(_compile, known))


def _compile(minor_and_operation: tuple[str, str]) -> None:
    minor, operation = minor_and_operation
    _Work.policy.rules.modules.precompile(Module(minor, None, operation))
