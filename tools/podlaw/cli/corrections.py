"""Finds the command line that was probably meant, after argparse has rejected one.

- ``podlaw evaluate pod.yaml`` becomes ``podlaw evaluate -f pod.yaml``.
- ``podlaw evaluate -f pod.yaml --context prod`` becomes ``podlaw why --context prod -f pod.yaml``.
- ``podlaw upgrade --to 1.36 --context prod`` becomes ``podlaw audit --context prod --to 1.36``.
"""

import argparse
import re
from collections.abc import Container, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Final, NamedTuple

_MANIFEST_SUFFIXES: Final = (".yaml", ".yml", ".json")
_CLUSTER_OPTIONS: Final = ("--context", "--kubeconfig")
_COMMANDS_FOR_FILES: Final = ("evaluate", "explain", "quota", "upgrade")
_BARE_OPTION: Final = re.compile(r"-\w|--[\w-]+")
"""An option without a value in the same word."""


class Correction(NamedTuple):
    """What is wrong with a command line, and the one to try instead."""

    problem: str
    command: list[str]


def find_correction(prog: str, typed: Sequence[str], message: str, flags: Container[str]) -> Correction | None:
    """Return the correction for an error ``message`` of argparse, if there is one.

    ``prog`` is the command, such as "podlaw evaluate", and ``typed`` the words after it. ``flags`` are its options that
    take no value.
    """
    if command := _find_command_without_cluster(prog, typed, message):
        corrected = _as_audit(typed) if command == "upgrade" else _as_why(typed)
        return Correction(f"`{command}` reads only files", corrected)

    if corrected := _correct_file_arguments(prog, typed, message, flags):
        problem = "this command has no -f" if "-f" in typed[1:] else "name manifests with -f"
        if typed[0] == "node":
            problem += "; name a node's Pods with --pods"
        return Correction(problem, corrected)
    return None


def _find_command_without_cluster(prog: str, typed: Sequence[str], message: str) -> str:
    """Return the command if it reads only files, and the error comes from naming a cluster; else ""."""
    has_option = any(word.partition("=")[0] in _CLUSTER_OPTIONS for word in typed)
    if not has_option or not ("unrecognized arguments" in message or "required: -" in message):
        return ""
    _podlaw, command, *_ = *prog.split(), *typed
    return command if command in _COMMANDS_FOR_FILES else ""


def _as_audit(typed: Sequence[str]) -> list[str]:
    """Return the command that checks the same upgrade for everything in the cluster."""
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    for name in (*_CLUSTER_OPTIONS, "--from", "--to"):
        parser.add_argument(name, nargs="?")
    parser.set_defaults(context="NAME", to="VERSION")
    known, _ = parser.parse_known_args(typed)
    return ["podlaw", "audit", *_as_words(vars(known))]


def _as_why(typed: Sequence[str]) -> list[str]:
    """Return the command that checks the same files against the cluster; other options may not apply to it."""
    parser = argparse.ArgumentParser(add_help=False, allow_abbrev=False)
    parser.add_argument("-f", "--filename", nargs="*", action="extend", default=[])
    for name in _CLUSTER_OPTIONS:
        parser.add_argument(name, nargs="?")
    parser.add_argument("--namespace", "-n", nargs="?")
    known, rest = parser.parse_known_args(typed)

    values = vars(known)
    files = values.pop("filename") or [word for word in rest if word.endswith(_MANIFEST_SUFFIXES)] or ["FILE"]
    return ["podlaw", "why", *_as_words(values), "-f", *files]


def _as_words(options: Mapping[str, str | None]) -> Iterator[str]:
    for name, value in options.items():
        if value:
            yield from (f"--{name}", value)


def _correct_file_arguments(prog: str, typed: Sequence[str], message: str, flags: Container[str]) -> list[str]:
    """Return the command line that was meant if the error is about naming manifests, else []."""
    # The command takes no manifests: `podlaw rules check -f pod.yaml`.
    if message.startswith("unrecognized arguments: -f") and "-f" in typed[:-1]:
        return ["podlaw", "evaluate", *typed[typed.index("-f") :]]

    # The command is missing: `podlaw pod.yaml`.
    if prog == "podlaw" and typed and typed[0].endswith(_MANIFEST_SUFFIXES):
        return ["podlaw", "evaluate", "-f", *typed]

    # The -f is missing: `podlaw evaluate pod.yaml`. It goes before the first word that belongs to no option.
    if "required: -f" in message:
        for index, (previous, word) in enumerate(pairwise(("", *typed))):
            may_be_value = _BARE_OPTION.fullmatch(previous) and previous not in flags  # also of an unknown option
            if not may_be_value and not word.startswith("-"):
                return [*prog.split(), *typed[:index], "-f", *typed[index:]]
    return []
