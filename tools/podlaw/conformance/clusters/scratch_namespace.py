"""A temporary namespace with the constraints of a case. This is the only code that changes a cluster."""

import json
import secrets
import time
from collections.abc import Mapping
from http import HTTPStatus
from typing import Any, Final

from podlaw.cluster.connection import Connection
from podlaw.cluster.errors import ClusterError
from podlaw.cluster.resources import LIMIT_RANGES, NAMESPACES, QUOTAS, Resource
from podlaw.conformance.clusters.ambiguity import NotComparableError
from podlaw.conformance.clusters.api_responses import field_errors
from podlaw.manifests.json_path import at, text_at

LABEL: Final = "podlaw.dev/scratch"
_ACCOUNTS: Final = Resource("", "v1", "serviceaccounts")
_CONSTRAINTS: Final = {"limitRanges": LIMIT_RANGES, "resourceQuotas": QUOTAS}
_CACHE_SECONDS: Final = 0.3
"""Admission plugins read constraints from caches, and no API tells when a change has arrived there."""


def relocated(manifest: Mapping[str, Any]) -> dict[str, Any]:
    """Return an object without its namespace, owners, finalizers and whatever else ties it to a cluster."""
    metadata = {key: at(manifest, ("metadata", key)) for key in ("name", "generateName", "labels", "annotations")}
    return {**manifest, "metadata": {key: value for key, value in metadata.items() if value}}


class ScratchNamespace:
    """Holds one namespace at a time, and replaces it when a case needs other constraints."""

    def __init__(self, cluster: Connection) -> None:
        """Create nothing in the cluster until :meth:`prepare` is called."""
        self._cluster = cluster
        self.name = ""
        self._constraints: dict[str, Any] | None = None
        self._versions: dict[str, str] = {}

    def prepare(self, inputs: Mapping[str, Any]) -> None:
        """Put the constraints of a case in force; raise :class:`NotComparableError` if they are invalid."""
        constraints = {key: [relocated(constraint) for constraint in inputs.get(key, ())] for key in _CONSTRAINTS}
        if constraints == self._constraints:
            return

        self.close()
        self.name = f"podlaw-replay-{secrets.token_hex(8)}"  # known before it exists, in case of an interruption
        self._write("POST", NAMESPACES.path(), {"metadata": {"name": self.name, "labels": {LABEL: "true"}}})
        # Pods need this account. If the call fails, a controller creates it.
        self._cluster.send("POST", _ACCOUNTS.path(self.name), {}, {"metadata": {"name": "default"}})

        for key, resource in _CONSTRAINTS.items():
            for constraint in constraints[key]:
                self._write("POST", resource.path(self.name), constraint)
        self._constraints = constraints
        if any(constraints.values()):
            time.sleep(_CACHE_SECONDS)
        self.restore_usage()

    def restore_usage(self) -> None:
        """Give the quotas the status of the case, which the quota controller overwrites from time to time."""
        quotas = at(self._constraints, ("resourceQuotas",))
        for quota in quotas:
            self._write("PUT", QUOTAS.path(self.name, text_at(quota, "metadata", "name"), "status"), quota)
        if quotas:
            time.sleep(_CACHE_SECONDS)

    def is_unchanged(self) -> bool:
        """Whether nobody else has added or changed constraints."""
        pages = (page for resource in _CONSTRAINTS.values() for page in self._cluster.pages(resource, self.name))
        stored = (item["metadata"] for page in pages for item in page["items"])
        return {metadata["uid"]: metadata["resourceVersion"] for metadata in stored} == self._versions

    def close(self) -> None:
        """Delete the namespace; raise :class:`ClusterError` with its name if that fails."""
        self._constraints = None
        self._versions = {}
        if not self.name:
            return
        try:
            code, data = self._cluster.send("DELETE", NAMESPACES.path(name=self.name), {})
            is_gone = code < HTTPStatus.MULTIPLE_CHOICES or code == HTTPStatus.NOT_FOUND
            reason = "" if is_gone else _message(code, data)
        except ClusterError as error:
            reason = str(error)
        name, self.name = self.name, ""
        if reason:
            raise ClusterError(f"delete the namespace {name} yourself, if it exists: {reason}")

    def _write(self, method: str, path: str, manifest: Mapping[str, Any]) -> None:
        """Store the namespace or one of its constraints, whose version is kept for :meth:`is_unchanged`."""
        code, data = self._cluster.send(method, path, {}, manifest)
        answer = _json(data)
        is_limit = path != NAMESPACES.path()
        if code < HTTPStatus.MULTIPLE_CHOICES:
            if is_limit:
                self._versions[text_at(answer, "metadata", "uid")] = text_at(answer, "metadata", "resourceVersion")
            return

        self._constraints = None
        is_invalid = field_errors(answer) or code in (HTTPStatus.BAD_REQUEST, HTTPStatus.CONFLICT)
        is_rejected_by_quota = " quota: " in text_at(answer, "message")
        if is_limit and (is_invalid or is_rejected_by_quota):
            raise NotComparableError("a cluster cannot store these LimitRanges or quotas")
        if not is_limit and code < HTTPStatus.INTERNAL_SERVER_ERROR:
            self.name = ""  # the namespace was not created, so there is nothing to delete
        raise ClusterError(f"cannot prepare a scratch namespace: {_message(code, data)}")


def _json(data: bytes) -> Any:
    try:
        return json.loads(data)
    except ValueError:
        return None


def _message(code: int, data: bytes) -> str:
    return text_at(_json(data), "message") or f"status {code}"
