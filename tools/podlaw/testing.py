"""``podlaw cases replay`` for a test runner such as pytest, one case at a time. See docs/conformance.md."""

import argparse
from collections.abc import Sequence
from dataclasses import dataclass, field
from os import PathLike
from pathlib import Path

from podlaw.api import Policy, load_rules
from podlaw.cli.cases.changes import title
from podlaw.cli.cases.failures import failure_details
from podlaw.cli.cases.remote import ServerTarget, UnreachableError
from podlaw.cli.remote_client import RemoteClient
from podlaw.conformance.case_files.format import Case, CasesError, read_corpus
from podlaw.conformance.case_files.log_lines import MISSING_CALLS, describe_missing
from podlaw.conformance.masked_reads import local_target
from podlaw.conformance.replaying import CaseResult, TargetError
from podlaw.engine.values.records import Record

__all__ = ["CasesError", "RecordedCase", "Server", "read_cases", "replay"]

_Path = str | PathLike[str]


@dataclass(frozen=True, slots=True)
class RecordedCase:
    """A case, with the ``id`` and ``tags`` by which tests are named and selected."""

    id: str
    title: str
    """The object, such as "Pod shop/web". The id of a logged call does not name it."""
    tags: frozenset[str] = field(repr=False)
    content: Case | None = field(repr=False)
    """None if it stands for the calls that a log has lost. The title then says so."""
    corpus: Sequence[Case] = field(repr=False, compare=False)
    """All cases that were read with it. Only together do they show which fields of a node a log has kept."""


class Server(Record, frozen=True):
    """A running server. The fields have the meanings of the options of ``podlaw cases replay``."""

    address: str
    policy: str = ""
    ca: _Path | None = None
    cert: _Path | None = None
    key: _Path | None = None
    token: _Path | None = None


def read_cases(*paths: _Path) -> list[RecordedCase]:
    """Return the cases in files, folders or decision logs. "shipped" names the cases that come with podlaw.

    If a log has lost calls, the last case stands for these, and never passes.

    :raises CasesError: if a file cannot be read, has a line that is no case, or if there is no case at all.
    """
    cases: list[Case] = []
    corpus = read_corpus(map(Path, paths), cases.append)
    recorded = [RecordedCase(case.id, title(case.input), case.tags, case, cases) for case in cases]
    if corpus.missing_calls:
        recorded.append(RecordedCase(MISSING_CALLS, describe_missing(corpus.missing_calls), frozenset(), None, cases))
    return recorded


def replay(case: RecordedCase, target: Policy | Server | _Path | None = None) -> list[str]:
    """Return a line for each difference between a case and the answer of some rules or a server.

    The list is empty only if the case passes. If it is not checked, the first line says why.

    :raises OSError: if the server does not answer, or does not have the policy version.
    """
    if case.content is None:
        return [case.title]
    if isinstance(target, Server):
        result = _replay_on_server(case.content, case.corpus, target)
    else:
        policy = target if isinstance(target, Policy) else load_rules(target)
        result = local_target(policy, case.corpus)(case.content, sorted(case.content.expect))
    details = list(failure_details(result))
    return [result.failure, *details] if result.unchecked else details


def _replay_on_server(case: Case, corpus: Sequence[Case], server: Server) -> CaseResult:
    files = {"ca": server.ca, "cert": server.cert, "key": server.key, "token": server.token}
    paths = {name: Path(file) if file else None for name, file in files.items()}
    try:
        with RemoteClient.of(argparse.Namespace(server=server.address, **paths)) as client:
            return ServerTarget(client, corpus, policy=server.policy).outcome(case, sorted(case.expect))
    except (TargetError, UnreachableError) as error:
        raise OSError(f"{server.address}: {error}") from None
