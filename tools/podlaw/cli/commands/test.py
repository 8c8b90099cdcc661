"""``podlaw rules test``: runs the tests and examples of a rules folder, and measures their coverage."""

import argparse
import sys
from collections.abc import Iterator

from podlaw.authoring.accounting import ask_all
from podlaw.authoring.checks import check
from podlaw.authoring.coverage import Coverage, coverage
from podlaw.authoring.example_files import all_examples
from podlaw.authoring.observer import Observer
from podlaw.authoring.policy_tests import TestResult, run_tests
from podlaw.cli.output import junit
from podlaw.cli.output.frames import framed
from podlaw.cli.output.text import printable, write_errors
from podlaw.cli.rules_folder import rules_folder
from podlaw.conformance.format import CasesError, read_cases
from podlaw.engine import Policy, Problem
from podlaw.manifests.names import counted


def run(options: argparse.Namespace) -> int:
    """Print failures and counts; return 1 if a test or example fails, 2 if there is nothing to run, else 0.

    With ``--coverage``, also return 1 if the coverage is below ``--least``.
    """
    folder = rules_folder(options.folder or options.rules)
    try:
        cases = read_cases(options.cases) if options.cases else []
    except CasesError as error:
        write_errors(error.errors)
        return 2
    junit.prepare(options.junit)
    observer = Observer()
    policy = Policy.load(folder, observer if options.coverage else None)
    examples = check(policy)
    results = [result for place in options.tests or [folder] for result in run_tests(policy, place)]
    if options.junit:
        junit.write(_junit(results, examples), options.junit)
    failed = [result for result in results if result.failure]
    sys.stdout.write(framed(examples, [folder]))
    for (place, name, failure), versions in _by_failure(failed).items():
        sys.stdout.write(f"{place}: {name} on {', '.join(versions)}: {failure}\n")
    wrong = counted(len(examples), "example") + (" does" if len(examples) == 1 else " do") + " not hold"
    sys.stdout.write(
        f"{len(results) - len(failed)} passed, {len(failed)} failed" + (f"; {wrong}\n" if examples else "\n")
    )
    status = 1 if failed or examples else 0
    if not results and not examples:
        tree = policy.rules.tree
        rules = (rule for part in (tree, *tree.parts.values()) for rule in part.rules() if part.is_own(rule.place.file))
        count = sum(len(all_examples(tree, rule)) for rule in rules)
        ran = f"only the {counted(count, 'example')} of the rules ran" if count else "nothing ran"
        sys.stdout.write(
            f"no tests found, so {ran}: add a file with `tests: NAME` and `cases:` (see docs/rule-language.md)\n"
        )
        status = 2 if options.tests or not count else 0
    if not options.coverage:
        return status
    ask_all(policy, cases)
    covered = coverage(policy, observer)
    sys.stdout.write("".join(f"{printable(line)}\n" for line in _covered(covered)))
    return 1 if covered.percent < options.least else status


def _by_failure(failed: list[TestResult]) -> dict[tuple[str, str, str], list[str]]:
    """Return the Kubernetes versions on which a test fails in the same way, by its place, name and failure."""
    found: dict[tuple[str, str, str], list[str]] = {}
    for one in failed:
        found.setdefault((f"{one.file}:{one.line}", one.name, one.failure), []).append(one.kubernetes)
    return found


def _covered(covered: Coverage) -> Iterator[str]:
    """Yield everything that no test covers, with its place, and a summary."""
    for one in covered.uncovered:
        yield f"{one.place.file}:{one.place.line}:{one.place.column}: {one.description}"
    counts = {"rules": covered.rules, "cases": covered.cases, "sides of comparisons": covered.sides}
    summary = ", ".join(f"{tried} of {all_} {what}" for what, (tried, all_) in counts.items())
    yield f"tried: {summary}; {covered.percent:.1f} %"


def _junit(results: list[TestResult], examples: list[Problem]) -> Iterator[junit.Entry]:
    """Yield the entries of a JUnit report: each test, and each example that does not hold."""
    for result in results:
        name, place = f"{result.name} on {result.kubernetes}", f"{result.file}:{result.line}"
        yield junit.Entry(name, result.suite, file=result.file, line=result.line, failure=result.failure, text=place)
    for problem in examples:
        name, suite = f"{problem.file}:{problem.line}", "examples of rules"
        yield junit.Entry(name, suite, file=problem.file, line=problem.line, failure=problem.message, text=str(problem))
