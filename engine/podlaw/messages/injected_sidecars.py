"""Gives a call about one Pod the warning that an injector will add a container.

The rule is ``rules/namespace/sidecars.yaml``, so this module asks about a namespace that has only this Pod. That takes
longer than admission. It therefore asks only about Pods with an injector's label or annotation, and cuts them down to
what the rule reads, so that the Pods of a namespace share one remembered answer.
"""

import hashlib
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any, Final, NamedTuple
from weakref import WeakKeyDictionary

from podlaw.engine import Policy, Request, RequestError
from podlaw.engine.cache_key.relevance import encode_key
from podlaw.engine.verdict import SKIPPED_RANGES, Verdict
from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.messages.findings import finding_message
from podlaw.messages.namespace_inputs import QUESTION
from podlaw.v1 import policy_pb2 as pb

INJECTED: Final = "sidecars/injected"

_SIGNS_QUESTION: Final = "injectorSigns"
_MAX_REMEMBERED: Final = 1024


class InjectorSigns(NamedTuple):
    """The parts of a Pod and of its Namespace that the rule reads."""

    pod_metadata: Mapping[str, Any]
    namespace_metadata: Mapping[str, Any]
    sidecar_names: list[str]
    pod_level_resources: Any
    is_stored: bool


@dataclass(slots=True)
class _Injectors:
    """The names by which a policy recognizes injectors, and the warnings that it has given, by digest of input."""

    keys: frozenset[str]
    sidecar_names: frozenset[str]
    warnings: dict[bytes, list[pb.Finding]] = field(default_factory=dict)


_injectors_by_policy: Final[WeakKeyDictionary[Policy, _Injectors]] = WeakKeyDictionary()


def find_injector_signs(request: Request, policy: Policy) -> InjectorSigns | None:
    """Return what a request says about injectors; None if it says nothing, or is not to get the warning."""
    pod = request.inputs.get("pod")
    if request.decision_only or request.question or request.operation != "CREATE" or pod is None:
        return None

    pod_metadata = _select_settings(pod, request, policy)
    namespace = request.inputs.get("namespace")
    namespace_metadata = _select_settings(namespace, request, policy) if namespace else {}
    if not pod_metadata and not namespace_metadata:
        return None

    containers = *items_at(pod, "spec", "containers"), *items_at(pod, "spec", "initContainers")
    names = {text_at(container, "name") for container in containers}
    return InjectorSigns(
        pod_metadata,
        namespace_metadata,
        sidecar_names=sorted(names & _get_injectors(policy, request.kubernetes).sidecar_names),
        pod_level_resources=at(pod, ("spec", "resources")),
        is_stored=bool(text_at(pod, "metadata", "uid")),
    )


def sidecar_warnings(signs: InjectorSigns, request: Request, admission: Verdict, policy: Policy) -> list[pb.Finding]:
    """Return a warning for each container that an admitted Pod will get, if it can matter. Do not change them."""
    inputs = {"objects": _build_objects(signs, admission), "limitRanges": request.inputs.get("limitRanges", [])}
    key = hashlib.sha256(encode_key((request.kubernetes, inputs))).digest()
    remembered = _get_injectors(policy, request.kubernetes).warnings
    warnings = remembered.get(key)
    if warnings is None:
        if len(remembered) >= _MAX_REMEMBERED:
            remembered.clear()
        warnings = remembered[key] = _ask_rule(Request(inputs, request.kubernetes, question=QUESTION), policy)
    return warnings


def _get_injectors(policy: Policy, kubernetes: str) -> _Injectors:
    injectors = _injectors_by_policy.get(policy)
    if injectors is None:
        names: Mapping[str, Any] = {}
        if _SIGNS_QUESTION in policy.outline.questions():  # a copy of older rules lacks it
            names = policy.evaluate(Request({}, kubernetes, question=_SIGNS_QUESTION)).conclusions
        injectors = _Injectors(frozenset(names.get("injectorKeys", ())), frozenset(names.get("injectedNames", ())))
        _injectors_by_policy[policy] = injectors
    return injectors


def _select_settings(manifest: Mapping[str, Any], request: Request, policy: Policy) -> dict[str, Any]:
    """Return an object's metadata with only the labels and annotations of injectors. Its types are not checked yet."""
    metadata = manifest.get("metadata")
    if type(metadata) is not dict:
        return {}

    selected = {}
    for name in ("labels", "annotations"):
        entries = metadata.get(name)
        if type(entries) is dict:
            keys = _get_injectors(policy, request.kubernetes).keys
            if not keys.isdisjoint(entries):
                selected[name] = {key: value for key, value in entries.items() if key in keys}
    return selected


def _build_objects(signs: InjectorSigns, admission: Verdict) -> list[dict[str, Any]]:
    """Return the Pod and its Namespace, as the rules about namespaces take them."""
    conclusions: Mapping[str, Any] = admission.conclusions
    spec = {"containers": [{"name": name} for name in signs.sidecar_names], "resources": signs.pod_level_resources}
    # The rule reads which keys of quotas count the Pod, but not how much it uses of them.
    quota_keys = [f"{amount['quota']}/{amount['resource']}" for amount in conclusions.get("quotaAmounts", ())]
    template = {
        "object": {"kind": "Pod", "metadata": signs.pod_metadata, "spec": spec},
        "quotaUsage": dict.fromkeys(quota_keys, "0"),
        "skippedLimitRanges": list(conclusions.get(SKIPPED_RANGES, ())),
    }
    return [
        {"kind": "Pod", "metadata": {"uid": "stored" if signs.is_stored else ""}, "templates": [template]},
        {"kind": "Namespace", "metadata": signs.namespace_metadata},
    ]


def _ask_rule(request: Request, policy: Policy) -> list[pb.Finding]:
    try:
        warnings = policy.evaluate(request).warnings
    except RequestError:  # admission has not read the annotations, so they can be malformed
        return []
    about_sidecars = (warning for warning in warnings if warning.name == INJECTED)
    return [finding_message(replace(warning, root="pod", stage="", comparisons=())) for warning in about_sidecars]
