"""Decodes the records of a file, and unpacks the lists among them."""

import json
import re
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from typing import Any, Final

from podlaw.audit.files import MAX_RECORD, Part, records
from podlaw.conformance.case_files.log_lines import Line
from podlaw.engine.syntax.yaml_reader import Limits
from podlaw.manifests.decoding import decoder
from podlaw.manifests.decoding.scalars import number
from podlaw.manifests.documents import list_content
from podlaw.manifests.json_path import text_at
from podlaw.manifests.units.subjects import RANDOM

_DECODER_LIMITS: Final = Limits(size=MAX_RECORD, nodes=4_000_000)
_JSON: Final = json.JSONDecoder(parse_float=number, parse_constant=decoder.constant)
"""Decodes what a program wrote. It does not look for keys that are there twice: that would take half as long again."""
_GENERATED_TOKEN: Final = re.compile(rb"kube-api-access-[bcdfghjklmnpqrstvwxz2456789]{5}(?![\w.-])")
"""A name that Kubernetes made up, from these characters; the Pod that replaces a stored one gets another."""
_ANY_TOKEN: Final = f"kube-api-access-{RANDOM}".encode()
_CONTINUE: Final = re.compile(r'"continue": ?"([^"]+)')
TOO_DEEP: Final = "is nested too deeply"


def decoded(record: Line, part: Part, duplicates: list[decoder.DuplicateKey] | None = None) -> Iterator[Any]:
    """Yield the documents in a record.

    The random names of token volumes are replaced by a fixed one, so that replicas are equal.
    Repeated keys are added to ``duplicates``, except for JSON that an API server or a decision log wrote.

    :raises ManifestError: if it cannot be decoded.
    """
    data = _GENERATED_TOKEN.sub(_ANY_TOKEN, record.text)
    if part.is_json:
        try:
            yield from _decode_json(data, part, duplicates)
        except decoder.ManifestError as error:
            documents = _retry_as_yaml(data, error)
        else:
            return
    else:
        documents = decoder.decode_all(data, _DECODER_LIMITS)
    for document in documents:
        if duplicates is not None:
            duplicates += document.duplicates
        yield document.value


def _retry_as_yaml(data: bytes, error: decoder.ManifestError) -> Iterable[decoder.Document]:
    """Return the documents of a record that only looks like one object in JSON; else raise its error."""
    try:
        return list(decoder.decode_all(data, _DECODER_LIMITS))
    except decoder.ManifestError:
        raise error from None


def _decode_json(data: bytes, part: Part, duplicates: list[decoder.DuplicateKey] | None) -> Iterator[Any]:
    """Yield the one object of a record in JSON.

    If the record ends one page of a longer list, an empty List with the ``continue`` token follows, so that the input
    is reported as incomplete.
    """
    try:
        text = data.decode("utf-8-sig", "replace").strip()
        value, end = _JSON.raw_decode(text)
    except ValueError as error:
        raise decoder.ManifestError(f"is not JSON: {error}") from None
    except RecursionError:
        raise decoder.ManifestError(TOO_DEEP) from None

    ends_properly = text[end : end + 1] in ("", ",", "\n", "\r")
    if not ends_properly or (not part.is_list and "{" in text[end:]):
        raise decoder.ManifestError("holds more than one object in a line")
    may_have_surrogates = "\\ud" in text or "\\uD" in text
    yield decoder.without_surrogates(value) if may_have_surrogates else value

    if duplicates is not None and not _is_written_by_program(text):
        with suppress(decoder.ManifestError):  # the careful decoder has lower limits
            for document in decoder.decode_all(text[:end].encode(), _DECODER_LIMITS):
                duplicates += document.duplicates

    if part.is_list and (token := _CONTINUE.search(text, end)):  # the end of the list follows its last item
        yield {"kind": "List", "items": [], "metadata": {"continue": token[1]}}


def _is_written_by_program(text: str) -> bool:
    """Whether JSON comes from an API server or a decision log."""
    return '"uid"' in text or '"expect"' in text


def objects_in(part: Part, is_wanted: Callable[[bytes], bool] = bool) -> Iterator[tuple[Any, str, int]]:
    """Yield each object in the wanted records, with its kind and its record's line. ``counting`` reports errors."""
    for record in records(part, is_wanted):
        with suppress(decoder.ManifestError):
            for document in decoded(record, part):
                yield from ((value, kind, record.number) for value, kind in items(document))


def items(value: Any, kind: str = "") -> Iterator[tuple[Any, str]]:
    """Yield an object, or the items of a list, each with its kind; ``kind`` is that of objects that do not name it."""
    kind = text_at(value, "kind") or kind
    content = list_content(value, kind)
    if content and isinstance(content.items, list):
        for item in content.items:
            yield from items(item, content.kind)
    else:
        yield value, kind
