"""What all functions of a generated module share: constants, helper functions and definitions.

Generated code never contains the text of a rule. It uses these names instead:

    e                 the environment of the request
    k1                a constant, such as a text or the rows of a table
    d1, m1            the function of definition 1, or its memo
    part1             a helper function, usually with a loop
    v1                a variable of a rule or definition; the checker calls this name its *slot*
    t1                a local variable that several rules share
    w1                a temporary variable within an expression
    f_name            the field `name` of a fact, which the fact schema has checked
"""

import re
from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager
from enum import Enum, auto
from fractions import Fraction
from typing import Any, NamedTuple

from podlaw.engine.checker.base import CheckedDefinition
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.tables import Table
from podlaw.engine.values.quantity import Quantity

_VARIABLE = re.compile(r"(?<![\w.])[tv]\d+\b")
_LAMBDA_PARAMETER = re.compile(r"lambda (v\d+):")


class Strategy(Enum):
    """How code gets the result of a definition. ``definitions.py`` chooses one for each."""

    MEMO = auto()
    """From a dictionary that computes its missing entries, and keeps them across requests."""
    INLINE = auto()
    """By repeating the definition's code."""
    CALL = auto()
    """By calling its function each time."""
    OBJECT_CACHE = auto()
    """By calling its function, which keeps the result with the object of its argument."""
    REQUEST_CACHE = auto()
    """From ``e.cache``, or else by calling its function."""


class Helper(NamedTuple):
    """A helper function, with its parameters after ``e``. A caller passes its variables of the same names."""

    name: str
    parameters: list[str]


class GeneratedModule:
    """Hands out names, and collects what the module must define for them."""

    def __init__(self, schema: FactSchema, tables: Mapping[str, Table], *, as_given: bool) -> None:
        self.schema = schema
        self.tables = tables
        self.as_given = as_given
        """Whether objects are used without rounding, so that reading an amount back from its text changes nothing."""
        self.fallible_fields = schema.fallible_fields()
        """The fields that can leave a rule undecided."""

        self.constants: dict[str, Any] = {}
        self.helpers: dict[str, str] = {}
        """The names of the helper functions, by their source."""
        self.definitions: dict[str, CheckedDefinition] = {}
        self.strategies: dict[str, Strategy] = {}

        self._constant_names: dict[tuple[str, str], str] = {}  # by type and text
        self._temporary_count = 0

    def constant(self, value: Any) -> str:
        """Return the name (or the plain literal) of a constant."""
        if value is True or value is False or value is None:
            return str(value)
        if type(value) is Fraction and value.denominator == 1:
            value = value.numerator
        if type(value) is int and abs(value) < 2**63:
            return f"({value})" if value < 0 else str(value)

        # The value itself cannot be the key: `1` equals `1000m`, but messages show them differently.
        text = value.text if isinstance(value, Quantity) else repr(value)
        key = (type(value).__name__, text)
        if key not in self._constant_names:
            name = f"k{len(self._constant_names)}"
            self._constant_names[key] = name
            self.constants[name] = value
        return self._constant_names[key]

    def add_definition(self, definition: CheckedDefinition, strategy: Strategy) -> None:
        """Let later code use a definition."""
        self.definitions[definition.name] = definition
        self.strategies[definition.name] = strategy

    def add_helper(self, body: str, assigned: Collection[str] = ()) -> Helper:
        """Add a function, unless an equal one exists. Each variable that is not ``assigned`` in it is a parameter."""
        # The code is searched, because a term does not tell which of its values the caller has computed already.
        parameters = sorted(set(_VARIABLE.findall(body)).difference(assigned, _LAMBDA_PARAMETER.findall(body)))
        signature = ", ".join(("e", *parameters))
        name = self.helpers.setdefault(f"({signature}):\n{body}", f"part{len(self.helpers)}")
        return Helper(name, parameters)

    def new_temporary(self) -> str:
        """Return a new variable for use within an expression."""
        self._temporary_count += 1
        return f"w{self._temporary_count}"

    def begin_statement(self) -> None:
        """Number temporary variables from 1 again, so that equal terms get equal code."""
        self._temporary_count = 0

    @contextmanager
    def separate_temporaries(self) -> Iterator[None]:
        """Number the temporary variables of a helper function from 1, and then go on with those of its caller."""
        count_of_caller = self._temporary_count
        self._temporary_count = 0
        yield
        self._temporary_count = count_of_caller
