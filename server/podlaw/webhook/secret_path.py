"""Tells the API server from other callers: it posts its reviews to a path that only the registration names.

The API server sends no credentials to a webhook unless its own flags say so, and no NetworkPolicy can select it.
The webhook writes the path itself: a kustomization cannot create a secret, and a chart cannot renew one.
"""

import asyncio
import json
import logging
import math
import re
import time
from collections.abc import Callable
from http import HTTPStatus
from threading import Event, Thread
from typing import Any, Final

from podlaw.cluster.connection import Connection
from podlaw.cluster.errors import ClusterError, NotFoundError
from podlaw.cluster.resources import Resource
from podlaw.cluster.watch import Watch
from podlaw.manifests.json_path import items_at
from podlaw.server.log import log_event
from podlaw.webhook.path_signer import PathSigner, is_due
from podlaw.webhook.view import VALIDATING_WEBHOOKS, log_read_error

_FIELD_MANAGER: Final = "podlaw"

_OVERLAP_SECONDS: Final = 5
"""How long a replaced path still works: an API server can learn of the change later than the webhook."""

_WAIT_SECONDS: Final = 1
"""How long a call to an unknown path waits: the webhook can learn of the change later than an API server."""

_POLL_SECONDS: Final = 0.05

_READ_SECONDS: Final = 5
"""How often the configuration is read if neither the watch nor a call to an unknown path asks for that."""


class _Configuration:
    """One webhook configuration in the cluster. All requests raise :class:`ClusterError`."""

    def __init__(self, cluster: Connection, resource: Resource, name: str, on_change: Callable[[], None]) -> None:
        self.resource = resource
        self._cluster = cluster
        self._name = name
        self._on_change = on_change
        self.watch = Watch(cluster, resource, self._note_change, log_read_error)

    def read(self) -> Any:
        """Return the configuration; it is empty if there is none."""
        page = next(self._cluster.pages(self.resource, fieldSelector=f"metadata.name={self._name}"))
        return next(iter(page["items"]), {})

    def store(self, configuration: Any) -> Any:
        """Update the configuration, and return it as it is stored."""
        url = self.resource.path(name=self._name)
        status, data = self._cluster.send("PUT", url, {"fieldManager": _FIELD_MANAGER}, configuration)
        if status == HTTPStatus.CONFLICT:
            raise ClusterError(f"{self._name} has just changed: the webhook tries again")
        if status != HTTPStatus.OK:  # the server's message could quote the path
            raise ClusterError(
                f"the update of {self._name} failed with status {status}: check the webhook's role and --registration"
            )
        return json.loads(data)

    def disown_fields(self, configuration: Any) -> None:
        """Give up the ownership of the written fields, or `helm rollback` would fail with a conflict."""
        owners = items_at(configuration, "metadata", "managedFields")
        others = [owner for owner in owners if owner.get("manager") != _FIELD_MANAGER]
        if len(others) < len(owners):
            configuration["metadata"]["managedFields"] = others
            self.store(configuration)

    def report_missing(self) -> None:
        """Raise :class:`NotFoundError`, unless the cluster merely has no house defaults."""
        names = " or ".join(sorted(self.watch.within("").keys() - {self._name}))
        if names or self.resource is VALIDATING_WEBHOOKS:
            raise NotFoundError(
                f"{self.resource.plural}/{self._name} does not exist or calls no Service, so its reviews are not "
                f"answered: create it, or set --registration to {names or 'the name of your configuration'}"
            )

    def _note_change(self, configuration: Any) -> bool | None:
        """Report the change, and let the watch keep the names of the configurations that call any podlaw."""
        self._on_change()
        return any(entry["name"].endswith(".podlaw.dev") for entry in items_at(configuration, "webhooks")) or None


