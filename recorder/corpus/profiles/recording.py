"""Records the cases of the profiles: the written inputs in every version, and other random ones in each."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from itertools import count, islice
from typing import Final

from podlaw.conformance.profiles import PROFILES
from recorder.chain import Kubernetes
from recorder.corpus.profiles import eviction, limit_range, local_storage, qos
from recorder.corpus.profiles.pods import Named
from recorder.differential.draw import Draw, Object
from recorder.differential.recorders import RecorderError


@dataclass(frozen=True, slots=True)
class Inputs:
    """The inputs of one profile. ``per_version`` counts the random ones."""

    written: Callable[[], Iterator[Named]]
    drawn: Callable[[Draw], Object]
    is_ordinary: Callable[[Kubernetes, Object], bool]
    per_version: int


_INPUTS: Final = {
    "limit-range": Inputs(limit_range.written, limit_range.drawn, limit_range.is_ordinary, 25),
    "qos": Inputs(qos.written, qos.drawn, qos.is_ordinary, 10),
    "local-storage": Inputs(local_storage.written, local_storage.drawn, lambda *_: True, 5),
    "eviction": Inputs(eviction.written, eviction.drawn, eviction.is_ordinary, 5),
}


def cases(minor: str, kubernetes: Kubernetes) -> Iterator[Object]:
    """Yield the cases of one version.

    :raises RecorderError: if a written input needs more than its profile specifies.
    """
    for profile, inputs in _INPUTS.items():
        ((prefix, facets),) = PROFILES[profile].facets_by_prefix.items()
        for name, given in (*_written(inputs, kubernetes), *_drawn(inputs, kubernetes, prefix + minor)):
            expect = kubernetes(given, *facets)
            if "admission" in expect:  # the order is random, and would change the digest of the corpus
                expect["admission"]["errors"].sort(key=str)
            yield {"id": f"{prefix}{name}@{minor}", "kubernetes": minor, "input": given, "expect": expect}


def _written(inputs: Inputs, kubernetes: Kubernetes) -> list[Named]:
    written = list(inputs.written())
    if outside := [name for name, given in written if not inputs.is_ordinary(kubernetes, given)]:
        raise RecorderError(f"these inputs are outside their profile: {', '.join(outside)}")
    return written


def _drawn(inputs: Inputs, kubernetes: Kubernetes, seed: str) -> list[Named]:
    drawn = (inputs.drawn(Draw(f"{seed}/{number}")) for number in count())
    ordinary = (given for given in drawn if inputs.is_ordinary(kubernetes, given))
    return [(f"random-{number:02}", given) for number, given in enumerate(islice(ordinary, inputs.per_version))]
