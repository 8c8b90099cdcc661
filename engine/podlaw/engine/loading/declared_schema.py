"""Reads the names in a ``facts.yaml`` that is not checked yet. A missing or malformed section counts as empty."""

from typing import Any, NamedTuple

from podlaw.engine.syntax.yaml_nodes import Mapping, Node, as_mapping, plain_value

_SECTIONS = "inputs", "notes", "memories", "conclusions"


class DeclaredSchema(NamedTuple):
    """The declarations in a ``facts.yaml``, each a YAML node such as ``{type: text}``."""

    facts: dict[str, dict[str, Node]]
    """By section and name: ``facts["inputs"]["team"]``."""
    fields: dict[str, dict[str, Node]]
    """By kind and name: ``fields["Team"]["size"]``."""
    kinds_with_about: set[str]


def read_declared_schema(file: Node | None) -> DeclaredSchema:
    """Return the declarations in a parsed file."""
    sections = _entries(file)
    kind_nodes = _entries(sections.get("kinds"))
    kinds = {name: _entries(node) for name, node in kind_nodes.items()}
    return DeclaredSchema(
        facts={section: _entries(sections.get(section)) for section in _SECTIONS},
        fields={name: _entries(kind.get("fields")) for name, kind in kinds.items()},
        kinds_with_about={name for name, kind in kinds.items() if "about" in kind},
    )


def declared_meaning(node: Node) -> Any:
    """Return an entry of ``facts.yaml`` without its text for readers, and without who may use it."""
    value = plain_value(node)
    if not isinstance(value, dict):
        return value
    return {key: content for key, content in value.items() if key not in ("about", "internal")}


def kind_of(node: Node) -> str:
    """Return the last word of a declared type: ``Pod`` for ``optional list of Pod``."""
    return as_mapping(node).text_at("type").rpartition(" ")[2]


def _entries(node: Node | None) -> dict[str, Node]:
    return {key.value: value for key, value in node.entries} if isinstance(node, Mapping) else {}
