"""What a namespace has no room for, although each object alone would fit into its ResourceQuotas."""

import json
from collections import defaultdict
from collections.abc import Iterable, Iterator
from fractions import Fraction
from typing import Final

from podlaw.answers.answer import Answer
from podlaw.engine.values.quantity import parse
from podlaw.manifests.names import listed
from podlaw.manifests.subjects import Subject
from podlaw.messages.responses.outcome import is_rejected

_AMOUNTS: Final = "quotaAmounts"


def shortages_together(answers: Iterable[Answer]) -> Iterator[str]:
    """Yield a text for each resource of a ResourceQuota that several new objects exceed only together."""
    needed: dict[tuple[str, str, str, str], dict[str, Fraction]] = defaultdict(lambda: defaultdict(Fraction))
    for answer in answers:
        count = _missing(answer.subject)
        if count and answer.verdict is not None and not is_rejected(answer.verdict) and not answer.shortages:
            found = answer.verdict.conclusions.more
            for one in json.loads(found[_AMOUNTS].json) if _AMOUNTS in found else ():
                key = (answer.subject.namespace, one["quota"], one["resource"], one["left"])
                needed[key][str(answer.subject.owner or answer.title)] += count * parse(one["requested"]).exact
    for (namespace, quota, resource, left), amounts in needed.items():
        if sum(amounts.values()) > parse(left).exact:
            names = listed(list(amounts))
            all_ = f"{names} together" if len(amounts) > 1 else f"all claims of {names}"
            yield f"ResourceQuota {namespace}/{quota} has {left} {resource} left: not enough for {all_}."


def _missing(subject: Subject) -> int:
    """Return how many such objects are still to be created."""
    if subject.may_exist:
        return 0
    return 1 if subject.owner is None or subject.owner.replicas is None else subject.owner.missing
