"""Prints the result of ``podlaw rules diff``, as text or as JSON."""

import difflib
import json
import sys
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Any, Final

import yaml

from podlaw.analysis.policy_differences import Difference, PolicyResult
from podlaw.authoring.diff.counterexamples import Counterexample, Searched
from podlaw.authoring.diff.rule_changes import RuleChange
from podlaw.cli.diff_inputs import Compared, ComparedInput
from podlaw.cli.diff_nodes import Reordering
from podlaw.cli.output.style import Style
from podlaw.cli.output.text import printable_json
from podlaw.cli.output.unchecked import notice_lines
from podlaw.conformance.case_files.log_lines import describe_missing
from podlaw.conformance.comparison import Difference as NodeDifference
from podlaw.engine import Request
from podlaw.engine.values.grouping import grouped
from podlaw.engine.values.records import Record
from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.objects.names import counted

_MAX_NAMES: Final = 5
"""The most objects that are named for one rule."""
_MAX_TEXTS: Final = 3
"""The most texts of an answer that are shown."""


class Report(Record, frozen=True):
    """The result of comparing two policies."""

    changes: list[RuleChange]
    supplied: ComparedInput
    answers: dict[str, list[Compared]]
    """The user's requests whose answers differ, by the rule that changes them."""
    searched: list[Searched]
    """The result of each search for a counter-example."""
    version_notes: Sequence[str] = ()

    @property
    def examples(self) -> list[tuple[RuleChange, Counterexample]]:
        """The changes with a counter-example, the smallest first."""
        examples = [(search.change, search.example) for search in self.searched if search.example is not None]
        return sorted(examples, key=lambda pair: len(encode(pair[1].request.inputs)))


def print_report(diff: Report, output: str) -> None:
    """Write a report to standard output, as "text" or "json"."""
    if output == "json":
        text = printable_json(json.dumps(_diff_data(diff), indent=2, ensure_ascii=False))
    else:
        style = Style.of(sys.stdout)
        text = "\n".join([*_difference_lines(diff, style), *_closing_lines(diff, style)])
    sys.stdout.write(text.rstrip("\n") + "\n")


def _difference_lines(diff: Report, style: Style) -> Iterator[str]:
    yield from _section("Rules that differ", _change_blocks(diff.changes, style), style)

    total = sum(map(len, diff.answers.values()))
    requests = counted(len(diff.supplied.requests), "request")
    answers = [_affected_object_lines(rule, objects, style) for rule, objects in diff.answers.items()]
    yield from _section(f"Answers that differ: {total} of {requests}", answers, style)

    on_node = _node_blocks(diff.supplied.on_node, style)
    yield from _section(f"Answers that differ on the node: {len(diff.supplied.on_node)}", on_node, style)

    examples = [_example_lines(change, example, style) for change, example in diff.examples]
    yield from _section("Counter-examples", examples, style)


def _section(title: str, blocks: Sequence[Iterable[str]], style: Style) -> Iterator[str]:
    """Yield a title and blocks of lines, with blank lines between them; nothing without blocks."""
    if not blocks:
        return
    yield style.painted(title, "bold")
    for block in blocks:
        yield ""
        yield from block
    yield ""


def _closing_lines(diff: Report, style: Style) -> Iterator[str]:
    """Yield where no difference was found, the notes about versions, and what was not checked."""
    answers_differ = bool(diff.answers or diff.supplied.on_node)
    if not answers_differ and (diff.supplied.requests or not diff.changes):
        yield f"no difference found in {counted(len(diff.supplied.requests), 'given request')}"
    for search in diff.searched:
        if search.example is None or search.may_hide_more:
            sought = "other outcome" if search.example else "difference"
            tried = counted(search.tried, "generated request")
            if search.has_moved_bound:
                text = f"a number has changed, which may change outcomes, but none of {tried} shows that"
                yield from style.paragraph(f"{search.change.name}: {text}: add an example that reaches it", 0, 2)
            else:
                yield f"{search.change.name}: no {sought} found in {tried}"

    yield from style.paragraph(describe_missing(diff.supplied.missing_calls), 0)
    yield from diff.version_notes
    notices = [replace(notice, text=f"not checked: {notice.text}") for notice in diff.supplied.unchecked]
    yield from notice_lines("error", notices, style, 1)


