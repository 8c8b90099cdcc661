"""Keeps the meaning of the requests with house rules and classes that were logged up to 0.15.0."""

import re
from typing import Any, Final

from podlaw.conformance.cases.masking import has_mask
from podlaw.manifests.json_path import at, changed
from podlaw.manifests.stored_pods import is_stored

_REVIEW_UID: Final = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_ADDITIONS: Final = ("runtimeClass", "scheduling", "nodeSelector"), ("owner", "spec", "template", "metadata", "labels")


def without_masked_additions(inputs: dict[str, Any]) -> dict[str, Any]:
    """Remove what a class or template adds to an object if it is masked. A mask would conflict with a real value."""
    for path in _ADDITIONS:
        if has_mask(at(inputs, path)):
            inputs = changed(inputs, path, None)
    return inputs


def with_webhook_defaults(inputs: dict[str, Any], request_id: str) -> dict[str, Any]:
    """Note that a review of the webhook got house defaults, although its object has a UID.

    The line of a review has a user, and the UID of the review as its request ID.
    """
    is_review = "user" in inputs and "operation" not in inputs and _REVIEW_UID.fullmatch(request_id)
    if is_review and is_stored(inputs.get("pod") or inputs.get("persistentVolumeClaim")):
        return {"withoutHouseValues": False, **inputs}
    return inputs
