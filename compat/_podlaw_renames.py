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
    "messages.together": "_podlaw_retired.together",
}
"""Modules that are gone from their place."""

NAMES = {
    "cli.commands.evaluate:answers_for": "podlaw.cli.evaluation:answers_for",
    "cli.commands.evaluate:checked": "podlaw.cli.evaluation:checked",
    "cli.commands.evaluate:client_for": "podlaw.cli.evaluation:client_for",
    "cli.commands.evaluate:exit_status": "podlaw.cli.evaluation:exit_status",
    "cli.formats:SARIF": "podlaw.cli.sarif:SCHEMA",
    "cli.serve_options:add": "podlaw.cli.commands.serve_arguments:add_arguments",
    "cli.serve_options:add_ui": "podlaw.cli.commands.ui_arguments:add_arguments",
    "cli.serve_options:add_webhook": "podlaw.cli.commands.webhook_arguments:add_arguments",
    "engine:Answer": "podlaw.analysis.node_report:Answer",
    "engine:Interrupted": "podlaw.engine.errors:Cancelled",
    "engine:TestResult": "podlaw.authoring.policy_tests:TestResult",
    "engine:report": "_podlaw_retired.engine:report",
    "engine.codegen.digest:NO_EFFECT": "_podlaw_retired.digest:NO_EFFECT",
    "engine.errors:Interrupted": "podlaw.engine.errors:Cancelled",
    "engine.policy:Policy.asked": "podlaw.engine.inspection:questions",
    "engine.policy:Policy.check": "podlaw.authoring.checks:check",
    "engine.policy:Policy.compiled_digest": "podlaw.engine.inspection:compiled_digest",
    "engine.policy:Policy.inputs": "_podlaw_retired.engine:inputs",
    "engine.policy:Policy.inputs_of": "podlaw.engine.inspection:inputs_of",
    "engine.policy:Policy.memories": "_podlaw_retired.engine:memories",
    "engine.policy:Policy.questions": "_podlaw_retired.engine:questions",
    "engine.policy:Policy.reads": "_podlaw_retired.engine:reads",
    "engine.policy:Policy.test": "_podlaw_retired.engine:test",
    "engine.policy:Policy.vocabulary": "podlaw.authoring.vocabulary:vocabulary",
    "engine.values.functions:keys_of": "_podlaw_retired.functions:keys_of",
    "engine.values.functions:largest_map": "_podlaw_retired.functions:largest_map",
    "engine.values.functions:map_of": "_podlaw_retired.functions:map_of",
    "engine.values.functions:present": "_podlaw_retired.functions:present",
    "engine.values.functions:remember": "_podlaw_retired.functions:remember",
    "engine.values.functions:running": "_podlaw_retired.functions:running",
    "engine.values.functions:sum_maps": "_podlaw_retired.functions:sum_maps",
    "engine.verdict:Verdict.violations": "podlaw.engine.verdict:Verdict.refusals",
    "engine.verdict:Violation": "podlaw.engine.verdict:Finding",
    "fleet.question:EVERYWHERE": "podlaw.manifests.state:EVERYWHERE",
    "manifests.workloads:STATEFUL_SET": "_podlaw_retired.workloads:STATEFUL_SET",
    "manifests.workloads:WORKLOADS": "_podlaw_retired.workloads:WORKLOADS",
    "manifests.workloads:Workload": "_podlaw_retired.workloads:Workload",
    "messages.findings:rule_message": "podlaw.messages.wire:rule_message",
}
"""Functions, classes and constants that are gone from their module, and members that are gone from their class."""

KEYWORDS = {
    "cli.formats:github": {"_": "documents"},
    "cli.formats:junit_report": {"_": "documents"},
    "engine.policy:Policy.evaluate": {"interrupted": "is_cancelled"},
    "engine.policy:Policy.load": {"watch": "observer"},
}
"""Renamed parameters."""
