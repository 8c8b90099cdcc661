"""Generates the functions that tell whether rules treat two names, or two times, alike.

    when: startsWith(pod.name, "db-")

This rule makes one test of the Pod's name, so the function for the input ``pod`` returns one result. ``e`` is the
environment of the request, and ``t0`` the name:

    def asked_pod(e, t0):
        return (t0.startswith("db-") if "pod" in e.inputs else None,)

It returns the same for "web-1" and "web-2", so the rule cannot tell these names apart.
"""

from collections.abc import Container, Iterable, Mapping
from dataclasses import replace

from podlaw.engine.cache_key.string_uses import StringUses, find_leaves
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.functions import FunctionWriter
from podlaw.engine.syntax.facts import FactSchema, Field, Kind
from podlaw.engine.syntax.types import TEXT


def write_input_tests(
    writer: FunctionWriter, uses: StringUses, schema: FactSchema, output_kinds: Container[str]
) -> tuple[str, str]:
    """Write a function for each input that is a text or has a name. Return the code of a dictionary for each group:

        {'time': asked_time}
        {'pod': (('metadata', 'name'), asked_pod)}

    Objects of the ``output_kinds`` get no function: an answer shows them whole, so their names stay in the cache key.
    """
    texts = names = ""
    for name, declared in schema.inputs.items():
        function = f"asked_{name}"
        if declared.type == TEXT:
            # Unlike a name, such a text is not put back into a cached response. If a rule shows it, it is in the key.
            write_tests(writer, function, uses.find_tests(("input", name), can_be_shown=False))
            texts += f"{name!r}: {function}, "
        elif declared.type.kind and declared.type.name not in output_kinds:
            field = _find_replaceable_name(schema.kinds[declared.type.name])
            if field is not None:
                source = declared.type.name, field.name
                tests = uses.find_tests(source, can_be_shown=True)
                write_tests(writer, function, tests, uses.find_needed_inputs(source, can_be_shown=True))
                names += f"{name!r}: ({field.path!r}, {function}), "
    return "{" + texts + "}", "{" + names + "}"


def write_tests(
    writer: FunctionWriter, name: str, terms: Iterable[Term], needs: Mapping[str, frozenset[str]] | None = None
) -> None:
    """Write a function that takes a text, and returns the result of each test in ``terms`` for it.

    ``needs`` lists inputs by the identity of a test. If one of them is absent, no rule makes the test: it gives None.
    """
    results = ""
    for test in terms:
        # Where a rule reads the text from a fact, this function takes its argument.
        reads_of_text = find_leaves(test, writer.depends_on_values) or [test.identity()]
        code = replace(writer.code, computed=dict.fromkeys(reads_of_text, "t0"))
        needed_inputs = sorted(needs[test.identity()]) if needs else []
        condition = " and ".join(f"{needed!r} in e.inputs" for needed in needed_inputs) or "True"
        results += f"{code.of(test)} if {condition} else None, "
    writer.writer.line(0, f"def {name}(e, t0):")
    writer.writer.line(1, f"return ({results})")


def _find_replaceable_name(kind: Kind) -> Field | None:
    """Return the field with the name of an object, unless rules could also reach the name through another field."""
    name = kind.fields.get("name")
    if name is None or name.type != TEXT:
        return None
    for field in kind.fields.values():
        if field is name or not field.path or "names" in field.reading:  # `reading: names` gives keys, not values
            continue
        is_whole_object = field.path == (".",)
        contains_name = field.path == name.path[: len(field.path)]
        if is_whole_object or contains_name:
            return None
    return name
