"""Finds the names in a folder's ``facts.yaml`` that mean something else in its *base*, the rules that it extends.

Such a name *shadows* the base's, and gets renamed; see ``shadowing.py``.

A name is *original* if the shipped rules have had it since before any folder could extend them, as with ``Pod``
(``original_names.py``). An author repeats such a name on purpose. Any other name can be repeated by accident.

    section      the base has        the folder declares                 result
    inputs       team, a Team        team, a text                        shadows, because the types differ
    inputs       zone, a text        zone, a text                        is the same input
    kinds        Team                Team with `about`, and uses it      shadows: the author describes a new kind
    kinds        Team                Team without `about`                adds fields to the base's kind
    kinds        Pod (original)      Pod, with or without `about`        adds fields to the base's kind
    fields       Pod.team, a text    Pod.team, a quantity                shadows, because the types differ
    notes        costs               costs, of the same type             shadows, or both would write to one note
    notes        usages (original)   usages, of the same type            is the same note
    conclusions  cost                cost, of the same type              shadows, like a note

``find_ambiguous_conclusions`` deals with a conclusion that has the name of something other than a conclusion.
"""

from collections.abc import Collection

from podlaw.engine.loading.declarations import Declarations, declared_meaning, kind_of
from podlaw.engine.loading.original_names import OriginalNames
from podlaw.engine.loading.word_usage import used_words
from podlaw.engine.syntax.internal_words import misuse, owner_of
from podlaw.engine.syntax.yaml_nodes import Node, as_mapping


class SchemaClashes:
    """Finds the shadowing names in a folder's ``facts.yaml``."""

    def __init__(self, base: Declarations, folder: Declarations, original: OriginalNames) -> None:
        self._base = base
        self._folder = folder
        self._original = original
        self.kinds = self._find_kinds()

    def _find_kinds(self) -> set[str]:
        """Return the repeated kinds that the folder gives an ``about``, and uses. To others, it only adds fields."""
        newer_kinds = self._base.schema.fields.keys() - self._original.kinds
        repeated = self._folder.schema.kinds_with_about & newer_kinds
        if not repeated:
            return set()

        used = set(used_words(tuple(self._folder.rule_sets)))
        for declarations in (*self._folder.schema.facts.values(), *self._folder.schema.fields.values()):
            used.update(map(kind_of, declarations.values()))
        return repeated & used

    def find_fields(self) -> dict[str, set[str]]:
        """Return the shadowing fields of each kind that the folder shares with the base."""
        shadowing = {}
        for kind, fields in self._folder.schema.fields.items():
            if kind in self._base.schema.fields and kind not in self.kinds:
                shadowing[kind] = {name for name in fields if self._field_shadows(kind, name)}
        return shadowing

    def _field_shadows(self, kind: str, name: str) -> bool:
        """Whether the base declares a field differently, keeps it internal, or has a definition of that name."""
        declaration = self._folder.schema.fields[kind][name]
        in_base = self._base.schema.fields[kind].get(name)
        if not in_base:
            return name in self._base.definition_names  # `pod.team` can also call a definition

        internal_to = owner_of(as_mapping(in_base))
        is_hidden_from_folder = misuse(f"{kind}.{name}", internal_to, declaration.place) is not None
        return is_hidden_from_folder or self._differs(declaration, in_base)

    def find_facts(self) -> dict[str, set[str]]:
        """Return the shadowing facts by their section.

        Two inputs that are declared alike are the same input. Rules write to the other facts, so two that are equal by
        chance must stay apart. Only an original name, which is older than any folder, is repeated on purpose.
        """
        base_facts = self._base.schema.facts
        conclusions = self._find_in_section("conclusions", shareable=self._original.conclusions)
        return {
            "inputs": self._find_in_section("inputs", shareable=base_facts["inputs"]),
            "notes": self._find_in_section("notes", shareable=self._original.notes),
            "memories": self._find_in_section("memories", shareable=self._original.memories),
            "conclusions": conclusions.intersection(base_facts["conclusions"]),  # see `find_ambiguous_conclusions`
        }

    def _find_in_section(self, section: str, shareable: Collection[str]) -> set[str]:
        """Return the facts whose name the base uses too, except for the ``shareable`` ones that it declares alike."""
        shadowing = set()
        for name, declaration in self._folder.schema.facts[section].items():
            in_base = self._base.schema.facts[section].get(name)
            is_shared = in_base is not None and name in shareable and not self._differs(declaration, in_base)
            if name in self._base.global_names and not is_shared:
                shadowing.add(name)
        return shadowing

    def find_ambiguous_conclusions(self) -> set[str]:
        """Return the folder's conclusions that have the name of something else in the base.

        Suppose that a folder concludes ``cost``, and a later release defines ``cost``. The folder's expressions must
        still read its conclusion, so they get ``own__cost``. Answers show no definitions, so there it stays ``cost``.
        """
        original_names = {*self._original.inputs, *self._original.notes, *self._original.definitions}
        base_conclusions = self._base.schema.facts["conclusions"]
        new_conclusions = [name for name in self._folder.schema.facts["conclusions"] if name not in base_conclusions]
        return {name for name in new_conclusions if name in self._base.global_names and name not in original_names}

    def _differs(self, declaration: Node, in_base: Node) -> bool:
        """Whether two declarations differ. Even equal ones do if their type is a kind that the folder shadows."""
        return kind_of(declaration) in self.kinds or declared_meaning(declaration) != declared_meaning(in_base)
