"""A rejected object with its amounts, and the verdicts on changed copies of it.

Suppose that a container has the limits ``memory: 512mi`` and ``cpu: 4``, and that a LimitRange allows 2 CPUs:

    trials.corrections                 # the memory limit is meant as 512Mi
    trials.baseline                    # the verdict with 512Mi, which rejects the CPU limit
    trials.verdict({cpu_limit: "2"})   # the verdict with 512Mi and 2 CPUs
    trials.edits({cpu_limit: "2"})     # both amounts, because the author has to edit both
"""

import re
from collections.abc import Callable, Iterator, Mapping
from dataclasses import replace
from typing import Any, Final, NamedTuple

from podlaw.analysis.fixes.amounts import AmountPath, AmountValues, Holder, ResourceList, direction, values_by_path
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


class FindingGroup(NamedTuple):
    """What a finding is about. Without a holder or a resource, it may be about all of them."""

    holder: Holder | None
    resource: str


class Trials:
    """Evaluates changes of an object, each only once.

    - ``old_object`` is the object before an update, or None.
    - ``values_of_other_objects`` are amounts to try, such as a LimitRange's maximum, by resource.
    - ``corrections`` say what the author meant by each amount, such as ``512Mi`` by ``512mi``. All changes apply on
      top of them, and ``baseline`` is the verdict with no further change.
    - ``guessed`` are the corrected amounts that were valid as written, and only looked like a typo.
    """

    def __init__(
        self,
        policy: Policy,
        request: Request,
        input_name: str,
        verdict: Verdict,
        is_cancelled: Callable[[], bool] | None,
    ) -> None:
        """Start from a rejected request and its verdict; ``input_name`` is the input to fix, such as ``pod``."""
        self.policy = policy
        self.request = request
        self.original_verdict = verdict
        self.rules = FixRules(policy)
        self.object = request.inputs[input_name]
        self._input_name = input_name
        self._is_cancelled = is_cancelled

        schema = policy.outline.fact_schema
        self.resource_lists = _find_editable_lists(schema, input_name, self.object)
        self.resource_lists += [
            added for added in _find_house_lists(schema, input_name, verdict) if added not in self.resource_lists
        ]
        self._holders = {path_text(holder): holder for holder, _ in self.resource_lists}

        # The stored object is the input that an update needs beside the new one.
        stored_names = (declared.name for declared in schema.inputs.values() if declared.needed_beside == input_name)
        self.old_input_name = next(stored_names, "")
        self.old_object = request.inputs.get(self.old_input_name)
        self.values_of_other_objects = self._collect_other_values(schema)

        self._verdicts: dict[frozenset[tuple[AmountPath, str]], Verdict] = {frozenset(): verdict}
        self.corrections: AmountValues = {}
        self.guessed: set[AmountPath] = set()
        self._correct_typos(verdict)
        # An invalid quantity hides all other rejections, so look again once it is corrected.
        self._correct_typos(self.verdict({}))

        self.baseline = self.verdict({})
        self._baseline_values = values_by_path(self.baseline)

    def _correct_typos(self, verdict: Verdict) -> None:
        """Note what was meant by each amount that is invalid, or whose resource the verdict rejects."""
        rejected_resources = {finding.explanation.get("resource") for finding in verdict.refusals + verdict.unreported}
        guesses_by_path = {
            finding.explanation.get("at"): finding.explanation["meant"]
            for finding in verdict.findings
            if "meant" in finding.explanation
        }

        for resource_list in self.resource_lists:
            for amount, text in resource_list.texts_in(self.object).items():
                if amount.resource not in rejected_resources and quantity_of(text) is not None:
                    continue
                if guess := guesses_by_path.get(amount.path):
                    self.guessed.add(amount)
                    self.corrections[amount] = guess
                else:
                    self.corrections[amount] = self.rules.meant(amount.resource, text)

    def verdict(self, changes: AmountValues) -> Verdict:
        """Return the verdict on the changed object; it is a rejection if Kubernetes rejects the object in any order."""
        edits = self.edits(changes)
        key = frozenset(edits.items())
        if key not in self._verdicts:
            self._verdicts[key] = self.evaluate(edits, self.request.inputs)
        return self._verdicts[key]

    def evaluate(self, edits: AmountValues, inputs: Mapping[str, Any]) -> Verdict:
        """Return the verdict on the edited object beside these inputs, in an order that rejects it if there is one."""
        edited = self.object
        for amount, text in edits.items():
            edited = changed(edited, amount.steps, text or None)
        request = replace(self.request, inputs={**inputs, self._input_name: edited}, trace=False)

        verdict = self.policy.evaluate(request, self._is_cancelled)
        verdicts = decisive_orders(self.policy, request, verdict, self._is_cancelled)
        return next(filter(self.rejections, verdicts), verdict)

    def edits(self, changes: AmountValues) -> AmountValues:
        """Return what the author has to edit: the changes and corrected typos that differ from the manifest."""
        texts = self.corrections | changes
        return {amount: text for amount, text in texts.items() if text != amount.text_in(self.object)}

    def without_unchanged(self, changes: AmountValues) -> AmountValues:
        """Return the changes that differ from the corrected object."""
        return {amount: text for amount, text in changes.items() if text != self.manifest_value(amount)}

    def rejections(self, verdict: Verdict) -> list[Finding]:
        """Return the rejections that a change of the object is to solve."""
        return [finding for finding in verdict.refusals + verdict.unreported if self.rules.remedy(finding) != "none"]

    def manifest_value(self, amount: AmountPath) -> str:
        """Return the text of an amount in the corrected object, "" if it is absent."""
        return self.corrections.get(amount) or amount.text_in(self.object)

    def effective(self, amount: AmountPath) -> str:
        """Return the text of an amount in the corrected object, or its default."""
        return self.manifest_value(amount) or self._baseline_values.get(amount.path, "")

    def effective_after(self, changes: AmountValues, amounts: list[AmountPath]) -> AmountValues:
        """Return the texts that some amounts have after changes, including their defaults."""
        defaults = values_by_path(self.verdict(changes))
        texts = {}
        for amount in amounts:
            written = changes.get(amount, self.manifest_value(amount))
            texts[amount] = written or defaults.get(amount.path, "")
        return texts

    def harm(self, amount: AmountPath, text: str) -> Harm:
        """Return what the rules say about setting an amount to a text."""
        before = self.effective(amount)
        move = direction(before, text)
        if not move:
            return Harm(weight=0, is_new=False)
        was_zero = not direction(before, "0")
        return self.rules.weigh(amount.requirement, amount.resource, move, was_zero=was_zero)

    def group_of(self, finding: Finding) -> FindingGroup:
        """Return the holder and the resource that a finding is about."""
        resource = finding.explanation.get("resource", "")
        for path in (finding.explanation.get("at", ""), finding.field):
            for end in _END_OF_STEP.finditer(path):
                prefix = path[: end.start()]
                if prefix in self._holders:
                    return FindingGroup(self._holders[prefix], resource)
        return FindingGroup(None, resource)

    def _collect_other_values(self, schema: FactSchema) -> dict[str, list[str]]:
        """Return the valid amounts of the other inputs by resource; equal ones count once, in their first spelling."""
        spellings: dict[str, dict[Quantity, str]] = {}
        for amount, text in self._entries_of_other_inputs(schema):
            quantity = quantity_of(text)
            if quantity is not None:
                spellings.setdefault(amount.resource, {}).setdefault(quantity, text)
        return {resource: list(texts.values()) for resource, texts in spellings.items()}

    def _entries_of_other_inputs(self, schema: FactSchema) -> Iterator[tuple[AmountPath, str]]:
        """Yield the entries of the lists that the rules recommend, and all those of the stored object."""
        recommended_fields = self.rules.sources()
        for name, declared in schema.inputs.items():
            if name == self._input_name:
                continue
            value = self._list_applied_ranges() if name == "limitRanges" else self.request.inputs.get(name)
            for resource_list, _ in _find_lists(schema, declared.type, value, ()):
                if resource_list.requirement in recommended_fields or value is self.old_object:
                    yield from resource_list.texts_in(value).items()

    def _list_applied_ranges(self) -> list[Any]:
        skipped = self.original_verdict.conclusions.get(SKIPPED_RANGES, ())
        limit_ranges = self.request.inputs.get("limitRanges") or ()
        return [limit_range for limit_range in limit_ranges if at(limit_range, ("metadata", "name")) not in skipped]


