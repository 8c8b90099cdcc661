"""Selects the cases that ``podlaw cases replay`` asks, and what it compares of each."""

import argparse
from difflib import get_close_matches

from podlaw.conformance.answering.own_facets import OWN_FACETS, companions_of
from podlaw.conformance.cases.field_selectors import decides_any, facet_of, list_selectors
from podlaw.conformance.cases.format import FACETS, TAGS, Case, CasesError, Corpus, unknown_tag
from podlaw.conformance.cases.profiles import PROFILES, Profile

Asked = tuple[Case, list[str]]
"""A case and the facets to compare."""


def named_selectors(options: argparse.Namespace) -> frozenset[str]:
    """Return the facets, or paths within them, to compare: those that ``--facets`` names, or else all.

    Only podlaw itself is asked for its own facets without their being named.
    """
    named = frozenset(options.facets.split(",")) if options.facets else FACETS - OWN_FACETS
    if options.program or options.context:
        return named
    return named.union(companions_of(named))


def is_by_value(options: argparse.Namespace) -> bool:
    """Whether an option or the profile asks to compare amounts by value."""
    return bool(options.by_value or (options.profile and PROFILES[options.profile].by_value))


def find_profile(name: str | None) -> Profile | None:
    """Return the profile that ``--profile`` names, if any; raise :class:`CasesError` for an unknown one."""
    if name is None:
        return None
    if name not in PROFILES:
        raise CasesError([f"no profile is called {name}; profiles: {', '.join(PROFILES)}"])
    return PROFILES[name]


def cases_of_profile(corpus: Corpus, profile: Profile | None) -> list[Asked]:
    """Return the cases and facets of the profile, or all of them."""
    if profile is None:
        return [(case, sorted(case.expect)) for case in corpus.cases]
    if not corpus.is_shipped:
        raise CasesError(
            [f"a profile needs all shipped cases, and no others: `replay shipped --profile {profile.name}`"]
        )

    offered = []
    for case in corpus.cases:
        if facets := profile.facets_of(case):
            offered.append((case, sorted(facets)))
    return offered


def select_cases(offered: list[Asked], options: argparse.Namespace) -> list[Asked]:
    """Return the cases and facets that the options select, in all shards."""
    selectors = named_selectors(options)
    if unknown := sorted(set(map(facet_of, selectors)) - FACETS):
        raise CasesError([f"no facet is called {', '.join(unknown)}; facets: {', '.join(sorted(FACETS))}"])
    _check_selectors([case for case, _ in offered], selectors - FACETS)
    _check_tags([case for case, _ in offered], options)
    if options.profile:
        _check_minors({case.kubernetes for case, _ in offered}, options)

    chosen = []
    for case, facets in offered:
        if not _is_chosen(case, options):
            continue
        if compared := [facet for facet in facets if decides_any(facet, case.expect[facet], selectors)]:
            chosen.append((case, compared))
    if not chosen:
        raise CasesError(
            ["no recorded request matches the options, such as --prefix (times are in UTC), --id and --tags"]
        )
    return chosen


def _check_selectors(cases: list[Case], selectors: frozenset[str]) -> None:
    """Reject a selector that no case has: every answer would pass for a misspelled one."""
    errors = []
    for facet in sorted(set(map(facet_of, selectors))):
        recorded = (case.expect[facet] for case in cases if facet in case.expect)
        known = {selector for answer in recorded for selector in list_selectors(facet, answer)}
        for selector in sorted(selectors - known):
            if facet_of(selector) == facet:
                errors.append(f"--facets: no case has the part {selector}{_suggest_selector(selector, known)}")
    if errors:
        raise CasesError(errors)


def _suggest_selector(selector: str, known: set[str]) -> str:
    closest = get_close_matches(selector, sorted(known), n=1)
    return f"; did you mean {closest[0]}?" if closest else ""


def _check_tags(cases: list[Case], options: argparse.Namespace) -> None:
    known = set(TAGS).union(*(case.tags for case in cases))
    errors = [f"--tags: {unknown_tag(tag)}" for tag in options.tags if tag not in known]
    errors += [f"--exclude-tags: {unknown_tag(tag)}" for tag in options.exclude_tags if tag not in known]
    if errors:
        raise CasesError(errors)


def _check_minors(covered: set[str], options: argparse.Namespace) -> None:
    """Reject a requested version without cases: the run would report conformance without having tested it."""
    if absent := ", ".join(minor for minor in options.kubernetes if minor not in covered):
        choice = ",".join(sorted(covered))
        raise CasesError([f"--kubernetes: the profile has no cases for {absent}; choose from {choice}"])


def _is_chosen(case: Case, options: argparse.Namespace) -> bool:
    if options.operation and case.operation != options.operation:
        return False
    return may_be_chosen(case, options)


def may_be_chosen(case: Case, options: argparse.Namespace) -> bool:
    """Whether the options select a case, as far as that does not depend on its input."""
    if options.profile and not PROFILES[options.profile].facets_of(case):
        return False
    if not case.id.startswith(options.prefix):
        return False
    if options.id and case.id != options.id:
        return False
    if options.kubernetes and case.kubernetes not in options.kubernetes:
        return False
    if options.tags and case.tags.isdisjoint(options.tags):
        return False
    return case.tags.isdisjoint(options.exclude_tags)
