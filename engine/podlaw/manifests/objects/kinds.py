"""The table of kinds, ``kinds.yaml`` in the rules: which kinds create Pods, and where they keep their templates."""

import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from fnmatch import fnmatchcase, translate
from functools import cache, cached_property, lru_cache
from pathlib import Path
from typing import Any, Final

import yaml

from podlaw.engine import Policy
from podlaw.engine.cache import Cache
from podlaw.engine.caching.keys import kinds_key
from podlaw.engine.syntax.rule_files import shipped_folder
from podlaw.engine.values.records import Record
from podlaw.engine.values.versions import version_number
from podlaw.engine.values.wording import closest
from podlaw.manifests.json_path import Steps, at, set_nested, steps_of, text_at
from podlaw.manifests.units.subjects import LIMITING

_AMOUNT_FIELD_SIMILARITY: Final = 0.8


def group_of(api_version: str) -> str:
    """Return the API group, "" for the core group."""
    return api_version.rpartition("/")[0]


class ObjectKind(Record, frozen=True):
    """One entry of the table; ``kinds.schema.json`` describes the keys of ``entry``."""

    name: str
    api_versions: Sequence[str]
    entry: Mapping[str, Any]

    @property
    def groups(self) -> tuple[str, ...]:
        """The API groups that have or had this kind."""
        return tuple(dict.fromkeys(map(group_of, (*self.api_versions, *self.entry.get("removed", ())))))

    @property
    def is_built_in(self) -> bool:
        """Whether Kubernetes itself defines it: the group of a custom resource has a dot."""
        return "." not in group_of(self.api_versions[0])

    @property
    def is_workload(self) -> bool:
        """Whether it has Pod templates."""
        return "pods" in self.entry


class Kinds:
    """Several tables as one; a later entry replaces one with the same group and kind.

    In the methods, ``value`` is an object and ``name`` the name of its kind.
    """

    def __init__(self, tables: Iterable[Mapping[str, Any]]) -> None:
        """The tables must match ``kinds.schema.json``."""
        self.tables = tuple(tables)

        kinds = [ObjectKind(entry["kind"], entry["apiVersions"], entry) for entry in self._join_lists("kinds")]
        self.by_group = {(group, kind.name): kind for kind in kinds for group in kind.groups}
        self.built_in = {kind.name: kind for kind in kinds if kind.is_built_in}
        self.classes: dict[str, Any] = {entry["kind"]: entry for entry in self._join_lists("classes")}

        # The table lists keys under their role, and paths under their type. Look-ups go the other way.
        self.variable_roles: dict[str, str] = {key: role for role, keys in self._join_maps("variables") for key in keys}
        types = _build_tree((path, name) for name, paths in self._join_maps("types") for path in paths)
        self.field_types_by_kind = {step: tree for step, tree in types.items() if step[:1].isupper()}
        self.field_types = {step: tree for step, tree in types.items() if step not in self.field_types_by_kind}

        # What an object may do if its kind has no entry.
        self._limit_fields = {steps_of(path) for path in self._join_lists("limitFields")}
        self._create_constraints = self._join_maps("createLimits")
        served = (pair for _, apis in self._join_maps("apis") for pair in apis.items())
        self._served = {f"{group_of(api)}/{name}" for api, names in served for name in names}

    @cached_property
    def _harmless(self) -> re.Pattern[str]:
        return re.compile("|".join(map(translate, self._join_lists("harmless"))) or "(?!)")

    def _join_lists(self, section: str) -> list[Any]:
        return [entry for table in self.tables for entry in table.get(section, ())]

    def _join_maps(self, section: str) -> list[tuple[str, Any]]:
        return [pair for table in self.tables for pair in table.get(section, {}).items()]

    def served_apis(self, minor: str) -> list[str]:
        """Return what a Kubernetes version serves by default, as ``batch/v1`` and ``batch/v1/CronJob``."""
        names = []
        for since, apis in self._join_maps("apis"):
            if version_number(since) <= version_number(minor):
                for api, kinds in apis.items():
                    names += [f"{api}/{kind}".rstrip("/") for kind in ("", *kinds)]
        return list(dict.fromkeys(names))

    def find(self, name: str, value: Any) -> ObjectKind | None:
        """Return the entry for an object or an owner reference; without ``apiVersion``, it is a built-in kind."""
        version = text_at(value, "apiVersion")
        return self.by_group.get((group_of(version), name)) if version else self.built_in.get(name)

    def is_built_in_workload(self, reference: Any) -> bool:
        """Whether an owner is a workload of Kubernetes itself. Its kind is not enough: other groups have a Job, too."""
        kind = self.find(text_at(reference, "kind"), reference)
        return kind is not None and kind.is_built_in and kind.is_workload

    def list_owner_kinds(self) -> tuple[str, ...]:
        """Return the names of the kinds that are known to create Pods."""
        described = [kind.name for kind in self.by_group.values() if kind.is_workload or "notChecked" in kind.entry]
        return tuple(dict.fromkeys(described))

    def seems_to_hold_constraints(self, name: str, value: Any) -> bool:
        """Whether an object looks like a LimitRange or ResourceQuota."""
        return any(at(value, path) for path in self._limit_fields) and not self.is_harmless(name, value)

    def seems_to_create_constraints(self, name: str, value: Any) -> bool:
        """Whether an object tells a controller to create LimitRanges or ResourceQuotas."""
        keys = (key for pattern, key in self._create_constraints if fnmatchcase(_qualify(name, value), pattern))
        texts = (str(mapping[key]).lower() for key in keys for mapping in _walk_mappings(value) if key in mapping)
        return any(kind.lower() in text for text in texts for kind in LIMITING)

    def is_harmless(self, name: str, value: Any) -> bool:
        """Whether an object that has no entry is known to create no Pods. Kubernetes' own workloads all have one."""
        qualified = _qualify(name, value)
        return qualified in self._served or bool(self._harmless.match(qualified))

    def may_hide_amounts(self, path: Steps, value: Any) -> bool:
        """Whether an unknown field of a Pod was probably meant to be one of the ``amountFields``, or contains one."""
        *_, parent, name = ["", *(step for step in path if isinstance(step, str))]
        known = [field.removeprefix(f"{parent}.") for field in self._join_lists("amountFields")]
        has_known_field = any(mapping.get(key) for mapping in _walk_mappings(value) for key in known)
        return has_known_field or bool(value and ("*" in known or closest(name, known, _AMOUNT_FIELD_SIMILARITY)))

    def has_amounts(self, value: Any) -> bool:
        """Whether any data has an amount such as ``limits.cpu``, at any depth. ``variables.py`` explains the roles."""
        roles = self.variable_roles
        for mapping in _walk_mappings(value):
            for key, resources in mapping.items():
                is_resource_list = roles.get(key) == "amounts" and isinstance(resources, dict)
                if is_resource_list and any(roles.get(name) == "independent" for name in resources):
                    return True
        return False


