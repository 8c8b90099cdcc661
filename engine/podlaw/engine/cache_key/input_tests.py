"""Generates the functions that tell whether rules treat two names, or two times, alike.

    when: startsWith(pod.name, "db-")

This rule makes one test of the Pod's name, so the function for the input ``pod`` returns one result. ``e`` is the
environment of the request, and ``t0`` the name:

    def asked_pod(e, t0):
        return (t0.startswith("db-") if "pod" in e.inputs else None,)

It returns the same for "web-1" and "web-2", so the rule cannot tell these names apart.

A rule can also *show* a text in an explanation. For a name, that is no test, because the real name is put into the
cached response. Nothing does that for the time, so if a rule shows it, the function returns the time itself.
"""

from collections.abc import Container, Iterable, Mapping
from dataclasses import replace
from typing import NamedTuple

from podlaw.engine.cache_key.string_uses import StringUses, find_leaves
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.functions import FunctionWriter
from podlaw.engine.codegen.writer import format_tuple
from podlaw.engine.syntax.facts import FactSchema, Field, Kind
from podlaw.engine.syntax.types import TEXT


class InputTests(NamedTuple):
    """The code of two dictionaries that list the generated functions by input."""

    texts: str
    """For the inputs that are texts: ``{'time': asked_time}``."""
    names: str
    """For the objects, each with the path of its name: ``{'pod': (('metadata', 'name'), asked_pod)}``."""


def write_input_tests(
    writer: FunctionWriter, uses: StringUses, schema: FactSchema, output_kinds: Container[str]
) -> InputTests:
    """Write a function for each input that is a text or has a name.

    Objects of the ``output_kinds`` get no function: an answer shows them whole, so their names stay in the cache key.
    """
    texts = names = ""
    for name, declared in schema.inputs.items():
        function = f"asked_{name}"
        if declared.type == TEXT:
            write_tests(writer, function, uses.find_tests(("input", name), can_be_shown=False), needs={})
            texts += f"{name!r}: {function}, "
        elif declared.type.kind and declared.type.name not in output_kinds:
            field = _find_replaceable_name(schema.kinds[declared.type.name])
            if field is not None:
                name_field = declared.type.name, field.name  # such as ("Pod", "name")
                tests = uses.find_tests(name_field, can_be_shown=True)
                write_tests(writer, function, tests, needs=uses.find_needed_inputs(name_field))
                names += f"{name!r}: ({field.path!r}, {function}), "
    return InputTests(texts="{" + texts + "}", names="{" + names + "}")


def write_tests(writer: FunctionWriter, name: str, terms: Iterable[Term], needs: Mapping[str, frozenset[str]]) -> None:
    """Write a function that takes a text, and returns the result of each test in ``terms`` for it.

    ``needs`` lists, by the identity of a test, the inputs that all rules with this test read. If a request lacks one of
    them, none of these rules runs, so the result is None for every text.
    """
    results = []
    for test in terms:
        needed_inputs = sorted(needs[test.identity()]) if needs else []
        has_inputs = " and ".join(f"{needed!r} in e.inputs" for needed in needed_inputs) or "True"
        results.append(f"{_format_test_of_argument(writer, test)} if {has_inputs} else None")
    writer.writer.line(0, f"def {name}(e, t0):")
    writer.writer.line(1, f"return {format_tuple(results)}")


def _format_test_of_argument(writer: FunctionWriter, test: Term) -> str:
    """Return the code of a test, with the argument ``t0`` where the rule reads the text, as in ``pod.name``."""
    reads_of_text = find_leaves(test, writer.definitions.is_pure) or [test.identity()]  # or the test is the text itself
    return replace(writer.code, computed=dict.fromkeys(reads_of_text, "t0")).of(test)


def _find_replaceable_name(kind: Kind) -> Field | None:
    """Return the field with the name of an object, unless rules could also reach the name through another field."""
    name = kind.fields.get("name")
    if name is None or name.type != TEXT:
        return None
    for field in kind.fields.values():
        if field is name or not field.path or "names" in field.reading:  # `reading: names` gives keys, not values
            continue
        contains_name = field.steps == name.path[: len(field.steps)]
        if contains_name:
            return None
    return name
