"""Finds or declares the field that a path means.

A path means a built-in field only if ``released_paths.json`` says so. That list is fixed, so that a later built-in
field, kind or definition cannot change a user's rule. Add a path to it only if built-in rules begin to set its value,
and only for a field with the type that the path has had so far.
"""

from dataclasses import replace
from typing import Final, TypedDict

from podlaw.engine.errors import Place
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax import types
from podlaw.engine.syntax.api_fields import ApiField, fields_of, type_at
from podlaw.engine.syntax.facts import Field, Kind
from podlaw.engine.syntax.records import Record
from podlaw.engine.values.own_names import is_generated, name_for_path, qualified

_ABOUT: Final = "As in Kubernetes."


class BuiltInKind(TypedDict):
    """The API type of a built-in kind, and the names of its fields by their paths."""

    type: str
    fields: dict[str, str]


BUILT_IN_KINDS: Final = Record[dict[str, BuiltInKind]]("released_paths.json")
"""The built-in kinds at which a path can start."""


class PathSchema:
    """A copy of a policy's fact schema, which grows with the paths that are found."""

    def __init__(self, tree: PolicyTree) -> None:
        self._tree = tree
        self.schema = replace(tree.fact_schema, kinds=dict(tree.fact_schema.kinds))
        self.api_types = {} if tree.subfolder else self._find_api_types()
        """The API type of each kind at which a path can start."""

    def _find_api_types(self) -> dict[str, str]:
        kinds = self.schema.kinds
        built_in = {name: kind["type"] for name, kind in BUILT_IN_KINDS.content.items() if name in kinds}
        api_types = dict(built_in)

        # The other kinds get their type from the fields that hold them.
        waiting = list(api_types)
        for kind in waiting:
            for field in kinds[kind].fields.values():
                inner = types.innermost(field.type)
                if not inner.kind or not field.path or inner.name in built_in:
                    continue
                if not is_generated(field.name) and not self.is_by_author(field.place):
                    continue
                api_type = type_at(api_types[kind], field.path)
                if inner.name not in api_types:
                    api_types[inner.name] = api_type
                    waiting.append(inner.name)
                elif api_types[inner.name] != api_type:  # the author uses one kind for different objects
                    api_types[inner.name] = ""
        return api_types

    def is_by_author(self, declared_at: Place) -> bool:
        """Whether a declaration is in a user's folder, which no upgrade changes."""
        return self._tree.is_added(declared_at.file) or not self._tree.has_shipped_root

    def takes_precedence(self, declared_at: Place, used_at: Place) -> bool:
        """Whether a declaration wins over a path. A folder cannot change a path in a folder that it extends."""
        return self.is_by_author(declared_at) and self._tree.depth_of(declared_at) <= self._tree.depth_of(used_at)

    def find_built_in(self, kind: str, path: tuple[str, ...]) -> Field | None:
        """Return the built-in field that a path means, if there is one."""
        if kind not in BUILT_IN_KINDS.content:
            return None
        name = BUILT_IN_KINDS.content[kind]["fields"].get(".".join(path), "")
        field = self.schema.kinds[kind].fields.get(name)
        return field if field and field.path == path else None  # a full copy of the rules can differ

    def declare_field(self, kind_name: str, path: tuple[str, ...], api_field: ApiField, place: Place) -> Field:
        """Return the field that a path means. A new one gets the place of the path."""
        if built_in := self.find_built_in(kind_name, path):
            return built_in

        name = name_for_path(path)
        if name not in self.schema.kinds[kind_name].fields:
            type_ = self.declare_type(api_field.type, place)
            field = Field(name, type_, api_field.optional, path, _ABOUT, reading=api_field.reading, place=place)
            kind = self.schema.kinds[kind_name]
            self.schema.kinds[kind_name] = replace(kind, fields={**kind.fields, name: field})
        return self.schema.kinds[kind_name].fields[name]

    def declare_type(self, api_type: types.Type, place: Place) -> types.Type:
        """Return the type that rules use for a type of the table."""
        if api_type.of:
            return types.list_of(self.declare_type(api_type.of, place))
        if not api_type.kind:
            return api_type
        for name, built_in in BUILT_IN_KINDS.content.items():
            if built_in["type"] == api_type.name and name in self.schema.kinds:
                return types.kind(name)

        name = api_type.name
        while name in self.schema.kinds and not self.schema.kinds[name].is_generated:
            name = qualified(name)
        self.schema.kinds.setdefault(name, Kind(name, _ABOUT, {}, place, is_generated=True))
        self.api_types[name] = api_type.name
        return types.kind(name)

    def declare_all_fields(self, type_: types.Type, groups: tuple[str, ...] = ()) -> None:
        """Declare everything within a generated kind as optional, so that a whole object can be shown."""
        kind = self.schema.kinds.get(types.innermost(type_).name)
        if kind is None or not kind.is_generated:
            return
        for step, api_field in fields_of(type_at(self.api_types[kind.name], groups)).items():
            path = *groups, step
            if api_field.is_group:
                self.declare_all_fields(type_, path)
            else:
                field = self.declare_field(kind.name, path, api_field._replace(optional=True), kind.place)
                self.declare_all_fields(field.type)
