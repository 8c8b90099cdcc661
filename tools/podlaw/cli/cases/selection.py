"""Selects the cases that ``podlaw cases replay`` asks, and what it compares of each."""

import argparse
from difflib import get_close_matches

from podlaw.cases.answering.own_facets import OWN_FACETS, companions_of
from podlaw.cli.cases.spool import Spool
from podlaw.conformance.case_files.field_selectors import decides_any, facet_of, list_selectors
from podlaw.conformance.case_files.format import (
    FACETS,
    TAGS,
    Case,
    CasesError,
    Corpus,
    in_shard,
    read_corpus,
    unknown_tag,
)
from podlaw.conformance.case_files.profiles import PROFILES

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


class Selection:
    """Narrows down the cases while they are read, so that a large log need not fit into memory."""

    def __init__(self, options: argparse.Namespace) -> None:
        """Raise :class:`CasesError` for an unknown profile or facet."""
        self._options = options
        self._profile = PROFILES.get(options.profile)
        if options.profile and not self._profile:
            raise CasesError([f"no profile is called {options.profile}; profiles: {', '.join(PROFILES)}"])
        self._selectors = named_selectors(options)
        if unknown := sorted(set(map(facet_of, self._selectors)) - FACETS):
            raise CasesError([f"no facet is called {', '.join(unknown)}; facets: {', '.join(sorted(FACETS))}"])
        self._paths = self._selectors - FACETS
        self._known_paths: set[str] = set()
        self._known_tags = set(TAGS)

        self.of_profile: list[Asked] = []
        """All that the profile offers."""
        self.chosen_count = 0
        """How many cases the options choose, in all shards."""
        self.shard: Spool[Case] = Spool()
        self.is_log = True
        """Whether all cases of the shard come from decision logs."""

    def read(self) -> Corpus:
        """Read the cases; raise :class:`CasesError` if that fails, or if the options do not suit them."""
        options = self._options
        needs_all = self._profile or self._paths or options.tags or options.exclude_tags
        skips_by_id = (options.id or options.prefix) and not needs_all
        corpus = read_corpus(options.cases, self._add, self._is_chosen_id if skips_by_id else None)

        if self._profile and not corpus.is_shipped:
            advice = f"`replay shipped --profile {self._profile.name}`"
            raise CasesError([f"a profile needs all shipped cases, and no others: {advice}"])
        _check_selectors(self._paths, self._known_paths)
        _check_tags(self._known_tags, options)
        if self._profile:
            _check_minors({case.kubernetes for case, _ in self.of_profile}, options)
        if not self.chosen_count:
            raise CasesError(
                ["no recorded request matches the options, such as --prefix (times are in UTC), --id and --tags"]
            )
        return corpus

    def compared_facets(self, case: Case) -> list[str]:
        """Return the facets of a case that the profile offers and the options select."""
        offered = self._offered_facets(case)
        return [facet for facet in offered if decides_any(facet, case.expect[facet], self._selectors)]

    def _offered_facets(self, case: Case) -> list[str]:
        return sorted(self._profile.facets_of(case) if self._profile else case.expect)

    def _add(self, case: Case) -> None:
        if self._profile:
            if not (offered := self._offered_facets(case)):
                return
            self.of_profile.append((case, offered))

        self._known_tags |= case.tags
        for facet in case.expect.keys() & map(facet_of, self._paths):
            self._known_paths.update(list_selectors(facet, case.expect[facet]))

        if self._is_chosen(case) and self.compared_facets(case):
            self.chosen_count += 1
            if in_shard(case, *self._options.shard):
                self.shard.append(case)
                self.is_log &= case.is_logged

    def _is_chosen_id(self, case_id: str) -> bool:
        return case_id.startswith(self._options.prefix) and case_id == (self._options.id or case_id)

    def _is_chosen(self, case: Case) -> bool:
        options = self._options
        if options.operation and case.operation != options.operation:
            return False
        if options.kubernetes and case.kubernetes not in options.kubernetes:
            return False
        if options.tags and case.tags.isdisjoint(options.tags):
            return False
        return self._is_chosen_id(case.id) and case.tags.isdisjoint(options.exclude_tags)


def _check_selectors(selectors: frozenset[str], known: set[str]) -> None:
    """Reject a selector that no case has: every answer would pass for a misspelled one."""
    if unknown := sorted(selectors - known):
        raise CasesError([f"--facets: no case has the part {path}{_suggest_selector(path, known)}" for path in unknown])


def _suggest_selector(selector: str, known: set[str]) -> str:
    closest = get_close_matches(selector, sorted(known), n=1)
    return f"; did you mean {closest[0]}?" if closest else ""


def _check_tags(known: set[str], options: argparse.Namespace) -> None:
    errors = [f"--tags: {unknown_tag(tag)}" for tag in options.tags if tag not in known]
    errors += [f"--exclude-tags: {unknown_tag(tag)}" for tag in options.exclude_tags if tag not in known]
    if errors:
        raise CasesError(errors)


def _check_minors(covered: set[str], options: argparse.Namespace) -> None:
    """Reject a requested version without cases: the run would report conformance without having tested it."""
    if absent := ", ".join(minor for minor in options.kubernetes if minor not in covered):
        choice = ",".join(sorted(covered))
        raise CasesError([f"--kubernetes: the profile has no cases for {absent}; choose from {choice}"])
