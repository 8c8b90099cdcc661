"""Reduces parsed rules to what they mean, so that they can be compared whatever their layout and descriptions are.

For example, ``when: a>1`` and ``when: a > 1`` have the same content, and so have two rules that differ only in their
names, ``about`` or examples. The content of a node is a tuple of its class and the contents of its fields.
"""

from functools import cache
from typing import Final

from podlaw.engine.syntax.expression_tree import Tree, list_fields
from podlaw.engine.syntax.facts import Field
from podlaw.engine.syntax.outline import Stage
from podlaw.engine.syntax.rule_tree import Case, Definition, Rule
from podlaw.engine.values.own_names import as_written
from podlaw.engine.values.quantity import Quantity

_NEVER_COMPARED: Final = ("about", "place", "internal_to", "is_offered")
_NOT_COMPARED: Final[dict[type, tuple[str, ...]]] = {
    Case: ("number",),
    Definition: ("name", "given_at"),
    Field: ("name", "only_if_read", "is_added", "is_own", "needs_value"),
    Rule: ("name", "source", "examples", "named_in_full", "on_at"),
    Stage: ("named_at",),
    Tree: ("written", "named", "depth"),
}
"""Every other field counts, so a new feature of the language cannot be overlooked."""


def content_of(*nodes: object) -> tuple[object, ...]:
    """Return a value that is equal for parts of rules that mean the same."""
    return tuple(map(_reduce, nodes))


@cache
def list_compared_fields(class_: type) -> tuple[str, ...]:
    """Return the fields of a dataclass that can affect an answer; none for any other class."""
    ignored = _NEVER_COMPARED + _NOT_COMPARED.get(class_, ())
    return list_fields(class_, ignored)


def _reduce(node: object) -> object:
    if isinstance(node, (str, Quantity)):  # a quantity's notation shows in answers
        return as_written(str(node))
    if isinstance(node, tuple):
        return content_of(*node)
    if isinstance(node, dict):
        return content_of(*node.items())
    if isinstance(node, Tree) and node.form == "fact":
        return _reduce_fact(node)

    class_: type = node.__class__  # unlike `type`, this is the same for a packed node from the cache
    names = list_compared_fields(class_)
    return (class_, *[_reduce(getattr(node, name)) for name in names]) if names else node


def _reduce_fact(fact: Tree) -> object:
    """Leave out the empty fields that the loader adds (``gained_fields.py``). They have the place of the whole fact."""
    kind, *names = fact.word.split()
    written = [(name, value) for name, value in zip(names, fact.parts, strict=True) if value.place != fact.place]
    return content_of(kind, *written)