def _change_blocks(changes: Sequence[RuleChange], style: Style) -> list[list[str]]:
    """Return the name and place of each change, and the lines that differ. Equal edits share one block."""
    equal_edits = grouped(changes, lambda change: (tuple(_differing_lines(change)) or change.name, change.remark))

    blocks = []
    for group in equal_edits.values():
        block = [_justify(f"  {one.name} {one.kind}", f"{one.place.file}:{one.place.line}", style) for one in group]
        if group[0].remark:
            block += style.paragraph(f"({group[0].remark})", 4)
        for line in _differing_lines(group[0]):
            block += style.paragraph(line, 4, 4)
        blocks.append(block)
    return blocks


def _differing_lines(change: RuleChange) -> Iterator[str]:
    """Yield the lines that were removed or added; none unless both folders have the rule."""
    if change.before and change.now:
        yield from (line for line in difflib.ndiff(change.before, change.now) if line.startswith(("+", "-")))


def _justify(left: str, right: str, style: Style) -> str:
    """Return a line with a text at each end, or two lines if they do not fit."""
    padding = style.width - len(left) - len(right)
    return f"{left}{' ' * padding}{right}" if padding > 1 else f"{left}\n    {right}"


def _affected_object_lines(rule: str, objects: Sequence[Compared], style: Style) -> Iterator[str]:
    """Yield how many answers a rule changes in which way, and the names of the first objects."""
    effects = Counter(map(_describe_effect, objects))
    counts = ", ".join(f"{count} {effect}" for effect, count in effects.items())
    yield from style.paragraph(f"{rule}: {counts}", 2, 2)

    yield from style.paragraph(_list_names(entry.title for entry in objects), 4)


def _list_names(titles: Iterable[str]) -> str:
    distinct = list(dict.fromkeys(titles))
    names = ", ".join(distinct[:_MAX_NAMES])
    return f"{names}, and {len(distinct) - _MAX_NAMES} more" if len(distinct) > _MAX_NAMES else names


def _describe_effect(entry: Compared) -> str:
    if entry.answers.old.outcome != entry.answers.new.outcome:
        return f"now {entry.answers.new.outcome}"
    return "now failing" if entry.fails else "with other details"


def _node_blocks(entries: Iterable[tuple[str, Sequence[NodeDifference]]], style: Style) -> list[list[str]]:
    """Return each change once, below the objects that share it. Changes of eviction come first."""
    titles_by_change: dict[NodeDifference, dict[str, None]] = defaultdict(dict)
    for title, changes in entries:
        for change in changes:
            titles_by_change[change][title] = None
    changes_by_titles = grouped(titles_by_change, lambda change: tuple(titles_by_change[change]))

    ordered = sorted(changes_by_titles, key=lambda titles: not _changes_eviction(changes_by_titles[titles]))
    blocks = []
    for names in ordered[:_MAX_NAMES]:
        blocks.append([*style.paragraph(_list_names(names), 2), *_node_change_lines(changes_by_titles[names], style)])
    if hidden := sum(len(changes_by_titles[names]) for names in ordered[_MAX_NAMES:]):
        blocks.append([f"  and {counted(hidden, 'more change')}, which -o json lists"])
    return blocks


def _changes_eviction(changes: Iterable[NodeDifference]) -> bool:
    return any(change.place.startswith(("evicted", "victims")) for change in changes)


