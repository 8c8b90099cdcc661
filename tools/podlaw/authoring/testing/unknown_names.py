"""Finds the names in tests and examples that stand for nothing, and so would let them pass without testing anything.

Kubernetes has many fields that no rule reads, and a test may give them. So a field counts as unknown only if it is
plainly a typo.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any, Final

from podlaw.authoring.testing.example_inputs import given_inputs
from podlaw.authoring.testing.example_paths import resolve_path
from podlaw.authoring.testing.example_versions import examples_of
from podlaw.engine.errors import Problem
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.effects import names_left
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.internal_words import shown
from podlaw.engine.syntax.reader import nearest
from podlaw.engine.syntax.types import QUANTITIES, Type
from podlaw.engine.syntax.yaml_nodes import plain_value
from podlaw.engine.values.own_names import resolved, unqualified
from podlaw.engine.values.wording import closest, is_one_typo_apart
from podlaw.manifests.objects.kinds import Kinds

_MIN_LETTERS: Final = 4
"""Shorter names, such as ``uid`` and ``gid``, often differ in one letter."""

_SIMILARITY: Final = 0.6

_ListedFields = dict[str, Any] | list[str] | None
"""All fields that Kubernetes has in an object, if ``kinds.yaml`` lists them."""


class SchemaCursor:
    """A position in an input, and what ``facts.yaml`` declares at it and below it.

    At ``pod.spec``, ``below`` has the path ``("containers",)`` among others, with the type of that field. One step
    further, the path has ended, and the type is in ``types``. There can be several, because fields may share a path.
    """

    def __init__(self, fact_schema: FactSchema, *types: Type) -> None:
        self._fact_schema = fact_schema
        self.types = list(types)
        self.below: list[tuple[tuple[str, ...], Type]] = []

    @property
    def is_resource_list(self) -> bool:
        """Whether this is a map of quantities by resource."""
        return QUANTITIES in self.types

    @property
    def is_map(self) -> bool:
        """Whether its keys are data, and not declared fields."""
        return self.is_resource_list or any(type_.entry for type_ in self.types)

    def element(self) -> SchemaCursor | None:
        """Step into a list; None if this is no list."""
        element_types = [type_.of for type_ in self.types if type_.of]
        return SchemaCursor(self._fact_schema, *element_types) if element_types else None

    def children(self) -> dict[str, SchemaCursor]:
        """Step to each key that rules can read in this object."""
        below = list(self.below)
        for type_ in self.types:
            if type_.kind:
                fields = self._fact_schema.kinds[type_.name].fields.values()
                below += [(field.path, field.type) for field in fields if field.path and "names" not in field.reading]

        children: dict[str, SchemaCursor] = {}
        for path, type_ in below:
            key, remaining = path[0], path[1:]
            child = children.setdefault(key, SchemaCursor(self._fact_schema))
            if remaining:
                child.below.append((remaining, type_))
            else:
                child.types.append(type_)
        return children

    def is_read(self, path: Sequence[str]) -> bool:
        """Whether a path from here leads to a declared field, towards one, or into one."""
        if not path or any(not type_.kind and not type_.of for type_ in self.types):
            return True
        child = self.element() or self.children().get(path[0])
        return child is not None and child.is_read(path[1:])


def unknown_names_in_examples(tree: PolicyTree, kinds: Kinds) -> Iterator[Problem]:
    """Yield a problem for each unknown input or conclusion in the examples of a folder's own rules."""
    for _, example in examples_of(tree):
        expected = {word: plain_value(node) for word, node in example.expected}
        # An unknown conclusion with any other value makes the example fail when it runs.
        expected["concludes"] = [name for name, value in expected.get("concludes", {}).items() if value is None]
        inputs, _ = given_inputs(tree.fact_schema, example.given)
        yield from map(example.place.problem, find_unknown_names(tree, kinds, inputs, example.question, expected))


def _unknown_conclusion(tree: PolicyTree, question_name: str, name: str) -> str:
    """Return why the answer to a question ("" for admission) can never have a conclusion; "" if it can."""
    fact_schema = tree.fact_schema
    declared = {**fact_schema.conclusions, **fact_schema.memories}
    conclusion = resolved(name, declared)
    if conclusion not in declared:
        return _describe_undeclared_conclusion(tree, name)
    if _can_answer(tree, question_name, conclusion):
        return ""

    asked = f"the question `{question_name}`" if question_name else "admission"
    hint = _suggest_question(tree, conclusion) or "no question does"
    return f"{asked} does not conclude `{name}`: {hint}"


def _describe_undeclared_conclusion(tree: PolicyTree, name: str) -> str:
    for subpolicy in tree.parts.values():
        if name in subpolicy.fact_schema.conclusions and (hint := _suggest_question(subpolicy, name)):
            return f"admission does not conclude `{name}`: {hint}"

    offered = [unqualified(known) for known in shown(tree.fact_schema.conclusions, "")]
    hint = nearest(name, offered) or f"known are {', '.join(offered) or 'none'}"
    if name in tree.definitions(tree.policy.minors[0]):
        return f"`{name}` is a definition, not a conclusion: {hint}"
    return f"`{name}` is not a conclusion: {hint}"


def _can_answer(tree: PolicyTree, question_name: str, conclusion: str) -> bool:
    question = next((known for known in tree.policy.questions if known.name == question_name), None)
    if question is not None and question.answers:
        return conclusion in question.answers

    stages = {
        source.stage
        for source in tree.sources()
        if any(conclusion in names_left(case.effect) for case in source.rule.cases)
    }
    if not stages:
        return True  # a test may show that the folder has switched off its rules
    if question is not None:
        return not stages.isdisjoint(question.stages)
    return any(stage.name in stages and not stage.for_questions for stage in tree.policy.stages)


