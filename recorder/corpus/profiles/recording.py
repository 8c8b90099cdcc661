"""Records the cases of the profiles: the written inputs in every version, and other random ones in each."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from itertools import count, islice
from typing import Final

from podlaw.conformance.profiles import PROFILES
from recorder.chain import Kubernetes
from recorder.corpus.profiles import eviction, limit_range, local_storage, qos, requests
from recorder.corpus.profiles.pods import Named
from recorder.corpus.profiles.realistic import combinations
from recorder.corpus.profiles.realistic.inputs import realistic
from recorder.corpus.profiles.realistic.specs import AMOUNTS, DEVICES
from recorder.differential.draw import Draw, Object
from recorder.differential.recorders import RecorderError


@dataclass(frozen=True, slots=True)
class Inputs:
    """The inputs of one profile. ``per_version`` counts the random ones.

    ``completed`` adds to an input what Kubernetes has done to it before the case begins.
    """

    written: Callable[[], Iterator[Named]]
    drawn: Callable[[Draw], Object]
    is_ordinary: Callable[[Kubernetes, Object], bool]
    per_version: int
    completed: Callable[[Kubernetes, Object], Object] = lambda _, given: given


_INPUTS: Final = {
    "limit-range": Inputs(limit_range.written, limit_range.drawn, limit_range.is_ordinary, 25),
    "qos": Inputs(qos.written, qos.drawn, qos.is_ordinary, 10),
    "local-storage": Inputs(local_storage.written, local_storage.drawn, lambda *_: True, 5),
    "eviction": Inputs(eviction.written, eviction.drawn, eviction.is_ordinary, 5),
    "requests": Inputs(requests.written, requests.drawn, requests.is_ordinary, 10, requests.with_defaults),
}
_REALISTIC: Final = {
    "limit-range": (combinations.limit_range, 60, [*AMOUNTS]),
    "qos": (combinations.qos, 35, ["ephemeral-storage", *DEVICES]),
    "local-storage": (combinations.local_storage, 35, [*AMOUNTS, *DEVICES]),
    "eviction": (combinations.eviction, 16, [*AMOUNTS, *DEVICES]),
    "requests": (combinations.requests, 25, [*AMOUNTS, *DEVICES]),
}
"""By profile: its further random inputs, their number in each version, and the resources that containers can gain."""

_FIRST_VERSION: Final = {
    "disks/git-repo": "1.38",
    "disks/request-beside-pod-level-resources": "1.38",
    "ratios/one-byte-above": "1.38",
}
"""Inputs that came later. Earlier versions keep their cases, so that programs which conform for them still do."""

_ATTEMPTS: Final = 200


def cases(minor: str, kubernetes: Kubernetes) -> Iterator[Object]:
    """Yield the plain cases of one version.

    :raises RecorderError: if a written input needs more than its profile specifies.
    """
    for profile, inputs in _INPUTS.items():
        for name, given in _plain(profile, inputs, kubernetes, minor):
            yield _case(profile, name, given, kubernetes, minor)


def realistic_cases(minor: str, kubernetes: Kubernetes) -> Iterator[Object]:
    """Yield the realistic cases of one version: each plain input, and further random ones, filled in its own way.

    :raises RecorderError: if an input does not stay within its profile.
    """
    for profile, (combined, per_version, resources) in _REALISTIC.items():
        inputs, seed = _INPUTS[profile], f"{profile}/{minor}"
        further = _drawn(replace(inputs, drawn=combined, per_version=per_version), kubernetes, seed, "random-combined")
        for name, plain in (*_plain(profile, inputs, kubernetes, minor), *further):
            draws = (Draw(f"{seed}/{name}/{attempt}") for attempt in range(_ATTEMPTS))
            filled = (realistic(plain, resources, draw, kubernetes, minor) for draw in draws)
            given = next((one for one in filled if inputs.is_ordinary(kubernetes, one)), None)
            if given is None:
                raise RecorderError(f"{seed}/{name} is outside its profile once it is filled")
            yield _case(profile, f"realistic/{name}", given, kubernetes, minor)


def _case(profile: str, name: str, given: Object, kubernetes: Kubernetes, minor: str) -> Object:
    ((prefix, facets),) = PROFILES[profile].facets_by_prefix.items()
    expect = kubernetes(given, *facets)
    if "admission" in expect:  # the order is random, and would change the digest of the corpus
        expect["admission"]["errors"].sort(key=str)
    return {"id": f"{prefix}{name}@{minor}", "kubernetes": minor, "input": given, "expect": expect}


def _plain(profile: str, inputs: Inputs, kubernetes: Kubernetes, minor: str) -> list[Named]:
    (prefix,) = PROFILES[profile].facets_by_prefix
    return [*_written(inputs, kubernetes, minor), *_drawn(inputs, kubernetes, prefix + minor, "random")]


def _written(inputs: Inputs, kubernetes: Kubernetes, minor: str) -> list[Named]:
    of_version = ((name, given) for name, given in inputs.written() if minor >= _FIRST_VERSION.get(name, minor))
    written = [(name, inputs.completed(kubernetes, given)) for name, given in of_version]
    if outside := [name for name, given in written if not inputs.is_ordinary(kubernetes, given)]:
        raise RecorderError(f"these inputs are outside their profile: {', '.join(outside)}")
    return written


def _drawn(inputs: Inputs, kubernetes: Kubernetes, seed: str, name: str) -> list[Named]:
    drawn = (inputs.completed(kubernetes, inputs.drawn(Draw(f"{seed}/{number}"))) for number in count())
    ordinary = (given for given in drawn if inputs.is_ordinary(kubernetes, given))
    return [(f"{name}-{number:02}", given) for number, given in enumerate(islice(ordinary, inputs.per_version))]
