"""The sets of valid texts, for hints and completion.

They have three sources in ``facts.yaml``: the resources, the entries under ``sets``, and the ``words`` with which a
fact lists its possible values. Members can be patterns: ``*/*`` stands for any extended resource.
"""

from fnmatch import fnmatchcase

from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.loading.shipped_facts import shipped_facts
from podlaw.engine.syntax.facts import ValueSet
from podlaw.engine.values.own_names import unqualified
from podlaw.manifests.objects.kinds import extend_shipped_kinds


class ValueSets:
    """The sets of one policy or subpolicy."""

    def __init__(self, tree: PolicyTree) -> None:
        self._schema = tree.fact_schema
        self._operations = tree.policy.operations
        self.resources = ValueSet("a resource", (*self._schema.unit_of, "*/*"))
        self.owner_kinds = ValueSet("a known kind of workload", extend_shipped_kinds(tree.kinds).list_owner_kinds())

    def all(self) -> list[ValueSet]:
        """Return the declared sets, then the resources."""
        return [*self._schema.sets, self.resources]

    def are_resources(self, values: ValueSet) -> bool:
        """Whether all members of a set are resources, such as those that a container can request."""
        return all(self.has(self.resources, member) for member in values.members)

    def of_objects(self) -> list[str]:
        """Return the resources that objects request: not those that only a quota counts."""
        names = [name for values in self._schema.sets if self.are_resources(values) for name in values.names]
        return names or list(self.resources.names)

    def offered(self, values: ValueSet) -> list[str]:
        """Return the members of a set that completion offers."""
        return self.of_objects() if values is self.resources else list(values.names)

    def of(self, word: str, words: tuple[str, ...] = ()) -> ValueSet | None:
        """Return the set of a fact, a definition or a ``Kind.field``; ``words`` are those of its declaration."""
        if word == "kindOfOwner":
            return self.owner_kinds
        for declared in self._schema.sets:
            if any(fnmatchcase(word, pattern) for pattern in declared.of):
                return declared

        if word == "operation":  # policy.yaml lists these
            words = self._operations
        if not words:
            return None
        name = unqualified(word.rpartition(".")[2])
        return ValueSet(f"a value of `{name}`", words)

    def has(self, values: ValueSet, text: str) -> bool:
        """Whether a set contains a text. The empty text means "no value", and belongs to every set."""
        if not text or text in values.members or any(fnmatchcase(text, member) for member in values.members):
            return True
        if values is not self.resources:
            return False
        # A complete policy need not list all resources of Kubernetes.
        return not self._schema.unit_of or any(text in schema.unit_of for schema in shipped_facts())

    def unit(self, resource: str) -> str:
        """Return the unit of a resource, "" if it is not known."""
        return next((unit for name, unit in self._schema.unit_of.items() if fnmatchcase(resource, name)), "")
