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
"""The commands that were directly under ``podlaw``, by module."""

_RELEASED: Final = {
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

_ADDED: Final = {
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
"""Those that 0.2.0 added."""

_ADDED_LATER: Final = {
    "evaluate": "fix diff assumed-usage",
    "explain": "verbose",
    "node": "verbose",
    "rules try": "for-each filename namespace kubernetes rules config no-render allow-remote",
    "lsp": "stdio",
    "replay": "tags exclude-tags",
}
"""Those that 0.3.0 added."""

_ADDED_IN_0_4: Final = {
    **dict.fromkeys(("evaluate", "explain", "quota", "upgrade", "why", "audit", "rules diff"), "user group"),
    "node": "assumed-usage user group",
    "serve": "locked",
    "webhook": "default-mode ignore-looser-labels locked decision-log decision-log-size decision-log-sample",
    "replay": "profile",
}

_ADDED_IN_0_5: Final = {"webhook": "ignore-mutator"}


def expanded(command: str, arguments: Iterable[str]) -> Iterator[str]:
    """Yield the arguments of a command, with each prefix of exactly one released option written in full."""
    tables = _RELEASED, _ADDED, _ADDED_LATER, _ADDED_IN_0_4, _ADDED_IN_0_5
    releases = [[f"--{name}" for name in table.get(command, "").split()] for table in tables]
    remaining = iter(arguments)
    for argument in remaining:
        if argument == "--":
            yield from (argument, *remaining)
            return
        prefix, equals, value = argument.partition("=")
        if "--help".startswith(prefix) or any(prefix in release for release in releases):
            yield argument
            continue
        found = ([option for option in release if option.startswith(prefix)] for release in releases)
        matches = next(filter(None, found), [])  # the earliest release that knew the prefix decides
        yield matches[0] + equals + value if len(matches) == 1 else argument
