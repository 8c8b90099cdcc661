"""Copies a built-in rule, or a whole rule set, into a rules folder.

The copy of a rule is its file without the other rules, so it keeps the comments and the settings at the top. Of the
definitions, it keeps only the internal ones that it uses, because a later release may remove those.
"""

import re
from itertools import chain
from pathlib import Path
from typing import Final

from podlaw.engine.checker.dependencies import DefinitionIndex, words_in
from podlaw.engine.copies.partial_edits import group_defaults
from podlaw.engine.folder_versions import scan_versions
from podlaw.engine.lock_digests import parse_rule_sets
from podlaw.engine.policy import shipped_policy
from podlaw.engine.syntax.folder_layout import list_folder
from podlaw.engine.syntax.reader import nearest
from podlaw.engine.syntax.rule_files import MANIFEST, rule_files, shipped_folder
from podlaw.engine.syntax.rule_tree import Rule, RuleSet
from podlaw.engine.syntax.yaml_nodes import Mapping, Node, Text, as_items, as_mapping, read
from podlaw.engine.values.finding_names import short_name
from podlaw.engine.values.records import Record
from podlaw.manifests.problems.input_error import InputError

_SCHEMA_LINE: Final = re.compile(rb"\A# yaml-language-server:.*\n")
"""It has a path within podlaw's source."""


class Original(Record, frozen=True):
    """A built-in rule or rule set that a user has asked for."""

    policy: str
    rule_set: str
    rule: str
    """The rule that the user has named; "" for the whole set."""
    files: dict[Path, bytes]
    """The rules and their further examples, by their paths in the user's folder."""
    repeated_in: list[str]
    """The rules of other rule sets that set the same defaults, by the names of their findings."""


def find_original(name: str) -> Original:
    """Return the rule set, rule or finding that has this name; raise :class:`InputError`."""
    shipped = shipped_folder()
    if not shipped.is_dir():
        raise InputError(["this installation has no built-in rules: install podlaw again"])
    policy = shipped_policy()
    tree = policy.rules.tree
    subpolicies = {set_name: part for part in (tree, *tree.parts.values()) for set_name in part.rule_sets}
    rule_sets = {set_name: part.rule_sets[set_name] for set_name, part in subpolicies.items()}

    set_name, _, rule_name = _resolve_name(name, rule_sets).partition("/")
    rule_set = rule_sets[set_name]
    rules = [rule for rule in rule_set.rules if not rule_name or short_name(rule.name) == rule_name]
    findings = {rule.finding(set_name) for rule in rules}
    same_defaults = chain.from_iterable(filter(findings.intersection, group_defaults(rule_sets.values())))
    repeated_in = [finding for finding in dict.fromkeys(same_defaults) if finding.partition("/")[0] != set_name]

    source = shipped / rule_set.place.file.partition("/")[2]
    files = {}
    for file in (source, source.with_suffix(".examples.yaml")):
        data = file.read_bytes() if file.exists() else b""
        if data and rule_name:
            data = _keep_entries(data, _list_needed_names(rule_set, rules))
        if data:
            files[Path(subpolicies[set_name].subfolder, file.name)] = _SCHEMA_LINE.sub(b"", data)
    return Original(tree.policy.name, set_name, rules[0].name if rule_name else "", files, repeated_in)


def _list_needed_names(rule_set: RuleSet, rules: list[Rule]) -> dict[str, set[str]]:
    """Return the names of the entries that a copy of some rules needs, by the key under which a file lists them."""
    internal = [definition for definition in rule_set.definitions if definition.internal_to]
    used = DefinitionIndex(internal).follow(words_in(*rules, rule_set.explain))
    names = {rule.name for rule in rules}
    return {
        "rules": names,
        "examples of": names,
        "define": used.intersection(definition.name for definition in internal),
        "tables": used.intersection(table.name for table in rule_set.tables if table.internal_to),
    }


