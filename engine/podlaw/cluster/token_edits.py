"""Replaces the tokens of a user in the text of a kubeconfig. Comments, layout and all other fields stay as they are."""

import json
from collections.abc import Mapping
from typing import Any

import yaml
from yaml.constructor import SafeConstructor


class LayoutError(Exception):
    """A kubeconfig that is written in a way that podlaw cannot edit."""


def with_tokens(content: bytes, user: str, tokens: Mapping[str, str]) -> bytes:
    """Return a kubeconfig with new values in the ``auth-provider`` of a user who has a ``refresh-token``.

    :raises LayoutError: if the file is not in UTF-8, or the edit would not give these values.
    """
    try:
        text = content.decode()
        expected = {**_read_config(text, user), **tokens}
        for key, token in tokens.items():
            text = _set_field(text, _find_config(text, user), key, json.dumps(token))
        if _read_config(text, user) == expected:
            return text.encode()
    except yaml.YAMLError, LookupError, TypeError, ValueError:
        pass  # its message would quote the file, and so its secrets
    raise LayoutError


def _read_config(text: str, user: str) -> Any:
    return _construct(_find_config(text, user))


def _find_config(text: str, user: str) -> Any:
    """Return the YAML node with the settings of a user's ``auth-provider``."""
    items = _fields(yaml.compose(text, yaml.SafeLoader))["users"].value
    node = {str(_construct(_fields(item)["name"])): item for item in items}[user]
    for key in ("user", "auth-provider", "config"):
        node = _fields(node)[key]
    return node


def _construct(node: Any) -> Any:
    constructor: Any = SafeConstructor()
    return constructor.construct_document(node)


def _fields(mapping: Any) -> dict[str, Any]:
    """Return the nodes in a mapping by their keys, including those that ``<<`` merges into it."""
    if not isinstance(mapping, yaml.MappingNode):
        raise LayoutError
    SafeConstructor().flatten_mapping(mapping)
    return {key.value: value for key, value in mapping.value}


def _set_field(text: str, config: Any, key: str, literal: str) -> str:
    old = _fields(config).get(key)
    if old is None:
        return _add_field(text, config, f'"{key}": {literal}')

    end = old.end_mark.index
    # Unlike the node, its token begins after any anchor, which other entries may refer to.
    for token in yaml.scan(text, yaml.SafeLoader):
        if isinstance(token, yaml.ScalarToken) and token.start_mark and token.end_mark and token.end_mark.index == end:
            end = len(text[:end].rstrip())  # a block scalar includes the line breaks after it
            return f"{text[: token.start_mark.index]}{literal}{text[end:]}"
    return f"{text[:end]} {literal}{text[end:]}"  # nothing follows the colon


def _add_field(text: str, config: Any, field: str) -> str:
    """Insert a field before ``refresh-token``."""
    start = {key.value: key.start_mark for key, _ in config.value}["refresh-token"]
    line_break = "\r\n" if "\r\n" in text else "\n"
    separator = ", " if config.flow_style else line_break + " " * start.column
    return f"{text[: start.index]}{field}{separator}{text[start.index :]}"
