"""Finds the names in a folder's ``facts.yaml`` that mean something else in its *base*, the rules that it extends.

Such a name *shadows* the base's, and gets renamed; see ``shadowing.py``. If the base already has each of these names:

            shadows                                        means the same as in the base
    kind    Team: {about: ...}, if the folder uses it      Team: {fields: ...}, which only adds fields
    input   team: {type: text}, if the base's is a Team    team: {type: Team}
    field   like an input, or if the base's is internal    like an input
    note    even if both are declared alike                only if it is declared alike, and is original

Memories and conclusions are like notes. *Original* names are older than any folder, so an author repeats them only on
purpose. An original kind, such as `Pod`, is never shadowed.
"""

from podlaw.engine.loading.declarations import (
    Declarations,
    declared_meaning,
    kind_of,
    used_words,
)
from podlaw.engine.loading.original_names import OriginalNames
from podlaw.engine.syntax.internal_words import misuse, owner_of
from podlaw.engine.syntax.reader import Reader
from podlaw.engine.syntax.yaml_nodes import Node


class SchemaClashes:
    """Finds the shadowing names in a folder's ``facts.yaml``."""

    def __init__(self, base: Declarations, folder: Declarations, original: OriginalNames) -> None:
        self._base = base
        self._folder = folder
        self._original = original
        self.kinds = self._find_kinds()

    def _find_kinds(self) -> set[str]:
        """Return the repeated kinds that the folder gives an ``about``, and uses. To others, it only adds fields."""
        described = [name for name, kind in self._folder.kinds.items() if "about" in kind]
        repeated = {name for name in described if name in self._base.kinds and name not in self._original.kinds}
        if not repeated:
            return set()

        used = set(used_words(tuple(self._folder.rule_sets)))
        for declarations in (*self._folder.facts.values(), *self._folder.fields.values()):
            used.update(map(kind_of, declarations.values()))
        return repeated & used

    def find_fields(self) -> dict[str, set[str]]:
        """Return the shadowing fields of each kind that the folder shares with the base."""
        shadowing = {}
        for kind, fields in self._folder.fields.items():
            if kind in self._base.fields and kind not in self.kinds:
                shadowing[kind] = {name for name in fields if self._field_shadows(kind, name)}
        return shadowing

    def _field_shadows(self, kind: str, name: str) -> bool:
        declaration = self._folder.fields[kind][name]
        namesake = self._base.fields[kind].get(name)
        if not namesake:
            return name in self._base.definition_names  # `pod.team` can also call a definition

        internal_to = owner_of(Reader().mapping(namesake))
        is_hidden_from_folder = misuse(f"{kind}.{name}", internal_to, declaration.place) is not None
        return is_hidden_from_folder or self._differs(declaration, namesake)

    def find_facts(self, section: str) -> set[str]:
        """Return the shadowing inputs, notes, memories or conclusions."""
        repeated = [name for name in self._folder.facts[section] if name in self._base.global_names]
        return {name for name in repeated if self._fact_shadows(section, name)}

    def _fact_shadows(self, section: str, name: str) -> bool:
        namesake = self._base.facts[section].get(name)
        if namesake is None:  # the base uses the name for something else
            return section != "conclusions"  # see `find_ambiguous_conclusions`
        if section == "inputs" or name in getattr(self._original, section):
            return self._differs(self._folder.facts[section][name], namesake)
        return True  # rules write to all facts except inputs, so two that are equal by chance must stay apart

    def find_ambiguous_conclusions(self) -> set[str]:
        """Return the folder's conclusions that have the name of something else in the base.

        Suppose that a folder concludes ``cost``, and a later release defines ``cost``. The folder's expressions must
        still read its conclusion, so they get ``own__cost``. Answers show no definitions, so there it stays ``cost``.
        """
        original_names = {*self._original.inputs, *self._original.notes, *self._original.definitions}
        new_conclusions = self._folder.facts["conclusions"].keys() - self._base.facts["conclusions"].keys()
        return {name for name in new_conclusions if name in self._base.global_names and name not in original_names}

    def _differs(self, declaration: Node, namesake: Node) -> bool:
        """Whether two declarations differ. Even equal ones do if their type is a kind that the folder shadows."""
        return kind_of(declaration) in self.kinds or declared_meaning(declaration) != declared_meaning(namesake)