def _find_house_lists(fact_schema: FactSchema, input_name: str, verdict: Verdict) -> list[ResourceList]:
    """Return the lists in and beside which a house rule has set an amount. It may have created ``spec.resources``."""
    paths = {value.path.rpartition("[")[0] for value in verdict.values if value.origin.rule and value.origin.rule.house}
    if not paths:
        return []
    lists = _find_editable_lists(fact_schema, input_name, verdict.objects[input_name])
    holders = {resource_list.holder for resource_list in lists if path_text(resource_list.steps) in paths}
    return [resource_list for resource_list in lists if resource_list.holder in holders]


def _find_editable_lists(fact_schema: FactSchema, input_name: str, manifest: Any) -> list[ResourceList]:
    """Return the lists of an object that its author writes, and that verdicts report."""
    found = _find_lists(fact_schema, fact_schema.inputs[input_name].type, manifest, ())
    return [resource_list for resource_list, is_reported in found if is_reported and resource_list.steps[0] == DESIRED]


def _find_lists(fact_schema: FactSchema, type_: Type, value: Any, steps: Steps) -> Iterator[tuple[ResourceList, bool]]:
    """Yield the lists of amounts that a value has or can have, and whether verdicts report each list."""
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
                yield ResourceList(holder=field_steps[:-1], requirement=str(field_steps[-1])), field.reported
            else:
                yield from _find_lists(fact_schema, field.type, at(value, field.path), field_steps)
