"""Finds misspelt fields in the state of a node, such as ``resource`` for ``resources`` in one of its Pods.

It looks only for the optional fields whose absence makes a node seem emptier or healthier. The rules report the other
fields as missing.
"""

from collections.abc import Iterator, Mapping
from functools import lru_cache, partial
from typing import Any, Final, NamedTuple

from podlaw.engine.runtime.kept import derived
from podlaw.engine.values.wording import closest
from podlaw.manifests.json_path import Steps

SPELLING_RESULT: Final = "spelling"
"""The name under which a cached object keeps the result of the search."""

_Fields = Mapping[str, "_Fields"]
"""The names of an object's fields, each with the fields below it."""

_AMOUNTS: Final[_Fields] = {"cpu": {}, "memory": {}, "ephemeral-storage": {}}
_RESOURCES: Final[_Fields] = {"resources": {"requests": _AMOUNTS, "limits": _AMOUNTS}}
_POD: Final[_Fields] = {
    "spec": {"containers": _RESOURCES, "initContainers": _RESOURCES, "overhead": _AMOUNTS, **_RESOURCES}
}
_OTHER_INPUTS: Final[_Fields] = {
    "node": {"spec": {"taints": {}, "unschedulable": {}}, "status": {"allocatable": {}, "conditions": {}}},
    "summary": {"node": {"memory": {}, "fs": {}, "runtime": {"imageFs": {}}, "rlimit": {}, "systemContainers": {}}},
    "kubeletConfig": {
        "evictionHard": {},
        "evictionSoft": {},
        "evictionMinimumReclaim": {},
        "mergeDefaultEvictionSettings": {},
    },
}

_SIMILARITY: Final = 0.8
"""Kubernetes' own fields are further apart: ``resourceClaims`` and ``resources`` reach 0.78."""
_MAX_KEY_LENGTH: Final = 40


class MisspeltField(NamedTuple):
    """The path of a misspelt field, and the name that was probably meant."""

    path: Steps
    meant: str

    def below(self, *steps: str | int) -> MisspeltField:
        """Return the same field, with ``steps`` before its path."""
        return MisspeltField((*steps, *self.path), self.meant)


def find_misspelt_field(inputs: Mapping[str, Any]) -> MisspeltField | None:
    """Return the first misspelt field in the Node, the documents of its kubelet, or its Pods."""
    for name, fields in _OTHER_INPUTS.items():
        value = inputs.get(name)
        if found := derived(value, SPELLING_RESULT, (), partial(_search, value, fields)):
            return found.below(name)
    for index, pod in enumerate(inputs.get("nodePods", ())):
        if found := derived(pod, SPELLING_RESULT, (), partial(_search, pod, _POD)):
            return found.below("nodePods", index)
    return None


def _search(value: Any, fields: _Fields) -> MisspeltField | None:
    """Return a key that has a value, and resembles a field that its object lacks."""
    if isinstance(value, dict):
        for key, child in value.items():
            if key in fields:
                if fields[key] and (found := _search(child, fields[key])):
                    return found.below(key)
            elif child and len(key) <= _MAX_KEY_LENGTH:
                meant = _closest_field(key)
                if meant in fields and meant not in value:
                    return MisspeltField((key,), meant)
    elif isinstance(value, list):
        for index, item in enumerate(value):
            if isinstance(item, dict) and (found := _search(item, fields)):
                return found.below(index)
    return None


@lru_cache(maxsize=2048)
def _closest_field(key: str) -> str:
    return closest(key, _list_names({**_POD, **_OTHER_INPUTS}), _SIMILARITY)


def _list_names(fields: _Fields) -> Iterator[str]:
    for name, inner_fields in fields.items():
        yield name
        yield from _list_names(inner_fields)
