"""Merges a chain of folders into one policy: each extends the result of those before it.

What a folder adds to a subpolicy, such as ``node/``, is split off first. The author writes a single ``policy.yaml``.
A stage, rule set or table belongs to the subpolicy if it refers to a name that only the subpolicy has. For example, a
new stage that runs `after` a stage of ``node/`` goes there, with the files of its rule sets and with
``node/facts.yaml``. They become an extension of their own, which is merged like any other.
"""

from collections.abc import Callable, Collection
from dataclasses import replace
from typing import NamedTuple

from podlaw.engine.loading.declarations import FACTS, list_rule_sets
from podlaw.engine.loading.extension import Merged, extend
from podlaw.engine.loading.parsed_files import Files, ParsedFile
from podlaw.engine.loading.released_copies import Dropping
from podlaw.engine.loading.stages import anchor_of, list_stages
from podlaw.engine.syntax.rule_files import MANIFEST
from podlaw.engine.syntax.rule_tree import RuleSet
from podlaw.engine.syntax.yaml_nodes import Mapping, Node, Sequence, as_mapping, as_text


def merge_chain(folders: list[Files], dropping: Dropping, *, simulates: bool) -> tuple[Merged, dict[str, Merged]]:
    """Return the main policy and the subpolicies. The first folder is the root, which alone can have subpolicies."""
    root, *extensions = folders
    subpolicies = {name: Merged.of_root(_select_subfolder(root, name), dropping) for name in _find_subpolicies(root)}
    subfolders = tuple(f"{name}/" for name in subpolicies)
    main_files = {path: file for path, file in root.items() if not path.startswith(subfolders)}
    main = Merged.of_root(main_files, dropping, simulates=simulates)

    for folder in extensions:
        # Each subpolicy takes what refers to it, and the main policy gets the rest.
        remaining = folder
        for name, subpolicy in subpolicies.items():
            additions, remaining = _split_folder(remaining, main.files, name, subpolicy.files)
            if additions:
                subpolicies[name] = extend(subpolicy, additions)
        subpolicy_files = [file for subpolicy in subpolicies.values() for file in subpolicy.files.values()]
        main = extend(main, remaining, subpolicy_files)
    return main, subpolicies


def _find_subpolicies(paths: Collection[str]) -> list[str]:
    subfolders = {path.partition("/")[0] for path in paths if "/" in path}
    return [name for name in sorted(subfolders) if f"{name}/{MANIFEST}" in paths and f"{name}/{FACTS}" in paths]


def _select_subfolder(files: Files, subfolder: str) -> Files:
    """Return the files of a subfolder, by their paths within it."""
    prefix = f"{subfolder}/"
    return {path.removeprefix(prefix): file for path, file in files.items() if path.startswith(prefix)}


def _split_folder(folder: Files, main: Files, subfolder: str, subpolicy: Files) -> tuple[Files, Files]:
    """Return what a folder adds to the subpolicy in ``subfolder``, which may be nothing, and the rest of the folder."""
    manifest_file = folder[MANIFEST]
    manifest = as_mapping(manifest_file.node)

    stages = _select_stages(manifest, _stage_names(subpolicy) - _stage_names(main))
    selector = _Selector(main, subfolder, subpolicy, stages)
    moved_places = {node.place for node in (*stages.nodes, *selector.select_settings(manifest))}
    moved_paths = selector.select_files(folder)
    if not moved_places and not moved_paths:
        return {}, folder

    additions = {path if folder[path].rule_set else FACTS: folder[path] for path in moved_paths}
    rest = {path: file for path, file in folder.items() if path not in moved_paths}

    for_main = _filter_manifest(manifest, lambda node: node.place not in moved_places)
    for_subpolicy = _filter_manifest(manifest, lambda node: node.place in moved_places)
    rest[MANIFEST] = replace(manifest_file, node=for_main)

    # `extends` names the main policy, which also reports the problems of this file.
    entries = tuple((key, value) for key, value in for_subpolicy.entries if key.value != "extends")
    additions[MANIFEST] = replace(manifest_file, node=Mapping(entries, manifest.place), problems=())
    return additions, rest


class _Stages(NamedTuple):
    """The stages of a folder that belong to a subpolicy."""

    nodes: list[Node]
    names: set[str]
    """The names of these nodes, and of the stages that the subpolicy has already."""
    runs_in_subpolicy: dict[str, bool]
    """For each rule set that a stage of the folder lists: whether that stage belongs to the subpolicy."""


