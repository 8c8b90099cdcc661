"""Gives a folder the present names of the kinds that the extended policy lists under `former names`."""

from collections.abc import Mapping as Files
from dataclasses import replace
from functools import partial
from typing import Any

from podlaw.engine.loading.parsed_files import ParsedFile
from podlaw.engine.loading.qualifying import renamed_yaml, rewritten
from podlaw.engine.loading.shadowing import FACTS
from podlaw.engine.syntax.expression_tree import Tree
from podlaw.engine.syntax.reader import Reader
from podlaw.engine.syntax.rule_tree import Definition
from podlaw.engine.syntax.yaml_nodes import Mapping


def with_present_names(base: Files[str, ParsedFile], own: Files[str, ParsedFile]) -> dict[str, ParsedFile]:
    """Return the files of a folder with the kinds renamed; a kind that the folder describes itself keeps its name."""
    reader = Reader()
    described = {name for name, kind in _kinds(own).items() if kind.get("about") is not None}
    names = {
        former: name
        for name, kind in _kinds(base).items()
        for former in reader.texts(kind.get("former names"))
        if former not in described
    }
    if not names:
        return dict(own)
    files = {
        path: replace(file, rule_set=rewritten(file.rule_set, partial(_in_rules, names))) for path, file in own.items()
    }
    if FACTS in files and (facts := files[FACTS].node) is not None:
        files[FACTS] = replace(files[FACTS], node=renamed_yaml(facts, (), partial(_in_facts, names)))
    return files


def _kinds(files: Files[str, ParsedFile]) -> dict[str, Mapping]:
    reader = Reader()
    facts = reader.mapping(files[FACTS].node if FACTS in files else None)
    return {name.value: reader.mapping(kind) for name, kind in reader.mapping(facts.get("kinds")).entries}


def _type(names: dict[str, str], words: str) -> str:
    return " ".join(names.get(word, word) for word in words.split())


def _in_facts(names: dict[str, str], path: tuple[str, ...], text: str) -> str:
    return _type(names, text) if path == ("kinds",) or path[-1:] == ("type",) else text


def _in_rules(names: dict[str, str], node: object) -> dict[str, Any]:
    if isinstance(node, Definition):
        return {"given": tuple((name, _type(names, words)) for name, words in node.given)}
    if isinstance(node, Tree) and node.form == "fact":
        return {"word": _type(names, node.word)}
    return {}
