"""Tells rule files from the other files of a folder, a repository or a ConfigMap volume."""

import os
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final

_SUFFIXES: Final = (".yaml", ".yml")
_DEPENDENCIES: Final = frozenset({"node_modules", "site-packages"})
_FIXED_NAMES: Final = ("policy.yml", "facts.yml")
_RULE_KEY: Final = re.compile(rb"""(?:^|[{,])[ \t]*["']?(?:ruleset|for each|given)["']?[ \t]*:""", re.MULTILINE)
_TOP_KEY: Final = re.compile(rb"""^\{?["']?([A-Za-z][\w -]{0,63})["']?:""", re.MULTILINE)
_OWN_KEYS: Final = frozenset(
    {b"ruleset", b"about", b"stage", b"define", b"tables", b"cases", b"kinds", b"facts", b"policy"}
)
_OWN_LIST: Final = re.compile(rb"^(?:rules:\s*(?:- |\[\{?)name:|tests: *\w)", re.MULTILINE)
_LIST_OR_TEMPLATE: Final = re.compile(rb"^(?:- (?:op|hosts|apiVersion):|\{\{)", re.MULTILINE)
_MISSPELT: Final = re.compile(rb"[rulest _-]{6,9}", re.IGNORECASE)


def content_of(folder: Path) -> Path:
    """Return the folder that holds the files. In a ConfigMap volume, that is the current snapshot."""
    link = folder / "..data"
    return link.resolve() if link.is_symlink() else folder


def yaml_paths(folder: Path) -> Iterator[Path]:
    """Yield the YAML files in and below a folder, except those of Git, installed packages and old snapshots."""
    for parent, folders, names in os.walk(folder):
        folders[:] = (name for name in folders if name not in (".git", *_DEPENDENCIES) and not name.startswith(".."))
        paths = (Path(parent, name) for name in names if name.lower().endswith(_SUFFIXES) and not name.startswith("._"))
        yield from filter(Path.is_file, paths)


def standard_path(path: str) -> str:
    """Return a path with the suffix under which the loader knows the file."""
    return path.removesuffix(".yml") + ".yaml" if path.rpartition("/")[2] in _FIXED_NAMES else path


def is_foreign(path: str, data: bytes) -> bool:
    """Whether a file is meant for another program. A damaged rule file is not: its errors must be reported."""
    if data.startswith(b"ruleset:") or b"\nruleset:" in data:  # most files: finding all their keys is slow
        return False
    keys = set(_TOP_KEY.findall(data))
    if b"apiVersion" in keys and b"ruleset" not in keys:
        return True
    if path in ("policy.yaml", "facts.yaml") or _RULE_KEY.search(data):
        return False
    if "/." in f"/{path}":
        return True
    if keys & _OWN_KEYS or _OWN_LIST.search(data) or any(map(_MISSPELT.fullmatch, keys)):
        return False
    return bool(keys - {b"version"} or _LIST_OR_TEMPLATE.search(data)) or path.endswith("values.yaml")
