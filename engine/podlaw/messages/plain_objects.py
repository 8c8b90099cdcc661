"""Lets a JSON request contain Kubernetes objects and lists as they are, where the API has a ``KubernetesObject``.

An object becomes the form ``text`` without being decoded, so its numbers keep their literals.
"""

from typing import Any, Final

import msgspec

from podlaw.manifests.deep_json import join_deep, split_deep
from podlaw.messages.object_lists import LIST_KINDS, list_items
from podlaw.messages.status import UnreadableError
from podlaw.v1 import policy_pb2 as pb

_OBJECT_KEYS: Final = frozenset({"apiVersion", "kind", "metadata", "spec"})
_DOCUMENTS: Final = frozenset({"summary", "kubelet_config", "summary_after_reclaim"})
_MEMBERS: Final = msgspec.json.Decoder(dict[str, msgspec.Raw])
_ITEMS: Final = msgspec.json.Decoder(list[msgspec.Raw])


def with_text_objects(data: bytes, descriptor: Any) -> bytes:
    """Return a request as protobuf's JSON; other errors in it are left for protobuf to report.

    :raises UnreadableError: for a list that is incomplete or of another kind.
    """
    try:
        return msgspec.json.encode(_message(msgspec.Raw(data.strip()), descriptor, "", []))
    except msgspec.DecodeError:
        return data
    except RecursionError:
        shallow, deep = split_deep(data.strip())
    try:
        return msgspec.json.encode(_message(msgspec.Raw(shallow), descriptor, "", deep))
    except (msgspec.DecodeError, RecursionError):
        return data


def _begins(value: msgspec.Raw, bracket: bytes) -> bool:
    return memoryview(value)[:1] == bracket


def _message(value: msgspec.Raw, descriptor: Any, path: str, deep: list[bytes]) -> Any:
    """Return a message with its objects as texts; ``deep`` are the values that were taken out of the request."""
    if not _begins(value, b"{"):
        return value
    members = _MEMBERS.decode(value)
    if descriptor is pb.KubernetesObject.DESCRIPTOR:
        has_form = any(_field(descriptor, name) for name in members)
        if has_form or _OBJECT_KEYS.isdisjoint(members):
            return value
        return {"text": (join_deep(bytes(value), deep) if deep else bytes(value)).decode()}
    return {name: _member(member, _field(descriptor, name), path + name, deep) for name, member in members.items()}


def _field(descriptor: Any, name: str) -> Any:
    return descriptor.fields_by_camelcase_name.get(name) or descriptor.fields_by_name.get(name)


def _member(value: msgspec.Raw, field: Any, path: str, deep: list[bytes]) -> Any:
    if field is None:
        return value
    if field.name == "metrics" and (_begins(value, b"[") or _begins(value, b"{")):
        texts = _ITEMS.decode(value) if _begins(value, b"[") else [value]
        return [bytes(text).decode() if _begins(text, b"{") else text for text in texts]
    if field.message_type is None:
        return bytes(value).decode() if field.name in _DOCUMENTS and _begins(value, b"{") else value
    if _begins(value, b"["):
        items = _ITEMS.decode(value)
    elif field.name in LIST_KINDS and _begins(value, b"{"):
        items = _list_items(value, LIST_KINDS[field.name], path)
    else:
        return _message(value, field.message_type, f"{path}.", deep)
    return [_message(item, field.message_type, f"{path}[{index}].", deep) for index, item in enumerate(items)]


def _list_items(value: msgspec.Raw, kind: str, path: str) -> list[msgspec.Raw]:
    try:
        return list_items(value, kind)
    except ValueError as error:
        raise UnreadableError(f"{path} {error}") from None
