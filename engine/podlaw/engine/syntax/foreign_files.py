"""Tells rule files from the YAML files of other programs.

A rules folder may also contain manifests, Helm values or CI workflows, which must be skipped. But a damaged rule file
must not be skipped, or its rules would silently stop applying. Such a file may not be valid YAML, so the functions here
look for patterns in the bytes. Another program's file with a top-level key such as ``stage`` or ``policy`` can thus
be mistaken for a damaged rule file. The rules then need a folder of their own.
"""

import re
from typing import Final

from podlaw.engine.syntax.folder_layout import FIXED_NAMES, rule_file_of

# Signs of what a file is meant for. "Own" means typical of the files of a rules folder.
_RULE_KEY: Final = re.compile(rb"""(?:^|[{,])[ \t]*["']?(?:ruleset|for each|given)["']?[ \t]*:""", re.MULTILINE)
"""`for each:` or `{given:`, at any depth."""
_EXAMPLES_KEY: Final = re.compile(rb"""^[ {]*["']?examples?[ _-]?of["']? *:""", re.MULTILINE | re.IGNORECASE)
"""`examples of:`, or a typo such as `Example_of:`."""
_TOP_KEY: Final = re.compile(rb"""\n\{?["']?([A-Za-z][\w -]{0,63})["']?:""")
"""A key without indentation, such as `stage:`."""
_OWN_KEYS: Final = frozenset(
    {b"ruleset", b"about", b"stage", b"define", b"tables", b"cases", b"kinds", b"facts", b"policy", b"examples of"}
    | {b"harmless"}  # a table of kinds may have nothing else
)
_OWN_LIST: Final = re.compile(rb"^(?:rules:\s*(?:- |\[\{?)name:|tests: *\w)", re.MULTILINE)
"""`rules:` followed by `- name:`, or `tests: limits`."""
_FOREIGN_LIST_OR_TEMPLATE: Final = re.compile(rb"^(?:- (?:op|hosts|apiVersion):|\{\{)", re.MULTILINE)
"""`- op:` of a JSON patch, `- hosts:` of Ansible, a list of manifests, or `{{` of Helm."""
_LETTERS_OF_RULESET: Final = re.compile(rb"[rulest _-]{6,9}", re.IGNORECASE)
"""`rulset` or `rule-set`, but also `results`."""

# The stricter signs that a `.yml` file needs.
_MANIFEST_OR_FACTS_KEY: Final = re.compile(rb"""\b(?:stages|extends|facts|kinds)["']?:""")
"""`stages:` of a policy, or `kinds:` of its facts."""
_RULESET_IN_BRACES: Final = re.compile(rb"""[{,]\s*["']?ruleset["']?:""")
"""`{version: 1.0.0, ruleset:`, as in JSON."""
_TYPO_OF_RULESET: Final = re.compile(rb"r[ule]{2,3}[ _-]?(?:set|ste|est|st|et|se)", re.IGNORECASE)
"""`rulset` or `ruleste`, but not `results`."""
_OWN_KEY_SETS: Final = ({b"rules"}, {b"define"}, {b"tables"}, {b"tests", b"cases"}, {b"kinds", b"facts"})
"""A file of a rules folder has all top-level keys of one of these sets."""
_USUAL_KEYS: Final = frozenset({b"version", b"about", b"stage", b"on", b"let", b"for each", b"inputs"}).union(
    *_OWN_KEY_SETS
)


def has_examples(name: str, data: bytes) -> bool:
    """Whether a file has the further examples of a rule file; a slightly misspelt key counts, and is reported."""
    if not rule_file_of(name) or not _EXAMPLES_KEY.search(data):
        return False
    return not _starts_a_line(b"ruleset:", data) and not _starts_a_line(b"tests:", data)


def _starts_a_line(text: bytes, data: bytes) -> bool:
    return data.startswith(text) or b"\n" + text in data


def is_foreign(path: str, data: bytes) -> bool:
    """Whether a file is meant for another program. A damaged rule file is not: its errors must be reported."""
    if _starts_a_line(b"ruleset:", data) or has_examples(path, data):  # first, because finding all keys is slow
        return False

    keys = _top_keys(data)
    if b"apiVersion" in keys and b"ruleset" not in keys:
        return True
    if path in ("policy.yaml", "facts.yaml"):
        return False

    is_hidden = "/." in f"/{path}"
    if is_hidden:  # in `.github/` and the like, only a clear sign of rules counts
        return not _RULE_KEY.search(data)
    if keys & _OWN_KEYS or _RULE_KEY.search(data) or _OWN_LIST.search(data):
        return False
    if any(map(_LETTERS_OF_RULESET.fullmatch, keys)):
        return False

    # Without any sign of another program, it may be a rule file that was cut short.
    foreign_keys = keys - {b"version"}
    return bool(foreign_keys or _FOREIGN_LIST_OR_TEMPLATE.search(data) or path.endswith("values.yaml"))


def _top_keys(data: bytes) -> set[bytes]:
    return set(_TOP_KEY.findall(b"\n" + data))  # a search for line breaks is faster than one for `^`


def is_unrelated_yml(path: str, data: bytes) -> bool:
    """Whether a `.yml` file is meant for another program, even if :func:`is_foreign` does not say so.

    The first release ignored `.yml` files, so folders written for it may contain any. To keep these folders working,
    such a file needs clearer signs of rules than a `.yaml` file.
    """
    if not path.lower().endswith(".yml") or has_examples(path, data):
        return False
    if not data.strip() or b"<<<<<<<" in data:  # damaged: empty, or with a merge conflict
        return False

    keys = _top_keys(data)
    if keys & {b"ruleset", b"examples of"}:
        return False
    if path.rpartition("/")[2] in FIXED_NAMES:
        return not _MANIFEST_OR_FACTS_KEY.search(data)
    if any(map(_TYPO_OF_RULESET.fullmatch, keys)) or _RULESET_IN_BRACES.search(data):
        return False

    has_own_content = _OWN_LIST.search(data) or _RULE_KEY.search(data)
    has_own_keys = keys <= _USUAL_KEYS and any(key_set <= keys for key_set in _OWN_KEY_SETS)
    return not (has_own_content and has_own_keys)
