"""Keeps the released fields of ``Documents`` working whose data is in its ``state``."""

from copy import copy
from typing import Any, Generic, TypeVar, cast

_Value = TypeVar("_Value")


class StateAlias(Generic[_Value]):
    """Makes ``unit.quotas``, for example, an alias of ``unit.state.quotas``.

    A property would not do, because released programs also pass it as an argument: ``Documents(quotas=...)``.
    """

    def __set_name__(self, owner: type, name: str) -> None:
        self._name = name

    def __get__(self, unit: Any, owner: type) -> _Value:
        value = None if unit is None else getattr(unit.state, self._name)  # `dataclass` asks the class for a default
        return cast("_Value", value)

    def __set__(self, unit: Any, value: _Value | None) -> None:
        if value is not None and value is not getattr(unit.state, self._name):
            unit.state = copy(unit.state)  # `replace(unit, quotas=...)` must not change the original
            setattr(unit.state, self._name, value)
