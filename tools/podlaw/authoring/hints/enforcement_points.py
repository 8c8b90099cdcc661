"""Says where each house rule takes effect. That follows from what it reads, and from when it runs.

An *enforcement point* is a way of using podlaw: on files, as the service, as the webhook, or in an audit. For example,
the webhook sees no nodes, so a rule that reads one has no effect there.
"""

import textwrap
from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from podlaw.engine import Policy, Problem
from podlaw.engine.copies.comparison import list_copies
from podlaw.engine.copies.edits import describe_changes, find_unedited_rules
from podlaw.engine.loading.node_denials import NODE_INPUTS
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.replacement_checks import list_replacements
from podlaw.engine.simulations import replaced_names
from podlaw.engine.syntax.effects import Fill
from podlaw.engine.syntax.rule_tree import Source
from podlaw.engine.values.records import Record
from podlaw.manifests.units.subjects import OLD_INPUTS

FILES, SERVICE, WEBHOOK, AUDIT = POINTS = ("files", "service", "webhook", "audit")

_POINTS_BY_OPERATION: Final = {"CREATE": POINTS, "UPDATE": (SERVICE, WEBHOOK), "UPDATE/resize": (SERVICE, WEBHOOK)}
"""The points that evaluate each operation. Any other operation reaches only the service."""

_ALL_BUT_WEBHOOK: Final = (FILES, SERVICE, AUDIT)
_POINTS_BY_SUBPOLICY: Final[dict[str, tuple[str, ...]]] = {"node": _ALL_BUT_WEBHOOK, "namespace": _ALL_BUT_WEBHOOK}
"""Nobody asks the other subpolicies for findings."""

_COLUMNS: Final = 80


class Enforcement(Record, frozen=True):
    """Where a rule takes effect, and a remark on that; without a point, the remark says why."""

    name: str
    points: tuple[str, ...]
    remark: str = ""


def locate_house_rules(policy: Policy) -> Iterator[tuple[Source, Enforcement]]:
    """Yield each house rule with the points where it takes effect."""
    main = policy.rules.tree
    simulated = replaced_names(main)
    for subpolicy, checked_policy in policy.rules.check_affected().items():
        tree = main.parts[subpolicy] if subpolicy else main
        for source in tree.sources():
            if not tree.is_house(source.rule):
                continue

            finding = source.rule.finding(source.rule_set.name)
            if subpolicy in _POINTS_BY_SUBPOLICY:
                enforcement = Enforcement(finding, _POINTS_BY_SUBPOLICY[subpolicy], f"about a {subpolicy}")
            elif subpolicy:
                enforcement = Enforcement(finding, (FILES,))
            else:
                reads, _ = checked_policy.touched[checked_policy.digests.of(source.rule)]
                inputs = {name for kind, name in reads if kind == "input"}
                enforcement = _locate_in_main_policy(finding, tree, source, inputs)

            if enforcement.points and finding in simulated:  # the webhook uses the shipped rule instead
                points = tuple(point for point in enforcement.points if point != WEBHOOK)
                enforcement = Enforcement(finding, points, "a simulation")
            yield source, enforcement


def _locate_in_main_policy(finding: str, tree: PolicyTree, source: Source, inputs: set[str]) -> Enforcement:
    """Return where a rule takes effect that reads these inputs."""
    objects = sorted(name for name, old_name in OLD_INPUTS.items() if name in inputs or old_name in inputs)
    if len(objects) > 1:
        return Enforcement(finding, (), f"it reads {' and '.join(objects)}, and a request has only one of them")

    if node_inputs := sorted(inputs & NODE_INPUTS):
        if not _runs_with_node(tree, source.stage):
            remark = f"it reads {node_inputs[0]}, and stage `{source.stage}` never runs with a node"
            return Enforcement(finding, (), remark)
        return Enforcement(finding, (FILES, SERVICE), "about a node")
    if any(stage.for_questions for stage in tree.policy.stages if stage.name == source.stage):
        return Enforcement(finding, (FILES, SERVICE), "in questions")

    operations = set(source.rule.on or tree.policy.operations[:1])
    if stored_objects := sorted(inputs.intersection(OLD_INPUTS.values())):
        operations.discard("CREATE")  # a new object has no stored version
        if not operations:
            return Enforcement(finding, (), f"it reads {stored_objects[0]}, and does not run `on` an update")

    points = {point for operation in operations for point in _POINTS_BY_OPERATION.get(operation, (SERVICE,))}
    is_default = all(isinstance(case.effect, Fill) for case in source.rule.cases)
    is_about_new_object = bool(objects) and "CREATE" in operations
    if is_default and not is_about_new_object:  # the webhook changes only new Pods and claims
        points.discard(WEBHOOK)
    return Enforcement(finding, tuple(sorted(points, key=POINTS.index)), _describe_needs(tree, inputs))


