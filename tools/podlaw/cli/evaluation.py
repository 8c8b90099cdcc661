"""Reads manifests, evaluates them and prints the answers: the steps that several commands share."""

import argparse
import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import AbstractContextManager, nullcontext
from dataclasses import replace
from typing import TYPE_CHECKING, Final

from podlaw.answers.answer import Answer, Outcome
from podlaw.answers.input_names import InputNames
from podlaw.answers.local_client import LocalClient
from podlaw.answers.pipeline import answers
from podlaw.cli.output.on_node import name_inputs
from podlaw.cli.output.results import is_clean
from podlaw.cli.output.style import Style
from podlaw.cli.output.text import write_errors
from podlaw.cli.project import settings_for
from podlaw.cli.rules_folder import rules_folder
from podlaw.engine import FieldViolation, Policy, RequestError
from podlaw.manifests.documents import Documents
from podlaw.manifests.json_path import at
from podlaw.manifests.read_error import ReadError
from podlaw.manifests.subjects import LIMITING, POD
from podlaw.messages.topics import FindingTopic, topic_of
from podlaw.progress import logged
from podlaw.repositories.reading import read
from podlaw.v1 import policy_pb2 as pb

if TYPE_CHECKING:
    from podlaw.cli.remote_client import RemoteClient

_NOTHING_CHECKED: Final = "nothing that creates Pods was checked"


def show(
    documents: Documents | None,
    options: argparse.Namespace,
    wanted: pb.EvaluateRequest,
    as_text: Callable[[Sequence[Answer], Documents, Style], Iterable[str]],
) -> int:
    """Evaluate the objects, print the answers in the format of the options, and return the exit status."""
    if documents is None:
        return 2
    answer = _answers_for_report if options.output == "html" else answers_for
    try:
        found = list(answer(documents, options, wanted)) if documents.subjects else []
    except RequestError as error:
        write_errors(InputNames().text(violation.field, violation.description) for violation in error.violations)
        return 2
    found = _with_deaths(found, documents, options)
    require_a_verdict(found, documents, options)
    is_strict = getattr(options, "strict", False)
    if options.output == "text":
        name_inputs(found, documents)
        sys.stdout.write("".join(f"{line}\n" for line in as_text(found, documents, Style.of(sys.stdout))))
    else:
        from podlaw.cli.output.formats import formatted

        sys.stdout.write(formatted(options.output, found, documents, is_strict=is_strict))
    return status_of(found, documents, is_strict=is_strict)


def _with_deaths(found: list[Answer], documents: Documents, options: argparse.Namespace) -> list[Answer]:
    """Return the answers, with the deaths in the status of saved Pods. Other input loads no rules for them."""
    if not any(answer.subject.kind == POD and at(answer.subject.value, ("status",)) for answer in found):
        return found
    from podlaw.diagnosis.saved import with_deaths

    with client_for(options) as client:
        return list(with_deaths(found, documents, client.ask))


def require_a_verdict(found: Sequence[Answer], documents: Documents, options: argparse.Namespace) -> None:
    """Report an error if units that do not render, or their limits, leave no Pod or claim with a verdict."""
    # A strict run fails anyway, and one for changed files leaves the others out.
    if documents.errors or any(getattr(options, name, None) for name in ("allow_empty", "strict", "changed")):
        return
    decided = (answer for answer in found if answer.outcome is not Outcome.NOT_CHECKED)
    has_verdict = any(answer.refused or answer.subject.kind not in LIMITING for answer in decided)
    if not has_verdict and _has_open_units(documents):
        documents.errors.append(f"nothing to evaluate: {_NOTHING_CHECKED}")
        write_errors(documents.errors)


def _has_open_units(documents: Documents) -> bool:
    """Whether a unit does not render, or has no limits and may need those of another. A doubtful file fails no run."""
    of_files = {gap.reason for part in documents.parts for gap in part.gaps}
    for part in documents.parts:
        limited = {subject.namespace for subject in part.subjects if subject.kind in LIMITING}
        if any(name not in limited and reason not in of_files for (_, name), reason in part.state.gaps.items()):
            return True
    return False


def status_of(found: Sequence[Answer], documents: Documents, *, is_strict: bool) -> int:
    """Return the exit status of a whole run."""
    if documents.errors:
        return 2
    if status := exit_status(found):
        return status
    return int(is_strict and not is_clean(found, documents))


