"""Reads the profiles: named parts of the shipped cases, each with its facets and the rules that specify it."""

from collections.abc import Mapping
from importlib.resources import files
from typing import Any, Final

import yaml

from podlaw.conformance.case_files.format import Case
from podlaw.engine.values.records import Record


class Profile(Record, frozen=True):
    """One profile.

    ``facets_by_prefix`` has the facets to compare by the beginning of a case's id. ``rules`` has pairs of a rule file
    and the name of a rule or definition in it; the name is "" for the whole file. ``by_value`` says whether amounts
    are compared by value. ``fields`` are those of a server's response that its cases judge.
    """

    name: str
    facets_by_prefix: Mapping[str, tuple[str, ...]]
    rules: frozenset[tuple[str, str]]
    by_value: bool = False
    fields: tuple[str, ...] = ()

    def facets_of(self, case: Case) -> tuple[str, ...]:
        """Return the facets to compare, or none if the case is not in the profile."""
        return next((facets for prefix, facets in self.facets_by_prefix.items() if case.id.startswith(prefix)), ())


def _read_profile(name: str, entries: Mapping[str, Any]) -> Profile:
    all_included = [entries[included] for included in entries[name].get("includes", [name])]
    rules: set[tuple[str, str]] = set()
    for included in all_included:
        for file, names in included["rules"].items():
            if names == "all":
                rules.add((file, ""))
            else:
                rules.update((file, rule) for rule in names)
    facets_by_prefix = {included["prefix"]: tuple(included["facets"]) for included in all_included}
    fields = tuple(field for included in all_included for field in included["fields"])
    return Profile(name, facets_by_prefix, frozenset(rules), entries[name].get("byValue", False), fields)


_ENTRIES: Final = yaml.safe_load(files("podlaw.conformance").joinpath("profiles.yaml").read_text("utf-8"))
PROFILES: Final = {name: _read_profile(name, _ENTRIES) for name in _ENTRIES}
