"""Inputs with amounts that a 64-bit float cannot hold. They are too large for the profiles, which end at 2Ti."""

from collections.abc import Iterator
from typing import Final

from recorder.corpus.objects import MI, Statement, usage
from recorder.corpus.profiles.limit_range import CLAIM, claim, item_of, under
from recorder.corpus.profiles.pods import pod_of

_NEIGHBOURS: Final = {
    "thousandths": (8 * 10**15, "The thousandths of the amounts need more than 53 bits."),
    "bytes": (2**53, "The amounts need more than 53 bits, but their thousandths still fit into 64."),
}
"""Amounts in bytes, each of which a float cannot tell from one byte more."""


def inputs() -> Iterator[Statement]:
    """Yield the inputs, which are the same for every version."""
    for kind, (amount, note) in _NEIGHBOURS.items():
        low, high = f"memory={amount}", f"memory={amount + 1}"
        for name, given in (
            ("request-above-limit", under(pod_of(f"{high} / {low}"))),
            ("request-below-min", under(pod_of(low), item_of(min=high))),
            ("sum-above-max", under(pod_of(f"/ {low}", "/ memory=1"), item_of("Pod", max=low))),
            ("claim-above-max", under(claim(str(amount + 1)), item_of(CLAIM, max=f"storage={amount}"))),
        ):
            yield f"{kind}/{name}", note, given, ["admission"]

        yield f"{kind}/request-below-limit", note, {"pod": pod_of(f"{low} / cpu=1 {high}")}, ["qosClass"]
        yield f"{kind}/sum", note, {"pod": pod_of(low, "memory=1")}, ["podRequests"]

        pods = [pod_of(high, name="larger"), pod_of(low, name="smaller")]
        summary = {"pods": [usage("larger", memory=64 * MI), usage("smaller", memory=64 * MI)]}
        on_node = {"signal": "memory.available", "nodePods": pods, "summary": summary}
        yield f"{kind}/ranking", note, on_node, ["ranking"]
