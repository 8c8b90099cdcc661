"""Keeps a folder working after the extended policy has renamed a kind, and listed it under ``former names``."""

from collections.abc import Mapping as Files
from dataclasses import replace
from functools import partial

from podlaw.engine.loading.declarations import FACTS
from podlaw.engine.loading.parsed_files import ParsedFile
from podlaw.engine.loading.qualifying import rename_in_yaml, rewritten
from podlaw.engine.syntax.expression_tree import Tree
from podlaw.engine.syntax.rule_tree import Definition
from podlaw.engine.syntax.yaml_nodes import Mapping, as_mapping


def with_present_names(base: Files[str, ParsedFile], folder: Files[str, ParsedFile]) -> dict[str, ParsedFile]:
    """Return the files of a folder with each former name of a kind replaced by its present name in ``base``.

    A kind that the folder declares with ``about`` is the folder's own, and keeps its name.
    """
    described = {name for name, kind in _read_kinds(folder).items() if kind.get("about") is not None}
    new_names = {}
    for name, kind in _read_kinds(base).items():
        for former in kind.texts_at("former names"):
            if former not in described:
                new_names[former] = name
    if not new_names:
        return dict(folder)

    files = {}
    for path, file in folder.items():
        if path == FACTS and file.node is not None:
            files[path] = replace(file, node=rename_in_yaml(file.node, (), partial(_rename_in_facts, new_names)))
        else:
            files[path] = replace(file, rule_set=rewritten(file.rule_set, partial(_rename_in_rules, new_names)))
    return files


def _read_kinds(files: Files[str, ParsedFile]) -> dict[str, Mapping]:
    facts = as_mapping(files[FACTS].node if FACTS in files else None)
    return {name.value: as_mapping(kind) for name, kind in facts.mapping_at("kinds").entries}


def _rename_type(new_names: dict[str, str], words: str) -> str:
    """Rename the kinds in a phrase such as ``optional list of Pod``."""
    return " ".join(new_names.get(word, word) for word in words.split())


def _rename_in_facts(new_names: dict[str, str], path: tuple[str, ...], text: str) -> str:
    can_name_kind = path == ("kinds",) or path[-1:] == ("type",)
    return _rename_type(new_names, text) if can_name_kind else text


def _rename_in_rules(new_names: dict[str, str], node: object) -> object:
    if isinstance(node, Definition):
        return replace(node, given=tuple((name, _rename_type(new_names, words)) for name, words in node.given))
    if isinstance(node, Tree) and node.form == "fact":
        return replace(node, word=_rename_type(new_names, node.word))
    return node
