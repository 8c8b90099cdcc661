"""The part of a request that its answer depends on. ``cache_key`` works it out, and few runs need to load that."""

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple


class Relevant(NamedTuple):
    """What the answer to a request depends on."""

    inputs: Mapping[str, Any]
    """The inputs without the parts that do not matter, such as a label that no rule reads. The rest keeps its order."""
    key: Any
    """JSON values and tuples that are equal only for inputs with the same answer."""
    name: str = ""
    """The name of the object, if ``inputs`` has a stand-in for it, so that ``web-1`` and ``web-2`` share a key."""
    stand_in: str = ""
    """A text as long as the name. The answers for both differ only where explanations show them."""
    can_rename: Callable[..., bool] = lambda *_: False
    """Takes all the paths at which another text occurs, such as the name of a volume and of its mounts. Returns whether
    that text can get a stand-in too; by default, none can.
    """


def apply_changes(whole: Any, reduced: Any, changed: Any) -> Any:
    """Return a ``whole`` JSON value with the changes by which rules turned its ``reduced`` form into ``changed``."""
    if reduced is whole:
        return changed  # nothing was left out
    if type(reduced) is list:
        return list(map(apply_changes, whole, reduced, changed, strict=False))
    if type(reduced) is not dict:
        return whole  # the reduced form has a stand-in here
    # Rules have removed a member if they saw it, and it is gone.
    result = {name: value for name, value in whole.items() if name in changed or name not in reduced}
    for name, value in changed.items():
        if name not in reduced:
            result[name] = value
        elif name in whole:
            result[name] = apply_changes(whole[name], reduced[name], value)
    return result
