"""The facet ``decision``: whether an object is admitted, and why not, without the work for anything else."""

from typing import Any, Final

from podlaw.engine import FieldViolation, Policy
from podlaw.manifests.reasons import INVALID
from podlaw.messages.facets import DECISION

_COMPATIBLE_FACETS: Final = frozenset((DECISION, "jsonPatch", "object"))
_INCOMPATIBLE_FIELDS: Final = frozenset(("node", "question", "objects", "trace", "advice", "orders"))


def asks_decision_alone(fields: dict[str, Any], policy: Policy, errors: list[FieldViolation]) -> bool:
    """Return whether the fields of a request name the facet, and add an error for all that it would leave out.

    A house rule may conclude something under the same name; the facet then is that conclusion.
    """
    facets = fields["facets"][:] if "facets" in fields else ()
    if DECISION not in facets or DECISION in policy.conclusions:
        return False
    if not (_COMPATIBLE_FACETS.issuperset(facets) and _INCOMPATIBLE_FIELDS.isdisjoint(fields)):
        others = [f"facets[{number}]" for number, facet in enumerate(facets) if facet not in _COMPATIBLE_FACETS]
        text = f"cannot be combined with the facet {DECISION!r}, which only takes jsonPatch and object beside it"
        errors += (
            FieldViolation(field, text, INVALID) for field in (*others, *sorted(_INCOMPATIBLE_FIELDS & fields.keys()))
        )
    return True
