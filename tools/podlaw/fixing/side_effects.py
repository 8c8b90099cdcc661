"""Compares the manifests before and after a fix, to find the fields that change although no rejection asks for it.

If two Deployments take their limits from one value of a chart, the fix of one changes the other: a *side effect*.
"""

import re
from collections.abc import Callable, Iterator
from typing import Any, Final, NamedTuple

from podlaw.fixing.dependents import Dependent, Impact
from podlaw.fixing.guard import written_value
from podlaw.fixing.proposals import FieldChange
from podlaw.fixing.runs import ObjectKey, Run
from podlaw.manifests.json_path import Steps, at, path_text
from podlaw.manifests.problems.notices import in_unit
from podlaw.messages.responses.outcome import amounts_by_path
from podlaw.repositories.dividing.units import PLAIN
from podlaw.repositories.inputs.files import real
from podlaw.workloads.answer import Answer, changes_of

_RESOURCES: Final = "resources"
_CHECKSUM: Final = re.compile("[0-9a-f]{32,}")


class RunDifference(NamedTuple):
    """A field that differs between two runs. The path is empty if only one of them has the object."""

    key: ObjectKey
    path: Steps


def differences(before: Run, after: Run) -> set[RunDifference]:
    """Return the fields in which two runs differ."""
    fields = {RunDifference(key, ()) for key in before.objects.keys() ^ after.objects.keys()}
    for key in before.objects.keys() & after.objects.keys():
        for path in _differing_paths(before.objects[key].value, after.objects[key].value, ()):
            fields.add(RunDifference(key, path))
    return fields


def _differing_paths(old: Any, new: Any, path: Steps) -> Iterator[Steps]:
    if old == new:
        return
    if isinstance(old, dict) and isinstance(new, dict):
        for key in old.keys() | new.keys():
            yield from _differing_paths(old.get(key), new.get(key), (*path, key))
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for index, (old_item, new_item) in enumerate(zip(old, new, strict=True)):
            yield from _differing_paths(old_item, new_item, (*path, index))
    else:
        yield path


def find_side_effects(before: Run, after: Run, random_fields: Callable[[], set[RunDifference]]) -> list[RunDifference]:
    """Return the changed fields that no rejection asks for, except those that differ in each rendering."""
    changed_fields = differences(before, after)
    changed_objects = {field.key for field in changed_fields}
    fixed_objects = {key for key in changed_objects if _changes_as_advised(key, before, after)}

    intended = {field for field in changed_fields if field.key in fixed_objects and _is_part_of_fix(field, after)}
    effects = changed_fields - intended
    if effects:  # finding the random fields takes another rendering
        effects -= random_fields()
    return sorted(effects, key=str)


def _is_part_of_fix(field: RunDifference, after: Run) -> bool:
    """Whether a field is a request or limit, or a checksum, which only makes Pods start again."""
    if not field.path:  # the whole object has come or gone
        return False
    value = at(after.objects[field.key].value, field.path)
    return _RESOURCES in field.path or bool(_CHECKSUM.fullmatch(str(value)))


def _changes_as_advised(owner: ObjectKey, before: Run, after: Run) -> bool:
    """Whether amounts of an object change, and all of them are those that its advice names."""
    if owner not in before.objects:
        return False

    advised = set()
    changed = set()
    for key in before.created_by(owner):
        old = before.answers[key]
        new = after.answers.get(key, old)
        advised |= {(key, change.path) for change in changes_of(old)}
        changed |= {(key, path) for path in _rewritten_amounts(old, new)}
    return bool(changed) and changed <= advised


def _rewritten_amounts(old: Answer, new: Answer) -> set[str]:
    """Return the paths of the amounts that are written differently in two versions of an object."""
    paths = {change.path for change in changes_of(old)}
    paths.update(amounts_by_path(old.verdict), amounts_by_path(new.verdict))
    return {path for path in paths if written_value(old, path) != written_value(new, path)}


def written_change(effect: RunDifference, before: Run, after: Run) -> FieldChange | None:
    """Return the line that a changed field can be traced to, with its new amount."""
    old = before.objects.get(effect.key)
    new = after.objects.get(effect.key)
    if old is None or new is None or old.source is None or old.source.written is None:
        return None

    written = old.source.written((*old.path, *effect.path))
    if written is None:
        return None
    return FieldChange(written._replace(file=real(written.file)), str(at(new.value, effect.path)))


def changed_dependent(effect: RunDifference, before: Run, after: Run) -> Dependent:
    """Name the object that a side effect changes. The field is named too, unless it is a request or limit."""
    key, path = effect
    subject = before.objects.get(key) or after.objects[key]
    name = in_unit(subject.title, "" if key.unit == PLAIN else key.unit)
    if path[:2] == ("spec", "patches") and path[3:] == ("patch",):  # of a Flux Kustomization
        patch = f"the patch that sets the amount ({path_text(path[:3])})"
        return Dependent(f"{patch} in {name}", Impact.OTHER_FIELD_CHANGED)
    if path and _RESOURCES not in path:
        return Dependent(f"{path_text(path[-2:])} of {name}", Impact.OTHER_FIELD_CHANGED)
    return Dependent(name, Impact.CHANGED)
