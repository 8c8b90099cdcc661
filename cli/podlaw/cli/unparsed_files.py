"""Warns of what in the rules folders of a command may be damaged, expects an input in vain, or is a simulation."""

import argparse
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Final

from podlaw.cli.output.text import write_errors
from podlaw.cli.rules_folder import NoRulesError, rules_folder
from podlaw.engine import PolicyError, Problem
from podlaw.engine.cache import Cache
from podlaw.engine.inventory import unparsed_files
from podlaw.engine.syntax.rule_files import rule_files, shipped_folder
from podlaw.engine.values.own_names import unqualified

_UNSUPPLIED: Final = "no request can supply the input `{}`: rules find it empty, so their answers may be wrong"


def warn_of_unparsed_files(options: argparse.Namespace) -> bool:
    """Write a warning for each such file, and return whether there is one."""
    problems: set[Problem] = set()
    for option in _named_folders(options):
        with suppress(NoRulesError, PolicyError):  # the command reports these
            folder = rules_folder(option)
            if folder != shipped_folder():
                problems.update(unparsed_files(folder, rule_files(folder)))
    write_errors(f"warning: {problem}" for problem in sorted(problems))
    return bool(problems)


def warn_of_unsupplied_inputs(options: argparse.Namespace) -> None:
    """Write a warning for each input that a folder adds, and that is absent in every request of a command."""
    for option in _named_folders(options) if "filename" in options else ():
        with suppress(NoRulesError, PolicyError):  # the command reports these
            folder = rules_folder(option)
            files = rule_files(folder) if folder != shipped_folder() else None
            added = (*files.extended[1:], files) if files and files.extends else ()
            if any(file.path == "facts.yaml" for each in added for file in each.files):
                from podlaw.engine import Policy  # the process that accepts calls starts without these
                from podlaw.messages.request import SUPPLIED

                schema = Policy.load(folder).outline.fact_schema
                inputs = (one for name, one in schema.inputs.items() if name not in SUPPLIED.union(schema.memories))
                write_errors(
                    f"warning: {one.place.problem(_UNSUPPLIED.format(unqualified(one.name)))}" for one in inputs
                )


def warn_of_simulations(options: argparse.Namespace) -> None:
    """Write a warning if a command answers about manifests with other rules for what Kubernetes does."""
    for option in _named_folders(options) if "filename" in options and "old" not in options else ():
        with suppress(NoRulesError, PolicyError):  # the command reports these
            folder = rules_folder(option)
            if folder == shipped_folder() or not (files := rule_files(folder)).extends:
                continue
            if names := Cache.of_user().kept(f"{files.digest().hex()}/simulations", partial(_simulated, folder), str):
                write_errors([f"warning: this is a simulation: no cluster follows your change of {names}"])


def _simulated(folder: Path) -> str:
    from podlaw.authoring.places import simulations  # only a folder that has changed needs these
    from podlaw.engine import Policy

    return ", ".join(sorted(simulations(Policy.load(folder))))


def _named_folders(options: argparse.Namespace) -> list[Path | None]:
    """Return the options that name the rules of a command; None stands for the default folder."""
    given = vars(options)
    if "old" in given:
        return [given["old"], given["new"]]
    if "rules" not in given or given.get("server") or "log_level" in given:  # a server warns in its log
        return []
    named = given.get("folder") or given["rules"] or None
    return list(named) if isinstance(named, list) else [named]
