"""Gives a field that is read by its path the value that it has in a cluster.

The API server sets defaults, such as a grace period of 30 seconds. It also omits most fields that are empty, 0 or
false. Such an *omittable* field can be compared without a test, but counts as absent for `otherwise` and `is absent`.

The terms that this module adds have the ``api_field`` of the path in their trees.
"""

from dataclasses import replace
from functools import partial

from podlaw.engine.checker.base import CheckerBase
from podlaw.engine.checker.terms import Term
from podlaw.engine.syntax.api_fields import find_api_field
from podlaw.engine.syntax.expression_tree import Tree
from podlaw.engine.syntax.facts import Field
from podlaw.engine.syntax.types import BOOL, INT64


def with_default(term: Term, field: Field) -> Term:
    """Return the term of a path with Kubernetes' default, if there is one."""
    default = find_api_field(term.tree.api_field).default
    if default is None:
        return term

    (owner,) = term.parts
    make = partial(Term, type=term.type, optional=False, tree=term.tree)
    written = replace(term, optional=field.optional, parts=(replace(owner, optional=False),))
    if not field.optional:
        written = _absent_if_empty(written, term.tree)
    value = make("otherwise", parts=(written, make("constant", data=default)))
    if not owner.optional:
        return value
    return _absent_unless(make("test", type=BOOL, parts=(owner,), data="present"), value)


def find_path(term: Term, checker: CheckerBase) -> Term | None:
    """Return the path that a term is, or that it names through `let` or a definition."""
    if term.definition is not None:
        return find_path(term.definition, checker)
    is_view = term.operation == "apply" and checker.fact_schema.find_view(term.data)
    if term.operation == "apply" and not is_view and (definition := checker.definitions.get(term.data)):
        is_replacement = checker.sources[term.data].replaces  # built-in rules test these, and expect no change
        return None if is_replacement else find_path(definition.body, checker)
    return term if term.tree.api_field else None


def absent_if_omitted(term: Term, checker: CheckerBase) -> Term:
    """Return a term that is absent where Kubernetes omits its value. Only an omittable field changes."""
    result = _drop_empty_value(term, checker)
    if result is term:
        return term
    # The planner checks the tree of an operand again, and must then get this term, and not the plain field.
    tree = replace(term.tree, form="omittable", parts=(term.tree,), api_field=result.tree.api_field)
    return replace(result, tree=tree)


def _drop_empty_value(term: Term, checker: CheckerBase) -> Term:
    if term.operation == "otherwise":  # `a otherwise b otherwise c` tests `b` too
        first, written_fallback = term.parts
        fallback = absent_if_omitted(written_fallback, checker)
        return term if fallback is written_fallback else replace(term, optional=True, parts=(first, fallback))

    path = find_path(term, checker)
    if path is not None and path.operation == "apply":  # the field is `seen as` a definition
        _owner, path = path.parts
    if path is None or path.operation != "field":
        return term
    if checker.fact_schema.get_field(*path.data).optional or find_api_field(path.tree.api_field).is_required:
        return term
    return _absent_if_empty(term, path.tree)


def _absent_if_empty(term: Term, path: Tree) -> Term:
    make = partial(Term, type=BOOL, optional=False, tree=path)
    value = replace(term, optional=False)
    if term.type == BOOL:
        is_set = value
    elif term.type == INT64:
        is_set = make("compare", parts=(value, make("constant", type=INT64, data=0)), data="!=")
    else:
        is_set = make("not", parts=(make("test", parts=(value,), data="empty"),))

    if term.optional:
        is_set = make("and", parts=(make("test", parts=(term,), data="present"), is_set))
    return replace(_absent_unless(is_set, value), tree=path)


def _absent_unless(condition: Term, value: Term) -> Term:
    absent = Term("constant", value.type, optional=True, tree=value.tree)
    return Term("if", value.type, optional=True, tree=value.tree, parts=(condition, value, absent))
