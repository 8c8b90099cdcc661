"""A rejected object with its amounts, and the verdicts on changed copies of it.

In ``spec.containers[0].resources.limits[cpu]``, the holder is ``spec.containers[0].resources``. It has one *list* for
each requirement. An amount is the entry of one resource in a list, whether or not it is set.
"""

import re
from collections.abc import Callable, Container, Iterator, Mapping
from dataclasses import replace
from typing import Any, Final, NamedTuple

from podlaw.analysis.fixes.preferences import FixRules, Harm
from podlaw.analysis.orders import decisive_orders
from podlaw.engine.policy import Policy
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.types import QUANTITIES, Type
from podlaw.engine.values.functions import quantity_of
from podlaw.engine.values.quantity import Quantity
from podlaw.engine.verdict import SKIPPED_RANGES, Finding, Request, Verdict
from podlaw.manifests.json_path import Steps, at, changed, path_text

DESIRED: Final = "spec"
"""The part of an object that its author writes."""

_END_OF_STEP: Final = re.compile(r"[.\[]|$")
"""Where a step of a path can end."""

Amount = tuple[Steps, str]
"""An amount: the path of its list, and its resource."""
Amounts = dict[Amount, str]
"""New texts of amounts; "" removes one."""


class FindingGroup(NamedTuple):
    """What a finding is about. Without a holder or a resource, it may be about all of them."""

    holder: Steps | None
    resource: str


