"""Rejects definitions and named values that become too large when the names in them are written out.

    a: {given: {x: int64}, is: x + x}          3 operations, 1 level
    b: {given: {x: int64}, is: a(x) + a(x)}    5 + 2 * 3 = 11 operations, 2 levels

Each such step doubles the size, so a short file could otherwise take for ever to compile or evaluate.

A replacement can push a definition of an extended folder over a limit. That definition was within the limit before,
and the author cannot edit it, so the error names the replacement that has grown the most.
"""

from collections.abc import Iterable, Mapping, Sequence

from podlaw.engine.checker.checked_rules import CheckedLet
from podlaw.engine.checker.dependencies import MAX_LEVELS, MAX_UNFOLDED, find_direct_uses, measure_depth
from podlaw.engine.checker.errors import fail
from podlaw.engine.checker.replacements import find_replaced, written_name
from podlaw.engine.checker.terms import Term
from podlaw.engine.syntax.expression_parser import MAX_DEPTH
from podlaw.engine.syntax.expression_tree import ExpressionError
from podlaw.engine.syntax.facts import reached
from podlaw.engine.syntax.internal_words import folder_of
from podlaw.engine.syntax.rule_tree import Definition


class SizeLimits:
    """Measures each definition and named value, after those that it uses. One that is too large raises an error."""

    def __init__(self, sources: Mapping[str, Definition], extended_folders: Sequence[str]) -> None:
        self._sources = sources
        self._extended_folders = extended_folders
        self._uses: dict[str, set[str]] = {}
        """The definitions that each definition uses directly."""
        self.let_sizes: dict[str, int] = {}
        """The number of operations that each named value expands to, by slot."""
        self.sizes: dict[str, int] = {}
        """The same for each definition, by name."""
        self.levels: dict[str, int] = {}
        """How deeply each definition uses others."""

    def add_let(self, slot: str, term: Term) -> None:
        """Measure a named value."""
        self.let_sizes[slot] = self._check_size(term)

    def add_definition(self, name: str, body: Term) -> None:
        """Measure a definition."""
        self._uses[name] = find_direct_uses(body)
        self.sizes[name] = self._check_size(body)
        self.levels[name] = self._check_levels(name, body)

    def list_used_definitions(self, *terms: Term) -> list[str]:
        """Return the definitions that some terms use, also through others; sorted."""
        return sorted(reached(find_direct_uses(*terms), lambda name: self._uses[name]))

    def _check_size(self, term: Term) -> int:
        size = 0
        for subterm in term.walk():
            size += 1
            if subterm.operation == "variable":
                size += self.let_sizes.get(subterm.data, 0)
            elif subterm.operation == "apply":
                size += self.sizes[subterm.data]
        if size <= MAX_UNFOLDED:
            return size

        excess = f"more than {MAX_UNFOLDED} operations, with all names written out"
        if replaced := self._find_later_replacements(term):
            largest = max(replaced, key=lambda used: self.sizes[used] / self.sizes[replaced[used]])
            raise self._blame_replacement(largest, excess, "use the original and other definitions fewer times")
        hint = "use each name fewer times, or let several rules share the work"
        raise fail(term.tree, f"what this stands for has {excess}", hint)

    def _check_levels(self, name: str, body: Term) -> int:
        levels = 1 + max((self.levels[used] for used in self._uses[name]), default=0)
        if levels <= MAX_LEVELS:
            return levels

        excess = f"definitions that use others, more than {MAX_LEVELS} deep"
        if replaced := self._find_later_replacements(body):
            deepest = max(replaced, key=lambda used: self.levels[used] - self.levels[replaced[used]])
            raise self._blame_replacement(deepest, excess, "let it use fewer")
        raise ExpressionError(self._sources[name].place.problem(f"`{name}` uses {excess}", "let it use fewer"))

    def _find_later_replacements(self, term: Term) -> dict[str, str]:
        """Return the replacements that a term uses from folders that extend its own, each with what it replaces."""
        folder = folder_of(term.tree.place.file)
        if folder not in self._extended_folders:
            return {}
        own_and_earlier_folders = self._extended_folders[: self._extended_folders.index(folder) + 1]

        replacements = {}
        for name in self.list_used_definitions(term):
            replaced = find_replaced(name, self._sources)
            if replaced and folder_of(self._sources[name].place.file) not in own_and_earlier_folders:
                replacements[name] = replaced
        return replacements

    def _blame_replacement(self, name: str, excess: str, hint: str) -> ExpressionError:
        message = f"with this replacement, the rules that use `{written_name(name)}` have {excess}"
        return ExpressionError(self._sources[name].place.problem(message, hint))


def check_depth(lets: Iterable[CheckedLet], body: Term) -> None:
    """Reject a definition that is too deep with its names written out: its code is a single Python expression."""
    depths: dict[str, int] = {}
    for let in lets:
        depths[let.slot] = measure_depth(let.term, depths)
    if measure_depth(body, depths) > MAX_DEPTH:
        message = f"this has more than {MAX_DEPTH} levels, with the names of `let` written out"
        raise fail(body.tree, message, "move a part of it into another definition")
