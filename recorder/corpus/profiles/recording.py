"""Records the cases of the profiles.

Every version gets the same inputs, so that a mistake is found whichever version a program is tested for. The base
version chooses the random ones. An input differs only where a version rejects it, or stores or measures it differently.
"""

from collections.abc import Callable, Iterable, Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass, replace
from functools import cache, partial
from itertools import chain, count, islice
from typing import Final

from podlaw.conformance.case_files.profiles import PROFILES
from recorder.chain import Kubernetes, ask
from recorder.corpus.profiles import eviction, limit_range, local_storage, qos, quantities, requests, shared_table
from recorder.corpus.profiles.arithmetic import admission, kubelet
from recorder.corpus.profiles.pods import Named
from recorder.corpus.profiles.realistic import combinations
from recorder.corpus.profiles.realistic.inputs import realistic
from recorder.corpus.profiles.realistic.specs import AMOUNTS, DEVICES
from recorder.differential.draw import Draw, Object
from recorder.differential.recorders import RecorderError, Recorders, build
from recorder.record import BASE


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
_ARITHMETIC: Final = {
    "limit-range": admission.limit_range,
    "qos": admission.qos,
    "local-storage": kubelet.local_storage,
    "eviction": kubelet.eviction,
    "requests": admission.requests,
}
_REALISTIC: Final = {
    "limit-range": (combinations.limit_range, 60, [*AMOUNTS]),
    "qos": (combinations.qos, 35, ["ephemeral-storage", *DEVICES]),
    "local-storage": (combinations.local_storage, 35, [*AMOUNTS, *DEVICES]),
    "eviction": (combinations.eviction, 16, [*AMOUNTS, *DEVICES]),
    "requests": (combinations.requests, 25, [*AMOUNTS, *DEVICES]),
}
"""By profile: its further random inputs, their number in each version, and the resources that containers can gain."""

_ATTEMPTS: Final = 200


def cases(minor: str, kubernetes: Kubernetes) -> Iterator[Object]:
    """Yield the plain cases of one version.

    :raises RecorderError: if a written input needs more than its profile specifies.
    """
    for profile, inputs in _INPUTS.items():
        arithmetic = ((f"arithmetic/{name}", given) for name, given in _ARITHMETIC[profile]())
        for name, given in (*_plain(profile, kubernetes), *_complete(inputs, kubernetes, arithmetic)):
            yield _case(profile, name, given, kubernetes, minor)


def realistic_cases(minor: str, kubernetes: Kubernetes) -> Iterator[Object]:
    """Yield the realistic cases of one version: the plain inputs, and further random ones, each filled in its own way.

    The inputs about arithmetic are left out, because filling them would move the amounts that they are about.

    :raises RecorderError: if an input does not stay within its profile.
    """
    for profile in _REALISTIC:
        first_attempts = _find_attempts_of_base(profile)
        for name, plain in _list_unfilled(profile, kubernetes):
            _, given = _fill(profile, (name, plain), kubernetes, minor, first_attempts[name])
            yield _case(profile, f"realistic/{name}", given, kubernetes, minor)


def table_cases(minor: str, kubernetes: Kubernetes) -> Iterator[Object]:
    """Yield the cases of one version from the table that the profiles share.

    :raises RecorderError: if an input needs more than its profile specifies.
    """
    for profile, (name, given) in shared_table.inputs(kubernetes):
        # A cluster would store the quantities of a Pod in another spelling, which is what these cases are about.
        if profile != "requests" and not _INPUTS[profile].is_ordinary(kubernetes, given):
            raise RecorderError(f"{profile}/table/{name} is outside its profile in {minor}")
        yield _case(profile, f"table/{name}", given, kubernetes, minor)


def quantity_cases(minor: str, kubernetes: Kubernetes) -> Iterator[Object]:
    """Yield the cases of the profile ``quantities`` for one version."""
    for name, given in quantities.written():
        yield _case("quantities", name, given, kubernetes, minor)


