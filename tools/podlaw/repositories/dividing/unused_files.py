"""Reports the files and objects that no unit uses, so that nobody takes them for checked."""

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import chain
from typing import Final

from podlaw.manifests.problems.notices import UNUSED_CONSTRAINTS, UNUSED_PATCH, Notice
from podlaw.manifests.units.contents import ASSERTION, Documents
from podlaw.manifests.units.subjects import LIMITING
from podlaw.repositories.dividing.planning import UnitPlan
from podlaw.repositories.dividing.units import UnitReader, Units
from podlaw.repositories.inputs.files import Files, real
from podlaw.repositories.renderers.discovery import InputLayout

_UNLISTED: Final = "no kustomization deploys it: if it is applied by hand, name it with -f"


def note_unused_files(units: Units, reader: UnitReader) -> list[Documents]:
    """Report what no unit uses, and return the manifests among it: they may hold constraints."""
    plain_unit, planner = units.plain_unit, reader.planner
    layouts = planner.all_layouts
    unlisted = note_unlisted(layouts, reader, plain_unit)
    plain_unit.unchecked += find_unused_components(layouts, units.plans, planner.files)
    plain_unit.unchecked += find_unused_values(planner.layout, units.plans, planner.files)
    plain_unit.skipped += Counter({ASSERTION: sum(layout.assertions for layout in layouts)})
    return unlisted


def note_unlisted(layouts: Sequence[InputLayout], reader: UnitReader, plain_unit: Documents) -> list[Documents]:
    """Note and return the files that no kustomization uses: they may be patches, or may be applied by hand."""
    configured = set(map(real, reader.settings.limit_ranges + reader.settings.namespaces))
    contents = []
    for source in chain.from_iterable(layout.unlisted for layout in layouts):
        content = reader.read_alone(source)
        plain_unit.errors += content.errors

        is_relevant = content.subjects or content.unchecked
        if is_relevant and real(source.label) not in configured:
            plain_unit.unchecked += _describe_unlisted(source.label, content)
            contents.append(content)
        else:
            plain_unit.skipped.update(content.skipped)
    return contents


def _describe_unlisted(file: str, content: Documents) -> Iterator[Notice]:
    """Yield a notice for each constraint in a file, and one for all the rest."""
    constraints = [subject for subject in content.subjects if subject.kind in LIMITING]
    for constraint in constraints:
        advice = f"{_UNLISTED}; else add it to one"
        yield Notice(
            constraint.title, advice, constraint.file, constraint.line, name=UNUSED_CONSTRAINTS, kind=constraint.kind
        )

    if content.unchecked or len(content.subjects) > len(constraints):
        yield Notice("Manifest", f"{_UNLISTED}; else exclude it", file, name=UNUSED_PATCH)


def find_unused_components(layouts: Sequence[InputLayout], plans: Sequence[UnitPlan], files: Files) -> Iterator[Notice]:
    """Yield a notice for each Component that no unit includes."""
    components = {file for layout in layouts for file in layout.components}
    included = {kustomization.file for plan in plans for job in plan.jobs for kustomization in job.kustomizations}
    for file in sorted(components - included):
        advice = "no kustomization includes it: add it to one, or exclude it"
        yield Notice(f"Component {files.label(file.parent)}", advice, files.label(file), name=UNUSED_PATCH)


def find_unused_values(layout: InputLayout, plans: Sequence[UnitPlan], files: Files) -> Iterator[Notice]:
    """Yield a notice for each values file that no unit is rendered with."""
    used = {real(name) for plan in plans for name in plan.settings.all_values}
    for file in layout.values:
        if real(file) not in used:
            advice = "pipe `helm template` with it to `-f -`, or, if its chart is here, make both a unit in podlaw.yaml"
            yield Notice("Values file", advice, files.label(file))


def skip_unused_surroundings(documents: Documents) -> None:
    """Count the Namespaces and classes that a unit defines, but that none of its objects refers to, as skipped."""
    state = documents.state
    defined = {(subject.kind, subject.name) for subject in state.objects}
    used = {key for subject in documents.subjects for key in state.references(subject)}
    unused = defined - used
    documents.skipped.update(kind for kind, name in state.surroundings if (kind, name) in unused)
