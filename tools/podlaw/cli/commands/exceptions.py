"""``podlaw rules exceptions``: lists the exceptions from rules, those that end first at the top.

An *exception* exempts the objects that meet a condition from a rule, until a certain day.
"""

import argparse
from collections import defaultdict
from collections.abc import Iterator, Mapping
from datetime import UTC, date, datetime

from podlaw.cli.evaluation import require_known_version
from podlaw.cli.manifest_input import read_manifests
from podlaw.cli.output.text import printable, write_errors, write_lines
from podlaw.cli.output.unchecked import unchecked_texts
from podlaw.cli.project import settings_for
from podlaw.cli.rules_folder import rules_folder
from podlaw.engine import Policy
from podlaw.engine.errors import Place
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.rule_tree import RuleException
from podlaw.manifests.objects.names import counted
from podlaw.manifests.units.contents import Documents
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.local_client import LocalClient
from podlaw.workloads.single_objects import single_answers

Users = Mapping[Place, list[str]]
"""The objects that use an exception, by the place of the exception."""


_Exceptions = dict[RuleException, list[str]]
"""Exceptions, each with the names of the findings that it is about."""


def run(options: argparse.Namespace) -> int:
    """Print the exceptions; return 2 after an error in the input, else 1 if ``--within`` selects any."""
    policy = Policy.load(rules_folder(options.rules))
    documents = None
    users = None
    if options.filename:
        documents = read_manifests(options.filename, options.namespace, settings_for(options, options.rules))
        users = _find_users(policy, documents)

    today = datetime.now(UTC).date()
    exceptions = _find_exceptions(policy.rules.tree, today, options.within)
    lines = [*_exception_lines(exceptions, users, today), _total_line(exceptions, users, options.within)]
    write_lines(map(printable, lines))

    if documents is not None:
        write_errors(unchecked_texts(documents))
        if documents.errors:
            return 2
    return 1 if exceptions and options.within is not None else 0


def _find_exceptions(tree: PolicyTree, today: date, within: int | None) -> _Exceptions:
    """Return the exceptions that have at most ``within`` days left, or all of them; the earliest end comes first."""
    findings: _Exceptions = defaultdict(list)
    for subpolicy in (tree, *tree.parts.values()):
        for source in subpolicy.sources():
            for exception in source.rule.exceptions:
                findings[exception].append(source.rule.finding(source.rule_set.name))

    selected = sorted(findings, key=lambda exception: (exception.until, exception.place.file, exception.place.line))
    if within is not None:
        selected = [exception for exception in selected if _days_left(exception, today) <= within]
    return {exception: findings[exception] for exception in selected}


def _find_users(policy: Policy, documents: Documents) -> Users:
    """Evaluate the objects in manifests, and return which of them use each exception."""
    # An exception is a case of its rule, so the trace shows when it applies.
    places = {}
    for source in policy.rules.tree.sources():
        for case in source.rule.cases:
            places[source.rule_set.name, source.rule.name, case.number, case.place.line] = case.place

    template = pb.EvaluateRequest(kubernetes=documents.kubernetes, trace=pb.TRACE_LEVEL_FIRINGS)
    users: dict[Place, list[str]] = defaultdict(list)
    for answer in require_known_version(single_answers(documents, template, LocalClient(policy).ask)):
        if answer.verdict is None:
            continue
        fired = [firing.rule for firing in answer.verdict.trace]
        for place in {places[rule.ruleset, rule.rule, rule.case, rule.line] for rule in fired}:
            users[place].append(answer.title)
    return users


def _days_left(exception: RuleException, today: date) -> int:
    return (date.fromisoformat(exception.until) - today).days


def _exception_lines(exceptions: _Exceptions, users: Users | None, today: date) -> Iterator[str]:
    for exception, findings in exceptions.items():
        days = _days_left(exception, today)
        state = f"ends in {counted(days, 'day')}" if days > 0 else "has ended"
        yield f"{exception.until}  {state}: {', '.join(dict.fromkeys(findings))}"
        yield f"  when {exception.when}"
        yield f"  {exception.owner}: {exception.reason}  [{exception.place.file}:{exception.place.line}]"
        if users is not None:
            titles = users.get(exception.place, ["nothing in these manifests"])
            yield f"  used by {', '.join(titles)}"
        yield ""


def _total_line(exceptions: _Exceptions, users: Users | None, within: int | None) -> str:
    line = counted(len(exceptions), "exception")
    if within is not None:
        line += f" that ended or end within {counted(within, 'day')}"
    if users is not None:
        unused = sum(exception.place not in users for exception in exceptions)
        line += f", {unused} unused"
    return line
