"""``podlaw rules list``: lists the rule sets with their versions, digests and Kubernetes versions."""

import argparse
import json
import sys
from dataclasses import asdict
from typing import Final

from podlaw.cli.output.text import align_columns, write_lines
from podlaw.cli.rules_folder import rules_folder
from podlaw.engine import Policy
from podlaw.engine.inspection import compiled_digest
from podlaw.engine.values.minors import in_order

_DIGEST_SHOWN: Final = 12


def run(options: argparse.Namespace) -> int:
    """List the rule sets of a folder, and the digest for each Kubernetes version; return 0."""
    policy = Policy.load(rules_folder(options.rules))
    if options.output == "json":
        _print_json(policy)
    else:
        _print_table(policy)
    return 0


def _print_json(policy: Policy) -> None:
    rule_sets = [asdict(rule_set) for rule_set in policy.describe()]
    minors = [{"kubernetes": minor, "digest": compiled_digest(policy, minor)} for minor in policy.minors]
    data = {"version": policy.version, "digest": policy.digest, "minors": minors, "ruleSets": rule_sets}
    sys.stdout.write(json.dumps(data, indent=2) + "\n")


def _print_table(policy: Policy) -> None:
    rows = [["rule set", "version", "rules", "digest", "kubernetes"]]
    for rule_set in policy.describe():
        digest = rule_set.digest[:_DIGEST_SHOWN]
        minors = " ".join(in_order(rule_set.minors))
        rows.append([rule_set.name, rule_set.version, str(rule_set.rules), digest, minors])

    write_lines(line.rstrip() for line in align_columns(rows))
    sys.stdout.write(f"policy {policy.version} {policy.digest}\n")
    for minor in in_order(policy.minors):
        sys.stdout.write(f"compiled for Kubernetes {minor} {compiled_digest(policy, minor)}\n")
