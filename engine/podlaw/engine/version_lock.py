"""Records what each version of a policy and its rule sets means, and finds changes without a higher version."""

import hashlib
import json
import re
from dataclasses import replace
from pathlib import Path
from typing import Any, Final

from podlaw.engine.codegen.digest import summary
from podlaw.engine.errors import PolicyError, Problem
from podlaw.engine.loading.parsed_files import SCHEMAS, parse_file
from podlaw.engine.policy import Policy
from podlaw.engine.syntax.rule_files import MANIFEST, RuleFiles, rule_files
from podlaw.engine.syntax.yaml_nodes import plain_value
from podlaw.engine.values.own_names import unqualified
from podlaw.engine.values.versions import version_number

LOCK_FILE: Final = "policy.lock"
POLICY: Final = "the policy"
_EXTENDED: Final = "the extended policy"
_WITHOUT_MEANING: Final = ("version", "also serves", "extends", "examples")
_VERSION: Final = re.compile(r"[0-9]{1,9}(\.[0-9]{1,9}){2}")

Versions = dict[str, dict[str, str]]
"""The ``version`` and the ``digest`` of each part, by its name."""


def versions_of(policy: Policy, folder: Path | RuleFiles) -> Versions:
    """Return the versions of the policy in a folder and of its rule sets, and of the folders that it extends.

    The shipped policy does not count.
    """
    main, files = policy.rules.tree, folder if isinstance(folder, RuleFiles) else rule_files(folder)
    versions = _extended_versions(files)
    meaning: list[Any] = [_declarations(files), *(entry["digest"] for entry in versions.values())]
    for tree in (main, *main.parts.values()):
        for rule_set in sorted(tree.own_rule_sets, key=lambda rule_set: unqualified(rule_set.name)):
            own = replace(
                rule_set,
                name=unqualified(rule_set.name),
                rules=tuple(tree.own_rules(rule_set)),
                definitions=tuple(item for item in rule_set.definitions if tree.is_own(item.place.file)),
                tables=tuple(table for table in rule_set.tables if tree.is_own(table.place.file)),
            )
            meaning.append(digest := summary(own, ()).digest)
            if tree.is_own(rule_set.place.file):  # replaced rules keep the version of the shipped rule set
                versions[f"rule set {own.name}"] = {"version": own.version, "digest": digest}
        sources = (source for source in tree.sources() if tree.is_own(source.rule.place.file))
        meaning += [(unqualified(source.stage), unqualified(source.rule_set.name)) for source in sources]
    meaning += [_without_about(json.loads(table)) for table in main.kinds[bool(main.extends) :]]
    digest = hashlib.sha256(json.dumps(meaning, sort_keys=True).encode()).hexdigest()
    return {POLICY: {"version": policy.version, "digest": digest}, **versions}


def _extended_versions(files: RuleFiles) -> Versions:
    """Return the version of each extended folder, by the name of its policy: a path can differ between machines."""
    if not files.extended_folders():
        return {}
    nearest = files.extended[-1]
    policy = Policy.from_files(nearest)
    own = versions_of(policy, nearest)
    versions = {name: entry for name, entry in own.items() if name.startswith(_EXTENDED)}
    name = f"{_EXTENDED} {policy.outline.policy.name}"
    return {**versions, f"{name} ({len(versions) + 1})" if name in versions else name: own[POLICY]}


def _declarations(files: RuleFiles) -> dict[str, Any]:
    """Return what the files of stages and facts mean."""
    declarations = {}
    for file in files.files:
        if file.path.rpartition("/")[2] in SCHEMAS and (node := parse_file(file).node) is not None:
            content = _without_about(plain_value(node))
            if file.path == MANIFEST:
                content["switch off"] = sorted(content.get("switch off", ()))  # without the reasons
            declarations[file.path] = {key: content[key] for key in content if key not in _WITHOUT_MEANING}
    return declarations


def _without_about(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _without_about(item) for key, item in value.items() if key != "about" or isinstance(item, dict)}
    return list(map(_without_about, value)) if isinstance(value, list) else value


def unraised(before: Versions, now: Versions) -> list[str]:
    """Return the names of the parts that changed without a higher version."""
    return [
        name
        for name, entry in now.items()
        if name in before
        and entry["digest"] != before[name]["digest"]
        and version_number(entry["version"]) <= version_number(before[name]["version"])
    ]


def version_notes(before: Versions, now: Versions) -> list[str]:
    """Return a sentence for each part that changed without a higher version."""
    return [f"{name} has changed: raise its version above {before[name]['version']}" for name in unraised(before, now)]


def require_locked(policy: Policy, files: RuleFiles, folder: Path) -> None:
    """Raise :class:`PolicyError` unless a policy, loaded from the files of a folder, is the one in its lock file."""
    file = folder / LOCK_FILE
    recorded = read_lock(file)
    if not recorded:
        hint = "write it with `podlaw rules check --lock`"
        raise PolicyError([Problem(str(file), 1, 1, "the lock file is missing, and --locked needs it", hint)])
    now = versions_of(policy, files)
    differing = [name for name in recorded | now if recorded.get(name) != now.get(name)]
    if not differing:
        return
    messages = []
    for name in [name for name in differing if name != POLICY] or differing:  # the policy changes with each rule set
        if name not in now:
            messages.append(f"{name} is in the lock file, but no file has it")
        elif name not in recorded:
            messages.append(f"{name} is not in the lock file")
        else:
            messages.append(f"{name} differs from the lock file")
    hint = "restore the files; if the change is meant, run `podlaw rules check --lock`"
    raise PolicyError([Problem(str(file), 1, 1, message, hint) for message in messages])


def read_lock(file: Path) -> Versions:
    """Return the versions in a lock file; none if there is no file.

    :raises PolicyError: if it is damaged.
    """
    if not file.exists():
        return {}
    try:
        versions: Versions = json.loads(file.read_bytes())
        if POLICY in versions and all(
            _VERSION.fullmatch(entry["version"]) and entry["digest"] for entry in versions.values()
        ):
            return versions
    except (AttributeError, KeyError, RecursionError, TypeError, ValueError):
        pass
    hint = "restore it, or delete it and run `podlaw rules check --lock`"
    raise PolicyError([Problem(str(file), 1, 1, "the lock file is damaged", hint)])


def write_lock(file: Path, versions: Versions) -> None:
    """Write a lock file."""
    file.write_text(json.dumps(versions, indent=2) + "\n", "utf-8")
