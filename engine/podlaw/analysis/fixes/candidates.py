"""The changes of amounts that may solve a rejection."""

from collections.abc import Iterator, Mapping
from math import ceil, floor
from typing import Final

from podlaw.analysis.fixes.levelling import level
from podlaw.analysis.fixes.notation import Rounding, in_units_of
from podlaw.analysis.fixes.trials import Amount, Amounts, Trials, direction, path_of, text_at
from podlaw.engine.values.functions import quantity_of
from podlaw.engine.values.quantity import Quantity
from podlaw.engine.verdict import Finding
from podlaw.manifests.json_path import Steps, at

MAX_OWNERS: Final = 8
"""The most containers that are changed one by one to meet a total. Twice as many changes are tested for need."""

_ROUNDINGS: Final[Mapping[str, Rounding]] = {"atLeast": ceil, "atMost": floor}


def options(trials: Trials, finding: Finding, changes: Amounts) -> Iterator[Amounts]:
    """Yield changes that may solve a finding which is left after some changes."""
    holder, resource = trials.group(finding)
    for name in (resource,) if resource else trials.known:
        amounts = [(steps, name) for steps in trials.lists if _may_matter(trials, holder, steps[:-1])]
        if amounts:
            possible = _Options(trials, finding, changes, amounts)
            yield from filter(possible.may_help, possible.all())


def dictated(trials: Trials) -> Amounts:
    """Return the changes for all rejections that leave no choice: their amounts move to their bounds."""
    changes: Amounts = {}
    sides = dict.fromkeys(steps[-1] for steps in trials.lists)
    for finding in trials.rejections(trials.start):
        holder, resource = trials.group(finding)
        if holder is None or trials.rules.remedy(finding) != "amount":
            continue
        about, pair = finding.explanation, [((*holder, side), resource) for side in sides]
        bound = in_units_of(about.get("atMost") or about.get("atLeast", ""), map(trials.written, pair))
        changes.update({amount: bound for amount in pair if bound and path_of(amount) == about.get("at")})
    return changes


def _may_matter(trials: Trials, holder: Steps | None, other: Steps) -> bool:
    """Whether a finding about some resources can depend on others: on those of its Pod, or of the Pod's containers."""
    exists = isinstance(other[-2], int) or at(trials.object, other) is not None
    return other == holder or (exists and (holder is None or len(holder) != len(other)))


def _summands(quantities: Mapping[Amount, Quantity | None]) -> Iterator[tuple[object, list[Quantity | None]]]:
    """Yield the amounts of each side that a total may add up: all, those of one list of containers, or a single one."""
    for side in dict.fromkeys(steps[-1] for steps, _ in quantities):
        parts = [(steps[1], quantity) for (steps, _), quantity in quantities.items() if steps[-1] == side]
        yield side, [quantity for _, quantity in parts]
        for field in dict(parts):
            yield side, [quantity for other, quantity in parts if other == field]
        yield side, [None]


