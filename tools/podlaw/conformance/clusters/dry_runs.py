"""Replays cases against a real cluster, as dry runs in a scratch namespace.

Each new set of LimitRanges and quotas needs a new namespace, which takes up to a second. Pods and PVCs are sent without
their owners, their service accounts, and any values that a log has masked.

The dry runs pass through the cluster's webhooks. If one rejects a Pod, the case fails with the webhook's message.
"""

import json
import re
from collections.abc import Container, Mapping
from dataclasses import replace
from typing import Any, Final

from podlaw.cases.answering.facets import Ask
from podlaw.cluster.connection import Connection
from podlaw.cluster.errors import ClusterError, NotFoundError
from podlaw.cluster.resources import CLASS_RESOURCES, LIMIT_RANGES, PODS, QUOTAS, Resource
from podlaw.conformance.case_files.format import Case
from podlaw.conformance.case_files.mask_repairs import without_masks
from podlaw.conformance.clusters.ambiguity import NotComparableError, certain_fields
from podlaw.conformance.clusters.api_responses import admitted_facets, is_about_other_fields, rejection
from podlaw.conformance.clusters.scratch_namespace import ScratchNamespace, relocated
from podlaw.conformance.replaying import CaseResult, compare_answers
from podlaw.manifests.json_path import at, changed, text_at

_CLAIMS: Final = Resource("", "v1", "persistentvolumeclaims")
_VALIDATIONS: Final = {
    "limitRangeValidation": ("limitRanges", LIMIT_RANGES),
    "resourceQuotaValidation": ("resourceQuotas", QUOTAS),
}
_ADMISSION_FACETS: Final = frozenset({"admission", "qosClass"})
_MISSING_CLASS: Final = re.compile(r"is forbidden: (no PriorityClass with name|the integer value of priority)")
_ATTEMPTS: Final = 4


class DryRuns:
    """Asks a cluster for the facets that its responses show."""

    def __init__(self, cluster: Connection, ask: Ask) -> None:
        """``ask`` evaluates podlaw's rules, only to find out whether the order of the constraints matters to a case."""
        self._cluster = cluster
        self._ask = ask
        self._namespace = ScratchNamespace(cluster)

    def outcome(self, case: Case, facets: list[str]) -> CaseResult:
        """Return the result of a case; raise :class:`ClusterError` if the cluster cannot be used."""
        try:
            return self._replay(case, facets)
        except NotComparableError as error:
            return CaseResult(case, [], skipped=str(error))

    def close(self) -> None:
        """Delete the scratch namespace; raise :class:`ClusterError` if it remains."""
        self._namespace.close()

    def _replay(self, case: Case, facets: list[str]) -> CaseResult:
        if case.operation != "CREATE" or case.input.get("stored"):
            raise NotComparableError("it needs a stored Pod or PVC")

        inputs = without_masks(case.input)
        validations = {facet: self._validate(inputs, facet) for facet in facets if facet in _VALIDATIONS}
        if _ADMISSION_FACETS.isdisjoint(facets):
            return _compare_answered(case, facets, validations)

        is_admitted, response = self._create(inputs)
        if is_admitted:
            answers = admitted_facets(response)
        elif admission := rejection(response):
            answers = {"admission": admission}
        else:
            # Something else has rejected it, such as a webhook: the case fails with that message.
            attempted = [facet for facet in facets if facet in _ADMISSION_FACETS or facet in validations]
            return compare_answers(case, attempted, validations, error=text_at(response, "message"))

        had_masks = inputs != case.input
        if had_masks and is_about_other_fields(response):
            raise NotComparableError("it is invalid without its masked fields")

        fields = certain_fields(answers["admission"], [inputs], case.kubernetes, self._ask)
        return _compare_answered(_keep_admission_fields(case, fields), facets, validations | answers)

    def _validate(self, inputs: Mapping[str, Any], facet: str) -> list[list[Any]]:
        """Return the cluster's errors for each LimitRange or each ResourceQuota of a case."""
        input_name, resource = _VALIDATIONS[facet]
        self._namespace.prepare({})
        return [self._errors_of(constraint, resource) for constraint in inputs.get(input_name, ())]

    def _errors_of(self, constraint: Mapping[str, Any], resource: Resource) -> list[Any]:
        is_valid, response = self._cluster.try_to_create(relocated(constraint), self._namespace.name, resource)
        if is_valid:
            return []
        return at(rejection(response), ("errors",)) or [text_at(response, "message")]

    def _create(self, inputs: Mapping[str, Any]) -> tuple[bool, Any]:
        """Try to create the Pod or PVC under the case's constraints. Return whether it works, and the response."""
        self._check_runtime_class(inputs)
        if "pod" in inputs:
            resource = PODS
            manifest = _for_scratch_namespace(inputs["pod"])
        else:
            resource = _CLAIMS
            manifest = _for_scratch_namespace(inputs.get("persistentVolumeClaim", {}))
        self._namespace.prepare(inputs)

        # The quota controller can overwrite the case's usage at any moment, which spoils the attempt.
        for _ in range(_ATTEMPTS):
            is_admitted, response = self._cluster.try_to_create(manifest, self._namespace.name, resource)
            if _MISSING_CLASS.search(text_at(response, "message")):
                raise NotComparableError("the cluster lacks its PriorityClass")
            if self._namespace.is_unchanged():
                return is_admitted, response
            self._namespace.restore_usage()
        raise ClusterError("something else in the cluster adds or changes LimitRanges or quotas in scratch namespaces")

    def _check_runtime_class(self, inputs: Mapping[str, Any]) -> None:
        """Skip a case whose RuntimeClass the cluster lacks. Classes affect all namespaces, so none is created."""
        name = text_at(inputs, "pod", "spec", "runtimeClassName")
        overhead = at(inputs, ("pod", "spec", "overhead"))
        recorded = inputs.get("runtimeClass")
        if recorded is None and (name or overhead):
            raise NotComparableError("it was recorded without the RuntimeClass plugin")
        if not name:
            return

        try:
            stored = json.loads(self._cluster.one(CLASS_RESOURCES["RuntimeClass"], name))
        except NotFoundError:
            stored = None
        for path in (("metadata", "name"), ("overhead",)):
            if at(stored, path) != at(recorded, path):
                raise NotComparableError("the cluster lacks its RuntimeClass")


def _for_scratch_namespace(original: Mapping[str, Any]) -> dict[str, Any]:
    """Return a copy of an object that fits a scratch namespace, which has only the default service account."""
    manifest = relocated(original)
    for field in ("serviceAccountName", "serviceAccount"):
        if text_at(manifest, "spec", field):
            manifest = changed(manifest, ("spec", field), None)
    return manifest


def _keep_admission_fields(case: Case, fields: Container[str]) -> Case:
    """Return a copy of a case that expects only these fields of the facet ``admission``."""
    recorded = case.expect.get("admission", {})
    admission = {field: value for field, value in recorded.items() if field in fields}
    return replace(case, expect=case.expect | {"admission": admission})


def _compare_answered(case: Case, facets: list[str], answers: Mapping[str, Any]) -> CaseResult:
    """Compare the facets that the cluster has answered, and ignore the others."""
    answered_facets = [facet for facet in facets if facet in answers]
    if not answered_facets:
        raise NotComparableError("a dry run shows none of its facets")
    return compare_answers(case, answered_facets, answers)
