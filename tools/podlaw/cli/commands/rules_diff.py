"""``podlaw rules diff``: shows what a change of rules does: which rules differ, and which requests they answer so."""

import argparse
import difflib
import json
import sys
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from operator import itemgetter
from typing import Any, Final

import yaml

from podlaw.analysis.policy_differences import (
    ADMITTED,
    NOT_ANSWERED,
    Difference,
    PolicyResult,
    answer,
    are_alike,
    difference,
)
from podlaw.authoring.counterexamples import Counterexample, Searched, counterexamples
from podlaw.authoring.rule_changes import RuleChange, rule_changes
from podlaw.cli.diff_inputs import Supplied, supplied
from podlaw.cli.output.style import Style
from podlaw.cli.output.text import printable_json, write_errors
from podlaw.cli.output.unchecked import notice_lines
from podlaw.cli.rules_folder import rules_folder
from podlaw.cluster.errors import ClusterError
from podlaw.conformance.format import CasesError
from podlaw.engine import Policy, Request
from podlaw.engine.simulations import edits_in_place
from podlaw.engine.values.versions import is_in_range
from podlaw.engine.version_lock import version_notes, versions_of
from podlaw.manifests.decoder import encode
from podlaw.manifests.names import counted
from podlaw.manifests.notices import Notice
from podlaw.progress import watched

_MAX_NAMES: Final = 5
"""The most objects that are named for one rule."""
_MAX_TEXTS: Final = 3
"""The most texts of an answer that are shown."""
_GET_ORIGINAL: Final = """Compare with a copy of the original. In a checkout, run:
  git archive --prefix=build/original/ HEAD rules | tar -x
  podlaw rules diff build/original/rules rules
"""


@dataclass(slots=True)
class Found:
    """What differs: rules, answers to the given requests by the rule that causes it, and counter-examples."""

    changes: list[RuleChange]
    given: int = 0
    answers: dict[str, list[tuple[str, Difference]]] = field(default_factory=lambda: defaultdict(list))
    errors: list[str] = field(default_factory=list)
    searched: list[Searched] = field(default_factory=list)
    version_notes: list[str] = field(default_factory=list)
    unchecked: list[Notice] = field(default_factory=list)
    on_node: list[Supplied] = field(default_factory=list)

    @property
    def examples(self) -> list[tuple[RuleChange, Counterexample]]:
        """The changes with a counter-example, the smallest first."""
        found = [(one.change, one.example) for one in self.searched if one.example is not None]
        return sorted(found, key=lambda one: len(encode(one[1].request.inputs)))


def run(options: argparse.Namespace) -> int:
    """Print what differs; return 0 if nothing does, 1 if something does, 2 if a request could not be compared."""
    old, new = (Policy.load(rules_folder(folder)) for folder in (options.old, options.new))
    if options.old.resolve() == options.new.resolve():
        write_errors([f"warning: both sides are the same folder, {options.new}"])
        files = new.rules.files
        if files and files.is_shipped and (edits := edits_in_place(files)):
            write_errors([f"the shipped rules have been edited, so their original is missing: {', '.join(edits)}"])
            sys.stderr.write(_GET_ORIGINAL)
            return 2
    try:
        requests = supplied(options, new, old)
    except (CasesError, ClusterError) as error:
        write_errors(error.errors if isinstance(error, CasesError) else [str(error)])
        return 2
    pairs = [(old, new), *((old.parts[name], part) for name, part in new.parts.items() if name in old.parts)]
    changes = [rule_changes(*(one.rules.tree for one in pair)) for pair in pairs]
    found = Found([change for own in changes for change in own])
    found.unchecked = [Notice(entry.title, entry.unchecked) for entry in requests if entry.unchecked]
    found.on_node = [entry for entry in requests if entry.on_node]
    _compare(found, [entry for entry in requests if entry.request or entry.error], old, new)
    for pair, own in zip(pairs, changes, strict=True):
        found.searched += watched(counterexamples(*pair, own), sum(bool(one.rules) for one in own), "searched")
    if old.outline.policy.name == new.outline.policy.name:
        versions = versions_of(old, rules_folder(options.old)), versions_of(new, rules_folder(options.new))
        found.version_notes = [*version_notes(*versions), *_broken_promises(found, old.version, new.version)]
    write_errors(found.errors)
    lines = _json(found) if options.output == "json" else _text(found, Style.of(sys.stdout))
    sys.stdout.write("\n".join(lines).rstrip("\n") + "\n")
    fails_strict = getattr(options, "strict", False) and found.unchecked
    return 2 if found.errors else int(bool(found.changes or found.answers or found.on_node or fails_strict))


