"""Takes the single objects out of a document, which may be a List, a PodList or an OpenShift Template.

A PodList with two items gives two objects of the kind Pod, at ``pods.json:1 items[0]`` and ``pods.json:1 items[1]``.
"""

from collections.abc import Iterator
from typing import Any, Final, NamedTuple

from podlaw.manifests.files.kubelet_files import kubelet_kind
from podlaw.manifests.json_path import ShapeError, text_at
from podlaw.manifests.objects.kinds import Kinds
from podlaw.manifests.objects.openshift import TEMPLATE, Templates, is_template
from podlaw.manifests.objects.stored_pods import is_stored
from podlaw.manifests.objects.unknown_kinds import describe_stray_objects
from podlaw.manifests.problems.missing_constraints import EVERYWHERE, INCOMPLETE, MissingConstraints, is_incomplete
from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.units.read_results import Place, ReadResult
from podlaw.manifests.units.state import SURROUNDINGS
from podlaw.manifests.units.subjects import LIMITING

PAGE: Final = "manifest/incomplete-list"
"""The name of the notice that a file has only one page of a list."""


class SingleObject(NamedTuple):
    """An object that holds no others, as it is written."""

    value: dict[str, Any]
    place: Place
    kind: str


class ListContent(NamedTuple):
    """The field ``items`` of a list, which may be malformed, and the kind of the items that name none."""

    items: Any
    kind: str


class Unpacker:
    """Unpacks the documents of one file. ``namespace`` is that of the objects that name none."""

    def __init__(self, kinds: Kinds, namespace: str) -> None:
        self._kinds = kinds
        self._namespace = namespace
        self._templates = Templates()

    def unpack(self, value: Any, place: Place, default_kind: str) -> Iterator[SingleObject | ReadResult]:
        """Yield the objects in a value, and a result for each thing that is left out, in the order of the file."""
        if not isinstance(value, dict):
            yield from self._describe_non_object(value, place)
            return

        kind = text_at(value, "kind") or default_kind or kubelet_kind(value)
        if content := list_content(value, kind):
            yield from self._unpack_list(content, place)
            if is_incomplete(value) and not place.source.is_live:
                yield _describe_incomplete_list(content, place)
        elif is_template(value):
            yield from self._unpack_template(value, place)
        else:
            yield SingleObject(value, place, kind)

    def _unpack_list(self, content: ListContent, place: Place) -> Iterator[SingleObject | ReadResult]:
        if content.items is None:
            return
        if not isinstance(content.items, list):
            yield ReadResult(error=place.make_error("items is not a list"))
            return

        for index, item in enumerate(content.items):
            yield from self.unpack(item, place.item(index), content.kind)

    def _unpack_template(self, template: dict[str, Any], place: Place) -> Iterator[SingleObject | ReadResult]:
        is_nested = "objects" in place.path
        if is_stored(template) or is_nested:  # OpenShift stores such a Template, and does not process it
            yield ReadResult(skipped=TEMPLATE)
            return
        try:
            for index, value in enumerate(self._templates.objects(template)):
                yield from self.unpack(value, place.item(index, "objects"), default_kind="")
        except ShapeError as error:
            yield ReadResult(error=place.make_error(str(error)))

    def _describe_non_object(self, value: Any, place: Place) -> Iterator[ReadResult]:
        is_list_of_mappings = isinstance(value, list) and value and all(isinstance(item, dict) for item in value)
        if not is_list_of_mappings:
            yield ReadResult(error=place.make_error("is not an object"))
            return

        is_json_patch = all("op" in item for item in value)
        yield ReadResult(skipped="JSON patch" if is_json_patch else "list")
        if strays := describe_stray_objects(value, place, self._kinds, self._namespace):
            yield strays


def _describe_incomplete_list(content: ListContent, place: Place) -> ReadResult:
    file = place.source.label
    notice = Notice("list", f"it {INCOMPLETE}", file, place.line, name=PAGE)
    if content.kind not in ("", *LIMITING, *SURROUNDINGS):
        return ReadResult(unchecked=[notice])
    reason = "a list is incomplete, and its other pages may contain LimitRanges or quotas"
    missing = MissingConstraints(EVERYWHERE, reason, file, advice="Export the whole list")
    return ReadResult(unchecked=[notice], missing_constraints=[missing])


def list_content(value: Any, kind: str) -> ListContent | None:
    """Return the content of a list, such as a PodList; None for any other value."""
    if not kind.endswith("List") or not isinstance(value, dict) or "items" not in value:
        return None
    items = value["items"]
    item_kind = kind.removesuffix("List")
    if item_kind and isinstance(items, list):
        items = [_with_type(item, text_at(value, "apiVersion"), item_kind) for item in items]
    return ListContent(items, item_kind)


def _with_type(item: Any, api_version: str, kind: str) -> Any:
    """Return an item with the API version and kind of its list, which the API server does not repeat in each item."""
    if not isinstance(item, dict) or item.get("kind") not in (None, "", kind):
        return item
    typed = item | {"kind": kind}
    if api_version and not item.get("apiVersion"):
        typed["apiVersion"] = api_version
    return typed
