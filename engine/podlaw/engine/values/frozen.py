"""Creates immutable objects quickly.

A class that forbids assignments needs a call to set each field, which takes several times as long as an assignment. So
an object begins as a draft that allows them, and gets its class when it is complete.
"""

from collections.abc import Callable
from typing import Any


def draft_of(cls: Any) -> Any:
    """Return a class with the same slots, whose objects start empty and can be changed."""
    plain = {name: getattr(object, name) for name in ("__init__", "__setattr__", "__delattr__")}
    return type(f"{cls.__name__}Draft", (cls,), {"__slots__": (), **plain})


def constructor[**Fields, Frozen](cls: Callable[Fields, Frozen]) -> Callable[Fields, Frozen]:
    """Return a function that does what calling a frozen dataclass with slots does; all fields must be given."""
    fields = vars(cls)["__slots__"]
    body = "".join(f"_new.{name} = {name}; " for name in fields)
    source = f"def create({', '.join(fields)}): _new = _draft(); {body}_new.__class__ = _cls; return _new"
    names = {"_draft": draft_of(cls), "_cls": cls}
    exec(source, names)  # noqa: S102 - the names of fields
    create: Callable[Fields, Frozen] = names["create"]
    return create
