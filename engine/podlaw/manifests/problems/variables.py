"""Treats variables such as ``${MEMORY}`` as unknown: Flux or envsubst replace them before a manifest is applied.

``variables`` in ``rules/kinds.yaml`` gives keys a *role*, which says what a variable under that key means:

    names         It is replaced by a valid name.
    classes       The same, but what ResourceQuotas count is unknown.
    amounts       The key holds a resource list, whose entries get the role `amount`. That one resource is removed.
    dropped       The field is left out.
    fields        The object cannot be evaluated.

The role ``independent`` marks resources: a Pod with a known amount of one is evaluated even if others were removed.
"""

import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from typing import Any, Final, NamedTuple

from podlaw.manifests.json_path import Steps, changed, leaves, path_text, text_at
from podlaw.manifests.units.subjects import LIMITING, POD, Subject

HAS_VARIABLES: Final = "manifest/variable"
VARIABLE: Final = re.compile(r"\$?\{\{[^{}]*\}\}|\$\{[^{}]+\}|\$\([\w.-]+\)|\$[A-Za-z_]\w*")
DELIMITED: Final = re.compile(r"\b__\w{1,100}__\b|%\w++%|@\w++@|<(?!nil>|none>|no value>)[\w -]++>")
PLACEHOLDER: Final = re.compile(
    rf"\b(?:[A-Z][A-Z0-9]*+(?>(?:_[A-Z0-9]++)+)|CHANGEME|REPLACEME|PLACEHOLDER)\b|{DELIMITED.pattern}"
)
"""A text such as ``APP_NAME`` or ``<name>`` that `sed` or a person replaces. ``<nil>`` comes from a broken template."""
ANY_VARIABLE: Final = re.compile(f"{VARIABLE.pattern}|{PLACEHOLDER.pattern}")
"""A variable or placeholder."""
_PAIR: Final = re.compile(r"[\w./-]+[=:][\w.,:=/-]+")
_FREE_TEXTS: Final = frozenset({"annotations", "containers", "initContainers"})
"""Under these keys, a text such as ``<html>`` is often meant as it is."""
_NOT_IN_NAMES: Final = re.compile("[^a-z0-9]+")

Roles = Mapping[str, str]
"""The role of each key. Variables under other keys do not matter."""


class KnownPart(NamedTuple):
    """An object without its variables, and whether enough is left for a rejection to be certain."""

    subject: Subject
    can_be_evaluated: bool


def known_part(subject: Subject, roles: Roles) -> KnownPart:
    """Replace the variables in names, and remove each resource that has an unknown amount."""
    if subject.may_have_variables:
        subject = _drop_fields(subject, roles)

    fields = list(walk_fields(subject.value, roles, ()))
    unknown_resources: set[str] = set()
    has_other_unknowns = False
    for path, role, text in fields:
        variable = ANY_VARIABLE.search(text) if isinstance(text, str) else None
        if variable is None:
            continue
        reason = f"{path_text(path)} depends on the variable {variable[0][:100]}"
        if role == "names":
            subject = _replace_name(subject, path, text, variable[0])
        elif role == "classes":  # only ResourceQuotas depend on these
            subject = _replace_name(subject, path, text, variable[0])
            subject = replace(subject, unknown_usage=reason)
        elif role == "amount" and "volumes" not in path:  # the claim of a volume is invalid without its size
            subject = _mark_unchecked(subject, reason)
            unknown_resources.add(str(path[-1]))
        else:
            subject = _mark_unchecked(subject, reason)
            has_other_unknowns = True

    if has_other_unknowns:
        if subject.kind in LIMITING:  # it must not reject other objects
            subject = replace(subject, value=changed(subject.value, ("spec",), {}))
        return KnownPart(subject, can_be_evaluated=False)
    if not unknown_resources:
        return KnownPart(subject, can_be_evaluated=True)

    # A Pod with an unknown amount of memory can still be rejected for its CPU.
    known_resources = {str(path[-1]) for path, role, _ in fields if role == "amount"} - unknown_resources
    is_enough = subject.kind == POD and any(roles.get(name) == "independent" for name in known_resources)
    value = without_resources(subject.value, unknown_resources)
    return KnownPart(replace(subject, value=value, unknown_resources=frozenset(unknown_resources)), is_enough)


