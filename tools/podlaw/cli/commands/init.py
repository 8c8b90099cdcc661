"""``podlaw rules init``: starts a folder of house rules with rules that many people want.

The files are copied from ``cli/starter/``. Their rules read all amounts from one table in ``parameters.yaml``, which
has a column for each parameter. A rule does nothing while its value is commented out there.
"""

import argparse
import re
import sys
import textwrap
from collections.abc import Iterable, Iterator
from importlib.resources import files
from pathlib import Path
from typing import Final

import yaml

from podlaw.cli.output.text import write_lines
from podlaw.engine.syntax.rule_files import MANIFEST
from podlaw.manifests.objects.names import counted
from podlaw.manifests.problems.input_error import InputError
from podlaw.saving import replace_files

_SUFFIX: Final = ".yaml"
_SCHEMAS: Final = ".schemas"
_PARAMETERS: Final = "parameters.yaml"
_COLUMN: Final = re.compile(r"^ {6}(#)?(\w+):.*\n", re.MULTILINE)
"""A line of the table about one column: its type, or its value, which a comment sign switches off."""
_COLUMN_USE: Final = re.compile(r"parameters\[[^]]*\]\.(\w+)")
"""An expression in a rule that reads a column of the table."""
_DEFAULTS_STAGE: Final = "houseDefaults"
_ONLY_BY_NAME: Final = ("no-cpu-limits", "request-share")
"""These change amounts that a Pod has, so ``--with-defaults`` does not add them."""


class _StarterPack:
    """The texts of the files that a new folder is made from."""

    def __init__(self) -> None:
        texts = {file.name: file.read_text("utf-8") for file in (files("podlaw.cli") / "starter").iterdir()}
        self.manifest = texts.pop(MANIFEST)
        self.parameters = texts.pop(_PARAMETERS)
        self.rule_sets = {name.removesuffix(_SUFFIX): text for name, text in texts.items()}
        self.names = sorted(self.rule_sets)

    def sets_defaults(self, name: str) -> bool:
        stage: str = yaml.safe_load(self.rule_sets[name])["stage"]
        return stage == _DEFAULTS_STAGE

    def inactive_names(self) -> list[str]:
        """Return the rule sets that do nothing at first, because they read a parameter without a value."""
        values = yaml.safe_load(self.parameters)["tables"]["parameters"]["otherwise"]
        return [name for name in self.names if not self.columns_read_by([name]).issubset(values)]

    def columns_read_by(self, names: Iterable[str]) -> set[str]:
        return {column for name in names for column in _COLUMN_USE.findall(self.rule_sets[name])}


def run(options: argparse.Namespace) -> int:
    """Write the chosen rules into a new folder and list them; return 0, or 2 if that is not possible."""
    if options.schemas:
        _write_schemas(options.folder)
        sys.stdout.write(f"Wrote {options.folder / _SCHEMAS}. Begin each rule file with:\n{_schema_line('ruleset')}")
        return 0

    pack = _StarterPack()
    chosen = _choose_rule_sets(pack, options)
    _create_folder(pack, options.folder)
    _write_rules(pack, chosen, options)
    _write_schemas(options.folder)
    write_lines(_report_lines(pack, chosen, options))
    return 0


def _choose_rule_sets(pack: _StarterPack, options: argparse.Namespace) -> list[str]:
    """Return the names of the rule sets to write, each of them once."""
    chosen = options.only or pack.inactive_names()
    if options.with_defaults:
        defaults = [name for name in pack.names if pack.sets_defaults(name) and name not in _ONLY_BY_NAME]
        chosen = sorted([*chosen, *defaults])

    if unknown := sorted(set(chosen) - set(pack.names)):
        raise InputError([f"there is no rule {', '.join(unknown)}; known: {', '.join(pack.names)}"])
    return list(dict.fromkeys(chosen))


def _create_folder(pack: _StarterPack, folder: Path) -> None:
    shipped_name = yaml.safe_load(pack.manifest)["extends"].split()[0]
    if folder.resolve().name == shipped_name:
        raise InputError([f"{shipped_name} is the name of the shipped rules: name the folder differently"])

    folder.mkdir(parents=True, exist_ok=True)
    if any(folder.iterdir()):
        raise InputError([f"{folder} is not empty: name a new folder"])


def _write_rules(pack: _StarterPack, chosen: list[str], options: argparse.Namespace) -> None:
    def write(file_name: str, schema: str, text: str) -> None:
        (options.folder / file_name).write_text(_schema_line(schema) + text, "utf-8")

    write(MANIFEST, "extension", pack.manifest)
    write(_PARAMETERS, "ruleset", _trim_parameters(pack, chosen, options.only))
    for name in chosen:
        write(name + _SUFFIX, "ruleset", pack.rule_sets[name])


def _trim_parameters(pack: _StarterPack, chosen: list[str], named: Iterable[str]) -> str:
    """Return the parameters without unused columns. The rule sets that the user named are switched on."""
    needed = pack.columns_read_by(chosen) | set(_COLUMN_USE.findall(pack.parameters))
    switched_on = pack.columns_read_by(named)

    def rewrite(line: re.Match[str]) -> str:
        comment_sign, column = line.groups()
        if column not in needed:
            return ""
        if comment_sign and column in switched_on:
            return line.group().replace("#", "", 1)
        return line.group()

    return _COLUMN.sub(rewrite, pack.parameters)


def _report_lines(pack: _StarterPack, chosen: list[str], options: argparse.Namespace) -> Iterator[str]:
    inactive = [] if options.only else pack.inactive_names()
    yield f"{counted(len(chosen), 'rule set')} in {options.folder}:"
    yield from _describe_rule_sets(pack, [name for name in chosen if name not in inactive])
    if inactive:
        yield f"These do nothing until {_PARAMETERS} has their value:"
        yield from _describe_rule_sets(pack, inactive)

    if any(pack.sets_defaults(name) for name in chosen):
        yield "Defaults take effect only if a mutating webhook applies them: see docs/webhook.md."
    yield f"Set amounts and exemptions in {options.folder / _PARAMETERS}, then run:"
    yield f"  podlaw rules check {options.folder}"


def _describe_rule_sets(pack: _StarterPack, names: list[str]) -> Iterator[str]:
    width = max(map(len, names), default=0)
    for name in names:
        label = f"  {name:<{width}}  "
        about = yaml.safe_load(pack.rule_sets[name])["about"]
        yield from textwrap.wrap(about, 80, initial_indent=label, subsequent_indent=" " * len(label))


def _schema_line(schema: str) -> str:
    return f"# yaml-language-server: $schema=./{_SCHEMAS}/{schema}.schema.json\n"


def _write_schemas(folder: Path) -> None:
    (folder / _SCHEMAS).mkdir(exist_ok=True)
    schemas = (files("podlaw.engine") / "syntax" / "schema").iterdir()
    replace_files(
        {folder / _SCHEMAS / file.name: file.read_bytes() for file in schemas if file.name.endswith(".schema.json")}
    )
