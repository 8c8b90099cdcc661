"""Follows the objects of a resource: it reads a list, and then what changes.

The client library has a ``SharedInformer`` for this, but after an error it connects again without a pause, it does not
notice a silent connection, and it keeps complete objects.
"""

import random
import threading
import time
from collections.abc import Callable, Mapping
from typing import Any, Final

from podlaw.cluster.connection import Connection
from podlaw.cluster.errors import ClusterError, GoneError, UnreadableError
from podlaw.cluster.resources import Resource
from podlaw.manifests.objects.names import namespace_and_name

_WATCH_SECONDS: Final = 30
"""After how long the server ends a watch, which then begins again: this is how a broken connection is noticed."""

_SOON_SECONDS: Final = 5.0
"""If a watch ends within this time, there is a pause before the next one."""

_PAUSES: Final = (0.25, 10.0)
"""The first and the longest pause; each is twice as long as the one before."""

_JITTER: Final = random.Random()  # noqa: S311 - so that watches do not all retry at once


class Watch[Value]:
    """A cache of the objects of one resource, by namespace and name; a thread keeps it up to date."""

    def __init__(
        self,
        cluster: Connection,
        resource: Resource,
        keep: Callable[[Any], Value | None],
        on_error: Callable[[str], None],
    ) -> None:
        """``keep`` reduces an object to the value to cache, or to None to skip it. ``on_error`` gets each error."""
        self._cluster = cluster
        self._resource = resource
        self._keep = keep
        self._on_error = on_error
        self._objects: dict[str, Mapping[str, Value]] = {}
        self._version = ""
        self._pause = 0.0
        self._last_contact = time.monotonic()
        self.is_complete = False
        """Whether the first list has been read."""
        self._stopped = threading.Event()

    @property
    def age(self) -> float:
        """How many seconds ago the server last sent something; normally half a minute at most."""
        return time.monotonic() - self._last_contact

    def within(self, namespace: str) -> Mapping[str, Value]:
        """Return what is kept of the objects in a namespace, by name; objects without a namespace are in ``""``."""
        return self._objects.get(namespace, {})

    def start(self) -> None:
        """Start the thread; it ends with the process, or within about a minute after :meth:`stop`."""
        threading.Thread(target=self._run, name=f"watch {self._resource.plural}", daemon=True).start()

    def stop(self) -> None:
        """End the thread after its current request."""
        self._stopped.set()

    def _run(self) -> None:
        """Watch until stopped. An error that clears the version makes the next round read the list again."""
        shortest, longest = _PAUSES
        while not self._stopped.is_set():
            begin = time.monotonic()
            try:
                self._follow()
            except GoneError:
                self._version = ""
            except UnreadableError as error:  # such as a version that a restored server has not reached yet
                self._version = ""
                self._on_error(str(error))
            except ClusterError as error:
                self._on_error(str(error))
            except Exception as error:  # such as an answer of something that is no API server: the thread goes on
                self._version = ""
                self._on_error(f"{self._resource.plural}: unexpected answer: {error!r}")
            if time.monotonic() - begin > _SOON_SECONDS:
                self._pause = 0.0
            else:
                self._pause = min(max(2 * self._pause, shortest), longest)
                self._stopped.wait(self._pause * _JITTER.uniform(0.5, 1))

    def _follow(self) -> None:
        """Read the list, unless its version is still known, and then the changes until the server ends the watch."""
        if not self._version:
            self._list()
        # After an interruption, a short watch confirms at once that nothing else has changed.
        seconds = 1 if self.age > _WATCH_SECONDS else _WATCH_SECONDS
        for event in self._cluster.watch(self._resource, self._version, seconds):
            self._apply_event(event)
        self._last_contact = time.monotonic()

    def _list(self) -> None:
        by_namespace: dict[str, dict[str, Value]] = {}
        version = ""
        for page in self._cluster.pages(self._resource):
            version = version or page["metadata"]["resourceVersion"]  # later pages can be newer
            for manifest in page["items"]:
                namespace, name = namespace_and_name(manifest)
                if (kept := self._keep(manifest)) is not None:
                    by_namespace.setdefault(namespace, {})[name] = kept
        self._objects = dict(by_namespace)
        self._version = version
        self._last_contact = time.monotonic()
        self._pause = min(self._pause, 1.0)  # the server answers again
        self.is_complete = True

    def _apply_event(self, event: Any) -> None:
        """Note a change; readers in other threads see the objects of a namespace before or after it."""
        self._last_contact = time.monotonic()
        self._pause = 0.0
        event_type = event["type"]
        manifest = event["object"]
        self._version = manifest["metadata"]["resourceVersion"]
        if event_type == "BOOKMARK":
            return
        namespace, name = namespace_and_name(manifest)
        objects = {key: value for key, value in self.within(namespace).items() if key != name}
        if event_type != "DELETED" and (kept := self._keep(manifest)) is not None:
            objects[name] = kept
        if objects:
            self._objects[namespace] = objects
        else:
            self._objects.pop(namespace, None)
