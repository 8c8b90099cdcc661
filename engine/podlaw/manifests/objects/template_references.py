"""Finds the Pod template that a workload borrows, as an Argo Rollout with ``workloadRef`` does from a Deployment."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace

from podlaw.manifests.json_path import at, changed, steps_of, text_at
from podlaw.manifests.objects.kinds import Kinds, ObjectKind
from podlaw.manifests.units.subjects import ObjectKey, Subject


class TemplateReferences:
    """The workloads of one unit that lend or borrow a template. Either can come first."""

    def __init__(self, kinds: Kinds) -> None:
        self._kinds = kinds
        self._templates: dict[ObjectKey, object] = {}
        self._borrowers: dict[ObjectKey, list[tuple[ObjectKind, Subject]]] = defaultdict(list)

    def add(self, subject: Subject) -> Iterator[tuple[ObjectKind, Subject]]:
        """Add an object of any kind. Yield each borrower that gets a template by it, as if it were written there."""
        kind = self._kinds.find(subject.kind, subject.value)
        if kind is None or not kind.is_workload:
            return

        path = kind.entry.get("templateReference")
        if path and (reference := at(subject.value, steps_of(path))):
            lender = text_at(reference, "kind"), subject.namespace, text_at(reference, "name")
            borrowers = [(kind, subject)]
            self._borrowers[lender] += borrowers
        else:
            lender = subject.object_key
            borrowers = self._borrowers.get(lender, [])
            self._templates[lender] = at(subject.value, steps_of(kind.entry["pods"][0]["template"]))

        if not self._templates.get(lender):
            return
        for borrower_kind, borrower in borrowers:
            entry = borrower_kind.entry
            value = changed(borrower.value, steps_of(entry["templateReference"]), None)
            value = changed(value, steps_of(entry["pods"][0]["template"]), self._templates[lender])
            yield borrower_kind, replace(borrower, value=value)
