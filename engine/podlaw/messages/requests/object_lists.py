"""Replaces a Kubernetes list, such as a PodList, by its items in the repeated fields of a request."""

from typing import Any, Final

import msgspec

from podlaw.engine.errors import FieldViolation, RequestError
from podlaw.manifests.decoding.decoder import ManifestError, decode, encode
from podlaw.manifests.problems.reasons import INVALID
from podlaw.messages.requests.json_members import DuplicateKeyError, read_members
from podlaw.v1 import policy_pb2 as pb

LIST_KINDS: Final = {"limit_ranges": "LimitRangeList", "resource_quotas": "ResourceQuotaList", "pods": "PodList"}
_MEMBERS: Final = msgspec.json.Decoder(dict[str, msgspec.Raw])


class _ListMetadata(msgspec.Struct):
    next_page: str = msgspec.field(name="continue", default="")


class _List(msgspec.Struct):
    items: list[msgspec.Raw] | None
    kind: str = "List"
    metadata: _ListMetadata | None = None


def list_items(value: bytes | msgspec.Raw, kind: str) -> list[msgspec.Raw]:
    """Return the items of a list in JSON, undecoded.

    :raises ValueError: for a page, another kind, or a duplicate key.
    """
    try:
        listing = msgspec.json.decode(value, type=_List)
        members = read_members(value)
        if listing.metadata is not None:
            read_members(members["metadata"])
    except DuplicateKeyError as error:
        raise ValueError(f"has the duplicate key {error}: send it only once") from None
    except msgspec.ValidationError as error:
        raise ValueError(f"must be an array or a {kind}: {error}") from None
    if listing.kind not in ("List", kind):
        raise ValueError(f"must be an array or a {kind}, not {listing.kind[:60]!r}")
    if listing.metadata and listing.metadata.next_page:
        raise ValueError("is only one page of a list: send all items")
    return listing.items or []


def expand_lists(request: pb.EvaluateRequest) -> bool:
    """Replace each list in a request by its items, and return whether there was one.

    :raises RequestError: for a list that is incomplete or of another kind.
    """
    has_ranges = _expand(request.limit_ranges, "limitRanges", LIST_KINDS["limit_ranges"])
    has_quotas = _expand(request.resource_quotas, "resourceQuotas", LIST_KINDS["resource_quotas"])
    return expand_pods(request.node) or has_ranges or has_quotas


def expand_pods(state: pb.NodeState) -> bool:
    """Replace each list among the Pods of a node by its items, and return whether there was one."""
    return _expand(state.pods, "node.pods", LIST_KINDS["pods"])


def _expand(objects: Any, path: str, kind: str) -> bool:
    """Replace the lists in the repeated field ``objects`` by their items, and return whether there was one."""
    lists = [_as_list(sent) for sent in objects]
    if not any(lists):
        return False
    expanded: list[pb.KubernetesObject] = []
    for index, (sent, listing) in enumerate(zip(objects, lists, strict=True)):
        expanded += _unpack_list(listing, f"{path}[{index}]", kind) if listing else [sent]
    del objects[:]
    objects.extend(expanded)
    return True


def _unpack_list(listing: bytes, path: str, kind: str) -> list[pb.KubernetesObject]:
    try:
        items = [pb.KubernetesObject(manifest=bytes(item)) for item in list_items(listing, kind)]
    except ValueError as error:
        raise RequestError([FieldViolation(path, str(error), INVALID)]) from None
    if any(map(_as_list, items)):
        raise RequestError([FieldViolation(path, "contains another list: send its items", INVALID)])
    return items


def _as_list(sent: pb.KubernetesObject) -> bytes:
    """Return the JSON of an object that is a list; nothing for any other."""
    data = sent.manifest or sent.text.encode()
    if b"items" not in data:
        return b""
    try:
        return data if "items" in _MEMBERS.decode(data) else b""
    except msgspec.DecodeError, RecursionError, UnicodeDecodeError:
        # It is not plain JSON, but it may be YAML.
        try:
            value = decode(data)
        except ManifestError:
            return b""  # reading the object reports it
        return encode(value) if "items" in value else b""