class _Options:
    """The changes of some amounts of one resource."""

    def __init__(self, trials: Trials, finding: Finding, changes: Amounts, amounts: list[Amount]) -> None:
        verdict = trials.verdict(changes)
        values = {value.path: value.value for value in verdict.values}
        self.trials, self.finding = trials, finding
        self.targets = trials.rules.targets(finding, verdict)
        self.known = trials.known.get(amounts[0][1], [])
        self.current = {
            amount: changes.get(amount, trials.written(amount)) or values.get(path_of(amount), "") for amount in amounts
        }
        self.by_holder: dict[Steps, list[Amount]] = {}
        for amount in amounts:
            self.by_holder.setdefault(amount[0][:-1], []).append(amount)

    def all(self) -> Iterator[Amounts]:
        """Yield changes of a single amount, of a request and its limit, or of all."""
        named = [amount for amount in self.current if path_of(amount) == self.finding.explanation.get("at")]
        if named and self.trials.rules.remedy(self.finding) == "amount":
            yield from self.to_bounds(named[0])
            return
        is_few = len(self.by_holder) <= MAX_OWNERS
        texts = dict.fromkeys((*(self.current.values() if is_few else ()), *self.known, ""))
        is_total = len(self.by_holder) > 1 and self.trials.group(self.finding)[0] is None
        if is_total and "observed" in self.finding.explanation:  # only a computed amount is likely to meet it
            texts = {}
        for pair in self.by_holder.values() if is_few else (named,):
            for amount in pair:
                yield from self.to_bounds(amount)
                yield from (self.set([amount], text) for text in texts)
            yield from (self.set(pair, text) for text in texts)
        yield from (self.set(list(self.current), text) for text in (*self.known, ""))
        if self.trials.stored is not None:
            yield {amount: text_at(self.trials.stored, amount) for amount in self.current}
        yield from self.shares()

    def may_help(self, option: Amounts) -> bool:
        """Whether a change is worth an evaluation, as far as the bound of the finding tells."""
        about = self.finding.explanation
        role, wrong = ("atMost", "raise") if "atMost" in about else ("atLeast", "lower")
        if role not in about:
            return True
        moves = {amount: direction(self.current[amount], text) for amount, text in option.items()}
        moves = {amount: word for amount, word in moves.items() if word}
        side = [amount for amount in self.current if str(amount[0][-1]) in about.get("at", "")]
        if self.trials.rules.remedy(self.finding) != "amount" or not side:
            return any(amount not in side or word != wrong for amount, word in moves.items())
        after = self.current | option
        if (
            role == "atMost"
            and self.trials.group(self.finding)[0] is None
            and any(direction(about[role], after[amount]) == wrong for amount in side)
        ):
            return False
        useless = {wrong, "add"} if role == "atMost" and "observed" in about else {wrong}
        return any(moves.get(amount, wrong) not in useless for amount in side)

    def to_bounds(self, amount: Amount) -> Iterator[Amounts]:
        """Yield the changes that bring an amount, or the total that it is a part of, to a bound."""
        for target in self.targets:
            roles = [role for role in _ROUNDINGS if role in target]
            for role in roles:
                rounding = _ROUNDINGS[role] if len(roles) == 1 else None
                yield self.set([amount], target[role], rounding)
                part, total, bound = map(quantity_of, (self.current[amount], target.get("observed", ""), target[role]))
                if len(self.by_holder) > 1 and part is not None and total is not None and bound is not None:
                    moved = part.add(bound).subtract(total)
                    yield self.set([amount] if moved.sign > 0 else [], moved.text, rounding)

    def shares(self) -> Iterator[Amounts]:
        """Yield ways in which the amounts of one or several lists can share a total."""
        quantities = {amount: quantity_of(text) for amount, text in self.current.items()}
        absent = [amount for amount, quantity in quantities.items() if quantity is None]
        for target in self.targets:
            is_upper = "atMost" in target
            total = quantity_of(target.get("atMost" if is_upper else "atLeast", ""))
            for side, parts in _summands(quantities):
                text = level(parts, total, is_upper=is_upper) if total is not None else ""
                if (share := quantity_of(text)) is None:
                    continue
                beyond = [
                    amount
                    for amount, part in quantities.items()
                    if part is not None and (part > share if is_upper else part < share)
                ]
                of_side = [amount for amount in beyond + absent if amount[0][-1] == side]
                for amounts in (beyond, beyond + absent, of_side):
                    yield self.set(amounts, text, floor if is_upper else ceil)

    def set(self, amounts: list[Amount], text: str, rounding: Rounding | None = None) -> Amounts:
        """Return the change of amounts to a value in their author's units. One that somebody wrote is not rounded."""
        quantity, change = quantity_of(text), {}
        for amount in amounts:
            pair = self.by_holder[amount[0][:-1]]
            written = [sample for sample in map(self.trials.written, pair) if sample]
            current = [self.current[other] for other in pair]
            same = next((other for other in (*written, *self.known, *current) if quantity_of(other) == quantity), "")
            samples = written or [*current, *self.known]
            change[amount] = same if same in written else in_units_of(same or text, samples, None if same else rounding)
        return change
