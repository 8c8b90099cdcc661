"""Finds the mutating webhooks and admission policies that may change a Pod or claim before it is checked.

On GKE Autopilot, ``warden-mutating`` adjusts requests and limits, but can be ignored: it changes a workload's template
before podlaw checks the template.
"""

from collections.abc import Collection, Mapping
from importlib.resources import files
from typing import Any, Final

import yaml

from podlaw.cluster.resources import Resource
from podlaw.manifests.json_path import at
from podlaw.manifests.units.subjects import Subject

_GROUP: Final = "admissionregistration.k8s.io"
WEBHOOKS: Final = Resource(_GROUP, "v1", "mutatingwebhookconfigurations", is_namespaced=False)
POLICIES: Final = tuple(
    Resource(_GROUP, version, "mutatingadmissionpolicies", is_namespaced=False) for version in ("v1", "v1beta1")
)

_OWN: Final = "defaults.podlaw.dev"
"""podlaw's own mutating webhook: verdicts contain what it adds."""

_CHANGES_RESOURCES: Final = ("metadata", "labels", "podlaw.dev/changes-resources")
_OF_PROVIDERS: Final = yaml.safe_load(files("podlaw.webhook").joinpath("ignored_mutators.yaml").read_bytes())
"""The names of cloud providers' webhooks that are known to change no amount or image."""


def mutators_in(value: Any, ignored: Collection[str] = ()) -> list[dict[str, Any]]:
    """Return the names, rules and selectors in a MutatingWebhookConfiguration or MutatingAdmissionPolicy.

    Mutators that are known to change no amount or image are left out; ``ignored`` names more of these.
    """
    if constraints := at(value, ("spec", "matchConstraints")):
        mutators = [{**constraints, "name": value["metadata"]["name"], "rules": constraints.get("resourceRules")}]
    else:
        keys = ("name", "rules", "namespaceSelector", "objectSelector")
        mutators = [{key: hook.get(key) for key in keys} for hook in value.get("webhooks") or ()]

    if at(value, _CHANGES_RESOURCES) == "false":
        return list(filter(is_own_mutator, mutators))
    return [
        mutator for mutator in mutators if is_own_mutator(mutator) or mutator["name"] not in (*_OF_PROVIDERS, *ignored)
    ]


def is_own_mutator(mutator: Mapping[str, Any]) -> bool:
    """Whether a mutator is podlaw's own webhook."""
    return str(mutator["name"]).endswith(_OWN)


def selects_creation(webhook: Mapping[str, Any], subject: Subject, namespace: Any) -> bool:
    """Whether the rules and selectors of a webhook or admission policy match a new object in a Namespace.

    Match conditions count as true.
    """
    return (
        any(_covers_creation(rule, f"{subject.kind.lower()}s") for rule in webhook.get("rules") or ())
        and _selects(webhook.get("namespaceSelector"), namespace)
        and _selects(webhook.get("objectSelector"), subject.value)
    )


def _covers_creation(rule: Mapping[str, Any], plural: str) -> bool:
    required = {"operations": {"CREATE"}, "apiGroups": {""}, "resources": {plural, f"{plural}/*", "*/*"}}
    return all((names | {"*"}).intersection(rule.get(key) or ()) for key, names in required.items())


def _selects(selector: Any, value: Any) -> bool:
    """Whether a label selector matches an object. An unknown object counts as a match."""
    if not selector or value is None:
        return True

    labels = at(value, ("metadata", "labels")) or {}
    for term in selector.get("matchExpressions") or ():
        if term.get("values"):
            has_label = labels.get(term["key"]) in term["values"]
        else:
            has_label = term["key"] in labels
        needs_label = term["operator"] in ("In", "Exists")
        if has_label != needs_label:
            return False

    required_labels = selector.get("matchLabels") or {}
    return bool(required_labels.items() <= labels.items())
