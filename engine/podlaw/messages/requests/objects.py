"""Converts the objects of a request to JSON values, and back to the form in which they were sent.

The *form* of a ``KubernetesObject`` is ``manifest`` (YAML or JSON as bytes), ``text`` (the same as a string), or a
typed protobuf message such as ``pod``.
"""

from contextlib import suppress
from functools import lru_cache
from typing import Any, Final

from podlaw.engine.errors import FieldViolation
from podlaw.manifests.decoding.decoder import ManifestError
from podlaw.manifests.decoding.deep_json import decode_deep
from podlaw.manifests.decoding.plain_json import decode, encode
from podlaw.manifests.problems.reasons import INVALID, REQUIRED, TOO_DEEP
from podlaw.messages.requests import typed
from podlaw.messages.requests.snake_case import ADVICE, is_from_to_dict
from podlaw.v1 import policy_pb2 as pb

_KINDS: Final = {
    "pod": "Pod",
    "persistent_volume_claim": "PersistentVolumeClaim",
    "limit_range": "LimitRange",
    "node": "Node",
}
"""The kinds of the typed forms, by field name."""


_USE_MANIFESTS: Final = "for a Deployment, another workload or a list, call EvaluateManifests"

_MAX_CACHED_BYTES: Final = 4096

_VERSIONS: Final = {
    "PriorityClass": "scheduling.k8s.io/v1",
    "RuntimeClass": "node.k8s.io/v1",
    "StorageClass": "storage.k8s.io/v1",
}


def read_limit(sent: pb.KubernetesObject, path: str, kind: str, errors: list[FieldViolation]) -> Any:
    """Return an object that limits a namespace; like :func:`read`, but equal manifests are decoded once."""
    data = sent.manifest or sent.text.encode()
    if 0 < len(data) <= _MAX_CACHED_BYTES:
        limit = _read_cached_limit(data, kind)
        if limit:
            return limit
    return read(sent, path, kind, errors)


@lru_cache(1024)  # a request can hold those of a whole cluster
def _read_cached_limit(data: bytes, kind: str) -> Any:
    """Return a decoded object; None if it has errors, which the caller must report with their paths."""
    errors: list[FieldViolation] = []
    value = _read_manifest(data, "", kind, errors)
    return None if errors else value


def read(sent: pb.KubernetesObject, path: str, kind: str, errors: list[FieldViolation]) -> Any:
    """Return the object as a JSON value, and add errors with the paths of their fields.

    ``kind`` is the required kind, "" for any. The value must not be changed.
    """
    form = sent.WhichOneof("form")
    match form:
        case None:
            errors.append(FieldViolation(path, "is required: send its YAML or JSON as `text`", REQUIRED))
            return {}
        case "manifest" | "text":
            data = sent.manifest if form == "manifest" else sent.text.encode()
            return _read_manifest(data, path, kind, errors)
        case _ if _KINDS[form] != kind:
            errors.append(FieldViolation(path, f"is a {_KINDS[form]} instead of a {kind}", INVALID))
            return {}
        case _:
            return typed.to_json(getattr(sent, form))


def _read_manifest(manifest: bytes, path: str, kind: str, errors: list[FieldViolation]) -> Any:
    """Decode YAML or JSON, and check its ``kind`` and ``apiVersion`` if it has them."""
    try:
        value = _decode_any_depth(manifest)
    except ManifestError as error:
        errors.append(FieldViolation(path, str(error), error.reason))
        return {}
    if not kind:
        return value

    if "items" in value and "kind" not in value:
        errors.append(FieldViolation(path, f"is a list where a {kind} is wanted", INVALID))
    for key, expected in (("kind", kind), ("apiVersion", _VERSIONS.get(kind, "v1"))):
        actual = value.get(key, expected)
        if actual == expected:
            continue
        text = f"is {str(actual)[:60]!r} where {expected!r} is wanted"
        if actual is None and is_from_to_dict(value):
            text += f"; {ADVICE}"
        elif path == "pod" and key == "kind" and actual not in _KINDS.values():
            errors.append(FieldViolation("pod.kind", f"{text}; {_USE_MANIFESTS}", INVALID))
            break  # an error about the workload's apiVersion would add nothing
        errors.append(FieldViolation(f"{path}.{key}", text, INVALID))
    return value


def _decode_any_depth(manifest: bytes) -> Any:
    """Decode a manifest. A Kubernetes object in JSON can be nested to any depth, as a cluster can have stored it."""
    try:
        return decode(manifest)
    except ManifestError as error:
        if error.reason == TOO_DEEP and manifest.lstrip().startswith(b"{"):
            with suppress(ManifestError):
                value = decode_deep(manifest)
                if "spec" in value:
                    return value
        raise


def is_typed(sent: pb.KubernetesObject) -> bool:
    """Whether an object was sent as a typed message, not as a manifest."""
    return sent.WhichOneof("form") in _KINDS


def encode_like(sent: pb.KubernetesObject, value: Any) -> pb.KubernetesObject:
    """Return an object with its new value, in the form in which it was sent."""
    form = sent.WhichOneof("form")
    if form == "text":
        return pb.KubernetesObject(text=encode(value).decode())
    if form in (None, "manifest"):
        return pb.KubernetesObject(manifest=encode(value))
    result = pb.KubernetesObject()
    typed.write(getattr(result, form), value)
    getattr(result, form).SetInParent()
    return result


def patch_of(sent: pb.KubernetesObject, operations: list[dict[str, Any]]) -> str:
    """Return a JSON Patch of an object; for a typed one, it applies to the Kubernetes JSON of its known fields."""
    return encode(typed.without_unknown(operations) if is_typed(sent) else operations).decode()