def _case(profile: str, name: str, given: Object, kubernetes: Kubernetes, minor: str) -> Object:
    ((prefix, facets),) = PROFILES[profile].facets_by_prefix.items()
    expect = kubernetes(given, *facets)
    if "admission" in expect:  # the order is random, and would change the digest of the corpus
        expect["admission"]["errors"].sort(key=str)
    return {"id": f"{prefix}{name}@{minor}", "kubernetes": minor, "input": given, "expect": expect}


def _plain(profile: str, kubernetes: Kubernetes) -> list[Named]:
    inputs, (prefix,) = _INPUTS[profile], PROFILES[profile].facets_by_prefix
    return [*_complete(inputs, kubernetes, inputs.written()), *_draw(inputs, kubernetes, prefix + BASE, "random")]


def _list_unfilled(profile: str, kubernetes: Kubernetes) -> list[Named]:
    combined, number, _ = _REALISTIC[profile]
    further = replace(_INPUTS[profile], drawn=combined, per_version=number)
    return [*_plain(profile, kubernetes), *_draw(further, kubernetes, f"{profile}/{BASE}", "random-combined")]


def _complete(inputs: Inputs, kubernetes: Kubernetes, written: Iterable[Named]) -> list[Named]:
    completed = [(name, inputs.completed(kubernetes, given)) for name, given in written]
    if outside := [name for name, given in completed if not inputs.is_ordinary(kubernetes, given)]:
        raise RecorderError(f"these inputs are outside their profile: {', '.join(outside)}")
    return completed


def _draw(inputs: Inputs, kubernetes: Kubernetes, seed: str, name: str) -> list[Named]:
    """Return the random inputs of the base version, with a substitute for each that this version cannot use."""
    drawn = []
    for number, chosen in enumerate(_find_seeds_of_base(inputs, seed)):
        substitutes = (f"{chosen}/{attempt}" for attempt in count())
        _, given = next(_draw_ordinary(inputs, kubernetes, chain([chosen], substitutes)))
        drawn.append((f"{name}-{number:02}", given))
    return drawn


def _draw_ordinary(inputs: Inputs, kubernetes: Kubernetes, seeds: Iterable[str]) -> Iterator[Named]:
    """Yield the seeds whose inputs stay within the profile, each with its input."""
    for seed in seeds:
        given = inputs.completed(kubernetes, inputs.drawn(Draw(seed)))
        if inputs.is_ordinary(kubernetes, given):
            yield seed, given


def _fill(profile: str, unfilled: Named, kubernetes: Kubernetes, minor: str, first_attempt: int) -> tuple[int, Object]:
    """Return the number of the first attempt that keeps a filled input within its profile, and that input."""
    name, plain = unfilled
    _, _, resources = _REALISTIC[profile]
    for attempt in range(first_attempt, _ATTEMPTS):
        given = realistic(plain, resources, Draw(f"{profile}/{BASE}/{name}/{attempt}"), kubernetes, minor)
        if _INPUTS[profile].is_ordinary(kubernetes, given):
            return attempt, given
    raise RecorderError(f"{profile}/{name} is outside its profile in {minor} once it is filled")


@cache
def _find_seeds_of_base(inputs: Inputs, seed: str) -> list[str]:
    with _ask_base() as base:
        ordinary = _draw_ordinary(inputs, base, (f"{seed}/{number}" for number in count()))
        return [chosen for chosen, _ in islice(ordinary, inputs.per_version)]


@cache
def _find_attempts_of_base(profile: str) -> dict[str, int]:
    with _ask_base() as base:
        unfilled = _list_unfilled(profile, base)
        return {name: _fill(profile, (name, plain), base, BASE, first_attempt=0)[0] for name, plain in unfilled}


@contextmanager
def _ask_base() -> Iterator[Kubernetes]:
    with closing(Recorders(build([BASE]))) as recorders:
        yield partial(ask, recorders, BASE)