def _broken_promises(diff: Found, old: str, new: str) -> Iterator[str]:
    """Yield a note if outcomes change more than the step from one version to the other allows."""
    differences = [example.difference for _, example in diff.examples]
    differences += [entry for entries in diff.answers.values() for _, entry in entries]
    lost = {entry.old.outcome for entry in differences if entry.old.outcome != entry.new.outcome}
    if ADMITTED in lost and is_in_range(new, f"^{old}"):
        step = "minor" if is_in_range(old, "0") else "major"
        yield f"the policy rejects what {old} admitted: that needs a new {step} version"
    elif lost and is_in_range(new, f"~{old}"):
        yield f"the policy has other outcomes than {old}: that needs a new minor version"


def _compare(found: Found, requests: Sequence[Supplied], old: Policy, new: Policy) -> None:
    """Add the requests that are answered differently."""
    changed = [rule for change in found.changes for rule in sorted(change.rules)]
    known: dict[str, Difference] = {}  # decision logs have many equal requests
    for one in watched(requests, len(requests), "compared"):
        if one.request is None:
            found.errors.append(f"{one.title}: {one.error}" if one.title else one.error)
            continue
        found.given += 1
        key = repr(one.request)
        if key not in known:
            both = answer(old, one.request), answer(new, one.request)
            known[key] = Difference(*both, ()) if are_alike(*both) else difference(old, new, one.request, both)
        differs = known[key]
        if differs.old.outcome == differs.new.outcome == NOT_ANSWERED:
            found.errors.append(f"{one.title}: {differs.new.texts[0][1]}")
        elif differs.old != differs.new:
            only = differs.old.findings ^ differs.new.findings
            acting = [rule for rule in changed if rule in only] or [rule for rule in differs.rules if rule in changed]
            causes = acting or changed or [change.name for change in found.changes] or differs.rules or ["policy.yaml"]
            found.answers[causes[0]].append((one.title, differs))


def _text(found: Found, style: Style) -> Iterator[str]:
    total = sum(map(len, found.answers.values()))
    answers = f"Answers that differ: {total} of {counted(found.given, 'request')}"
    for title, entries in (
        ("Rules that differ", [_change(change, style) for change in found.changes]),
        (answers, [_group(rule, own, style) for rule, own in found.answers.items()]),
        (f"Answers that differ on the node: {len(found.on_node)}", list(_on_node(found.on_node, style))),
        ("Counter-examples", [_example(change, example, style) for change, example in found.examples]),
    ):
        if entries:
            yield style.painted(title, "bold")
            yield from (line for entry in entries for line in ("", *entry))
            yield ""
    if not found.answers and not found.on_node and (found.given or not found.changes):
        yield f"no difference found in {counted(found.given, 'given request')}"
    for one in found.searched:
        if one.example is None:
            yield f"{one.change.name}: no difference found in {counted(one.tried, 'generated request')}"
    yield from found.version_notes
    yield from notice_lines(
        "error", (replace(gap, text=f"not checked: {gap.text}") for gap in found.unchecked), style, 1
    )


def _change(change: RuleChange, style: Style) -> Iterator[str]:
    place = change.place
    yield _between(f"  {change.name} {change.kind}", f"{place.file}:{place.line}", style)
    for line in difflib.ndiff(change.before, change.now) if change.before and change.now else ():
        yield from style.paragraph(line, 4, 4) if line[0] in "+-" else ()


def _between(left: str, right: str, style: Style) -> str:
    """Return a line with a text at each end, or two lines if they do not fit."""
    gap = style.width - len(left) - len(right)
    return f"{left}{' ' * gap}{right}" if gap > 1 else f"{left}\n    {right}"


