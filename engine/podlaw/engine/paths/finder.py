"""Finds the paths in expressions.

The name after a dot means the first of these that exists:

1. a field or definition that the author has declared for this kind;
2. a field of Kubernetes;
3. a built-in field or definition.
"""

from dataclasses import replace
from typing import NamedTuple

from podlaw.engine.checker.errors import fail
from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.scope import Scope
from podlaw.engine.checker.terms import Term
from podlaw.engine.errors import Place, Problem
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.paths.schema import PathSchema
from podlaw.engine.syntax.api_fields import fields_of, type_at
from podlaw.engine.syntax.api_types import suggest_step
from podlaw.engine.syntax.expression_tree import Tree, placeholder_for
from podlaw.engine.syntax.fact_schema import BUILT_IN
from podlaw.engine.syntax.facts import Kind
from podlaw.engine.syntax.internal_words import misuse
from podlaw.engine.syntax.rule_tree import Definition
from podlaw.engine.syntax.types import entry_of
from podlaw.engine.values.own_names import unqualified


class _Path(NamedTuple):
    """The field that takes the place of some steps."""

    field: str
    step_count: int
    api_field: str

    def replace_steps(self, last_step: Tree) -> Tree:
        """Turn `pod.spec.hostNetwork` into `pod.api__spec_hostNetwork`."""
        start = last_step
        for _ in range(self.step_count):
            start = start.parts[0]
        return replace(last_step, word=self.field, parts=(start,), api_field=self.api_field)


Findings = dict[tuple[Place, str], _Path | Problem]
"""What the nodes of some expressions have turned out to be, by their place and their text."""


def rewrite_node(findings: Findings, node: object) -> object:
    """Return a node of a rule set; a path becomes its field, and a mistake a placeholder that reports it."""
    if not isinstance(node, Tree) or node.form not in ("field", "compare"):
        return node

    match findings.get((node.place, node.written)):
        case _Path() as path:
            return path.replace_steps(node)
        case Problem() as mistake:  # a longer path can still lead through it, so it keeps its parts
            return replace(placeholder_for(mistake), parts=node.parts)
    return node


class PathFinder(Checker):
    """A checker that declares each path when it meets it. Callers drop its errors, which the real check repeats."""

    def __init__(
        self, policy: PolicyTree, paths: PathSchema, definitions: dict[str, Definition], findings: Findings
    ) -> None:
        super().__init__(replace(policy, fact_schema=paths.schema), definitions)
        self.gives_advice = False
        self._paths = paths
        self._found = findings

    def _check_member(self, owner: Term, tree: Tree, scope: Scope) -> Term:
        """Check the name after a dot. A *group* is an object that is always there, such as `pod.spec`."""
        # Rules can share a line, in which a variable has another kind for each.
        self._found.pop((tree.place, tree.written), None)

        if owner.operation == "group":
            (fact,) = owner.parts
            return self._check_step(fact, tree, groups=owner.data)
        if self._is_step(owner, tree):
            return self._check_step(owner, tree, groups=())
        return super()._check_member(owner, tree, scope)

    def _check_step(self, fact: Term, tree: Tree, groups: tuple[str, ...]) -> Term:
        """Check the step that follows some groups within a fact, and declare its field if it ends a path."""
        start = self._paths.api_types[fact.type.name]
        api_type = type_at(start, groups)
        step = unqualified(tree.word)
        path = *groups, step

        api_field = fields_of(api_type).get(step)
        if api_field is None:
            message = f"Kubernetes has no field `{step}` in `{tree.parts[0]}`"
            self._note_mistake(tree, message, suggest_step([start], groups, step))
            raise fail(tree, message)

        if api_field.is_group:  # a further step replaces this node, and so drops the mistake
            message = f"`{tree}` is always there, and only its fields can be read"
            self._note_mistake(tree, message, f"add a field, as in `{tree}.{_choose_example(api_field.type.name)}`")
            return Term("group", fact.type, fact.optional, tree, parts=(fact,), data=path)

        field = self._paths.declare_field(fact.type.name, path, api_field, tree.place)
        found = _Path(field.name, len(path), f"{api_type}.{step}")
        self._found[tree.place, tree.written] = found
        return self._read_field(fact, field.name, replace(tree, word=field.name, api_field=found.api_field))

    def _note_mistake(self, tree: Tree, message: str, hint: str) -> None:
        name_or_operator = tree.named or tree.place
        self._found[tree.place, tree.written] = name_or_operator.problem(message, hint)

    def _is_step(self, owner: Term, tree: Tree) -> bool:
        """Whether the name after a dot is meant as a field of Kubernetes, by the order at the top of this file."""
        api_type = self._paths.api_types.get(owner.type.name)
        is_rewritten = bool(tree.api_field)
        if not api_type or is_rewritten or not self.policy.can_use_paths(tree.place.file):
            return False

        kind = self.fact_schema.kinds[owner.type.name]
        step = unqualified(tree.word)
        declared_at = self._locate_member(owner, tree)
        if step not in fields_of(api_type):
            is_misspelt = declared_at is None and step not in BUILT_IN
            return is_misspelt and kind.is_generated  # for a declared kind, the ordinary checker has the better hint

        is_by_author = declared_at is not None and self._paths.takes_precedence(declared_at, tree.place)
        return not is_by_author and not self._keeps_older_meaning(kind, owner, tree)

    def _keeps_older_meaning(self, kind: Kind, owner: Term, tree: Tree) -> bool:
        """Whether a field of Kubernetes has a spelling that is older than paths, such as `container.name`."""
        step = unqualified(tree.word)
        if step in BUILT_IN:  # in an author's kind, `path` has always meant the place of the fact
            return not kind.is_generated

        # Such a spelling stays as it is, so that the rule keeps its digest.
        built_in = self._paths.find_built_in(kind.name, (step,))
        continues_path = bool(owner.tree.api_field)
        if built_in is None or built_in.name != step or continues_path:
            return False
        is_visible = misuse(f"{kind.name}.{step}", built_in.internal_to, tree.place) is None
        return is_visible or tree.place.file in self.replacing_files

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
            self._note_mistake(tree, message, hint)
        return term


def _choose_example(api_type: str) -> str:
    """Return a field of an API type for a hint. Rules most often want a map, such as the labels."""
    fields = fields_of(api_type)
    maps = [name for name, field in fields.items() if entry_of(field.type)]
    return (maps or list(fields))[0]
