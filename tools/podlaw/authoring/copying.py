"""Finds the file of a built-in rule, and copies it into a rules folder."""

import re
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from podlaw.engine.copies.partial_edits import group_defaults
from podlaw.engine.folder_versions import scan_versions
from podlaw.engine.policy import shipped_policy
from podlaw.engine.syntax.folder_layout import list_folder
from podlaw.engine.syntax.reader import nearest
from podlaw.engine.syntax.rule_files import MANIFEST, rule_files, shipped_folder
from podlaw.engine.syntax.rule_tree import RuleSet
from podlaw.engine.values.finding_names import short_name
from podlaw.manifests.problems.input_error import InputError

_SCHEMA_LINE: Final = re.compile(rb"\A# yaml-language-server:.*\n")
"""It has a path within podlaw's source."""


@dataclass(frozen=True, slots=True)
class Original:
    """A built-in rule set that a user has asked for."""

    policy: str
    rule_set: str
    rule: str
    """The rule that the user has named; "" for the whole set."""
    files: dict[Path, bytes]
    """The rules and their further examples, by their paths in the user's folder."""
    repeated_in: dict[str, list[str]]
    """For each other rule set that sets the same defaults, the names of those rules."""


def find_original(name: str) -> Original:
    """Return the rule set that has this name, or has a rule or finding of this name; raise :class:`InputError`."""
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
    repeated_in = _find_same_defaults({rule.finding(set_name) for rule in rules}, rule_sets)
    repeated_in.pop(set_name, None)

    source = shipped / rule_set.place.file.partition("/")[2]
    files = {}
    for file in (source, source.with_suffix(".examples.yaml")):
        if file.exists():
            files[Path(subpolicies[set_name].subfolder, file.name)] = _SCHEMA_LINE.sub(b"", file.read_bytes())
    return Original(tree.policy.name, set_name, rules[0].name if rule_name else "", files, repeated_in)


def _find_same_defaults(findings: set[str], rule_sets: dict[str, RuleSet]) -> dict[str, list[str]]:
    """Return the names of the rules that set the same defaults as those with these findings, by rule set."""
    groups = (group for group in group_defaults(rule_sets.values()) if findings.intersection(group))
    rules_by_set: dict[str, list[str]] = {}
    for finding in dict.fromkeys(finding for group in groups for finding in group):
        set_name, _, rule_name = finding.partition("/")
        rules_by_set.setdefault(set_name, []).append(rule_name)
    return rules_by_set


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
    """Write the files of a rule set, and a ``policy.yaml`` if there is none; return the paths.

    :raises InputError: if the folder cannot take them. Nothing is written then.
    """
    if folder.resolve() == shipped_folder() or folder.resolve().name == original.policy:
        raise InputError([f"{folder} stands for the built-in rules: name a folder of your own"])
    if folder.exists() and not folder.is_dir():
        raise InputError([f"{folder} is a file: name a rules folder"])

    files = {folder / path: data for path, data in original.files.items()}
    for file in files:
        if file.exists() or file.is_symlink():
            raise InputError([f"{file} already exists: edit that file, or move it away to get a new copy"])

    existing = rule_files(folder) if folder.is_dir() and list_folder(folder).files else None
    if existing and original.rule_set in scan_versions(existing).rule_sets:
        raise InputError([f"{folder} already has the rule set {original.rule_set}: edit it there"])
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