def _runs_with_node(tree: PolicyTree, stage: str) -> bool:
    """Whether a stage belongs to a question that takes a node."""
    questions = [question for question in tree.policy.questions if stage in question.stages]
    return any(NODE_INPUTS & {*question.needs, *question.needs_one_of} for question in questions)


def _describe_needs(tree: PolicyTree, inputs: set[str]) -> str:
    """Name those of the inputs that only the webhook always has."""
    inputs = inputs - {"time"}  # every point supplies the time
    declared = tree.fact_schema.inputs
    inputs -= {name for name in declared if declared[name].guess_for}
    names = [name for name in declared if name in inputs and declared[name].unknown_when_absent]
    return f"needs {' and '.join(names)}" if names else ""


def ineffective_rules(policy: Policy) -> Iterator[Problem]:
    """Yield a problem for each house rule that takes effect nowhere."""
    for source, enforcement in locate_house_rules(policy):
        if not enforcement.points:
            hint = "see `Where a rule takes effect` in docs/house-rules.md"
            yield source.rule.place.problem(f"`{enforcement.name}` takes effect nowhere: {enforcement.remark}", hint)


def enforcement_lines(policy: Policy) -> Iterator[str]:
    """Yield a heading, and a line for each house rule and each simulation."""
    tree = policy.rules.tree
    copies = list_copies(tree)
    caveats = describe_changes(tree, copies)
    unedited = find_unedited_rules(copies)
    rows = list(dict.fromkeys(row for _, row in locate_house_rules(policy) if row.name not in unedited))
    simulated = replaced_names(tree)
    if simulated:
        simulated |= {copy.name for copy in copies if not copy.is_rule and copy.name in caveats}
    # A simulation needs a row of its own unless a house rule stands for it.
    listed = {row.name for row in rows}
    rows += _locate_simulations(tree, sorted(simulated - unedited.keys() - listed))
    if not rows:
        return

    yield "where they can take effect:"
    name_width = max(len(row.name) for row in rows)
    for row in rows:
        remarks = filter(None, (row.remark, caveats.get(row.name)))
        yield from _format_row(replace(row, remark="; ".join(remarks)), name_width)
    if simulated:
        yield "no cluster follows a simulation, so the webhook uses the shipped rule instead"


def _locate_simulations(tree: PolicyTree, names: list[str]) -> Iterator[Enforcement]:
    """Yield a row for each rule that is switched off, and for each definition or table that is replaced."""
    replacements = list(list_replacements(tree))
    for name in names:
        is_rule = "/" in name  # otherwise it is a definition or table
        remark = "off: a simulation" if is_rule else "a simulation"
        reads = {read for replacement in replacements if replacement.name == name for read in replacement.reads}
        if needs := _describe_needs(tree, {word for kind, word in reads if kind == "input"}):
            remark += f"; {needs}"
        yield Enforcement(name, _ALL_BUT_WEBHOOK, remark)


def _format_row(row: Enforcement, name_width: int) -> list[str]:
    """Return the line of a row; a remark that does not fit gets a second one."""
    line = f"  {row.name:<{name_width}}  {', '.join(row.points)}"
    if not row.remark:
        return [line]
    with_remark = f"{line} ({row.remark})"
    if len(with_remark) <= _COLUMNS:
        return [with_remark]
    return [line, *textwrap.wrap(f"({row.remark})", _COLUMNS, initial_indent="    ", subsequent_indent="    ")]
