"""Reads the versions in a rules folder, and compares those of a copy with the shipped ones.

The files are only scanned. That is fast, and works for a copy so old that it no longer loads.
"""

import re
from collections.abc import Mapping
from typing import Final, NamedTuple

from podlaw.engine.syntax.rule_files import MANIFEST, RuleFiles
from podlaw.engine.values.versions import version_number

_HEADER_LINE: Final = re.compile(rb"^(policy|ruleset|version): *[\"']?([a-z0-9.-]+)", re.MULTILINE)
"""A line of a rule file that has its name or its version."""


class FolderVersions(NamedTuple):
    """What the headers of a folder's files say; "" stands for a line that is missing."""

    policy_name: str
    policy_version: str
    rule_sets: dict[str, str]
    """The version of each rule set, by its name."""


def scan_versions(files: RuleFiles) -> FolderVersions:
    """Return the versions of a policy and its rule sets, even if the files cannot be parsed."""
    headers = {}
    for file in files.files:
        if isinstance(file.data, bytes):
            headers[file.path] = {key.decode(): value.decode() for key, value in _HEADER_LINE.findall(file.data)}

    manifest = headers.get(MANIFEST, {})
    rule_sets = {header["ruleset"]: header.get("version", "") for header in headers.values() if "ruleset" in header}
    return FolderVersions(manifest.get("policy", ""), manifest.get("version", ""), rule_sets)


def find_newer_rule_sets(in_copy: Mapping[str, str], shipped: Mapping[str, str]) -> list[str]:
    """Return the names of the shipped rule sets that a copy lacks, or has in an earlier version."""
    return [name for name in sorted(shipped) if version_number(in_copy.get(name, "")) < version_number(shipped[name])]
