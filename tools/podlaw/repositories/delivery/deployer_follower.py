"""Follows the deployers in some units to the rendered folders and plain files that these units were read from."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import chain

from podlaw.manifests.units.subjects import Source, Subject
from podlaw.repositories.delivery.deployed import Deployed
from podlaw.repositories.deployers.gitops import Content
from podlaw.repositories.dividing.planning import Planner
from podlaw.repositories.dividing.units import PLAIN, UnitReader, Units
from podlaw.repositories.inputs.files import real
from podlaw.repositories.inputs.settings import UnitSettings


def follow_deployers(units: Units, planner: Planner, reader: UnitReader) -> Deployed:
    """Return what Argo CD and Flux deploy of the units.

    The result is a snapshot. Ask again after a step that replaces units or changes their objects.
    """
    contents = chain(reader.renderings_of(units), _list_plain_contents(units, planner, reader.namespace))
    return Deployed(units.all, contents, planner.files)


def _list_plain_contents(units: Units, planner: Planner, namespace: str) -> Iterator[Content]:
    """Yield what each plain file has given to its unit, even if that is nothing."""
    default_settings = UnitSettings(PLAIN, namespace=namespace)
    settings_by_unit = {plan.name: replace(plan.settings, values=()) for plan in units.plans}
    sources = chain(planner.layout.plain_sources, *(plan.plain for plan in units.plans))
    without_objects = {source.label for source in sources}

    for unit in units.all:
        settings = settings_by_unit.get(unit.name, default_settings)
        subjects = _group_by_plain_file(unit.subjects)
        for source, objects in _group_by_plain_file(unit.state.objects).items():
            without_objects.discard(source.label)
            yield Content(real(source.label), subjects[source], unit, settings, objects, source.delivery)
    for label in without_objects:
        yield Content(real(label), [], units.plain_unit, default_settings)


def _group_by_plain_file(subjects: Iterable[Subject]) -> defaultdict[Source, list[Subject]]:
    by_file = defaultdict(list)
    for subject in subjects:
        if subject.source and not subject.source.origin:
            by_file[subject.source].append(subject)
    return by_file