class Trials:
    """Evaluates changes of an object, each only once.

    Changes apply on top of ``mended``, the corrections of misspelt amounts. ``start`` is the verdict with only those.
    ``guessed`` are the corrected amounts that were valid as written, and only looked like a typo.
    ``known`` are the amounts of other objects that are worth trying, by resource.
    ``lists`` are the paths of the lists that may be changed. ``stored`` is the object before an update, or None.
    """

    def __init__(
        self, policy: Policy, request: Request, judged: str, verdict: Verdict, is_cancelled: Callable[[], bool] | None
    ) -> None:
        """Start from a rejected request and its verdict; ``judged`` names the input that is to be fixed."""
        self.policy = policy
        self.request = request
        self.rules = FixRules(policy)
        self.object = request.inputs[judged]
        self._judged = judged
        self._is_cancelled = is_cancelled

        schema = policy.outline.fact_schema
        lists = _find_lists(schema, schema.inputs[judged].type, self.object, ())
        self.lists = [steps for steps, is_reported in lists if is_reported and steps[0] == DESIRED]
        self.lists += [steps for steps in _find_house_lists(schema, judged, verdict) if steps not in self.lists]
        self._holders = {path_text(steps[:-1]): steps[:-1] for steps in self.lists}

        # The stored object is the input that an update needs beside the judged one.
        stored_names = (declared.name for declared in schema.inputs.values() if declared.needed_beside == judged)
        self.stored_input = next(stored_names, "")
        self.stored = request.inputs.get(self.stored_input)
        self._original_verdict = verdict
        self.known = self._collect_known_amounts(schema)

        self._verdicts: dict[frozenset[tuple[Amount, str]], Verdict] = {frozenset(): verdict}
        self.mended: Amounts = {}
        self.guessed: set[Amount] = set()
        self._correct_typos(verdict)
        self._correct_typos(self.verdict({}))  # an invalid quantity hides all other rejections

        self.start = self.verdict({})
        self._start_values = values_by_path(self.start)

    def slips(self, resources: Container[str]) -> Iterator[Mapping[str, str]]:
        """Yield the explanations of the warnings about a likely typo in an amount of these resources."""
        for finding in self._original_verdict.findings:
            explanation = finding.explanation
            if explanation.get("topic") == "slip" and explanation.get("resource") in resources:
                yield explanation

    def verdict(self, changes: Amounts) -> Verdict:
        """Return the verdict on the changed object; it is a rejection if Kubernetes rejects the object in any order."""
        edits = self.edits(changes)
        key = frozenset(edits.items())
        if key not in self._verdicts:
            self._verdicts[key] = self.evaluate(edits, self.request.inputs)
        return self._verdicts[key]

    def evaluate(self, edits: Amounts, inputs: Mapping[str, Any]) -> Verdict:
        """Return the verdict on the edited object beside these inputs, in an order that rejects it if there is one."""
        edited = self.object
        for (steps, resource), text in edits.items():
            edited = changed(edited, (*steps, resource), text or None)
        request = replace(self.request, inputs={**inputs, self._judged: edited}, trace=False)

        verdict = self.policy.evaluate(request, self._is_cancelled)
        verdicts = decisive_orders(self.policy, request, verdict, self._is_cancelled)
        return next(filter(self.rejections, verdicts), verdict)

    def edits(self, changes: Amounts) -> Amounts:
        """Return what the author has to edit: the changes and corrected typos that differ from the manifest."""
        wanted = self.mended | changes
        return {amount: text for amount, text in wanted.items() if text != text_at(self.object, amount)}

    def rejections(self, verdict: Verdict) -> list[Finding]:
        """Return the rejections that a change of the object is to solve."""
        return [finding for finding in verdict.refusals + verdict.unreported if self.rules.remedy(finding) != "none"]

    def written(self, amount: Amount) -> str:
        """Return the text of an amount in the mended object, "" if it is absent."""
        return self.mended.get(amount) or text_at(self.object, amount)

    def effective(self, amount: Amount) -> str:
        """Return the text of an amount in the mended object, or its default."""
        return self.written(amount) or self._start_values.get(path_of(amount), "")

    def effective_after(self, changes: Amounts, amounts: list[Amount]) -> Amounts:
        """Return the texts that some amounts have after changes, including their defaults."""
        defaults = values_by_path(self.verdict(changes))
        texts = {}
        for amount in amounts:
            written = changes.get(amount, self.written(amount))
            texts[amount] = written or defaults.get(path_of(amount), "")
        return texts

    def harm(self, amount: Amount, text: str) -> Harm:
        """Return what the rules say about setting an amount to a text."""
        before = self.effective(amount)
        move = direction(before, text)
        if not move:
            return Harm(weight=0, is_new=False)
        was_zero = not direction(before, "0")
        return self.rules.weigh(requirement_of(amount), resource_of(amount), move, was_zero=was_zero)

    def group(self, finding: Finding) -> FindingGroup:
        """Return the holder and the resource that a finding is about."""
        resource = finding.explanation.get("resource", "")
        for path in (finding.explanation.get("at", ""), finding.field):
            for end in _END_OF_STEP.finditer(path):
                prefix = path[: end.start()]
                if prefix in self._holders:
                    return FindingGroup(self._holders[prefix], resource)
        return FindingGroup(None, resource)

    def _correct_typos(self, verdict: Verdict) -> None:
        """Record what was meant by each amount that is invalid, or whose resource the verdict rejects."""
        rejected_resources = {finding.explanation.get("resource") for finding in verdict.refusals + verdict.unreported}
        guesses_by_path = {
            finding.explanation.get("at"): finding.explanation["meant"]
            for finding in verdict.findings
            if "meant" in finding.explanation
        }

        for steps in self.lists:
            for resource, text in _entries(self.object, steps):
                if resource not in rejected_resources and quantity_of(text) is not None:
                    continue
                amount = steps, resource
                if guess := guesses_by_path.get(path_of(amount)):
                    self.guessed.add(amount)
                    self.mended[amount] = guess
                else:
                    self.mended[amount] = self.rules.meant(resource, text)

    def _collect_known_amounts(self, schema: FactSchema) -> dict[str, list[str]]:
        """Return the valid amounts of the other inputs by resource; equal ones count once, in their first spelling."""
        spellings: dict[str, dict[Quantity, str]] = {}
        for resource, text in self._entries_of_other_inputs(schema):
            quantity = quantity_of(text)
            if quantity is not None:
                spellings.setdefault(resource, {}).setdefault(quantity, text)
        return {resource: list(texts.values()) for resource, texts in spellings.items()}

    def _entries_of_other_inputs(self, schema: FactSchema) -> Iterator[tuple[str, str]]:
        """Yield the entries of the lists that the rules recommend, and all those of the stored object."""
        recommended_fields = self.rules.sources()
        for name, declared in schema.inputs.items():
            if name == self._judged:
                continue
            value = self._list_applied_ranges() if name == "limitRanges" else self.request.inputs.get(name)
            for steps, _ in _find_lists(schema, declared.type, value, ()):
                if steps[-1] in recommended_fields or value is self.stored:
                    yield from _entries(value, steps)

    def _list_applied_ranges(self) -> list[Any]:
        skipped = self._original_verdict.conclusions.get(SKIPPED_RANGES, ())
        limit_ranges = self.request.inputs.get("limitRanges") or ()
        return [limit_range for limit_range in limit_ranges if at(limit_range, ("metadata", "name")) not in skipped]


