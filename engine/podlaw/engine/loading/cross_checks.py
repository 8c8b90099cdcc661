"""Checks that the files of a policy fit together: names refer to something, and nothing is declared twice.

Problems go to the reader. Expressions are checked later, by ``checker/``, once for each Kubernetes version.
"""

from collections.abc import Collection, Iterable

from podlaw.engine.errors import Place
from podlaw.engine.loading.node_denials import CANNOT_REJECT, WRITE_WARN, is_about_node
from podlaw.engine.loading.parsed_files import ParsedFile
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.internal_words import folder_of
from podlaw.engine.syntax.minors import overlap
from podlaw.engine.syntax.outline import Handover, PolicyFile, Question, Stage
from podlaw.engine.syntax.reader import Reader, nearest
from podlaw.engine.syntax.rule_tree import Definition, RuleSet, definitions_in
from podlaw.engine.syntax.types import TEXT


def check_questions(reader: Reader, policy: PolicyFile, fact_schema: FactSchema) -> None:
    """Report the stages, inputs and conclusions that a question names, but the policy lacks."""
    stages = [stage.name for stage in policy.stages]
    conclusions = fact_schema.conclusions | fact_schema.memories
    for question in policy.questions:
        _check_known(reader, question.place, "stage", question.stages, stages)
        _check_known(reader, question.place, "input", question.needs + question.needs_one_of, fact_schema.inputs)
        if question.each and not _has_valid_each(question, fact_schema):
            hint = "`each: {INPUT: LIST}`: one of its `needs`, and an input that is a list of such, or a list of texts"
            reader.problem(question.place, f"`{question.name}` cannot be asked of each `{question.each}`", hint)
        _check_known(reader, question.place, "conclusion", question.answers, conclusions)


def _check_known(reader: Reader, place: Place, noun: str, names: Iterable[str], known: Collection[str]) -> None:
    for name in names:
        if name not in known:
            reader.problem(place, f"there is no {noun} `{name}`", nearest(name, known))


def _has_valid_each(question: Question, fact_schema: FactSchema) -> bool:
    """Whether ``each: {INPUT: LIST}`` names an input that the question needs, and a list of values for it."""
    declared = fact_schema.inputs.get(question.each)
    if declared is None or question.each not in question.needs or not question.of:
        return False
    if isinstance(question.of, tuple):  # the texts themselves, instead of the name of a list
        return (declared.type.of or declared.type) == TEXT
    source = fact_schema.inputs.get(question.of)
    return source is not None and source.type.of == declared.type


def check_operations(reader: Reader, policy: PolicyFile, rule_sets: dict[str, RuleSet]) -> None:
    """Report unknown operations in the ``on`` of rules."""
    for rule_set in rule_sets.values():
        for rule in rule_set.rules:
            for name, place in zip(rule.on, rule.on_at, strict=False):
                if name not in policy.operations:
                    hint = nearest(name, policy.operations) or f"it answers {', '.join(policy.operations)}"
                    reader.problem(place, f"the policy does not answer operation `{name}`", hint, written=name)


def check_rule_set_names(reader: Reader, policy: PolicyFile, rule_sets: dict[str, RuleSet]) -> None:
    """Report unknown rule sets in ``policy.yaml``."""
    for stage in policy.stages:
        for name, place in stage.named_at.items():
            if name and name not in rule_sets:
                reader.problem(place, f"there is no rule set `{name}`", nearest(name, rule_sets), written=name)


def check_stages(reader: Reader, policy: PolicyFile, rule_sets: dict[str, RuleSet], fact_schema: FactSchema) -> None:
    """Report a missing HTTP code, an unknown input in ``of``, and a rule set that would run twice."""
    seen: set[str] = set()
    for stage in policy.stages:
        if not stage.code:
            _check_nothing_denies(reader, policy, stage, rule_sets)
        if stage.of:
            _check_known(reader, stage.place, "input", [stage.of], fact_schema.inputs)

        for name in stage.rule_sets:
            if name in seen:
                message = f"rule set `{name}` stands in two stages"
                reader.problem(stage.named_at[name], message, "take it out of one", written=name)
            seen.add(name)