def _build_tree(leaves: Iterable[tuple[str, str]]) -> dict[str, Any]:
    """Nest values by their paths: ``("ports[].name", "string")`` gives ``{"ports": {"": {"name": "string"}}}``."""
    tree: dict[str, Any] = {}
    for path, leaf in leaves:
        set_nested(tree, path.replace("[]", ".").split("."), leaf)
    return tree


def _walk_mappings(value: Any) -> Iterator[dict[str, Any]]:
    """Yield an object and the mappings at any depth in it, apart from metadata, selectors and the status."""
    pending = [value]
    while pending:
        current = pending.pop()
        if isinstance(current, list):
            pending += current
        elif isinstance(current, dict):
            yield current
            pending += (current[key] for key in current.keys() - {"metadata", "status", "selector", "matchLabels"})


def _qualify(name: str, value: Any) -> str:
    """Return ``group/Kind`` of an object, for patterns such as ``kubeadm.k8s.io/*``."""
    return f"{group_of(text_at(value, 'apiVersion'))}/{name}"


@cache
def shipped_kinds() -> Kinds:
    """Return the table that comes with podlaw."""
    text = (shipped_folder() / "kinds.yaml").read_text("utf-8")
    return Cache.of_user().kept(kinds_key(text), lambda: [yaml.load(text, yaml.CSafeLoader)], Kinds)


@cache
def parent_kinds() -> Mapping[str, Sequence[str]]:
    """Return the kinds of workloads that create those of another kind, such as CronJob for Job."""
    rule_set = yaml.load((shipped_folder() / "pod/topmost-owner.yaml").read_bytes(), yaml.CSafeLoader)
    return dict(rule_set["tables"]["creatorsOfKind"]["rows"])


def kinds_of(policy: Policy) -> Kinds:
    """Return the shipped table with the entries of a policy, which need not have any."""
    return extend_shipped_kinds(policy.outline.kinds)


def load_kinds(folder: Path) -> Kinds:
    """Return the table of a rules folder; raise :class:`~podlaw.engine.PolicyError`."""
    return shipped_kinds() if folder == shipped_folder() else kinds_of(Policy.load(folder))


@lru_cache(maxsize=8)
def extend_shipped_kinds(tables: tuple[str, ...]) -> Kinds:
    """Return the shipped table with further ones, each given as JSON."""
    return Kinds((*shipped_kinds().tables, *map(json.loads, tables)))