class SecretPath:
    """Follows the paths in one webhook configuration, and keeps a fresh secret in them."""

    def __init__(self, cluster: Connection, resource: Resource, name: str, plain_path: str, signer: PathSigner) -> None:
        """Prepare for paths below ``plain_path``; nothing is read or written before :meth:`start`."""
        self._outdated = Event()
        self._configuration = _Configuration(cluster, resource, name, on_change=self._outdated.set)
        self._plain_path = plain_path
        self._secret_path = re.compile(plain_path + "/([0-9a-f]{32})")
        self._signer = signer
        self._working: dict[str, float] = {}
        """Until when each path works."""
        self._has_renewed = self._is_complete = self._is_stopped = False

    def is_complete(self) -> bool:
        """Whether a path works, or the configuration is known to be missing: it can come after the rollout."""
        return self._is_complete

    def is_signed(self, path: str) -> bool:
        """Whether a replica has written a path, and it has not expired. This needs no API server."""
        match = self._secret_path.fullmatch(path)
        return match is not None and self._signer.is_valid(match[1])

    async def is_registered(self, path: str) -> bool:
        """Whether the API server has been told to call a path, and the webhook may answer there."""
        deadline = time.monotonic() + _WAIT_SECONDS
        while time.monotonic() >= self._working.get(path, 0):
            if time.monotonic() > deadline:
                return False
            self._outdated.set()
            await asyncio.sleep(_POLL_SECONDS)
        return True

    def start(self) -> None:
        """Start to read and write."""
        self._configuration.watch.start()
        Thread(target=self._follow, name=f"renew {self._configuration.resource.plural}", daemon=True).start()

    async def stop(self, _: float) -> None:
        """Stop writing. Reading goes on, because the last reviews still need it."""
        self._is_stopped = True

    def _follow(self) -> None:
        """Read and write until the process ends, and log each problem when it begins."""
        problem = ""
        while True:
            self._outdated.clear()
            try:
                self._synchronize()
                problem = ""
            except Exception as error:  # also an answer of something that is no API server: the thread goes on
                if problem != str(error):
                    problem = str(error)
                    event = "not registered" if isinstance(error, NotFoundError) else "path not renewed"
                    log_event(event, logging.WARNING, resource=self._configuration.resource.plural, message=problem)
            time.sleep(_POLL_SECONDS)  # anyone can call an unknown path
            self._outdated.wait(_READ_SECONDS)

    def _synchronize(self) -> None:
        """Read the paths. Write a new secret at the start, when it is due, and whenever an entry has none."""
        configuration = self._configuration.read()
        services = [client["service"] for client in _clients_in(configuration)]
        if not services:
            self._answer_on(set())
            self._is_complete = True
            self._configuration.report_missing()
            return

        matches = [self._secret_path.fullmatch(service.get("path", "")) for service in services]
        self._answer_on({match[0] for match in matches if match})
        is_fresh = self._has_renewed and all(match and not is_due(match[1]) for match in matches)
        if not is_fresh and not self._is_stopped:
            configuration = self._renew(configuration)
        self._configuration.disown_fields(configuration)

    def _answer_on(self, paths: set[str]) -> None:
        """Make these paths work, and those that work now only a little longer."""
        now = time.monotonic()
        ending = {path: min(end, now + _OVERLAP_SECONDS) for path, end in self._working.items() if now < end}
        self._working = ending | dict.fromkeys(paths, math.inf)
        self._is_complete |= bool(paths)

    def _renew(self, configuration: Any) -> Any:
        """Give all entries a new path, and return the stored configuration; raise :class:`ClusterError`."""
        path = f"{self._plain_path}/{self._signer.make_secret()}"
        clients = _clients_in(configuration)
        bundle = next((client["caBundle"] for client in clients if "caBundle" in client), None)
        for client in clients:
            client["service"]["path"] = path
            client.setdefault("caBundle", bundle)  # whoever sets it by hand does not know of an upgrade's new entries

        stored = self._configuration.store(configuration)
        self._answer_on({path})
        self._has_renewed = True
        log_event("path renewed", resource=self._configuration.resource.plural)
        return stored


def _clients_in(configuration: Any) -> list[dict[str, Any]]:
    """Return the ``clientConfig`` of each entry that calls a Service."""
    clients = [entry["clientConfig"] for entry in items_at(configuration, "webhooks")]
    return [client for client in clients if "service" in client]
