"""Writes the manifests of the kustomizations in ``deploy/`` from the chart: ``make kustomizations``."""

import re
import subprocess
import sys
from pathlib import Path
from typing import Any, Final

import yaml

DEPLOY: Final = Path(__file__).parents[1] / "deploy"

_HEADER: Final = "# Generated from deploy/chart by `make kustomizations`.\n"
_NAMESPACE: Final = "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: podlaw\n"
_WEBHOOK: Final = ("service.enabled=false", "webhook.certificate.certManager=true", "webhook.houseDefaults=true")
_HOUSE_RULES: Final = ("rules.configMap=podlaw-rules", "rules.locked=false")  # existing ConfigMaps can lack a lock
_WEBHOOK_FILE: Final = "webhook/webhook.yaml"
_OTHER_FILES: Final = {
    "Issuer": "webhook-with-cert-manager/certificate.yaml",
    "Certificate": "webhook-with-cert-manager/certificate.yaml",
}
"""The files of the kinds that not every installation of the webhook has."""


def manifests(helm: Path) -> dict[str, str]:
    """Return the text of each generated file, by its path in ``deploy/``."""
    # Whoever administers a namespace can install the service there, so it names no namespace and no PriorityClass.
    service = _rendered(helm, "webhook.enabled=false", "priorityClass.create=false")
    service = [re.sub(r" *- --control-plane=.*\n", "", text) for text in service]  # Helm has seen no cluster here
    files = {
        "service/service.yaml": [text.replace("  namespace: podlaw\n", "") for text in service],
        _WEBHOOK_FILE: [_NAMESPACE],
    }
    webhook = _rendered(helm, *_WEBHOOK)
    for text in webhook:
        kind = yaml.safe_load(text)["kind"]
        if kind != "MutatingWebhookConfiguration":
            files.setdefault(_OTHER_FILES.get(kind, _WEBHOOK_FILE), []).append(text)

    with_rules = _rendered(helm, *_WEBHOOK, *_HOUSE_RULES)
    files["webhook-defaults/defaults.yaml"] = [_of_kind(with_rules, "MutatingWebhookConfiguration")]
    files["house-rules/registration.yaml"] = [_of_kind(with_rules, "ValidatingWebhookConfiguration")]
    patch = _additions(_pod_spec(webhook), _pod_spec(with_rules))
    files["house-rules/mount.yaml"] = [yaml.safe_dump(patch, sort_keys=False)]
    return {path: _HEADER + "---\n".join(documents) for path, documents in files.items()}


def _rendered(helm: Path, *values: str) -> list[str]:
    """Return the text of each object of the chart, with its comments."""
    command = [str(helm), "template", "podlaw", str(DEPLOY / "chart"), "--namespace=podlaw", "--set", ",".join(values)]
    output = subprocess.run(command, check=True, stdout=subprocess.PIPE, encoding="utf-8").stdout  # noqa: S603
    return [f"{text.strip()}\n" for text in re.split(r"(?m)^---\n# Source: .*\n", output) if text.strip()]


def _of_kind(documents: list[str], kind: str) -> str:
    (found,) = (text for text in documents if yaml.safe_load(text)["kind"] == kind)
    return found


def _pod_spec(documents: list[str]) -> Any:
    return yaml.safe_load(_of_kind(documents, "Deployment"))["spec"]["template"]["spec"]


def _additions(old: Any, new: Any) -> list[dict[str, Any]]:
    """Return the JSON Patch that appends the new arguments, mounts and volumes of a Pod to its Deployment."""
    lists = {
        "containers/0/args": (old["containers"][0]["args"], new["containers"][0]["args"]),
        "containers/0/volumeMounts": (old["containers"][0]["volumeMounts"], new["containers"][0]["volumeMounts"]),
        "volumes": (old["volumes"], new["volumes"]),
    }
    return [
        {"op": "add", "path": f"/spec/template/spec/{path}/-", "value": item}
        for path, (before, after) in lists.items()
        for item in after
        if item not in before
    ]


if __name__ == "__main__":
    for name, content in manifests(Path(sys.argv[1])).items():
        (DEPLOY / name).write_text(content, "utf-8")
