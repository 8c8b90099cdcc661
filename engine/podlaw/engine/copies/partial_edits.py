"""Warns about edits that reach only some of the rules that they concern, and says what to write instead.

- An author edits the definition ``classResources`` in a copied file, but rules in other files still use the original.
- An author edits a rule that only reports a total, but other rules compute that total from its definition.
- An author changes a rule that sets a default, but another rule sets the same default at another step.

For example, if the edited definition `total` is public, the first warning and its hint are:

    your edit of `total` reaches only the rules in your folder: the original is still used by quota/usage and 2 more
    move it under `replace:` in a file without rules, beside policy.yaml

The loader cannot simply apply them everywhere, because folders of earlier releases must keep their answers.
The warnings do not change the exit status, even with ``--strict``. A server logs them as the event ``partial edit``.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final

from podlaw.engine.checker.dependencies import find_used_words
from podlaw.engine.copies.comparison import CopiedDeclaration, list_copies
from podlaw.engine.copies.edits import Edit, find_unedited_rules, list_edits
from podlaw.engine.copies.fingerprints import Declaration, group_variants
from podlaw.engine.copies.users import UserIndex
from podlaw.engine.errors import Problem
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.effects import Conclude, Fill
from podlaw.engine.syntax.expression_tree import Tree, list_nodes
from podlaw.engine.syntax.rule_tree import Definition, Rule, RuleSet
from podlaw.engine.syntax.tables import Table

FULL_COPY: Final = "see `A copy of all rules` in docs/extending.md"
_MAX_FILES: Final = 8
"""If an author would have to copy more files than this, a copy of all rules is simpler."""

_WHOLE_NUMBER = "compared"
_VARYING = frozenset((_WHOLE_NUMBER, "ratioToCompare", "maxRatioToCompare"))
"""The shipped definitions whose unit depends on the version."""
_VARYING_HINT = (
    "write the comparison without the names that start with `compared`, "
    "as in `limit > max * 1.5` or `amount(limit) > amount(request) * amount(ratio)`"
)


def find_partial_edits(tree: PolicyTree) -> list[Problem]:
    """Return a warning for each such edit in the folders of a chain."""
    declarations = list_copies(tree)
    warnings = list(_check_repeated_defaults(tree, declarations))
    for edit in list_edits(tree, declarations):
        if edit.missed:
            warnings.append(_describe_missed_rules(tree, edit))
        elif edit.declaration.is_rule:
            warnings += _check_reporting_rule(tree, edit.declaration)
        for variant in edit.declaration.variants:
            if isinstance(variant, Rule):
                warnings += _check_varying_units(variant)
    return sorted(warnings)


def _describe_missed_rules(tree: PolicyTree, edit: Edit) -> Problem:
    effect = "reaches only the rules in your folder" if edit.minors else "has no effect"
    rules = _summarize(use.rule for use in edit.missed)
    message = f"your edit of `{edit.declaration.name}` {effect}: the original is still used by {rules}"
    return edit.declaration.variants[0].place.problem(message, _advise(tree, edit))


def _summarize(rules: Iterable[str]) -> str:
    first, *others = dict.fromkeys(rules)
    return f"{first} and {len(others)} more" if others else first


def _advise(tree: PolicyTree, edit: Edit) -> str:
    """Return the simplest way to give an edited definition or table its full effect.

    The first row that applies decides:

        the original is                                the advice is to
        a public definition                            replace it
        a table of an extended folder                  change its rows in policy.yaml
        used by a public definition in its file        replace that definition
        used through a few files of one subpolicy      copy those files too
        anything else                                  read the documentation, or copy all rules
    """
    original = edit.declaration.originals[0]
    subpolicy = _find_subpolicy(tree, original)
    if isinstance(original, Definition) and not original.internal_to:
        return f"move it {_locate_replacement(subpolicy)}"
    if isinstance(original, Table) and tree.is_added(original.place.file):
        return "write the changed rows under `tables:` in policy.yaml instead"

    obstacle = "a table cannot be replaced" if isinstance(original, Table) else "it is internal"
    if public := " or ".join(f"`{name}`" for name in _find_public_users(tree, original)):
        return f"{obstacle}, so make the change in {public} instead, {_locate_replacement(subpolicy)}"

    # The edit reaches all files of its folder, but only within one subpolicy.
    files = {file for use in edit.missed for file in use.files if not tree.is_own(file)} - _find_whole_copies(tree)
    paths = sorted(file.partition("/")[2] for file in files)
    if 0 < len(paths) <= _MAX_FILES and all(use.subpolicy == subpolicy for use in edit.missed):
        return f"{obstacle}, so also copy these files into your folder, with the same paths: {', '.join(paths)}"
    return f"{obstacle}: see `What to change` in docs/change-a-rule.md, or else {FULL_COPY}"


def _find_whole_copies(tree: PolicyTree) -> set[str]:
    """Return the files of which the folder already has every rule, definition and table."""
    own = [rule_set for rule_set in tree.written if tree.is_own(rule_set.place.file)]
    names = {name for rule_set in own for name in group_variants(rule_set)}
    return {rule_set.place.file for rule_set in tree.written if names.issuperset(group_variants(rule_set))}


def _locate_replacement(subpolicy: str) -> str:
    return f"under `replace:` in a file without rules, {f'in {subpolicy}/' if subpolicy else 'beside policy.yaml'}"


def _find_subpolicy(tree: PolicyTree, original: Declaration) -> str:
    for name, subpolicy in tree.parts.items():
        if any(rule_set.place.file == original.place.file for rule_set in subpolicy.rule_sets.values()):
            return name
    return ""


def _list_public_neighbours(tree: PolicyTree, original: Declaration) -> list[Definition]:
    """Return the public definitions in the file of a declaration."""
    rule_sets = (rule_set for rule_set in tree.written if rule_set.place.file == original.place.file)
    return [definition for rule_set in rule_sets for definition in rule_set.definitions if not definition.internal_to]


def _find_public_users(tree: PolicyTree, original: Declaration) -> Iterable[str]:
    """Return the names of the public definitions in the file of a declaration that use it, directly or not."""
    rule_sets = [rule_set for rule_set in tree.written if rule_set.place.file == original.place.file]
    public = _list_public_neighbours(tree, original)
    return dict.fromkeys(user.name for user in public if original.name in find_used_words(rule_sets, user))


def _check_reporting_rule(tree: PolicyTree, declaration: CopiedDeclaration) -> Iterator[Problem]:
    """Warn about an edit of a rule that only puts the value of a public definition into the answer."""
    if not declaration.originals:
        return  # the loader reports it
    original = declaration.originals[0]
    lost_words = _list_reported_words(original) - _list_reported_words(declaration.variants[0])
    public = {definition.name: definition for definition in _list_public_neighbours(tree, original)}
    for name in sorted(lost_words & public.keys()):
        uses = UserIndex(tree).find_uses(public[name], declaration.edited_minors)
        if others := [use.rule for use in uses if use.rule != declaration.name]:
            message = f"your edit of {declaration.name} does not change `{name}`, which is used by {_summarize(others)}"
            where = _locate_replacement(_find_subpolicy(tree, original))
            yield declaration.variants[0].place.problem(message, f"make the change in `{name}` instead, {where}")


def _list_reported_words(rule: Declaration) -> set[str]:
    """Return ``total`` for a rule that always concludes ``pod.total``."""
    if not isinstance(rule, Rule) or rule.when is not None or len(rule.cases) != 1:
        return set()
    case = rule.cases[0]
    if case.when is not None or not isinstance(case.effect, Conclude):
        return set()
    return {line.value.word for line in case.effect.conclusions if line.value.form == "field"}


def _check_repeated_defaults(tree: PolicyTree, declarations: Sequence[CopiedDeclaration]) -> Iterator[Problem]:
    """Warn if a folder changes or switches off only some of the rules that set the same default.

    Kubernetes calls some functions at several steps. Each step has its own rule set, whose rule names that function as
    its ``source``.
    """
    unedited = find_unedited_rules(declarations)
    changed = {off.name: off.replaced_at for off in tree.switched_off if off.replaced_at and off.name not in unedited}
    for names in group_defaults(rule_set for rule_set in tree.written if not tree.is_added(rule_set.place.file)):
        touched = [name for name in names if name in changed]
        touched_sets = {name.partition("/")[0] for name in touched}
        others = [name for name in names if name.partition("/")[0] not in touched_sets]
        if touched and others:
            message = f"you have changed {touched[0]}, but other rules set the same default at other steps"
            yield changed[touched[0]].problem(message, f"make the same change to {', '.join(others)}")


def group_defaults(rule_sets: Iterable[RuleSet]) -> Iterable[list[str]]:
    """Return the names of the rules that set values, grouped by their source and their kind of effect."""
    groups: dict[tuple[str, str], list[str]] = {}
    for rule_set in rule_sets:
        for rule in rule_set.rules:
            if not rule.source:
                continue
            for kind in {case.effect.kind for case in rule.cases if isinstance(case.effect, Fill)}:
                groups.setdefault((rule.source, kind), []).append(rule.finding(rule_set.name))
    return groups.values()


def _check_varying_units(rule: Rule) -> Iterator[Problem]:
    """Yield a warning for each comparison that means something different in each Kubernetes version.

    A rule can compare two values whose unit depends on the version, such as ``comparedLimit > comparedMax``. The unit
    cancels out there, but not in ``comparedLimit > comparedMax + 100``.
    """
    varying = {name: value.word for name, value in rule.lets if value.form == "call" and value.word in _VARYING}
    for comparison in (node for node in list_nodes(rule) if node.form == "compare"):
        names = sorted(node.word for node in comparison.walk() if node.form == "name" and node.word in varying)
        if names and not all(_scales_with_unit(side, varying) for side in comparison.parts):
            message = f"the type and unit of `{names[0]}` depend on the Kubernetes version, so this comparison may too"
            yield comparison.place.problem(message, _VARYING_HINT)


def _scales_with_unit(value: Tree, varying: Mapping[str, str]) -> bool:
    """Whether a value is 0, one of the varying names, or a sum or multiple of those."""
    if value.form == "binary" and value.word in ("+", "-"):
        return all(_scales_with_unit(operand, varying) for operand in value.parts)
    if value.form == "binary" and value.word == "*":
        scaled, factor = sorted(value.parts, key=lambda operand: operand.form == "number")
        is_valid_factor = factor.word.isdigit() or varying.get(scaled.word) != _WHOLE_NUMBER
        return factor.form == "number" and is_valid_factor and _scales_with_unit(scaled, varying)
    return value.word in varying or value.word == "0"
