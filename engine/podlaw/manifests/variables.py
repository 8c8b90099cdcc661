"""Treats variables such as ``${MEMORY}`` as unknown: Flux or envsubst replace them before a manifest is applied."""

import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from typing import Any, Final, NamedTuple

from podlaw.manifests.json_path import Steps, changed, path_text, text_at
from podlaw.manifests.subjects import LIMITING, POD, Subject

HAS_VARIABLES: Final = "manifest/variable"
VARIABLE: Final = re.compile(r"\$?\{\{[^{}]*\}\}|\$\{[^{}]+\}|\$\([\w.-]+\)|\$[A-Za-z_]\w*")
PLACEHOLDER: Final = re.compile(
    r"\b(?:[A-Z][A-Z0-9]*+(?:_[A-Z0-9]++)++|__\w{1,100}__|CHANGEME|REPLACEME|PLACEHOLDER)\b|%\w++%|@\w++@"
    r"|<(?!nil>|none>|no value>)[\w -]++>"
)
"""What `sed` or a person replaces, in a field where it is never valid. ``<nil>`` is the fault of a template."""
ANY_VARIABLE: Final = re.compile(f"{VARIABLE.pattern}|{PLACEHOLDER.pattern}")
"""A variable or placeholder."""
_NOT_IN_NAMES: Final = re.compile("[^a-z0-9]+")

Roles = Mapping[str, str]
"""What a variable means under each key: ``variables`` in the table of kinds. Other keys do not matter."""


class KnownPart(NamedTuple):
    """An object without its variables, and whether enough is left for a rejection to be certain."""

    subject: Subject
    can_be_evaluated: bool


def known_part(subject: Subject, roles: Roles) -> KnownPart:
    """Replace the variables in names, and remove each resource that has an unknown amount."""
    fields = list(_fields(subject.value, roles, ()))
    unknown: set[str] = set()
    is_hidden = False
    for path, role, text in fields:
        if not isinstance(text, str) or not (variable := ANY_VARIABLE.search(text)):
            continue
        reason = f"{path_text(path)} depends on the variable {variable[0][:100]}"
        if role in ("names", "classes"):
            subject = replace(subject, value=changed(subject.value, path, ANY_VARIABLE.sub(_stand_in, text)))
            if placeholder_in(text):  # it may be a slip, so the object gets no tick
                subject = replace(
                    subject, unchecked=subject.unchecked or f"{variable[0][:100]} is not a name: replace it"
                )
            subject = replace(subject, unknown_usage=reason) if role == "classes" else subject
            continue
        subject = replace(subject, unchecked=subject.unchecked or reason)
        if role == "amount" and "volumes" not in path:  # the claim of a volume is invalid without its size
            unknown.add(str(path[-1]))
        else:
            is_hidden = True
    if is_hidden:
        value = changed(subject.value, ("spec",), {}) if subject.kind in LIMITING else subject.value
        return KnownPart(replace(subject, value=value), False)
    if not unknown:
        return KnownPart(subject, True)
    known = {str(path[-1]) for path, role, _ in fields if role == "amount"} - unknown
    value = without_resources(subject.value, unknown)
    is_enough = subject.kind == POD and any(roles.get(name) == "independent" for name in known)
    return KnownPart(replace(subject, value=value, unknown_resources=frozenset(unknown)), is_enough)


def placeholder_in(text: str) -> str:
    """Return the first placeholder outside of variables; "" if there is none."""
    match = PLACEHOLDER.search(VARIABLE.sub("", text))
    return match[0][:100] if match else ""


def with_marked_placeholders(value: Any) -> Any:
    """Return an object whose name is a placeholder with ``${...}`` around each, which the rules take as unknown."""
    return _marked(value) if placeholder_in(text_at(value, "metadata", "name")) else value


def _marked(value: Any) -> Any:
    if isinstance(value, list):
        return list(map(_marked, value))
    if isinstance(value, dict):
        return {key: _marked(inner) for key, inner in value.items()}
    return PLACEHOLDER.sub(r"${\g<0>}", value) if isinstance(value, str) else value


def without_resources(value: Any, resources: Collection[str]) -> Any:
    """Return objects without the amounts of some resources, also under keys with a prefix, as quotas have them."""
    if isinstance(value, list):
        return [without_resources(item, resources) for item in value]
    if not isinstance(value, dict):
        return value
    return {
        key: inner if key == "metadata" else without_resources(inner, resources)
        for key, inner in value.items()
        if key not in resources and key.partition(".")[2] not in resources
    }


def _fields(value: Any, roles: Roles, path: Steps, role: str = "") -> Iterator[tuple[Steps, str, Any]]:
    """Yield the path, the role and the value of each scalar that matters."""
    if isinstance(value, list):
        for index, item in enumerate(value):
            yield from _fields(item, roles, (*path, index), "fields")
    elif not isinstance(value, dict):
        yield path, role, value
    elif role == "amounts":
        yield from (((*path, key), "amount", key if "$" in key else amount) for key, amount in value.items())
    else:
        for key, inner in value.items():
            if key in roles:
                yield from _fields(inner, roles, (*path, key), roles[key])


def _stand_in(variable: re.Match[str]) -> str:
    """Return a valid name for a variable: ``app-name`` for ``${APP_NAME}``."""
    return _NOT_IN_NAMES.sub("-", variable[0].partition(":")[0].lower()).strip("-") or "x"
