"""Finds misspelt fields in the state of a node, such as ``resource`` for ``resources`` in one of its Pods.

It looks only for the optional fields whose absence makes a node seem emptier or healthier. The rules report the other
fields as missing.
"""

from collections.abc import Mapping
from functools import lru_cache, partial
from typing import Any, Final, NamedTuple

from podlaw.engine.runtime.kept import derived
from podlaw.engine.values.wording import closest
from podlaw.manifests.json_path import Steps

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

    def below(self, *steps: str | int) -> "MisspeltField":
        """Return the same field, with ``steps`` before its path."""
        return MisspeltField((*steps, *self.path), self.meant)


def find_misspelt_field(inputs: Mapping[str, Any]) -> MisspeltField | None:
    """Return the first misspelt field in the Node, the documents of its kubelet, or its Pods."""
    for name, fields in _OTHER_INPUTS.items():
        value = inputs.get(name)
        if found := derived(value, __name__, (), partial(_search, value, fields)):
            return found.below(name)
    for index, pod in enumerate(inputs.get("nodePods", ())):
        if found := derived(pod, __name__, (), partial(_search, pod, _POD)):
            return found.below("nodePods", index)
    return None


def _search(value: Any, fields: _Fields) -> MisspeltField | None:
    if isinstance(value, list):
        for index, item in enumerate(value):
            if isinstance(item, dict) and (found := _search(item, fields)):
                return found.below(index)
    elif isinstance(value, dict):
        for name, inner_fields in fields.items():
            if inner_fields and name in value and (found := _search(value[name], inner_fields)):
                return found.below(name)
        return _find_similar_key(value, fields)
    return None


def _find_similar_key(value: Mapping[str, Any], fields: _Fields) -> MisspeltField | None:
    """Return a key that has a value, and resembles a field that the object lacks."""
    absent = tuple([name for name in fields if name not in value])
    if not absent:
        return None
    for key, child in value.items():
        if child and key not in fields and (meant := _closest_field(key[:_MAX_KEY_LENGTH], absent)):
            return MisspeltField((key[:_MAX_KEY_LENGTH],), meant)
    return None


@lru_cache(maxsize=2048)
def _closest_field(key: str, names: tuple[str, ...]) -> str:
    return closest(key, names, _SIMILARITY)
