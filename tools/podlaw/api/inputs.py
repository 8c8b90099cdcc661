"""Turns the arguments of the library into Kubernetes objects, and into the state of a node.

Throughout, ``argument`` is the name that errors give to the value, such as ``limit_ranges[0]``.
"""

import warnings
from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from decimal import Decimal
from os import PathLike
from pathlib import Path
from typing import Any

from podlaw.engine import FieldViolation, RequestError
from podlaw.manifests.decoding.decoder import REQUEST, ManifestError, decode_all, encode
from podlaw.manifests.problems.missing_constraints import INCOMPLETE, is_incomplete
from podlaw.manifests.units.subjects import LIMIT_RANGE, POD
from podlaw.messages.requests.snake_case import is_from_to_dict
from podlaw.v1 import policy_pb2 as pb

type Manifest = Mapping[str, Any] | str | bytes | PathLike[str]
"""An object, YAML or JSON text, or the path of a file with such text."""


def node_state(  # noqa: PLR0913 - one for each part of the state
    node: Manifest | None = None,
    pods: Manifest | Iterable[Manifest] | None = (),
    summary: Manifest | None = None,
    kubelet_config: Manifest | None = None,
    *,
    assumed_usage: Mapping[str, str | int] | None = None,
    signal: str = "",
) -> pb.NodeState:
    """Return the state of a node: the Node, its Pods, and the kubelet's ``/stats/summary`` and configuration.

    ``assumed_usage`` says what the evaluated Pod will use, such as ``{"memory": "450Mi"}``. With a ``signal`` such as
    ``memory.available``, the Pod is ranked only for that one.

    :raises RequestError: if an argument cannot be read.
    """
    listed = () if pods is None else objects_in(pods, "pods", POD)
    state = pb.NodeState(pods=[pb.KubernetesObject(manifest=encode(pod)) for pod in listed], signal=signal)
    if assumed_usage is not None:
        if not isinstance(assumed_usage, Mapping):
            raise invalid("assumed_usage", 'must be a mapping, such as {"memory": "450Mi"}')
        state.assumed_usage.update({str(name): str(amount) for name, amount in assumed_usage.items()})
    if node is not None:
        state.node.manifest = encode(object_in(node, "node", "Node"))
    if summary is not None:
        state.summary = encode(object_in(summary, "summary", "Summary")).decode()
    if kubelet_config is not None:
        state.kubelet_config = encode(object_in(kubelet_config, "kubelet_config", "KubeletConfiguration")).decode()
    return state


def objects_in(manifests: Manifest | Iterable[Manifest], argument: str, kind: str) -> Iterator[dict[str, Any]]:
    """Yield all documents and list items; raise :class:`RequestError` for one that is not of the kind."""
    if isinstance(manifests, PathLike):
        manifests = Path(manifests).read_bytes()
    if isinstance(manifests, str | bytes):
        for document in _decode_documents(manifests, argument):
            yield from _unpack_objects(document, argument, kind)
    elif isinstance(manifests, Iterable) and not isinstance(manifests, Mapping):
        for index, manifest in enumerate(manifests):
            yield from objects_in(manifest, f"{argument}[{index}]", kind)
    else:
        yield from _unpack_objects(_copy_as_json(manifests, argument), argument, kind)


def object_in(manifest: Manifest, argument: str, kind: str) -> dict[str, Any]:
    """Return the only object of an argument; raise :class:`RequestError` if it has none or several."""
    objects = list(objects_in(manifest, argument, kind))
    if len(objects) != 1:
        raise invalid(argument, f"must be one {kind}, not {len(objects)}")
    return objects[0]


def invalid(argument: str, description: str) -> RequestError:
    """Return the error for an argument."""
    return RequestError([FieldViolation(argument, description)])


def _decode_documents(text: str | bytes, argument: str) -> list[Any]:
    data = text.encode(errors="surrogatepass") if isinstance(text, str) else text
    try:
        documents = list(decode_all(data, REQUEST))
    except ManifestError as error:
        place = f"line {error.line}, column {error.column}: " if error.line else ""
        raise invalid(argument, place + error.message) from None
    if not documents:
        raise invalid(argument, "is empty")

    for document in documents:
        for key in document.duplicates:
            warnings.warn(f"{argument}: line {key.line}: {key}", stacklevel=4)
    return [document.value for document in documents]


def _unpack_objects(value: object, argument: str, kind: str) -> Iterator[dict[str, Any]]:
    """Yield an object, or the items of a Kubernetes list, after checking for the usual mistakes of callers."""
    if not isinstance(value, dict):
        hint = "; to read a file, pass a pathlib.Path" if isinstance(value, str) else ""
        raise invalid(argument, f"must be a {kind}, as a dict or as YAML or JSON text{hint}")
    if not value and kind == LIMIT_RANGE:
        raise invalid(argument, "is empty")
    if is_incomplete(value):
        raise invalid(argument, INCOMPLETE)
    if is_from_to_dict(value):
        raise invalid(argument, "has Python's field names; use ApiClient().sanitize_for_serialization(), not to_dict()")

    if isinstance(value.get("items"), list):
        for index, item in enumerate(value["items"]):
            yield from _unpack_objects(item, f"{argument}.items[{index}]", kind)
    elif value.get("kind", kind) == kind:
        yield value
    else:
        hint = "; for a Deployment or another workload, call evaluate_manifests" if argument == "pod" else ""
        raise invalid(argument, f"must be a {kind}, but its kind is {value['kind']!r}{hint}")


def _copy_as_json(value: object, path: str) -> object:
    """Return a copy that JSON can express: YAML libraries turn timestamps into dates."""
    match value:
        case float() | Decimal() if not Decimal(value).is_finite():
            raise invalid(path, f"must be a finite number, not {value}")
        case None | str() | int() | float() | Decimal():
            return value
        case date():
            return value.isoformat()
        case Mapping():
            return {key: _copy_as_json(item, f"{path}.{key}") for key, item in value.items()}
        case list() | tuple():
            return [_copy_as_json(item, f"{path}[{index}]") for index, item in enumerate(value)]
    raise invalid(path, f"must be a JSON value, not of type {type(value).__name__}")
