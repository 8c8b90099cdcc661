"""Keeps an example from passing just because a rule could not read a declared field."""

from podlaw.engine.syntax.rule_tree import Rule
from podlaw.engine.verdict import UNREADABLE_FIELD, Verdict


def why_undecided(rule: Rule, verdict: Verdict) -> str:
    """Return the failure of an example that leaves its rule undecided, "" for any other example."""
    lines = {(case.place.file, case.place.line) for case in rule.cases}
    for warning in verdict.warnings:
        if UNREADABLE_FIELD in warning.explanation and (warning.rule.file, warning.rule.line) in lines:
            return f"has no result: {warning.summary}"
    return ""
