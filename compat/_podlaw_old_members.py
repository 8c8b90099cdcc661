"""Gives modules and classes the members and keywords that they had in a release."""

from functools import cache, wraps
from importlib import import_module
from inspect import getattr_static
from pathlib import Path
from pkgutil import resolve_name
from types import ModuleType
from typing import Any, TypeVar

from _podlaw_renames import KEYWORDS, MODULES, NAMES, REGROUPED_PACKAGES

Value = TypeVar("Value")


def current_name(released: str) -> str:
    """Return today's name of a released module."""
    return find_new_name(released) or f"podlaw.{released}"


@cache
def find_new_name(released: str) -> str | None:
    """Return today's name of a module that has moved, such as ``messages.request``; None for any other name."""
    if released in MODULES:
        return MODULES[released]
    package, _, module = released.partition(".")
    if package not in REGROUPED_PACKAGES or not module.isidentifier():
        return None
    for folder in import_module("podlaw").__path__:
        for file in Path(folder, package).glob(f"*/{module}.py"):
            return f"podlaw.{package}.{file.parent.name}.{module}"
    return None


@cache
def changed_modules() -> frozenset[str]:
    """Return today's names of the modules that have something to restore."""
    return frozenset(current_name(key.partition(":")[0]) for key in (*NAMES, *KEYWORDS))


def restore_members(module: ModuleType) -> None:
    """Add the old names to a module and its classes; what a name stands for is imported on first use."""
    targets = {}
    for path, target in _entries(NAMES, module).items():
        owner, name = _owner(module, path)
        if owner is module:
            targets[name] = target
        else:
            setattr(owner, name, _Member(target))
    if targets:
        _add_names(module, targets)
    for path, keywords in _entries(KEYWORDS, module).items():
        owner, name = _owner(module, path)
        setattr(owner, name, _with_keywords(getattr_static(owner, name), keywords))


def _entries(table: dict[str, Value], module: ModuleType) -> dict[str, Value]:
    rows = ((key.split(":"), value) for key, value in table.items())
    return {path: value for (released, path), value in rows if current_name(released) == module.__name__}


def _owner(module: ModuleType, path: str) -> tuple[object, str]:
    class_name, _, name = path.rpartition(".")
    return getattr(module, class_name) if class_name else module, name


def _add_names(module: ModuleType, targets: dict[str, str]) -> None:
    namespace = vars(module)
    own_lookup = namespace.get("__getattr__")

    def lookup(name: str) -> object:
        if name in targets:
            return resolve_name(targets[name])
        if own_lookup:
            return own_lookup(name)
        raise AttributeError(f"module {module.__name__!r} has no attribute {name!r}")

    exported = namespace.get("__all__", [name for name in namespace if not name.startswith("_")])
    namespace.update(__getattr__=lookup, __all__=[*exported, *targets])
    _forward_assignments(module, targets)


def _forward_assignments(module: ModuleType, targets: dict[str, str]) -> None:
    """Let an assignment to an old name reach its target; deleting the name, as ``mock.patch`` does, undoes it."""
    originals: dict[str, object] = {}

    class Forwarding(ModuleType):
        def __setattr__(self, name: str, value: object) -> None:
            if name in targets:
                originals.setdefault(name, resolve_name(targets[name]))
                setattr(*_target(targets[name]), value)
            super().__setattr__(name, value)

        def __delattr__(self, name: str) -> None:
            if name in originals:
                setattr(*_target(targets[name]), originals.pop(name))
            super().__delattr__(name)

    module.__class__ = Forwarding


def _target(target: str) -> tuple[object, str]:
    module, path = target.split(":")
    return _owner(resolve_name(f"{module}:"), path)


class _Member:
    """A member of a class that stands for a function, property or constant elsewhere."""

    def __init__(self, target: str) -> None:
        self._target = target

    def __get__(self, instance: object, owner: type) -> object:
        member = getattr_static(*_target(self._target))
        return member.__get__(instance, owner) if hasattr(member, "__get__") else member


def _with_keywords(function: Any, keywords: dict[str, str]) -> Any:
    if isinstance(function, classmethod | staticmethod):
        return type(function)(_with_keywords(function.__func__, keywords))

    @wraps(function)
    def call(*args: object, **kwargs: object) -> object:
        renamed = {new: kwargs.pop(old) for old, new in keywords.items() if old in kwargs}
        return function(*args, **kwargs, **renamed)

    return call
