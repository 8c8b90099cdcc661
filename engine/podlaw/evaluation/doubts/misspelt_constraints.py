"""Finds the LimitRanges and ResourceQuotas of a request that the rules cannot apply as intended."""

from collections.abc import Mapping
from itertools import islice
from typing import Any, Final

from podlaw.manifests.decoding.plain_json import encode
from podlaw.manifests.json_path import text_at
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.manifests.problems.missing_constraints import misspelt_constraint
from podlaw.manifests.problems.misspellings import misspellings
from podlaw.manifests.units.subjects import LIMIT_RANGE, QUOTA
from podlaw.messages.requests.snake_case import ADVICE, is_from_to_dict

_INPUTS: Final = (("limitRanges", LIMIT_RANGE), ("resourceQuotas", QUOTA))
_MAX_CACHED: Final = 256
_MAX_CACHED_BYTES: Final = 4096
_known_correct: dict[int, Any] = {}
"""Small objects that have no misspelling, by ``id``: ``read_limit`` decodes equal manifests to the same object.

Holding each object keeps Python from reusing its ``id``.
"""


def misspelt_constraints(inputs: Mapping[str, Any]) -> str:
    """Return why the object of a request is not checked; "" if its constraints are spelt correctly."""
    for name, kind in _INPUTS:
        for value in inputs.get(name, ()):
            if id(value) not in _known_correct and (reason := _find_misspelling(kind, value)):
                return reason
    return ""


def _find_misspelling(kind: str, value: Any) -> str:
    if not value:
        return f"a {kind} of the request is empty"

    entry = shipped_kinds().built_in.get(kind)
    title = f"{kind} {text_at(value, 'metadata', 'name')}".strip()
    constraints = {key: inner for key, inner in value.items() if key not in ("metadata", "status")}
    if entry and (missing := misspelt_constraint(title, "", islice(misspellings(entry, constraints), 1))):
        return f"{missing.reason}; {ADVICE}" if is_from_to_dict(value) else missing.reason

    if len(_known_correct) >= _MAX_CACHED:
        _known_correct.clear()
    if len(encode(value)) <= _MAX_CACHED_BYTES:
        _known_correct[id(value)] = value
    return ""