def _answers_for_report(
    documents: Documents, options: argparse.Namespace, wanted: pb.EvaluateRequest
) -> Iterator[Answer]:
    """Yield the answers with their checks, and with the values on a node: an assumed one, if the input has none."""
    from podlaw.page.report import ASSUMED_NODE, LATER

    wanted.trace = pb.TRACE_LEVEL_CHECKS
    found = list(answers_for(documents, options, wanted, node=ASSUMED_NODE))
    lacking = {gap.input for answer in found if answer.verdict for gap in answer.verdict.on_node.unknown}
    if "policy" in lacking:
        yield from answers_for(documents, options, wanted, LATER)
        return
    with_node = {part.unit for part in documents.parts if any(one.kind == "Node" for one in part.state.objects)}
    for answer in found:
        if answer.verdict is not None and answer.unit not in with_node:  # the room of an assumed node says nothing
            for finding in [one for one in answer.verdict.findings if topic_of(one) == FindingTopic.FIT]:
                answer.verdict.findings.remove(finding)
        yield answer


def readable(options: argparse.Namespace) -> Documents | None:
    """Read the manifests that the options name and report errors; return None if there is nothing to evaluate."""
    return checked(read(options.filename, options.namespace, settings_for(options)), options)


def checked(documents: Documents, options: argparse.Namespace) -> Documents | None:
    """Report the errors of reading; return None if there is nothing else to say."""
    write_errors(documents.errors)
    if (
        (documents.subjects and not documents.emptiness)
        or documents.has_variables
        or getattr(options, "allow_empty", False)
    ):
        return documents
    for part in documents.parts:
        part.subjects = [replace(limit, unchecked="there is no Pod or claim to apply it to") for limit in part.subjects]
    if not documents.errors:
        kinds = documents.skipped_kinds
        reason = f", only {kinds}" if kinds else ""
        if documents.emptiness:
            reason = f": {documents.emptiness}"
        elif documents.unchecked:
            reason = f": {_NOTHING_CHECKED}"
        empty = [ReadError(file, "is empty", file) for file in documents.commented_out if not documents.subjects]
        documents.errors += empty or [f"nothing to evaluate{reason}"]
        write_errors(documents.errors)
    is_text = getattr(options, "output", "text") == "text"
    has_report = documents.subjects or documents.unchecked or documents.warnings or not is_text
    return documents if has_report else None


def answers_for(
    documents: Documents,
    options: argparse.Namespace,
    wanted: pb.EvaluateRequest,
    later: Sequence[pb.EvaluateRequest] = (),
    node: pb.NodeState | None = None,
) -> Iterator[Answer]:
    """Evaluate all objects, here or on a server, as :func:`podlaw.answers.pipeline.answers` does."""
    wanted.kubernetes = options.kubernetes or documents.kubernetes
    if assumed := getattr(options, "assumed_usage", None):
        given, node = node, pb.NodeState(assumed_usage=assumed)
        node.MergeFrom(given or pb.NodeState())
    with client_for(options) as client:
        yield from answers(documents, wanted, client.ask, later, node=node, observe=progress_of(documents))


def progress_of(documents: Documents) -> Callable[[Iterable[Answer]], Iterable[Answer]]:
    """Return what shows how many objects are evaluated, and stops at an unknown Kubernetes version."""
    return lambda found: logged(require_known_version(found), total=len(documents.subjects), what="evaluated")


def require_known_version(found: Iterable[Answer]) -> Iterator[Answer]:
    """Yield answers; raise one :class:`RequestError` for an unknown Kubernetes version, which each would repeat."""
    for answer in found:
        if unknown := [FieldViolation(field, text) for field, text in answer.errors if field == "kubernetes"]:
            raise RequestError(unknown)
        yield answer


def client_for(options: argparse.Namespace) -> "AbstractContextManager[LocalClient | RemoteClient]":
    """Return the client: for a server if the options name one, else for this process."""
    if options.server:
        from podlaw.cli.remote_client import RemoteClient

        return RemoteClient.of(options)
    return nullcontext(LocalClient(Policy.load(rules_folder(options.rules))))


def exit_status(found: Iterable[Answer]) -> int:
    """Return 2 if an object has no answer, else 1 if one is rejected, else 0."""
    kinds = {2 if answer.verdict is None else int(answer.refused) for answer in found}
    return max(kinds, default=0)