def _group(rule: str, own: Sequence[tuple[str, Difference]], style: Style) -> Iterator[str]:
    kinds = Counter(_kind(one) for _, one in own)
    yield from style.paragraph(f"{rule}: {', '.join(f'{count} {kind}' for kind, count in kinds.items())}", 2, 2)
    names = list(dict.fromkeys(title for title, _ in own))
    more = f", and {len(names) - _MAX_NAMES} more" if len(names) > _MAX_NAMES else ""
    yield from style.paragraph(", ".join(names[:_MAX_NAMES]) + more, 4)


def _on_node(entries: Sequence[Supplied], style: Style) -> Iterator[Iterator[str]]:
    """Yield the lines for each of the first objects; those whose eviction changes come first."""

    def lines(entry: Supplied) -> Iterator[str]:
        yield from style.paragraph(entry.title, 2, 2)
        for one in entry.on_node:
            yield from style.paragraph(f"{one.place}: was {one.recorded}, now {one.answered}", 4, 2)

    ordered = sorted(entries, key=lambda entry: not any(one.place.startswith("evicted") for one in entry.on_node))
    yield from map(lines, ordered[:_MAX_NAMES])
    if len(entries) > _MAX_NAMES:
        yield iter([f"  and {len(entries) - _MAX_NAMES} more, which -o json lists"])


def _kind(found: Difference) -> str:
    return "with other details" if found.old.outcome == found.new.outcome else f"now {found.new.outcome}"


def _example(change: RuleChange, example: Counterexample, style: Style) -> Iterator[str]:
    """Yield a counter-example: the rule, both answers, and the request as YAML."""
    request, found = example.request, example.difference
    question = f", question {request.question}" if request.question else ""
    yield f"  {change.name} ({_operation(request)}{question}, Kubernetes {request.kubernetes})"
    answers = {"old": found.old, "new": found.new}
    is_named = any(rule for said in answers.values() for rule, _ in said.texts)
    for name, said in answers.items():
        of_rules = [(rule not in change.rules, text) for rule, text in said.texts if rule or not is_named]
        texts = [text for _, text in sorted(of_rules, key=itemgetter(0))]
        yield f"    {name}: {said.outcome}"
        yield from (line for text in texts[:_MAX_TEXTS] for line in style.paragraph(text, 9, 2))
    manifest = yaml.safe_dump(
        json.loads(encode(request.inputs)), sort_keys=False, default_flow_style=None, allow_unicode=True, width=70
    )
    yield from (f"      {line}" for line in manifest.splitlines())


def _json(found: Found) -> Iterator[str]:
    data = {
        "rules": [
            {
                "name": one.name,
                "change": one.kind,
                "place": f"{one.place.file}:{one.place.line}",
                "old": one.before,
                "new": one.now,
            }
            for one in found.changes
        ],
        "versions": found.version_notes,
        "compared": found.given,
        "notChecked": [{"title": gap.title, "text": gap.text} for gap in found.unchecked],
        "answers": [
            {"rule": rule, "object": title, **_both(one)} for rule, own in found.answers.items() for title, one in own
        ],
        "onNode": [
            {"object": entry.title, "path": one.place, "old": one.recorded, "new": one.answered}
            for entry in found.on_node
            for one in entry.on_node
        ],
        "generated": [
            {
                "rule": one.change.name,
                "tried": one.tried,
                "example": one.example and {**_request(one.example.request), **_both(one.example.difference)},
            }
            for one in found.searched
        ],
    }
    yield printable_json(json.dumps(data, indent=2, ensure_ascii=False))


def _both(found: Difference) -> dict[str, Any]:
    return {name: _answer(one) for name, one in (("old", found.old), ("new", found.new))}


def _answer(one: PolicyResult) -> dict[str, Any]:
    return {"outcome": one.outcome, "texts": [text for _, text in one.texts]}


def _request(request: Request) -> dict[str, Any]:
    inputs = json.loads(encode(request.inputs))
    return {"kubernetes": request.kubernetes, "operation": _operation(request), "input": inputs}


def _operation(request: Request) -> str:
    return f"{request.operation}/{request.subresource}".rstrip("/")
