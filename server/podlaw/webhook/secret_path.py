"""Tells the API server from other callers: it posts its reviews to a path that only the registration names.

The API server sends no credentials to a webhook unless its own flags say so, and no NetworkPolicy can select it.
The webhook writes the path itself: a kustomization cannot create a secret, and a chart cannot wait for a rollout.
"""

import asyncio
import json
import logging
import secrets
import time
from copy import deepcopy
from datetime import UTC, datetime
from http import HTTPStatus
from threading import Event, Thread
from typing import Any, Final

from podlaw.cluster.connection import Connection
from podlaw.cluster.errors import ClusterError
from podlaw.cluster.resources import PODS, Resource
from podlaw.cluster.watch import Watch
from podlaw.manifests.json_path import items_at, text_at
from podlaw.server.log import log_event
from podlaw.webhook.view import log_read_error

_FIELD_MANAGER: Final = "podlaw"

_RENEWAL_SECONDS: Final = 600
"""How often the secret is replaced. If a call fails under ``failurePolicy: Fail``, the error shows its URL."""

_OVERLAP_SECONDS: Final = 5
"""How long a replaced path still works: an API server can learn of the change later than the webhook."""

_WAIT_SECONDS: Final = 1
"""How long a call to an unknown path waits: the webhook can learn of the change later than an API server."""

_POLL_SECONDS: Final = 0.02
_RETRY_SECONDS: Final = 2


class SecretPath:
    """Follows the paths in one webhook configuration, and keeps a fresh secret in them."""

    def __init__(self, cluster: Connection, resource: Resource, name: str, plain_path: str) -> None:
        """Prepare for paths below ``plain_path``; nothing is read or written before :meth:`start`."""
        self._cluster = cluster
        self._resource = resource
        self._name = name
        self._plain_path = plain_path
        self._watch = Watch(cluster, resource, self._note_change, log_read_error)
        self._replaced: dict[str, float] = {}
        """Until when each earlier path still works."""
        self._stopped = Event()

    def is_complete(self) -> bool:
        """Whether the configuration has been looked for. It need not exist."""
        return self._watch.is_complete

    async def is_registered(self, path: str) -> bool:
        """Whether the API server has been told to call a path."""
        for _ in range(round(_WAIT_SECONDS / _POLL_SECONDS)):
            if path in _paths_in(self._configuration) or time.monotonic() < self._replaced.get(path, 0):
                return True
            await asyncio.sleep(_POLL_SECONDS)
        return False

    def start(self) -> None:
        """Start to read and write."""
        self._watch.start()
        Thread(target=self._keep_secret, name=f"renew {self._resource.plural}", daemon=True).start()

    async def stop(self, _: float) -> None:
        """Stop writing. The watch goes on, because the last reviews still need it."""
        self._stopped.set()

    @property
    def _configuration(self) -> Any:
        return self._watch.within("").get(self._name)

    def _note_change(self, configuration: Any) -> Any:
        """Return a configuration if the watch is to keep it, and note the paths of the one that it replaces."""
        if configuration["metadata"]["name"] != self._name:
            return None
        now = time.monotonic()
        still_working = {path: end for path, end in self._replaced.items() if now < end}
        self._replaced = still_working | dict.fromkeys(_paths_in(self._configuration), now + _OVERLAP_SECONDS)
        return configuration

    def _keep_secret(self) -> None:
        """Write a new secret at the start, at intervals, and whenever an entry has none."""
        renewal_time = retry_time = 0.0
        tried = None
        while not self._stopped.wait(_POLL_SECONDS):
            now = time.monotonic()
            configuration = self._configuration
            paths = _paths_in(configuration)
            has_secrets = all(path.startswith(f"{self._plain_path}/") for path in paths)
            if not paths or (has_secrets and now < renewal_time):
                continue
            if configuration is tried and now < retry_time:
                continue

            tried, retry_time = configuration, now + _RETRY_SECONDS
            try:
                self._renew(configuration)
            except (ClusterError, ValueError) as error:
                log_event("path not renewed", logging.WARNING, resource=self._resource.plural, message=str(error))
            else:
                log_event("path renewed", resource=self._resource.plural)
                renewal_time = now + _RENEWAL_SECONDS

    def _renew(self, configuration: Any) -> None:
        """Give all entries a new path; raise :class:`ClusterError` if that is not possible now."""
        renewed = deepcopy(configuration)
        services = _services_in(renewed)
        if self._plain_path in _paths_in(configuration):
            self._require_current_pods(services[0])

        path = f"{self._plain_path}/{secrets.token_hex(16)}"
        for service in services:
            service["path"] = path
        stored = self._store(renewed)

        # Give up the ownership of the field, or `helm rollback` would fail with a conflict.
        owners = items_at(stored, "metadata", "managedFields")
        stored["metadata"]["managedFields"] = [owner for owner in owners if owner.get("manager") != _FIELD_MANAGER]
        self._store(stored)

    def _require_current_pods(self, service: Any) -> None:
        """Raise :class:`ClusterError` if a Pod of a Service knows only the plain path, even one that terminates."""
        for page in self._cluster.pages(PODS, service["namespace"], labelSelector=f"app={service['name']}"):
            for pod in page["items"]:
                arguments = [word for container in pod["spec"]["containers"] for word in container.get("args", ())]
                if not any(word.startswith("--registration") for word in arguments) and not _has_ended(pod):
                    name = pod["metadata"]["name"]
                    raise ClusterError(f"Pod {name} answers only on {self._plain_path}: let the rollout finish")

    def _store(self, configuration: Any) -> Any:
        """Update the configuration, and return it as it is stored; raise :class:`ClusterError`."""
        url = self._resource.path(name=self._name)
        status, data = self._cluster.send("PUT", url, {"fieldManager": _FIELD_MANAGER}, configuration)
        if status == HTTPStatus.CONFLICT:
            raise ClusterError(f"{self._name} has just changed: the webhook tries again")
        if status != HTTPStatus.OK:  # the server's message could quote the path
            raise ClusterError(f"the update of {self._name} failed with status {status}: check the webhook's role")
        return json.loads(data)


def _services_in(configuration: Any) -> list[dict[str, Any]]:
    """Return the Service reference of each entry."""
    clients = [entry["clientConfig"] for entry in items_at(configuration, "webhooks")]
    return [client["service"] for client in clients if "service" in client]


def _paths_in(configuration: Any) -> set[str]:
    return {service.get("path", "") for service in _services_in(configuration)}


def _has_ended(pod: Any) -> bool:
    """Whether a Pod has finished, or has outlasted its grace period, as on a lost node."""
    deadline = text_at(pod, "metadata", "deletionTimestamp")
    is_overdue = bool(deadline) and datetime.fromisoformat(deadline) < datetime.now(UTC)
    return is_overdue or text_at(pod, "status", "phase") in ("Succeeded", "Failed")
