"""The manifests of the webhook, as far as a cluster without nodes can use them."""

import base64
from typing import Any

import trustme
import yaml

from tests.places import ROOT

MANIFESTS = ROOT / "deploy" / "webhook" / "webhook.yaml"


def objects() -> list[Any]:
    """All objects of the manifests."""
    return list(yaml.safe_load_all(MANIFESTS.read_text("utf-8")))


def configuration(url: str, authority: trustme.CA) -> Any:
    """The configuration of the API server, for a webhook on this machine."""
    found = next(one for one in objects() if one["kind"] == "ValidatingWebhookConfiguration")
    bundle = base64.b64encode(authority.cert_pem.bytes()).decode()
    for entry in found["webhooks"]:
        entry["clientConfig"] = {"url": url, "caBundle": bundle}
    return found
