"""Finds requests that two policies answer differently because of one change.

The search starts from seeds, which are mostly the examples of the changed rules. It first gives them the old and the
new bounds, and bisects their amounts. Then it replaces one value at a time by the constants in these rules and the
amounts next to them, meets several conditions at once, and tries pairs of values. The clearest find is made as small as
possible.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from itertools import chain, combinations, islice, product, zip_longest
from typing import Any, Final

from podlaw.analysis.policy_differences import Difference, PolicyResult, answer, are_alike, difference
from podlaw.authoring.diff.boundaries import list_slots, meet_conditions, put_at_bounds, put_into_branches
from podlaw.authoring.diff.realistic import realistic
from podlaw.authoring.diff.reducing import Reducer
from podlaw.authoring.diff.request_values import changed, leaves_of
from podlaw.authoring.diff.rule_changes import RuleChange
from podlaw.authoring.diff.search_space import build_search_space
from podlaw.authoring.diff.seeds import copy_between_resources, lengthen_lists, list_seeds, transplant_elements
from podlaw.engine.policy import Policy
from podlaw.engine.values.quantity import parse, try_parse
from podlaw.engine.values.records import Record
from podlaw.engine.verdict import Outcome, Request

MAX_REQUESTS: Final = 1000
"""The most requests that one round of the search tries."""
MAX_ACTING: Final = 20
"""The most requests with an effect of a changed rule that are varied further."""
MAX_TRANSPLANTED: Final = 100
"""The most requests for each way of rearranging the examples."""
MAX_COMPLETED: Final = 3
"""The most seeds that are changed to meet several conditions at once."""
MAX_PREFERRED: Final = 300
"""How many more requests are tried after the first counter-example, to find a clearer one."""


class Counterexample(Record, frozen=True):
    """A request that a change answers differently, as small as possible, and how."""

    request: Request
    difference: Difference


class Searched(Record, frozen=True):
    """A change of rules with the counter-example, if one was found, and the number of requests tried."""

    change: RuleChange
    example: Counterexample | None
    tried: int
    may_hide_more: bool
    """Whether the example shows the same outcome on both sides, although more than messages has changed."""
    has_moved_bound: bool


def counterexamples(old: Policy, new: Policy, changes: Sequence[RuleChange]) -> Iterator[Searched]:
    """Yield the result of the search for each change that can affect a rule."""
    all_changed_rules = {rule for change in changes for rule in change.rules}
    for change in changes:
        if change.rules:
            yield _Search(old, new, change, all_changed_rules).run()


class _Search:
    """The search for a counter-example to one change."""

    def __init__(self, old: Policy, new: Policy, change: RuleChange, all_changed_rules: Collection[str]) -> None:
        self._old = old
        self._new = new
        self._change = change
        self._rules = change.rules
        self._rules_of_other_changes = frozenset(all_changed_rules) - change.rules
        self._space = build_search_space(old, new, change)
        self._answers: dict[str, tuple[PolicyResult, PolicyResult]] = {}
        self._promising: list[Request] = []  # requests on which a changed rule has had an effect

    @property
    def tried(self) -> int:
        """The number of different requests that were evaluated."""
        return len(self._answers)

    def run(self) -> Searched:
        """Search for a request whose answers differ, and reduce it to what matters."""
        seeds, *seeds_of_other_minors = (list(list_seeds(self._space, minor)) for minor in self._new.minors)
        # The rounds are lazy, so each one sees the promising requests that were found before it.
        rounds = (
            self._propose_bounds(seeds),
            chain.from_iterable(map(self._bisect_amounts, self._add_branches(seeds))),
            self._propose_simple_requests(seeds),
            self._search_behind_conditions(seeds[:MAX_COMPLETED]),
            chain(*seeds_of_other_minors, self._vary_minor()),
            _interleave(self._vary_one_value, self._select_at_bounds(chain(*seeds_of_other_minors))),
            _interleave(self._vary_two_values, chain(self._promising, seeds)),
        )
        clearest = None
        for requests in rounds:
            clearest = self._find_clearest(requests, clearest)
            if clearest and not self.may_hide_more(clearest.difference):
                break

        example = clearest and self._minimize(clearest)
        may_hide_more = bool(example and self.may_hide_more(example.difference))
        return Searched(self._change, example, self.tried, may_hide_more, self._space.moves_any_bound)

    def _find_clearest(self, requests: Iterable[Request], clearest: Counterexample | None) -> Counterexample | None:
        """Return a clearer counter-example than the one so far, if the limits allow finding one; else that one."""
        limit = self.tried + MAX_REQUESTS
        for request in requests:
            diff = self._compare(request)
            if diff is not None and (clearest is None or self._rank(diff) < self._rank(clearest.difference)):
                clearest = Counterexample(request, diff)
                if not any(self._rank(diff)):
                    break
                if not self.may_hide_more(diff):
                    limit = min(limit, self.tried + MAX_PREFERRED)
            if self.tried >= limit:
                break
        return clearest

    def _rank(self, diff: Difference) -> tuple[bool, int, bool]:
        """Return the sort key of a difference. If several bounds have moved, one that got tighter is first."""
        may_hide_tighter_bound = self._space.moves_several_bounds and diff.old.outcome != Outcome.ADMITTED
        return self.may_hide_more(diff), self._rate_noise(diff), may_hide_tighter_bound

    def may_hide_more(self, diff: Difference) -> bool:
        """Whether the search must go on: neither policy admits the object, or only messages and reasons differ."""
        old, new = diff.old, diff.new
        if old.outcome != new.outcome or self._space.is_reworded:
            return False
        if self._space.is_ranking:
            return not diff.reordered
        only_messages_differ = all(rule in old.findings & new.findings for rule, _ in (*old.texts, *new.texts))
        return only_messages_differ or old.outcome != Outcome.ADMITTED

    def _rate_noise(self, diff: Difference) -> int:
        """Return how poorly a difference shows the change: 0 if the change alone alters the outcome or the order."""
        noise = len(self._rules_of_other_changes.intersection(diff.rules))
        unrelated_findings = (diff.old.findings | diff.new.findings) - self._rules
        if unrelated_findings:
            noise += 1

        if self._space.is_ranking:
            return noise if diff.reordered else noise + 3
        if not self._mentions_changed_rule(diff.old, diff.new):
            noise += 1
        if diff.old.outcome == diff.new.outcome:
            noise += 1
        return noise

    def _mentions_changed_rule(self, *results: PolicyResult) -> bool:
        return any(rule in self._rules for result in results for rule, _ in result.texts)

    def _ask_both(self, request: Request) -> tuple[PolicyResult, PolicyResult]:
        """Return the old and the new answer; equal requests are evaluated once."""
        key = repr(request)
        if key not in self._answers:
            before = answer(self._old, request)
            now = answer(self._new, request)
            self._answers[key] = before, now
            if len(self._promising) < MAX_ACTING and self._mentions_changed_rule(before, now):
                self._promising.append(request)
        return self._answers[key]

    def _compare(self, request: Request) -> Difference | None:
        """Return how the answers differ, None if they do not or if only other changes are the cause."""
        before, now = self._ask_both(request)
        if are_alike(before, now):
            return None

        diff = difference(self._old, self._new, request, (before, now))
        if self._rules.isdisjoint(diff.rules) and self._rules_of_other_changes.intersection(diff.rules):
            return None
        is_visible = before.outcome != now.outcome or diff.old.texts or diff.new.texts
        return diff if is_visible else None

    def _minimize(self, example: Counterexample) -> Counterexample:
        """Shrink the request while it keeps both outcomes and gets no new finding; then make its amounts realistic."""
        original = example.difference

        def still_differs(inputs: Any) -> bool:
            diff = self._compare(replace(example.request, inputs=inputs))
            if diff is None or (original.reordered and not diff.reordered):
                return False
            return _shows_nothing_new(diff.old, original.old) and _shows_nothing_new(diff.new, original.new)

        smallest_inputs = Reducer(still_differs).reduce(example.request.inputs)
        request = replace(example.request, inputs=smallest_inputs)
        request = realistic(request, self._space.fact_schema.unit_of, lambda other: still_differs(other.inputs))
        return Counterexample(request, self._compare(request) or original)

    def _propose_bounds(self, seeds: list[Request]) -> Iterator[Request]:
        """Yield the seeds as they are, then with the bounds."""
        yield from seeds
        for request in self._add_branches(seeds):
            yield from put_at_bounds(self._space, request)

    def _search_behind_conditions(self, seeds: list[Request]) -> Iterator[Request]:
        """Yield the seeds with several conditions met, then these with the bounds."""
        requests = list(islice(_interleave(partial(meet_conditions, self._space), seeds), MAX_TRANSPLANTED))
        yield from requests
        for request in requests:
            yield from put_at_bounds(self._space, request)
            yield from self._bisect_amounts(request)

    def _add_branches(self, seeds: list[Request]) -> Iterator[Request]:
        return chain(seeds, _interleave(lambda seed: put_into_branches(self._space, seed), seeds))

    def _bisect_amounts(self, seed: Request) -> Iterator[Request]:
        """Move each amount to where the old findings change. That finds a computed bound, such as 16Gi per GPU."""
        findings = self._ask_both(seed)[0].findings
        for (steps, value), factor in product(leaves_of(seed.inputs), (0, 64)):
            if (amount := try_parse(value)) is None:
                continue
            unit = ""
            if steps[-1] == "cpu":
                unit = "m"
            elif amount >= parse("1Mi"):
                unit = "Mi"
            near = int(amount.exact / parse(f"1{unit}").exact)
            far = near * factor
            while abs(far - near) > 1:
                middle = (near + far) // 2
                is_integer = isinstance(value, int) and not unit
                request = changed(seed, steps, middle if is_integer else f"{middle}{unit}", self._space.bases)
                yield request
                near, far = (middle, far) if self._ask_both(request)[0].findings == findings else (near, middle)

    def _propose_simple_requests(self, seeds: list[Request]) -> Iterator[Request]:
        """Yield the seeds rearranged, then with one other value."""
        yield from islice(transplant_elements(self._space, seeds), MAX_TRANSPLANTED)
        yield from islice(copy_between_resources(self._space, seeds), MAX_TRANSPLANTED)
        yield from islice(lengthen_lists(self._space, seeds), MAX_TRANSPLANTED)
        yield from _interleave(self._vary_one_value, seeds)
        yield from _interleave(self._vary_one_value, self._promising)

    def _vary_minor(self) -> Iterator[Request]:
        for minor in self._new.minors[1:]:
            for request in self._promising.copy():  # the list can grow meanwhile
                yield replace(request, kubernetes=minor)

    def _select_at_bounds(self, seeds: Iterable[Request]) -> list[Request]:
        """Return the seeds of the versions at which a branch begins or ends. The default version may never take it."""
        cases = [case for source in self._space.seed_rules for case in source.rule.cases]
        bounds = {minor for case in cases for minor in (case.since, case.until)}
        return [seed for seed in seeds if seed.kubernetes in bounds]

    def _vary_one_value(self, seed: Request) -> Iterator[Request]:
        for steps, values in list_slots(self._space, seed):
            for value in values:
                yield changed(seed, steps, value, self._space.bases)

    def _vary_two_values(self, seed: Request) -> Iterator[Request]:
        bases = self._space.bases
        for first_slot, second_slot in combinations(list_slots(self._space, seed), 2):
            for first, second in product(first_slot.values, second_slot.values):
                if first is not None and second is not None:
                    with_first = changed(seed, first_slot.steps, first, bases)
                    yield changed(with_first, second_slot.steps, second, bases)


def _shows_nothing_new(result: PolicyResult, original: PolicyResult) -> bool:
    return result.outcome == original.outcome and result.findings <= original.findings


def _interleave(vary: Callable[[Request], Iterator[Request]], seeds: Iterable[Request]) -> Iterator[Request]:
    """Yield one variation of each seed, then the next of each."""
    for batch in zip_longest(*map(vary, seeds)):
        yield from (request for request in batch if request is not None)
