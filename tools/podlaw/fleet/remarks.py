"""Turns the interim facts of a tally into remarks. They depend on all parts, so they wait for the sum.

What to say is decided in ``answers``, for `evaluate` as well.
"""

from collections import Counter
from collections.abc import Container, Iterator
from pathlib import Path
from typing import Final

from podlaw.answers.run_remarks import Coverage, advise_on_limit_ranges, describe_uncovered
from podlaw.answers.saved_failures import RejectionEvents
from podlaw.engine import Policy
from podlaw.fleet.counting import IN_NAMESPACE, REJECTION_EVENT, RUNNING, SAVED, Fact, ReportedText, Tally
from podlaw.fleet.namespace_files import file_of, load_objects, read_objects
from podlaw.fleet.objects import title_in_audit
from podlaw.fleet.question import Place, Question
from podlaw.manifests.kinds import kinds_of
from podlaw.manifests.names import counted
from podlaw.manifests.subjects import LIMIT_RANGE, QUOTA

_WITHOUT_DEFAULTS: Final = "Stored Pods count without the defaults that they once got."


def take_facts(tally: Tally, kind: str) -> Counter[Fact]:
    """Remove the facts of a kind from a tally, and return their fields."""
    return Counter({fact[1:]: tally.pop(fact) for fact in list(tally) if fact[0] == kind})


def add_remarks(tally: Tally, question: Question, folder: Path, live_clusters: Container[str]) -> None:
    """Replace the interim facts about statuses and namespaces by warnings and notes.

    ``folder`` has the files that :func:`~podlaw.fleet.namespaces.sort_objects` has written.
    """
    failures = list(take_facts(tally, SAVED))
    for cluster, namespace in take_facts(tally, REJECTION_EVENT):
        failures += _quote_events((cluster, namespace), question, folder)

    rejected = {fact[2] for fact in tally if fact[0] == "refused"}
    for workload, text in failures:
        if workload not in rejected:  # its rejection says more
            tally["warning", workload, ReportedText(text)] = 1

    # A live cluster has told which constraints it has.
    in_files = [fact for fact in take_facts(tally, IN_NAMESPACE) if fact[0] not in live_clusters]
    tally.update(("note", text) for text in _describe_coverage(in_files, question) if text)


def _quote_events(place: Place, question: Question, folder: Path) -> Iterator[Fact]:
    """Yield each workload of a namespace whose rejected Pod only an event shows, with the warning."""
    cluster, namespace = place
    kinds = kinds_of(Policy.load(question.sides[-1].rules))
    documents = read_objects(load_objects(file_of(place, folder)), namespace, kinds)
    events = RejectionEvents(documents.state.objects)

    for owner in (subject.owner for subject in documents.subjects if subject.owner):
        warning = events.find_failure(owner)
        if warning is not None and warning.name not in question.ignored:
            yield title_in_audit(owner.value, owner.kind) + (f" in {cluster}" if cluster else ""), warning.summary


def _describe_coverage(namespaces: list[Fact], question: Question) -> Iterator[str]:
    """Yield what the files lack for some namespaces, each a cluster, a name and the source of its Pods."""
    states = question.states()
    coverages = {}
    for cluster, name, _ in namespaces:
        limit_ranges = states[cluster].constraints_in(name, LIMIT_RANGE) or question.sides[-1].ranges_in(name)
        coverages[cluster, name] = Coverage(bool(limit_ranges), bool(states[cluster].constraints_in(name, QUOTA)))

    has_others = any(inputs.get("limitRanges") for inputs in question.around.values())
    advice = advise_on_limit_ranges(coverages.values(), has_others=has_others)
    yield advice

    uncovered = sum(not any(coverage) for coverage in coverages.values())
    if uncovered and not advice:
        clause = describe_uncovered(f"{uncovered:,} of {counted(len(coverages), 'namespace')}")
        yield f"{clause[0].upper()}{clause[1:]}."

    has_stored_pods = any(source == RUNNING for *_, source in namespaces)
    if has_stored_pods and not any(coverage.has_limit_range for coverage in coverages.values()):
        yield _WITHOUT_DEFAULTS