def _suggest_question(tree: PolicyTree, conclusion: str) -> str:
    public_first = sorted(tree.policy.questions, key=lambda question: question.is_internal)
    for question in public_first:
        if _can_answer(tree, question.name, conclusion):
            return f"write `question: {question.name}`"
    return "leave out `question`" if _can_answer(tree, "", conclusion) else ""


def unknown_path(fact_schema: FactSchema, path: str) -> str:
    """Return why no rule can read or set a value at a path such as ``container.limits.cpu``; "" if one can."""
    input_name, *steps = resolve_path(fact_schema, path)
    declared = fact_schema.inputs.get(resolved(input_name, fact_schema.inputs))
    if declared is None:
        return _describe_unknown_step(path, input_name, [*fact_schema.inputs, *fact_schema.shorthands])

    cursor = SchemaCursor(fact_schema, declared.type)
    for depth, step in enumerate(steps):
        if cursor.is_resource_list:
            resource = ".".join(steps[depth:])
            meant = _find_respelling(resource, fact_schema.unit_of)
            return _describe_unknown_step(path, resource, [meant]) if meant else ""
        if cursor.is_map:
            return ""

        children = cursor.children()
        child = cursor.element() if step.isdigit() else children.get(step)
        if child is None:
            return _describe_unknown_step(path, step, children)
        cursor = child
    return ""


def _describe_unknown_step(path: str, step: str, known: Collection[str]) -> str:
    message = f"`{path}` is not a known place"
    if hint := nearest(step, known):
        return f"{message}: {hint}"
    if known:
        return f"{message}: in place of `{step}`, known are {', '.join(known)}"
    return f"{message}: no rule reads `{step}` there"


def find_unknown_names(
    tree: PolicyTree, kinds: Kinds, inputs: Mapping[str, Any], question_name: str, expected: Mapping[str, Any]
) -> Iterator[str]:
    """Yield a sentence for each misspelt or misplaced field in the inputs of a test, and each unknown conclusion."""
    fact_schema = tree.fact_schema
    expected_messages = [*expected.get("warns", ()), *expected.get("denies", ())]
    search = _TypoSearch(fact_schema, kinds)
    for name, value in inputs.items():
        type_ = fact_schema.inputs[resolved(name, fact_schema.inputs)].type
        for path, hint in search.within(value, SchemaCursor(fact_schema, type_), (name,), None):
            is_intended = any(f'"{path[-1]}"' in message for message in expected_messages)
            if not is_intended:
                yield f"no rule reads `{'.'.join(path)}`: {hint}"

    for name in expected.get("concludes", ()):
        if message := _unknown_conclusion(tree, question_name, name):
            yield message


class _TypoSearch:
    """Compares given objects with the declared fields."""

    def __init__(self, fact_schema: FactSchema, kinds: Kinds) -> None:
        self._fact_schema = fact_schema
        self._kinds = kinds

    def within(
        self, value: Any, cursor: SchemaCursor, path: tuple[str, ...], all_fields: _ListedFields
    ) -> Iterator[tuple[tuple[str, ...], str]]:
        """Yield the path of each typo, and a hint."""
        if isinstance(value, list):
            element = cursor.element() or SchemaCursor(self._fact_schema)
            for index, item in enumerate(value):
                yield from self.within(item, element, (*path, str(index)), all_fields)
        if not isinstance(value, dict) or cursor.is_map:
            return

        all_fields = all_fields or self._list_all_fields(cursor)
        children = cursor.children()
        for key, child in value.items():
            if key in children:
                fields_of_child = all_fields.get(key) if isinstance(all_fields, dict) else None
                yield from self.within(child, children[key], (*path, key), fields_of_child)
            elif hint := self._suggest(key, value, children, all_fields):
                yield (*path, key), hint

    def _list_all_fields(self, cursor: SchemaCursor) -> Any:
        for type_ in cursor.types:
            if type_.name in self._kinds.built_in:
                return self._kinds.built_in[type_.name].entry.get("fields")
        return None

    def _suggest(
        self, key: str, parent: Mapping[str, Any], children: dict[str, SchemaCursor], all_fields: _ListedFields
    ) -> str:
        """Return how to correct an undeclared key, "" if it may well be a field of Kubernetes."""
        if isinstance(all_fields, dict | list) and key in all_fields:
            return ""

        # A name beside its near twin is no misspelling of it, as `podIPs` beside `podIP`.
        if meant := _find_respelling(key, children.keys() - parent.keys()):
            return f"did you mean `{meant}`?"
        if parents := self._find_missing_parents(key, children):
            return "it belongs under " + " or ".join(f"`{name}`" for name in parents)
        if not isinstance(all_fields, dict | list):
            return ""
        meant = closest(key, all_fields, _SIMILARITY)
        return f"did you mean `{meant}`?" if meant else f"known are {', '.join(all_fields)}"

    def _find_missing_parents(self, key: str, children: dict[str, SchemaCursor]) -> list[str]:
        """Return the fields under which a key belongs, such as `limits` for `cpu`, or `metadata` for `labels`."""
        if key in self._fact_schema.unit_of:
            return [name for name, cursor in children.items() if cursor.is_resource_list]
        sections = [name for name in ("metadata", "spec") if name in children]
        return [name for name in sections if key in children[name].children()]


def _find_respelling(word: str, known: Collection[str]) -> str:
    """Return the known word that differs only in case, in one letter, or in the order of two; "" if there is none."""
    if word in known:
        return ""
    candidates = sorted(other for other in known if len(other) >= _MIN_LETTERS)
    return next((other for other in candidates if is_one_typo_apart(word.lower(), other.lower())), "")
