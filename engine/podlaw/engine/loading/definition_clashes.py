"""Finds the definitions and tables of a folder that have a name from its *base*, the rules that it extends.

Such a name *shadows* the base's, and gets renamed; see ``shadowing.py``. A definition under `replace` does not, and
neither does an exact copy. Suppose that a folder has copied a file of the base, and now has these definitions:

    the base has                the folder defines                      result
    the definition `total`      `total`, with the same text             is shared, as an exact copy
    the definition `limit`      `limit`, with another text              shadows
    `fits`, which uses `limit`  `fits`, with the same text              shadows, because `limit` does
    the field `Pod.team`        `team`, with a Pod as its parameter     shadows, because `pod.team` could mean either

The last row does not apply to an *original* field, one that the shipped rules have had since before any folder could
extend them (``original_names.py``). ``released_copies.py`` deals with the copies from earlier releases.
"""

from collections.abc import Collection

from podlaw.engine.loading.declarations import Declarations, list_definitions, list_rule_sets, read_declared_schema
from podlaw.engine.loading.original_names import OriginalNames
from podlaw.engine.loading.parsed_files import ParsedFile
from podlaw.engine.loading.plain_data import meaning
from podlaw.engine.loading.word_usage import find_dependents, used_words
from podlaw.engine.syntax.internal_words import VISIBILITY, folder_of
from podlaw.engine.syntax.rule_tree import Definition, RuleSet
from podlaw.engine.syntax.tables import Table


class DefinitionClashes:
    """Finds the shadowing definitions and tables in a folder's rule files."""

    def __init__(self, base: Declarations, folder: Declarations, original: OriginalNames) -> None:
        self._base = base
        self._folder = folder
        self._original = original

    def find(self, shadowing_sets: set[str], shadowing_names: set[str]) -> list[Definition | Table]:
        """Return all that repeat a name of the base, except for exact copies.

        To replace a rule, an author copies the top of its file, with the definitions. Such a copy is shared, unless it
        uses a shadowing name, directly or through other copies.

        :param shadowing_sets: the folder's rule sets that only happen to have a name of the base. They hold no copies.
        :param shadowing_names: the kinds, fields and facts that are already known to shadow.
        """
        base_identities = {
            _identify(rule_set, definition)
            for rule_set, definition in list_definitions(self._base.rule_sets)
            if definition.name in self._folder.definition_names and rule_set.name not in shadowing_sets
        }
        copies = []
        differing = []
        for rule_set, definition in list_definitions(self._folder.rule_sets):
            base_fields = self._base.schema.fields.get(self.kind_with_field_syntax(definition), ())
            is_repeated = definition.name in self._base.global_names or definition.name in base_fields
            if not is_repeated:
                continue
            if _identify(rule_set, definition) in base_identities:
                copies.append(definition)
            else:
                differing.append(definition)
        return differing + find_dependents(copies, shadowing_names | {definition.name for definition in differing})

    def can_be_bare_word(self, definition: Definition | Table) -> bool:
        """Whether an expression can refer to a definition or table by its name alone: `limit`, not `limit(pod)`."""
        if isinstance(definition, Table):
            return True
        # A bare `pod` has always meant the input, even if the folder has a definition of that name.
        is_name_of_fact = definition.name in self._original.inputs or definition.name in self._original.notes
        return not definition.given and not is_name_of_fact

    def kind_with_field_syntax(self, definition: Definition | Table) -> str:
        """Return the kind on which the folder can call a definition like a field; "" if there is none.

        If ``team`` has a Pod as its only parameter, ``pod.team`` means ``team(pod)``, and the kind is ``Pod``. But if
        the author knew of a field ``team``, because it is original or the folder's own, ``pod.team`` means that field.
        """
        if isinstance(definition, Table):
            return ""
        kind = definition.sole_parameter_type.removeprefix("optional ")
        is_own_field = definition.name in self._folder.schema.fields.get(kind, ())
        return "" if is_own_field or self._original.has_field(kind, definition.name) else kind


def _identify(rule_set: RuleSet, definition: Definition | Table) -> tuple[str, bytes]:
    """Return what an exact copy has in common with its source: the name of the rule set, and a digest of the text."""
    return rule_set.name, meaning(definition, without=VISIBILITY)


def with_subpolicy_names(base: Declarations, files: Collection[ParsedFile], root_folder: str) -> Declarations:
    """Return the declarations of a policy, plus the global names and the fields in the ``files`` of its subpolicies.

    Suppose that the shipped subpolicy ``node`` and a folder both define ``isLarge``. The name is included, so the
    folder's gets renamed. But it is left out if a rule that the folder adds to ``node`` uses it: that rule is merged
    already, and would no longer find the folder's ``isLarge``.
    """
    rule_sets = list_rule_sets(files)
    in_use = _find_words_of_additions(rule_sets, root_folder)
    names = {definition.name for rule_set in rule_sets for definition in rule_set.definitions}
    names |= {table.name for rule_set in rule_sets for table in rule_set.tables}

    fields_by_kind = dict(base.schema.fields)
    for file in files:
        schema = read_declared_schema(file.node)
        names |= {name for section in schema.facts.values() for name in section}
        for kind, fields in schema.fields.items():
            unused = {name: node for name, node in fields.items() if name not in in_use}
            fields_by_kind[kind] = unused | fields_by_kind.get(kind, {})  # an earlier declaration wins
    joint_schema = base.schema._replace(fields=fields_by_kind)
    return base._replace(schema=joint_schema, global_names=base.global_names | (names - in_use))


def _find_words_of_additions(rule_sets: list[RuleSet], root_folder: str) -> set[str]:
    """Return the words in the rules and definitions from outside ``root_folder``, the folder that all others extend."""
    items = (item for rule_set in rule_sets for item in rule_set.declarations)
    additions = tuple(item for item in items if folder_of(item.place.file) != root_folder)
    return set(used_words(additions))
