"""Finds the paths in expressions.

The name after a dot means the first of these that exists:

1. a field or definition that the author has declared for this kind;
2. a field of Kubernetes;
3. a built-in field or definition.
"""

from dataclasses import replace
from typing import Any, NamedTuple

from podlaw.engine.checker.errors import fail
from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.scope import Scope
from podlaw.engine.checker.terms import Term
from podlaw.engine.errors import Place
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.paths.schema import PathSchema
from podlaw.engine.syntax.api_fields import fields_of, type_at
from podlaw.engine.syntax.api_types import suggest_step
from podlaw.engine.syntax.expression_tree import Tree
from podlaw.engine.syntax.fact_schema import BUILT_IN
from podlaw.engine.syntax.internal_words import misuse
from podlaw.engine.syntax.rule_tree import Definition
from podlaw.engine.syntax.types import entry_of
from podlaw.engine.values.own_names import unqualified


class _Path(NamedTuple):
    """The field that takes the place of some steps."""

    field: str
    step_count: int
    api_field: str


class _Mistake(NamedTuple):
    message: str
    hint: str


class Findings:
    """What becomes of the nodes of some expressions, by their place and their text."""

    def __init__(self) -> None:
        self.by_node: dict[tuple[Place, str], _Path | _Mistake] = {}

    def rewrite(self, node: object) -> dict[str, Any]:
        """Return the changes with which ``rewritten`` replaces a path by its field, or by its mistake."""
        if not isinstance(node, Tree) or node.form not in ("field", "compare"):
            return {}
        found = self.by_node.get((node.place, node.written))
        if found is None:
            return {}
        if isinstance(found, _Mistake):
            return {"form": "broken", "word": found.message, "written": found.hint, "place": node.named or node.place}

        owner = node
        for _ in range(found.step_count):
            owner = owner.parts[0]
        return {"word": found.field, "parts": (owner,), "api_field": found.api_field}


class PathFinder(Checker):
    """A checker that declares each path when it meets it. Callers drop its errors, which the real check repeats."""

    def __init__(
        self, policy: PolicyTree, paths: PathSchema, definitions: dict[str, Definition], findings: Findings
    ) -> None:
        super().__init__(replace(policy, fact_schema=paths.schema), definitions)
        self.gives_advice = False
        self._paths = paths
        self._found = findings.by_node

    def _check_member(self, owner: Term, tree: Tree, scope: Scope) -> Term:
        key = tree.place, tree.written
        self._found.pop(key, None)  # rules can share a line, in which a variable has another kind for each
        groups: tuple[str, ...] = ()
        if owner.operation == "group":
            owner, groups = owner.parts[0], owner.data
        elif not self._is_step(owner, tree):
            return super()._check_member(owner, tree, scope)

        start = self._paths.api_types[owner.type.name]
        api_type = type_at(start, groups)
        step = unqualified(tree.word)
        path = *groups, step
        api_field = fields_of(api_type).get(step)
        if api_field is None:
            message = f"Kubernetes has no field `{step}` in `{tree.parts[0]}`"
            self._found[key] = _Mistake(message, suggest_step([start], groups, step))
            raise fail(tree, message)

        if api_field.is_group:  # a further step replaces this node, and so drops the mistake
            self._found[key] = _explain_group(tree, api_field.type.name)
            return Term("group", owner.type, owner.optional, tree, parts=(owner,), data=path)

        field = self._paths.declare_field(owner.type.name, path, api_field, tree.place)
        found = _Path(field.name, len(path), f"{api_type}.{step}")
        self._found[key] = found
        return self._read_field(owner, field.name, replace(tree, word=field.name, api_field=found.api_field))

    def _is_step(self, owner: Term, tree: Tree) -> bool:
        """Whether the name after a dot is meant as a field of Kubernetes."""
        api_type = self._paths.api_types.get(owner.type.name)
        if not api_type or tree.api_field or not self.policy.can_use_paths(tree.place.file):
            return False

        kind = self.fact_schema.kinds[owner.type.name]
        step = unqualified(tree.word)
        declared_at = self._locate_member(owner, tree)
        if step not in fields_of(api_type):  # for a declared kind, the ordinary checker has the better hint
            return kind.is_generated and declared_at is None and step not in BUILT_IN
        if declared_at and self._paths.takes_precedence(declared_at, tree.place):
            return False
        if step in BUILT_IN:  # in an author's kind, `path` has always meant the place of the fact
            return kind.is_generated

        # A spelling such as `container.name` is older than paths, and keeps its digest.
        built_in = self._paths.find_built_in(kind.name, (step,))
        if built_in is None or built_in.name != step or owner.tree.api_field:
            return True
        is_hidden = misuse(f"{kind.name}.{step}", built_in.internal_to, tree.place) is not None
        return is_hidden and tree.place.file not in self.replacing_files

    def _locate_member(self, owner: Term, tree: Tree) -> Place | None:
        """Return the place of the field or definition that a name would mean without paths."""
        name = self._resolve_member(tree.word, owner.type)
        if field := self.fact_schema.kinds[owner.type.name].fields.get(name):
            return field.place
        if self._is_definition_for(name, owner.type):
            return self.sources[name].place
        return None

    def _check_compare(self, tree: Tree, scope: Scope) -> Term:
        """Reject `livenessProbe = readinessProbe`, which would always be false: a fact equals only itself."""
        term = super()._check_compare(tree, scope)
        left, right = term.parts
        if not left.type.kind or not self.fact_schema.kinds[left.type.name].is_generated:
            return term
        are_loop_variables = all(part.operation == "variable" and not part.definition for part in (left, right))
        if not are_loop_variables:  # `a != b` tells two elements of one list apart
            message = f"`{left.tree}` cannot be compared as a whole"
            negation = "not " if tree.word == "=" else ""
            hint = f"write `{negation}differs({left.tree}, {right.tree}, [])`, or compare its fields"
            self._found[tree.place, tree.written] = _Mistake(message, hint)
        return term


def _explain_group(tree: Tree, api_type: str) -> _Mistake:
    fields = fields_of(api_type)
    maps = [name for name, field in fields.items() if entry_of(field.type)]  # rules most often want one of these
    example = (maps or list(fields))[0]
    message = f"`{tree}` is always there, and only its fields can be read"
    return _Mistake(message, f"add a field, as in `{tree}.{example}`")