def _keep_entries(data: bytes, names_by_key: dict[str, set[str]]) -> bytes:
    """Return a YAML file in which some top-level keys have only the named entries; a key without any is left out."""
    is_kept: dict[int, bool] = {}  # by the line on which a key or an entry begins
    for key, value in as_mapping(read(data, "")[0]).entries:
        is_kept[key.place.line] = True
        if key.value in names_by_key:
            entries = {name.place.line: name.value in names_by_key[key.value] for name in _list_names(value)}
            is_kept |= {key.place.line: any(entries.values()), **entries}

    kept, comments = [], []
    keeps = True
    for number, line in enumerate(data.splitlines(keepends=True), 1):
        comments.append(line)  # a comment shares the fate of the line below it
        if not line.lstrip().startswith(b"#"):
            keeps = is_kept.get(number, keeps)
            kept += comments if keeps else []
            comments = []
    return b"".join(kept)


def _list_names(node: Node) -> list[Text]:
    """Return the keys of a mapping, or the first value of each mapping in a list, which for a rule is its name."""
    if isinstance(node, Mapping):
        return [key for key, _ in node.entries]
    names = (as_mapping(item).entries[0][1] for item in as_items(node))
    return [name for name in names if isinstance(name, Text)]


def _resolve_name(name: str, rule_sets: dict[str, RuleSet]) -> str:
    """Return the name of a rule set, or of a finding. A rule can be named as in its file, and without its set."""
    wanted = "/".join(map(short_name, name.split("/")))
    findings = {rule.finding(rule_set.name) for rule_set in rule_sets.values() for rule in rule_set.rules}
    if wanted in rule_sets or wanted in findings:
        return wanted

    matches = sorted(finding for finding in findings if finding.partition("/")[2] == short_name(name))
    if len(matches) == 1:
        return matches[0]
    if matches:
        raise InputError([f"several rules are called `{name}`: name one of {', '.join(matches)}"])
    if any(definition.name == name for rule_set in rule_sets.values() for definition in rule_set.definitions):
        raise InputError([f"`{name}` is a definition, not a rule: see `Replace a definition` in docs/extending.md"])
    hint = nearest(wanted, [*rule_sets, *findings]) or "`podlaw rules list` shows the rule sets"
    raise InputError([f"there is no built-in rule or rule set `{name}`: {hint}"])


def copy_into(folder: Path, original: Original) -> list[Path]:
    """Write the files of a rule or rule set, and a ``policy.yaml`` if there is none; return the paths.

    :raises InputError: if the folder cannot take them. Nothing is written then.
    """
    if folder.resolve() == shipped_folder() or folder.resolve().name == original.policy:
        raise InputError([f"{folder} stands for the built-in rules: name a folder of your own"])
    if folder.exists() and not folder.is_dir():
        raise InputError([f"{folder} is a file: name a rules folder"])

    existing = rule_files(folder) if folder.is_dir() and list_folder(folder).files else None
    has_rule_set = existing is not None and original.rule_set in scan_versions(existing).rule_sets
    rule = short_name(original.rule) if original.rule else ""
    infix = f".{rule}" if rule and has_rule_set else ""  # as in limit-range.minimum.yaml
    files = {
        folder / path.with_name(path.name.replace(".", f"{infix}.", 1)): data for path, data in original.files.items()
    }

    if has_rule_set and not rule:
        raise InputError([f"{folder} already has the rule set {original.rule_set}: name a rule that it lacks"])
    if has_rule_set and f"{original.rule_set}/{rule}" in list_rules(folder):
        raise InputError([f"{folder} already has the rule {original.rule_set}/{rule}: edit it there"])
    for file in files:
        if file.exists() or file.is_symlink():
            raise InputError([f"{file} already exists: edit that file, or move it away to get a new copy"])

    if existing is None or all(file.path != MANIFEST for file in existing.files):
        name = short_name(folder.resolve().name) or "my-rules"
        manifest = f'policy: "{name}"\nversion: 1.0.0\nextends: {original.policy}\n'
        files = {folder / MANIFEST: manifest.encode()} | files
    elif not existing.extends:
        step = f"add `extends: {original.policy}` to its {MANIFEST}"
        raise InputError([f"{folder} does not build on other rules: {step}"])

    for file, data in files.items():
        file.parent.mkdir(parents=True, exist_ok=True)
        with file.open("xb") as stream:
            stream.write(data)
    return list(files)


def list_rules(folder: Path) -> set[str]:
    """Return the rules in a folder's own files, by the names of their findings."""
    return {rule.finding(rule_set.name) for rule_set in parse_rule_sets(rule_files(folder)) for rule in rule_set.rules}
