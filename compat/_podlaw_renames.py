"""Where released names are today. Keys are names as they were released; see README.md."""

MODULES = {
    "cli.cases.accounting": "podlaw.conformance.accounting",
    "cli.cases.comparison": "podlaw.conformance.comparison",
    "cli.cases.facets": "podlaw.conformance.facets",
    "cli.cases.format": "podlaw.conformance.format",
    "cli.cases.logged": "podlaw.conformance.logged",
    "cli.cases.looks": "podlaw.conformance.sync_cycles",
    "cli.cases.masking": "podlaw.conformance.masking",
    "cli.cases.messages": "podlaw.conformance.messages",
    "cli.cases.node_facets": "podlaw.conformance.node_facets",
    "cli.cases.replaying": "podlaw.conformance.replaying",
    "cli.decision_writer": "podlaw.conformance.decision_writer",
    "engine.quantity": "podlaw.engine.values.quantity",
}
"""Modules that are gone from their place."""

NAMES = {
    "engine:Answer": "podlaw.analysis.node_report:Answer",
    "engine:Interrupted": "podlaw.engine.errors:Cancelled",
    "engine:TestResult": "podlaw.authoring.policy_tests:TestResult",
    "engine:report": "_podlaw_retired.engine:report",
    "engine.errors:Interrupted": "podlaw.engine.errors:Cancelled",
    "engine.verdict:Verdict.violations": "podlaw.engine.verdict:Verdict.refusals",
    "engine.verdict:Violation": "podlaw.engine.verdict:Finding",
}
"""Functions, classes and constants that are gone from their module, and members that are gone from their class."""

KEYWORDS = {
    "engine.policy:Policy.evaluate": {"interrupted": "is_cancelled"},
    "engine.policy:Policy.load": {"watch": "observer"},
}
"""Renamed parameters."""
