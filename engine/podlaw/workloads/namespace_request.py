"""Builds the question about a whole namespace from the verdicts on its Pods and claims."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Final

from podlaw.engine.values.quantity import Quantity, parse, sum_of
from podlaw.engine.verdict import PARTIAL_LIMITS
from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.json_path import changed
from podlaw.manifests.objects.delivery import OWN_NOTES
from podlaw.manifests.objects.stored_pods import LAST_APPLIED
from podlaw.manifests.problems.variables import with_marked_placeholders
from podlaw.manifests.units.state import NAMESPACE, ClusterState
from podlaw.manifests.units.subjects import LIMIT_RANGE, POD, QUOTA, Subject
from podlaw.messages.requests.namespace_inputs import QUESTION
from podlaw.messages.responses.outcome import rejections_among, skipped_ranges
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import read_conclusion

AMOUNTS: Final = "quotaAmounts"
NEEDS: Final = "quotaNeeds"

_MAX_INT32: Final = 2**31 - 1
_SENT_FIELDS: Final = ("apiVersion", "metadata", "spec", "status", OWN_NOTES)


def evaluated_template(subject: Subject, verdict: pb.Verdict, alone: pb.Verdict | None = None) -> pb.EvaluatedTemplate:
    """Return a Pod or claim with its verdict; ``alone`` is its verdict without LimitRanges."""
    rejections = rejections_among(verdict.findings)
    conclusions = verdict.conclusions
    quota_usage = read_quota_usage(verdict)
    partial_limits = read_conclusion(verdict, PARTIAL_LIMITS, {})

    returned = verdict.pod if subject.kind == POD else verdict.persistent_volume_claim
    manifest = returned.manifest
    # A rejection without a rule file comes from reading the object, as for an invalid quantity.
    is_readable = manifest and all(finding.rule.file for finding in rejections)
    if not is_readable:
        manifest = encode({"kind": subject.kind})

    return pb.EvaluatedTemplate(
        object=pb.KubernetesObject(manifest=manifest),
        copies=1 if subject.owner is None else min(subject.owner.wanted, _MAX_INT32),
        pod_requests=conclusions.pod_requests,
        pod_limits={**conclusions.pod_limits, **partial_limits},
        quota_usage=quota_usage,
        rejection=rejections[0].name if rejections and not subject.counts_anyway else "",
        errors=rejections_among(alone.findings) if alone is not None else (),
        defaults=(value for value in verdict.values if quota_usage and value.origin.source.startswith("limitRanges")),
        skipped_limit_ranges=skipped_ranges(verdict),
    )


def read_quota_usage(verdict: pb.Verdict) -> dict[str, str]:
    """Return what a Pod or claim takes of its quotas, by keys such as ``budget/requests.cpu``."""
    return {f"{item['quota']}/{item['resource']}": item["requested"] for item in read_conclusion(verdict, AMOUNTS, [])}


def namespace_object(
    kind: str, value: Mapping[str, Any], templates: Iterable[pb.EvaluatedTemplate] = ()
) -> pb.NamespaceObject:
    """Return an object of any kind without its data, so that no Secret is sent to a server."""
    kept = with_marked_placeholders({key: value[key] for key in _SENT_FIELDS if key in value})
    metadata = kept.get("metadata")
    if isinstance(metadata, dict):
        kept["metadata"] = {key: _trim_metadata(inner) for key, inner in _trim_metadata(metadata).items()}
    return pb.NamespaceObject(object=pb.KubernetesObject(manifest=encode({"kind": kind, **kept})), templates=templates)


def _trim_metadata(value: Any) -> Any:
    """Drop nulls, ``managedFields``, and the annotation in which kubectl repeats the whole object with its data."""
    if not isinstance(value, dict):
        return value
    return {
        key: inner for key, inner in value.items() if inner is not None and key not in (LAST_APPLIED, "managedFields")
    }


def namespace_request(
    state: ClusterState,
    namespace: str,
    objects: Iterable[pb.NamespaceObject],
    kubernetes: str,
    replacements: Sequence[Mapping[str, str]] = (),
) -> pb.EvaluateRequest:
    """Return the question about objects that are applied to a namespace in this order.

    ``replacements`` has the usage of each Pod that will replace a running one.
    """
    request = pb.EvaluateRequest(question=QUESTION, kubernetes=kubernetes, objects=objects, facets=[NEEDS])
    if (NAMESPACE, namespace) in state.surroundings:
        request.objects.append(namespace_object(NAMESPACE, state.surroundings[NAMESPACE, namespace]))
    for limit_range in state.constraints_in(namespace, LIMIT_RANGE):
        request.limit_ranges.add(manifest=encode(limit_range.value))

    # The rules read two figures of our own from the status of a quota.
    for quota in state.constraints_in(namespace, QUOTA):
        value = quota.value
        if usage := _add_up(replacements, quota.name):
            value = changed(value, ("status", "usedByReplacements"), usage)
        if finished := state.finished_pods.get(namespace):
            value = changed(value, ("status", "finishedPods"), finished)
        request.resource_quotas.add(manifest=encode(value))
    return request


def _add_up(usages: Iterable[Mapping[str, str]], quota: str) -> dict[str, str]:
    """Return what some Pods take of one quota together, by resource."""
    by_resource: dict[str, list[Quantity]] = defaultdict(list)
    for usage in usages:
        for key, amount in usage.items():
            name, _, resource = key.partition("/")
            if name == quota:
                by_resource[resource].append(parse(amount))
    return {resource: sum_of(amounts).text for resource, amounts in by_resource.items()}
