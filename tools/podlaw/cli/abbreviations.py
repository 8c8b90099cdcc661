"""Keeps released spellings working: former commands, and abbreviations that a later option would make ambiguous."""

from collections.abc import Iterable, Iterator
from typing import Final

FORMER_NAMES: Final = {
    "init": "init",
    "check": "check",
    "test": "test",
    "mutants": "mutate",
    "exceptions": "exceptions",
    "vocabulary": "vocabulary",
    "replay": "replay",
    "record": "record",
    "answer": "conform",
}
"""By module, the name that a command had directly under ``podlaw`` before it moved into ``rules`` or ``cases``."""

_RELEASED_IN_0_1: Final = {
    "evaluate": (
        "rules server ca cert key token filename namespace kubernetes config output verbose allow-empty orders"
    ),
    "ui": "rules listen no-browser insecure",
    "explain": "rules server ca cert key token filename namespace kubernetes config output",
    "why": (
        "filename context kubeconfig namespace all-namespaces dry-run rules server ca cert key token "
        "kubernetes config output verbose"
    ),
    "upgrade": "rules server ca cert key token filename namespace config from to output",
    "audit": ("filename context limit-ranges kubeconfig namespace rules from to kubernetes nodes processes ray output"),
    "node": (
        "rules context kubeconfig node pods summary kubelet-config pod limit-ranges steps signal layout "
        "kubernetes output"
    ),
    "serve": (
        "rules listen http no-reflection workers waiting remember default-seconds max-seconds tls-cert "
        "tls-key client-ca client token-file insecure log-level log-every delay grace decision-log "
        "decision-log-size decision-log-sample"
    ),
    "webhook": (
        "rules listen tls-cert tls-key context kubeconfig workers waiting remember log-level log-every delay grace"
    ),
    "init": "only",
    "check": "rules",
    "test": "rules tests junit coverage cases least",
    "mutate": "rules cases equivalent only shard processes least all output",
    "rules list": "rules output",
    "rules diff": "filename decisions context kubeconfig namespace kubernetes config output",
    "exceptions": "rules filename namespace kubernetes config within",
    "vocabulary": "rules",
    "replay": (
        "rules server ca cert key token kubernetes operation prefix id facets shard show expected-failures junit"
    ),
    "record": "rules filename requests namespace kubernetes config",
    "conform": "rules",
}
"""The long options of each command in 0.1.0."""

_ADDED_IN_0_2: Final = {
    "evaluate": ("no-render allow-remote strict changed"),
    "explain": ("no-render allow-remote strict"),
    "why": ("as as-group as-uid no-render allow-remote strict"),
    "quota": (
        "rules server ca cert key token filename namespace kubernetes config no-render allow-remote strict output nodes"
    ),
    "upgrade": ("no-render allow-remote strict"),
    "audit": ("as as-group as-uid config no-render allow-remote strict"),
    "node": ("as as-group as-uid"),
    "serve": ("also-rules evaluations most-seconds"),
    "webhook": ("as as-group as-uid evaluations"),
    "init": ("with-defaults schemas"),
    "check": ("lock locked"),
    "rules diff": ("as as-group as-uid no-render allow-remote strict"),
    "exceptions": ("no-render allow-remote"),
    "replay": ("program timeout context kubeconfig as as-group as-uid create-namespaces"),
    "record": ("audit-log limits no-render allow-remote"),
}

_ADDED_IN_0_3: Final = {
    "evaluate": "fix diff assumed-usage",
    "explain": "verbose",
    "node": "verbose",
    "rules try": "for-each filename namespace kubernetes rules config no-render allow-remote",
    "lsp": "stdio",
    "replay": "tags exclude-tags",
}

_ADDED_IN_0_4: Final = {
    **dict.fromkeys(("evaluate", "explain", "quota", "upgrade", "why", "audit", "rules diff"), "user group"),
    "node": "assumed-usage user group",
    "serve": "locked",
    "webhook": "default-mode ignore-looser-labels locked decision-log decision-log-size decision-log-sample",
    "replay": "profile",
}

_ADDED_IN_0_5: Final = {"webhook": "ignore-mutator"}

_ADDED_IN_0_7: Final = {"check": "renew-lock"}

_ADDED_IN_0_10: Final = {"replay": "by-value"}

_ADDED_IN_0_14: Final = {"serve": "control-plane"}


def expanded(command: str, arguments: Iterable[str]) -> Iterator[str]:
    """Yield the arguments of a command, with each prefix of exactly one released option written in full."""
    options_by_release = []
    for table in (
        _RELEASED_IN_0_1,
        _ADDED_IN_0_2,
        _ADDED_IN_0_3,
        _ADDED_IN_0_4,
        _ADDED_IN_0_5,
        _ADDED_IN_0_7,
        _ADDED_IN_0_10,
        _ADDED_IN_0_14,
    ):
        options_by_release.append([f"--{name}" for name in table.get(command, "").split()])

    remaining = iter(arguments)
    for argument in remaining:
        if argument == "--":  # no options follow
            yield argument
            yield from remaining
            return
        prefix, equals, value = argument.partition("=")
        yield _expand_prefix(prefix, options_by_release) + equals + value


def _expand_prefix(prefix: str, options_by_release: list[list[str]]) -> str:
    """Return the option that a prefix meant in the first release that knew it, or the prefix if it meant none.

    For example, `evaluate --fi` still means `--filename`, although `--fix` was added later.
    """
    if "--help".startswith(prefix) or any(prefix in options for options in options_by_release):
        return prefix

    for options in options_by_release:
        if matches := [option for option in options if option.startswith(prefix)]:
            return matches[0] if len(matches) == 1 else prefix
    return prefix