def _select_stages(manifest: Mapping, subpolicy_stages: set[str]) -> _Stages:
    """Return the stages that add to a stage of the subpolicy, or run next to one."""
    selected = _Stages(nodes=[], names=set(subpolicy_stages), runs_in_subpolicy={})
    for stage in list_stages(manifest):
        name = stage.text_at("stage")
        anchor = as_text(anchor_of(stage))
        belongs = (anchor or name) in selected.names

        # From here on, the name means this stage, whatever it meant before.
        if belongs:
            selected.nodes.append(stage)
            selected.names.add(name)
        else:
            selected.names.discard(name)
        for rule_set in stage.texts_at("rulesets"):
            selected.runs_in_subpolicy[rule_set] = belongs
    return selected


class _Selector:
    """Selects the settings and files of a folder that belong to one subpolicy, by the names that only it has."""

    def __init__(self, main: Files, subfolder: str, subpolicy: Files, stages: _Stages) -> None:
        self._prefix = f"{subfolder}/"
        self._stages = stages
        self._originals = {rule_set.name: rule_set for rule_set in list_rule_sets(subpolicy.values())}
        self._exclusive_rule_sets = self._originals.keys() - {one.name for one in list_rule_sets(main.values())}
        self._exclusive_tables = _table_names(subpolicy) - _table_names(main)

    def select_settings(self, manifest: Mapping) -> list[Node]:
        """Return the keys under ``switch off`` and ``tables`` that name a rule or table of the subpolicy."""
        selected: list[Node] = []
        for key, _ in manifest.mapping_at("switch off").entries:
            rule_set = key.value.partition("/")[0]
            if rule_set in self._exclusive_rule_sets:
                selected.append(key)
        for key, _ in manifest.mapping_at("tables").entries:
            if key.value in self._exclusive_tables:
                selected.append(key)
        return selected

    def select_files(self, files: Files) -> list[str]:
        """Return the paths of the rule files and the ``facts.yaml`` for the subpolicy."""
        paths = [path for path, file in files.items() if self._belongs(path, file)]

        # A file with only definitions has no stage. It goes with the other files of the subfolder.
        if any(path.startswith(self._prefix) for path in paths):
            for path, file in files.items():
                only_defines = file.rule_set is not None and not file.rule_set.rules
                if only_defines and path.startswith(self._prefix) and path not in paths:
                    paths.append(path)
        return paths

    def _belongs(self, path: str, file: ParsedFile) -> bool:
        rule_set = file.rule_set
        if rule_set is None:
            return path == self._prefix + FACTS
        if rule_set.replacements:  # several subpolicies can define a name, so only the folder decides
            return path.startswith(self._prefix)
        if file.stage is not None:
            return file.stage.value in self._stages.names
        if rule_set.name in self._stages.runs_in_subpolicy:
            return self._stages.runs_in_subpolicy[rule_set.name]
        if rule_set.name not in self._exclusive_rule_sets:
            return False
        return bool(rule_set.rules) or _copies_definitions(rule_set, self._originals[rule_set.name])


def _copies_definitions(rule_set: RuleSet, original: RuleSet) -> bool:
    """Whether a rule set is the copy of one without rules. A few equal names can be a coincidence."""
    names = {definition.name for definition in original.definitions}
    shared = names.intersection(definition.name for definition in rule_set.definitions)
    return not original.rules and len(shared) > len(names) / 2


def _stage_names(files: Files) -> set[str]:
    return {stage.text_at("stage") for stage in list_stages(as_mapping(files[MANIFEST].node))}


def _table_names(files: Files) -> set[str]:
    return {table.name for rule_set in list_rule_sets(files.values()) for table in rule_set.tables}


def _filter_manifest(manifest: Mapping, keeps: Callable[[Node], bool]) -> Mapping:
    """Return ``policy.yaml`` with only some of its stages, of the rules that it switches off and of its tables."""

    def filter_section(key: str, value: Node) -> Node:
        if key == "stages" and isinstance(value, Sequence):
            return Sequence(tuple(filter(keeps, value.items)), value.place)
        if key in ("switch off", "tables") and isinstance(value, Mapping):
            return Mapping(tuple((name, node) for name, node in value.entries if keeps(name)), value.place)
        return value

    return Mapping(tuple((key, filter_section(key.value, value)) for key, value in manifest.entries), manifest.place)