def path_of(amount: Amount) -> str:
    """Return the path of an amount as verdicts write it."""
    steps, resource = amount
    return f"{path_text(steps)}[{resource}]"


def holder_of(amount: Amount) -> Steps:
    """Return the path of the ``resources`` field that contains an amount."""
    return amount[0][:-1]


def requirement_of(amount: Amount) -> str:
    """Return the name of an amount's list, such as ``limits``."""
    return str(amount[0][-1])


def resource_of(amount: Amount) -> str:
    """Return the name of an amount's resource, such as ``cpu``."""
    return amount[1]


def values_by_path(verdict: Verdict) -> dict[str, str]:
    """Return the amounts as admission leaves them."""
    return {value.path: value.value for value in verdict.values}


def text_at(value: Any, amount: Amount) -> str:
    """Return the text of an amount in an object without blanks around it, "" if it is absent."""
    steps, resource = amount
    entry = at(value, (*steps, resource))
    return "" if entry is None else str(entry).strip()


def direction(before: str, after: str) -> str:
    """Return how an amount changes, as the rules name it; "" if its value is unchanged."""
    old, new = quantity_of(before), quantity_of(after)
    if old == new:
        return ""
    if old is None:
        return "add"
    if new is None:
        return "remove"
    return "raise" if new > old else "lower"


def _entries(value: Any, steps: Steps) -> list[tuple[str, str]]:
    """Return the resource and the text of each amount in the list at a path."""
    amounts = at(value, steps)
    if not isinstance(amounts, Mapping):
        return []
    return [(resource, text_at(value, (steps, resource))) for resource in amounts]


def _find_house_lists(fact_schema: FactSchema, judged: str, verdict: Verdict) -> list[Steps]:
    """Return the lists in and beside which a house rule has set an amount. It may have created ``spec.resources``."""
    paths = {value.path.rpartition("[")[0] for value in verdict.values if value.origin.rule and value.origin.rule.house}
    if not paths:
        return []
    found = _find_lists(fact_schema, fact_schema.inputs[judged].type, verdict.objects[judged], ())
    lists = [steps for steps, is_reported in found if is_reported and steps[0] == DESIRED]
    holders = {steps[:-1] for steps in lists if path_text(steps) in paths}
    return [steps for steps in lists if steps[:-1] in holders]


def _find_lists(fact_schema: FactSchema, type_: Type, value: Any, steps: Steps) -> Iterator[tuple[Steps, bool]]:
    """Yield the paths at which a value has or can have lists of amounts, and whether verdicts report each list."""
    if type_.of is not None:
        if isinstance(value, list):
            for index, element in enumerate(value):
                yield from _find_lists(fact_schema, type_.of, element, (*steps, index))
    elif type_.kind and isinstance(value, Mapping):
        for field in fact_schema.kinds[type_.name].fields.values():
            if not field.path:
                continue
            field_steps = (*steps, *field.path)
            if field.type == QUANTITIES:
                yield field_steps, field.reported
            else:
                yield from _find_lists(fact_schema, field.type, at(value, field.path), field_steps)
