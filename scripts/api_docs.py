"""Prints docs/api.md, generated from the comments in policy.proto with `buf build`.

It leaves out the messages and fields whose comment starts with "Internal.".
"""

import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

from google.protobuf.descriptor_pb2 import (
    DescriptorProto,
    EnumDescriptorProto,
    FieldDescriptorProto,
    FileDescriptorProto,
    FileDescriptorSet,
)

ROOT = Path(__file__).parents[1]
FILE = "podlaw/v1/policy.proto"
CORE = "../proto/podlaw/core/v1/core.proto"
HEAD = f"""# API reference

Generated from [policy.proto](../proto/{FILE}), which also has the field numbers, by `make proto`. Do not edit.
The typed objects of `podlaw.core.v1` have the fields of Kubernetes, and [core.proto]({CORE}) describes them.
"""
_MEANINGS = re.compile(r"(?s)these meanings:\n.*")  # the manual has them on a page of their own
_INTERNAL = " Internal."
_MESSAGE, _FIELD, _ENUM, _VALUE, _SERVICE, _METHOD = 4, 2, 5, 2, 6, 2  # numbers of fields in descriptor.proto


def main() -> None:
    """Write the page to standard output."""
    buf = Path(sys.executable).with_name("buf")
    built = subprocess.run([buf, "build", ROOT / "proto", "-o", "-"], check=True, capture_output=True)  # noqa: S603
    files = {file.name: file for file in FileDescriptorSet.FromString(built.stdout).file}
    sys.stdout.write("\n".join([HEAD, *_file(files[FILE])]).rstrip() + "\n")


def _file(file: FileDescriptorProto) -> Iterator[str]:
    comments = {tuple(place.path): place for place in file.source_code_info.location}
    syntax = comments.get((12,))
    yield f"## `{file.package}`\n"
    if syntax is not None:
        yield _prose(syntax.leading_comments)
    texts = {path: place.leading_comments for path, place in comments.items()}
    for number, service in enumerate(file.service):
        yield f"### {service.name}\n\n{_prose(texts[_SERVICE, number])}"
        yield "| method | request | response | |\n|---|---|---|---|"
        for position, method in enumerate(service.method):
            about = _cell(texts[_SERVICE, number, _METHOD, position])
            yield f"| `{method.name}` | {_link(method.input_type)} | {_link(method.output_type)} | {about} |"
        yield ""
    meanings, errors = comments[_MESSAGE, 0].leading_detached_comments  # between the service and the first message
    yield _MEANINGS.sub("[their meanings](outcomes.md#what-the-answers-cover).\n", _prose(meanings))
    yield f"### Errors\n\n{_prose(errors)}"
    for number, message in enumerate(file.message_type):
        if not texts[_MESSAGE, number].startswith(_INTERNAL):
            yield from _message(message, texts, (_MESSAGE, number))
    for number, enum in enumerate(file.enum_type):
        yield from _enum(enum, texts, (_ENUM, number))


def _message(message: DescriptorProto, texts: dict[tuple[int, ...], str], path: tuple[int, ...]) -> Iterator[str]:
    yield f"### {message.name}\n\n{_prose(texts[path])}"
    if message.field:
        yield "| field | type | |\n|---|---|---|"
    for number, field in enumerate(message.field):
        if not (about := texts[(*path, _FIELD, number)]).startswith(_INTERNAL):
            yield f"| `{field.name}` | {_type(field, message)} | {_cell(about)} |"
    yield ""


def _enum(enum: EnumDescriptorProto, texts: dict[tuple[int, ...], str], path: tuple[int, ...]) -> Iterator[str]:
    yield f"### {enum.name}\n\n{_prose(texts[path])}"
    yield "| value | |\n|---|---|"
    for number, value in enumerate(enum.value):
        yield f"| `{value.name}` | {_cell(texts[(*path, _VALUE, number)])} |"
    yield ""


def _type(field: FieldDescriptorProto, message: DescriptorProto) -> str:
    entry = next((nested for nested in message.nested_type if field.type_name.endswith(f".{nested.name}")), None)
    if entry is not None:
        return f"map of {_single(entry.field[0])} to {_single(entry.field[1])}"
    if field.label == FieldDescriptorProto.LABEL_REPEATED:
        return f"repeated {_single(field)}"
    if field.HasField("oneof_index") and not field.proto3_optional:
        return f"{_single(field)}, one of `{message.oneof_decl[field.oneof_index].name}`"
    return f"optional {_single(field)}" if field.proto3_optional else _single(field)


def _single(field: FieldDescriptorProto) -> str:
    if field.type_name:
        return _link(field.type_name)
    return FieldDescriptorProto.Type.Name(field.type).removeprefix("TYPE_").lower()


def _link(type_name: str) -> str:
    if not type_name.startswith(".podlaw."):
        return f"`{type_name.removeprefix('.')}`"
    name = type_name.rpartition(".")[2]
    target = CORE if type_name.startswith(".podlaw.core.") else f"#{name.lower()}"
    return f"[{name}]({target})"


def _prose(comment: str) -> str:
    return "\n".join(line.removeprefix(" ") for line in comment.rstrip().splitlines()) + "\n"


def _cell(comment: str) -> str:
    return " ".join(comment.split()).replace("|", "\\|")


main()
