"""What all formats report about an answer and about the input."""

from dataclasses import replace

from podlaw.evaluation.doubts.injected_sidecars import INJECTED, may_reject_sidecar
from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.units.contents import Documents
from podlaw.workloads.answer import Answer


def as_reported(answer: Answer) -> Answer:
    """Return an answer for a program: "not checked" if a sidecar could get it rejected, which a screen marks with `?`.

    Until then it counts as admitted, because its own containers still need quota, a node and their fixes.
    """
    warnings = [finding for finding in answer.findings if finding.name == INJECTED]  # settings may have removed them
    sidecar = next(filter(may_reject_sidecar, warnings + answer.sidecar_warnings), None) if warnings else None
    return replace(answer, why_not_checked=answer.why_not_checked or sidecar.summary) if sidecar else answer


def input_warnings(documents: Documents) -> list[Notice]:
    """Return the warnings of reading that the settings do not ignore."""
    return [notice for notice in documents.warnings if notice.name not in documents.ignored]