def _node_change_lines(changes: Iterable[NodeDifference], style: Style) -> Iterator[str]:
    """Yield the old and new values. Several signals can have the same ranking, which is shown once."""
    signals_by_orders = defaultdict(list)
    for change in changes:
        if isinstance(change, Reordering):
            signals_by_orders[change.recorded, change.answered].append(change.place)
        else:
            yield from style.paragraph(f"{change.place}: was {change.recorded}, now {change.answered}", 4, 2)

    for (old_order, new_order), signals in signals_by_orders.items():
        yield from style.paragraph(f"{', '.join(signals)}:", 4)
        yield from style.paragraph(f"old order: {old_order}", 6, 2)
        yield from style.paragraph(f"new order: {new_order}", 6, 2)


def _example_lines(change: RuleChange, example: Counterexample, style: Style) -> Iterator[str]:
    """Yield a counter-example: the rule, both answers, and the request as YAML."""
    request = example.request
    question = f", question {request.question}" if request.question else ""
    yield f"  {change.name} ({_format_operation(request)}{question}, Kubernetes {request.kubernetes})"
    yield from _answer_lines(change, example.difference, style)

    inputs = json.loads(encode(request.inputs))
    manifest = yaml.safe_dump(inputs, sort_keys=False, default_flow_style=None, allow_unicode=True, width=70)
    for line in manifest.splitlines():
        yield f"      {line}"


def _answer_lines(change: RuleChange, result: Difference, style: Style) -> Iterator[str]:
    """Yield both outcomes with their first texts. Texts without a rule are shown only if there are no others."""
    has_texts_of_rules = any(rule for rule, _ in (*result.old.texts, *result.new.texts))
    for label, version in (("old", result.old), ("new", result.new)):
        yield f"    {label}: {version.outcome}"
        relevant = [(rule, text) for rule, text in version.texts if rule or not has_texts_of_rules]
        changed_first = sorted(relevant, key=lambda pair: pair[0] not in change.rules)
        for _, text in changed_first[:_MAX_TEXTS]:
            yield from style.paragraph(text, 9, 2)


def _diff_data(diff: Report) -> dict[str, Any]:
    """Return what ``-o json`` prints."""
    entries = ((rule, entry) for rule, objects in diff.answers.items() for entry in objects)
    answers = [{"rule": rule, "object": entry.title, **_both_answers_data(entry.answers)} for rule, entry in entries]

    on_node = []
    for title, changes in diff.supplied.on_node:
        for change in changes:
            parts = change.by_position if isinstance(change, Reordering) else [change]
            for part in parts:
                on_node.append({"object": title, "path": part.place, "old": part.recorded, "new": part.answered})

    return {
        "rules": [_change_data(change) for change in diff.changes],
        "versions": diff.version_notes,
        "compared": len(diff.supplied.requests),
        "missingCalls": diff.supplied.missing_calls,
        "notChecked": [{"title": notice.title, "text": notice.text} for notice in diff.supplied.unchecked],
        "answers": answers,
        "onNode": on_node,
        "generated": [_search_data(search) for search in diff.searched],
    }


def _change_data(change: RuleChange) -> dict[str, Any]:
    place = f"{change.place.file}:{change.place.line}"
    data = {"name": change.name, "change": change.kind, "place": place, "old": change.before, "new": change.now}
    return data | {"remark": change.remark} if change.remark else data


def _search_data(search: Searched) -> dict[str, Any]:
    example = None
    if search.example is not None:
        example = _request_data(search.example.request) | _both_answers_data(search.example.difference)
    return {"rule": search.change.name, "tried": search.tried, "example": example}


def _both_answers_data(result: Difference) -> dict[str, Any]:
    return {"old": _answer_data(result.old), "new": _answer_data(result.new)}


def _answer_data(result: PolicyResult) -> dict[str, Any]:
    return {"outcome": result.outcome, "texts": [text for _, text in result.texts]}


def _request_data(request: Request) -> dict[str, Any]:
    inputs = json.loads(encode(request.inputs))
    return {"kubernetes": request.kubernetes, "operation": _format_operation(request), "input": inputs}


def _format_operation(request: Request) -> str:
    return f"{request.operation}/{request.subresource}".rstrip("/")