def _drop_fields(subject: Subject, roles: Roles) -> Subject:
    """Leave out each field with the role ``dropped`` that has a variable."""
    for path, value in leaves(subject.value):
        if roles.get(str(path[-1])) == "dropped" and ANY_VARIABLE.search(str(value)):
            subject = replace(subject, value=changed(subject.value, path, None))
    return subject


def _replace_name(subject: Subject, path: Steps, name: str, variable: str) -> Subject:
    """Make a name with variables valid: to the rules of Kubernetes, any valid name is as good as another."""
    valid_name = ANY_VARIABLE.sub(_make_stand_in, name)
    written_names = {**subject.written_names, path_text(path): name}
    subject = replace(subject, value=changed(subject.value, path, valid_name), written_names=written_names)
    if placeholder_in(name):  # unlike a variable, it may have been forgotten
        return _mark_unchecked(subject, f"{variable[:100]} is not a name: replace it")
    return subject


def _mark_unchecked(subject: Subject, reason: str) -> Subject:
    """Note why an object does not count as admitted; the first reason stays."""
    return replace(subject, unchecked=subject.unchecked or reason)


def placeholder_in(text: str) -> str:
    """Return the first placeholder outside of variables; "" if there is none."""
    match = PLACEHOLDER.search(VARIABLE.sub("", text))
    return match[0][:100] if match else ""


def may_become_any_type(text: str) -> bool:
    """Whether a text has a variable that can make it a number, list or mapping. ``NODE_TYPE=gpu`` stays a text."""
    return bool(ANY_VARIABLE.search(text)) and not _PAIR.fullmatch(text)


def with_marked_placeholders(value: Any) -> Any:
    """Wrap the placeholders of an object in ``${...}``, which rules take as unknown.

    A bare word such as ``ROLLING_UPDATE`` may be a mistake, so it counts only if the name has a placeholder, too.
    """
    if placeholder_in(text_at(value, "metadata", "name")):
        return _mark_matches(value, PLACEHOLDER, ())
    is_stored = text_at(value, "metadata", "uid")
    return value if is_stored else _mark_matches(value, DELIMITED, _FREE_TEXTS)


def _mark_matches(value: Any, pattern: re.Pattern[str], skipped: Collection[str]) -> Any:
    if isinstance(value, list):
        return [_mark_matches(item, pattern, skipped) for item in value]
    if isinstance(value, dict):
        return value | {key: _mark_matches(value[key], pattern, skipped) for key in value if key not in skipped}
    return pattern.sub(r"${\g<0>}", value) if isinstance(value, str) else value


def without_resources(value: Any, resources: Collection[str]) -> Any:
    """Return objects without the amounts of some resources: for ``cpu``, also without a quota's ``limits.cpu``."""
    if isinstance(value, list):
        return [without_resources(item, resources) for item in value]
    if not isinstance(value, dict):
        return value
    return {
        key: inner if key == "metadata" else without_resources(inner, resources)
        for key, inner in value.items()
        if key not in resources and key.partition(".")[2] not in resources
    }


def walk_fields(value: Any, roles: Roles, path: Steps, role: str = "") -> Iterator[tuple[Steps, str, Any]]:
    """Yield the path, the role and the value of each scalar that matters."""
    if isinstance(value, list):
        for index, item in enumerate(value):
            yield from walk_fields(item, roles, (*path, index), "fields")
    elif not isinstance(value, dict):
        yield path, role, value
    elif role == "amounts":
        for resource, amount in value.items():
            text = resource if "$" in resource else amount  # the name of the resource can be a variable, too
            yield (*path, resource), "amount", text
    else:
        for key, inner in value.items():
            if key in roles:
                yield from walk_fields(inner, roles, (*path, key), roles[key])


def _make_stand_in(variable: re.Match[str]) -> str:
    """Return a valid name for a variable: ``app-name`` for ``${APP_NAME}``."""
    without_default, _, _ = variable[0].partition(":")
    return _NOT_IN_NAMES.sub("-", without_default.lower()).strip("-") or "x"
