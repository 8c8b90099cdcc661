"""Tells whether the template of a workload has been edited since a Pod was made from it.

A stored template has nothing but defaults added, so every edit shows. The Pod itself also has whatever admission has
added or rewritten. It shows a new or changed value, but a removed one looks like an addition.

An unchanged manifest is mistaken for an edit if a tool has added to the stored template, or if its image once was
``latest``.
"""

from typing import Any, Final

from podlaw.engine.values.quantity import try_parse
from podlaw.manifests.json_path import at, changed, steps_of, text_at
from podlaw.manifests.units.subjects import containers

_INHERITED: Final = (("metadata", "labels"), ("metadata", "annotations"), ("spec",))

_OMITTED_IF_ZERO: Final = frozenset(
    {"hostIPC", "hostNetwork", "hostPID", "hostPort", "initialDelaySeconds", "readOnly", "stdin", "stdinOnce", "tty"}
)
"""The API server stores no false or 0 for these fields, because they are no pointers in k8s.io/api/core/v1."""

_DEFAULTED_IF_ZERO: Final = {"failureThreshold": 3, "periodSeconds": 10, "successThreshold": 1, "timeoutSeconds": 1}
_DEFAULTS: Final = _DEFAULTED_IF_ZERO | {
    "apiVersion": "v1",
    "defaultMode": 0o644,
    "divisor": 0,
    "dnsPolicy": "ClusterFirst",
    "expirationSeconds": 3600,
    "path": "/",
    "protocol": "TCP",
    "schedulerName": "default-scheduler",
    "scheme": "HTTP",
    "terminationGracePeriodSeconds": 30,
    "terminationMessagePath": "/dev/termination-log",
    "terminationMessagePolicy": "File",
    "volumeMode": "Filesystem",
}
"""What the API server stores in a template for a missing field, from k8s.io/kubernetes/pkg/apis/core/v1."""

_SET_BY_CONTROLLER: Final = "pod-template-hash"
_RESTART: Final = ("metadata", "annotations", "kubectl.kubernetes.io/restartedAt")
_QUANTITIES: Final = frozenset({"divisor", "limits", "overhead", "requests", "sizeLimit"})
_EMPTY: Final[tuple[Any, ...]] = (None, "", [], {})


def is_same_template(stored: Any, template: Any) -> bool:
    """Whether a template is the one that a controller has stored."""
    if text_at(stored, *_RESTART) and not at(template, _RESTART):
        stored = changed(stored, _RESTART, None)  # `kubectl rollout restart` has added it, and `kubectl apply` keeps it
    return _normalize_template(stored) == _normalize_template(template)


def differs_beyond_admission(pod: Any, template: Any) -> bool:
    """Whether a Pod lacks a value of a template other than an image or an amount, which webhooks often rewrite."""
    for path in containers(template):
        for field in ("image", "resources"):
            template = changed(template, (*steps_of(path), field), None)
    return not is_made_from(pod, template)


def is_made_from(pod: Any, template: Any) -> bool:
    """Whether a Pod has every value that a template sets."""
    return all(_contains(at(pod, path), at(template, path)) for path in _INHERITED)


def _contains(stored: Any, written: Any) -> bool:
    if written in _EMPTY:  # the field may have got a default
        return True
    if isinstance(written, dict):
        return all(_contains_field(stored, key, value) for key, value in written.items())
    if isinstance(written, list):
        return isinstance(stored, list) and _contains_items(stored, written)
    return stored is not None and stored in (written, _as_stored_quantity(written))


def _contains_field(stored: Any, key: str, written: Any) -> bool:
    value = at(stored, (key,))
    if value is None and key in _OMITTED_IF_ZERO:
        return not written
    if written == 0 and key in _DEFAULTED_IF_ZERO:
        return True
    return _contains(value, written)


def _contains_items(stored: list[Any], written: list[Any]) -> bool:
    """Compare two lists. Admission can add objects, such as volumes, at any position."""
    if not isinstance(written[0], dict):
        return stored == written
    return all(any(_contains(candidate, item) for candidate in stored) for item in written)


def _as_stored_quantity(written: Any) -> str | None:
    """Return a value in the form that it gets if it is a quantity, such as 1500m for 1.5."""
    quantity = try_parse(written)
    return None if quantity is None else quantity.text


def _normalize_template(template: Any) -> list[Any]:
    """Return the parts of a template in a form that is the same before and after the API server has stored it."""
    account = text_at(template, "spec", "serviceAccountName") or text_at(template, "spec", "serviceAccount")
    template = changed(template, ("spec", "serviceAccountName"), account)
    template = changed(template, ("spec", "serviceAccount"), None)
    template = changed(template, ("spec", "restartPolicy"), None)  # a Deployment allows only one
    return [_normalize(at(template, path)) or None for path in _INHERITED]


def _normalize(value: Any, *, is_quantity: bool = False) -> Any:
    if isinstance(value, list):
        return [_normalize(item) for item in value]
    if not isinstance(value, dict):
        return _to_number(value) if is_quantity else value

    fields = {key: _normalize(item, is_quantity=is_quantity or key in _QUANTITIES) for key, item in value.items()}
    return {key: item for key, item in fields.items() if not _is_implied(key, item, value)}


def _is_implied(key: str, value: Any, parent: Any) -> bool:
    """Whether a template is the same without a field."""
    if value in _EMPTY or key == _SET_BY_CONTROLLER:
        return True
    if not value and (key in _OMITTED_IF_ZERO or key in _DEFAULTED_IF_ZERO):
        return True
    if key in ("imagePullPolicy", "pullPolicy"):
        return bool(value == _default_pull_policy(text_at(parent, "image") or text_at(parent, "reference")))
    return bool(value == _DEFAULTS.get(key))


def _default_pull_policy(image: str) -> str:
    name, _, digest = image.rpartition("/")[2].partition("@")
    _, _, tag = name.partition(":")
    return "Always" if tag == "latest" or not (tag or digest) else "IfNotPresent"


def _to_number(amount: Any) -> Any:
    quantity = try_parse(amount)
    return amount if quantity is None else quantity.exact
