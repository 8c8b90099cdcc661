"""Merges the ``facts.yaml`` of a folder into that of the policy that it extends."""

from podlaw.engine.loading.declarations import declared_meaning
from podlaw.engine.loading.parsed_files import ParsedFile
from podlaw.engine.syntax.reader import Reader
from podlaw.engine.syntax.yaml_nodes import Mapping, Sequence, Text, as_mapping


def merge_facts(base: ParsedFile, added: ParsedFile | None) -> ParsedFile:
    """Return a file with the declarations and the problems of both."""
    if added is None:
        return base
    reader = Reader()
    facts = _merge_declarations(reader, as_mapping(base.node), as_mapping(added.node))
    return ParsedFile(node=facts, digest=added.digest, problems=(*base.problems, *added.problems, *reader.problems))


def _merge_declarations(reader: Reader, base: Mapping, added: Mapping, section: str = "") -> Mapping:
    """Merge two mappings of ``facts.yaml``. Except in units and examples, a repeated declaration must mean the same."""
    entries = {key.value: (key, value) for key, value in base.entries}
    for key, value in added.entries:
        name = key.value
        if name not in entries:
            entries[name] = key, value
            continue

        old_key, old = entries[name]
        if section == "units":
            entries[name] = key, _merge_units(as_mapping(old), as_mapping(value))
        elif isinstance(old, Mapping) and isinstance(value, Mapping) and not isinstance(old.get("type"), Text):
            # Without a type, it is a group of declarations, such as `kinds` or the fields of a kind.
            entries[name] = key, _merge_declarations(reader, old, value, section or name)
        elif section == "examples":
            entries[name] = key, value
        elif name != "about" and declared_meaning(old) != declared_meaning(value):
            message = f"`{name}` is declared already, at {old_key.place.file}:{old_key.place.line}"
            reader.problem(key.place, message, "rename it", written=name)
    return Mapping(tuple(entries.values()), added.place)


def _merge_units(base: Mapping, added: Mapping) -> Mapping:
    """Return a unit of measure for the rules of both: with all their resources, and the bounds that they share."""
    resources = Sequence((*base.items_at("of"), *added.items_at("of")), added.place)
    entries = {key.value: (key, value) for key, value in (*added.entries, *base.entries)}
    entries["of"] = Text("of", added.place), resources
    for bound in ("least", "most"):
        if base.text_at(bound) != added.text_at(bound):
            del entries[bound]
    return Mapping(tuple(entries.values()), added.place)
