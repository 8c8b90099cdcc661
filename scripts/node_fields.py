"""Prints clients/go-webhook/fields.json: what the rules about a node read of each document. ``make proto`` runs it."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any, Final

from podlaw.engine import Policy
from podlaw.engine.syntax.facts import FactSchema
from podlaw.messages.requests.typed import UNKNOWN

RULES: Final = Path(__file__).parents[1] / "rules"

_ONLY_FOR_ADMISSION: Final = frozenset(
    {"podAffinity", "downwardAPI", "env", "ephemeralContainers", "ephemeralContainerStatuses"}
    | {"image", "imagePullPolicy", "projected", "kubernetes.io/limit-ranger", UNKNOWN}
    | {"defaultMode", "nfs", "volumeMode", "preferredDuringSchedulingIgnoredDuringExecution"}
)
"""The large fields among those that only admission reads. A stored Pod is not admitted again."""

READ_BY_CODE: Final = {
    "pod": [
        ("kind",),
        ("metadata", "creationTimestamp"),
        *(("metadata", "ownerReferences", key) for key in ("apiVersion", "kind", "name", "controller")),
    ],
    "node": [("kind",), ("status", "nodeInfo", "kubeletVersion")],
}

Keys = tuple[str, ...]


def fields(policy: Policy) -> dict[str, Any]:
    """Return a tree of the keys to keep, by document. Lists have no level of their own; None keeps a whole value."""
    main, node = policy.outline.fact_schema, policy.parts["node"].outline.fact_schema
    read = {
        "pod": [*_paths(main, "Pod"), *_paths(node, "Pod"), *_paths(main, "WaitingPod"), *_paths(main, "Neighbour")],
        "node": [*_paths(main, "Node"), *_paths(node, "Node"), *_paths(main, "CandidateNode")],
        "summary": [*_paths(node, "Summary")],
        "configz": [(("kubeletconfig", *keys), is_whole) for keys, is_whole in _paths(node, "KubeletConfig")],
    }
    tree: dict[str, Any] = {}
    for document, paths in read.items():
        for keys, is_whole in (*paths, *((keys, True) for keys in READ_BY_CODE.get(document, ()))):
            _add(tree, (document, *keys), is_whole)
    return tree


def _paths(schema: FactSchema, kind: str) -> Iterator[tuple[Keys, bool]]:
    """Yield the paths of a kind's fields, and whether rules read the whole value or only some fields of it."""
    for field in schema.kinds[kind].fields.values():
        is_input = field.path and not field.path[0].startswith("podlaw")
        if not is_input or field.only_if_read or "names" in field.reading or _ONLY_FOR_ADMISSION & {*field.path}:
            continue
        element = field.type.of if field.type.name == "list" and field.type.of else field.type
        yield field.path, not element.kind
        if element.kind:
            yield from ((field.path + keys, is_whole) for keys, is_whole in _paths(schema, element.name))


def _add(tree: dict[str, Any], keys: Keys, is_whole: bool) -> None:
    first, rest = keys[0], keys[1:]
    if is_whole and not rest:
        tree[first] = None
    elif tree.setdefault(first, {}) is not None and rest:
        _add(tree[first], rest, is_whole)


if __name__ == "__main__":
    print(json.dumps(fields(Policy.load(RULES)), indent=1, sort_keys=True))  # noqa: T201