def _check_nothing_denies(reader: Reader, policy: PolicyFile, stage: Stage, rule_sets: dict[str, RuleSet]) -> None:
    for name in stage.rule_sets:
        denying = [rule for rule in rule_sets[name].rules if rule.denies] if name in rule_sets else []
        about_nodes = [rule for rule in denying if is_about_node(rule, policy, rule_sets.values())]
        for rule in about_nodes:  # a `code` would not help these
            reader.problem(rule.place, CANNOT_REJECT, WRITE_WARN)
        if len(about_nodes) == len(denying):
            continue

        place = stage.place
        if stage.named_at[name].file != place.file:  # point to the author's file, not into the extended policy
            place = stage.named_at[name]
        message = f"rules of stage `{stage.name}` deny, but it lacks `code`"
        reader.problem(place, message, "put them into a stage with an HTTP code, such as `code: 403`")


def check_all_run(
    reader: Reader, policy: PolicyFile, rule_sets: dict[str, RuleSet], files: dict[str, ParsedFile]
) -> None:
    """Report the rule sets that no stage runs, unless the line with their ``stage`` has a problem already."""
    reported_lines = {(problem.file, problem.line) for problem in reader.problems}
    stage_places = [file.stage.place for file in files.values() if file.stage]
    reported_files = {place.file for place in stage_places if (place.file, place.line) in reported_lines}

    in_stages = {name for stage in policy.stages for name in stage.rule_sets}
    for name, rule_set in rule_sets.items():
        if name in in_stages or rule_set.place.file in reported_files:
            continue
        if name and rule_set.rules:
            reader.problem(rule_set.place, f"no stage of policy.yaml runs rule set `{name}`", "add it to a stage")


def check_definitions(reader: Reader, rule_sets: dict[str, RuleSet]) -> None:
    """Report a name that has two definitions for the same Kubernetes version."""
    seen: dict[str, list[Definition]] = {}
    for definition in definitions_in(rule_sets.values()):
        namesakes = seen.setdefault(definition.name, [])
        if other := _find_conflict(definition, namesakes):
            message = f"`{definition.name}` is defined twice, also at {other.place.file}:{other.place.line}"
            reader.problem(definition.place, message, "give one of them a different name, or `since` and `until`")
        namesakes.append(definition)


def _find_conflict(definition: Definition, namesakes: list[Definition]) -> Definition | None:
    for other in namesakes:
        is_replaced = definition.replaces and folder_of(other.place.file) != folder_of(definition.place.file)
        if not is_replaced and overlap(other, definition):
            return other
    return None


def check_tables(reader: Reader, rule_sets: dict[str, RuleSet], fact_schema: FactSchema) -> None:
    """Report a table that has the name of an input, a note, a definition or another table."""
    taken = dict.fromkeys(fact_schema.inputs, "an input") | dict.fromkeys(fact_schema.notes, "notes")
    for definition in definitions_in(rule_sets.values()):
        taken[definition.name] = f"defined at {definition.place.file}:{definition.place.line}"

    for rule_set in rule_sets.values():
        for table in rule_set.tables:
            if table.name in taken:
                message = f"the table `{table.name}` cannot be told from what is {taken[table.name]}"
                reader.problem(table.place, message, "give it a different name")
            taken[table.name] = f"a table at {table.place.file}:{table.place.line}"


def check_handover(reader: Reader, handover: Handover, main: PolicyTree, subpolicy: PolicyTree) -> None:
    """Report an unknown question or input in the ``handover`` of a subpolicy."""
    questions = [question.name for question in main.policy.questions]
    if handover.question not in questions:
        message = f"the main policy has no question `{handover.question}`"
        reader.problem(handover.place, message, nearest(handover.question, questions))

    common_inputs = sorted(subpolicy.fact_schema.inputs.keys() & main.fact_schema.inputs.keys())
    for name in sorted({handover.admitted, handover.joins}):
        if name not in common_inputs:
            reader.problem(handover.place, f"`{name}` is not an input of both policies", nearest(name, common_inputs))
