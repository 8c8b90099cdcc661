"""The connection to an API server, through the client library.

Only ``send`` can change anything: all other requests are GET, or have ``dryRun=All``.

Unlike kubectl, podlaw takes no token for the cluster on the command line, and follows no redirects.
"""

import json
import re
from collections.abc import Iterator, Mapping
from contextlib import closing, contextmanager, suppress
from dataclasses import replace
from http import HTTPStatus
from time import sleep
from typing import Any, Final, NoReturn

from podlaw.cluster import errors
from podlaw.cluster.resets import repeat_after_reset
from podlaw.cluster.resources import PODS, Resource
from podlaw.engine.values.records import Record
from podlaw.installation import missing_extra
from podlaw.manifests.decoding.deep_json import split_deep
from podlaw.manifests.json_path import text_at
from podlaw.manifests.objects.names import namespace_and_name

_TIMEOUT_SECONDS: Final = 30
_PAGE_SIZE: Final = 500
_JSON: Final = "application/json"
_TABLE: Final = f"{_JSON};as=Table;g=meta.k8s.io;v=v1"
_REJECTIONS: Final = (HTTPStatus.BAD_REQUEST, HTTPStatus.FORBIDDEN, HTTPStatus.UNPROCESSABLE_ENTITY)
_DENIAL: Final = re.compile("denied (the )?request")  # webhooks and admission policies choose their own status
_RETRIES: Final = 10
_MAX_MESSAGE: Final = 300
_MAX_LEVELS: Final = 90
"""Values nested deeper are cut out, or the managedFields of one object could make its whole list unreadable."""


class Connection(Record, frozen=True):
    """An API server: its name in the output, and the namespace to use if none is named.

    A request fails if there is no answer within ``seconds``.
    """

    name: str
    namespace: str
    client: Any
    seconds: float = _TIMEOUT_SECONDS
    context: str = ""

    @property
    def host(self) -> str:
        """The URL of the server."""
        return str(self.client.configuration.host)

    def version(self) -> str:
        """Return the version of the server, such as ``v1.35.4``, or the one that it emulates."""
        emulated, _ = self.versions()
        return emulated

    def versions(self) -> tuple[str, str]:
        """Return the version that the server emulates, and its real one. Usually they are the same."""
        rule = '{nonResourceURLs: ["/version"], verbs: ["get"]}'
        info = _decode_answer(self._read("/version", "the version", rule))
        if "gitVersion" not in info:
            raise self._unexpected("the version")
        version = str(info["gitVersion"])
        emulated = re.match(r"v\d+\.\d+", f"v{info.get('emulationMajor')}.{info.get('emulationMinor')}")
        if emulated and not version.startswith(f"{emulated[0]}."):
            return emulated[0], version
        return version, version

    def one(self, resource: Resource, name: str, namespace: str = "", subresource: str = "") -> bytes:
        """Return an object, or what a subresource of it answers, as JSON."""
        rule = _rbac_rule(resource, "get", subresource.partition("/")[0])
        what = f"{resource.singular} {name}"
        if subresource:
            what += f" ({subresource})"
        return self._read(resource.path(namespace, name, subresource), _in_namespace(what, namespace), rule)

    def all(self, resource: Resource, namespace: str = "", **query: str) -> Iterator[bytes]:
        """Yield the pages of :meth:`pages` as JSON, for files and the reader of manifests."""
        return (data for _, data in self._pages(resource, namespace, query))

    def pages(self, resource: Resource, namespace: str = "", **query: str) -> Iterator[dict[str, Any]]:
        """Yield the objects of a namespace, or of all if it is empty: a list for each page.

        If a list expires between pages, the rest is from a later moment. No object comes twice.
        """
        return (page for page, _ in self._pages(resource, namespace, query))

    def table(self, resource: Resource, namespace: str, limit: int) -> list[dict[str, Any]] | None:
        """Return the rows that `kubectl get` prints, by column; None unless the server returns them all."""
        query: dict[str, str | int] = {"limit": limit, "includeObject": "None"}
        with self._request("GET", resource.path(namespace), query, accept=_TABLE) as response:
            table = _decode_answer(response.read())
        if table.get("kind") != "Table" or text_at(table, "metadata", "continue"):
            return None
        columns = [column["name"] for column in table["columnDefinitions"]]
        return [dict(zip(columns, row["cells"], strict=True)) for row in table["rows"] or ()]

    def _pages(self, resource: Resource, namespace: str, query: Mapping[str, str]) -> Iterator[tuple[Any, bytes]]:
        """Yield each page of a list, both decoded and as JSON."""
        what = _in_namespace(resource.plural, namespace)
        rule = _rbac_rule(resource, "list")
        token = ""
        expiries = 0
        seen: set[tuple[str, str]] = set()
        while True:
            continuation = {"continue": token} if token else {}
            code, data = self.send("GET", resource.path(namespace), {"limit": _PAGE_SIZE, **query, **continuation})
            page = _decode_answer(data)
            next_token = text_at(page, "metadata", "continue")

            # The list has expired. Go on with the token in the error, or start again if it has none.
            if code == HTTPStatus.GONE and token and expiries < _RETRIES:
                token = next_token
                expiries += 1
                continue
            if code != HTTPStatus.OK:
                self._fail(code, page, what, rule)
            if "items" not in page:
                raise self._unexpected(what)

            # After an expiry, objects can come a second time.
            if expiries or page["items"] is None:
                page["items"] = [item for item in page["items"] or () if namespace_and_name(item) not in seen]
                data = json.dumps(page).encode()
            yield page, data
            if not next_token:
                return
            seen.update(map(namespace_and_name, page["items"]))
            token = next_token

    def try_to_create(
        self, pod: Mapping[str, Any], namespace: str, resource: Resource = PODS, replaces: str = ""
    ) -> tuple[bool, Any]:
        """Send an object with ``dryRun=All``, as an update if it ``replaces`` the one with this name.

        Return whether it is accepted, and the object or the Status of the server, which can be ``AlreadyExists``.

        :raises ClusterError: if the server does not decide about the object, such as with status 401, 429 or 500.
        """
        method, verb = ("PUT", "update") if replaces else ("POST", "create")
        code, data = self.send(method, resource.path(namespace, replaces), {"dryRun": "All"}, pod)
        answer = _decode_answer(data)
        if code in (HTTPStatus.OK, HTTPStatus.CREATED) and "spec" in answer:
            return True, answer
        if not _rejects_object(code, answer, verb):
            what = _in_namespace("a dry run", namespace)
            self._fail(code, answer, f"{what} (status {code})", _rbac_rule(resource, verb))
        return False, answer

    def _read(self, path: str, what: str, rule: str) -> bytes:
        """GET a JSON object. ``what`` and ``rule`` are for the error message, as in :meth:`_fail`."""
        code, data = self.send("GET", path, {})
        if code != HTTPStatus.OK:
            self._fail(code, _decode_answer(data), what, rule)
        if not data.lstrip().startswith(b"{"):
            raise self._unexpected(what)
        return data

    def _unexpected(self, what: str) -> errors.UnreadableError:
        return errors.UnreadableError(f"{what}: unexpected answer: is {self.host} an API server?")

    def _fail(self, code: int, answer: Any, what: str, rule: str) -> NoReturn:
        """Raise the error for a failed request. ``what`` names its subject, and ``rule`` would allow it in a role."""
        message = answer.get("message") or f"the server answers with status {code}"
        if code == HTTPStatus.GONE:
            raise errors.GoneError(f"{what}: {message}")
        if code == HTTPStatus.NOT_FOUND:
            raise errors.NotFoundError(f"{what}: {message}")
        if code == HTTPStatus.FORBIDDEN and "cannot impersonate" in str(message):
            raise errors.ClusterError(f"{self.name}: {message}")
        if code == HTTPStatus.FORBIDDEN:
            raise errors.NoReadAccessError(
                f"{what}: you have no right to do this. A role with this rule allows it: {rule}"
            )
        if code == HTTPStatus.UNAUTHORIZED:
            raise errors.ClusterError(f"{self.name} does not accept the credentials: {message}")
        raise errors.UnreadableError(f"{what}: {message}")

    def watch(self, resource: Resource, version: str, seconds: int) -> Iterator[Any]:
        """Yield the changes of all objects since a version, as the server sends them, for some seconds.

        :raises GoneError: if the server does not have these changes any more.
        """
        query: dict[str, str | int] = {"watch": "true", "allowWatchBookmarks": "true"}
        query |= {"resourceVersion": version, "timeoutSeconds": seconds}
        timeout = (_TIMEOUT_SECONDS, seconds + _TIMEOUT_SECONDS)  # to connect, and to read

        with self._request("GET", resource.path(), query, timeout=timeout) as response:
            if response.status != HTTPStatus.OK:
                answer = _decode_answer(response.read())
                self._fail(response.status, answer, resource.plural, _rbac_rule(resource, "watch"))
            with closing(response.response):
                for line in response.response:
                    event = json.loads(split_deep(line, _MAX_LEVELS)[0])
                    if event["type"] == "ERROR":
                        self._fail(event["object"].get("code", 0), event["object"], resource.plural, "")
                    yield event

    def send(self, method: str, path: str, query: Mapping[str, str | int], body: Any = None) -> tuple[int, bytes]:
        """Return the status and the body of the answer to a request."""
        with self._request(method, path, query, body) as response:
            return response.status, split_deep(response.read(), _MAX_LEVELS)[0]

    @contextmanager
    def _request(  # noqa: PLR0913
        self,
        method: str,
        path: str,
        query: Mapping[str, str | int],
        body: Any = None,
        *,
        timeout: tuple[float, float] | None = None,
        accept: str = _JSON,
    ) -> Iterator[Any]:
        """Send a request, and return the response. Obey Retry-After, and repeat a GET whose connection breaks off."""
        from kubernetes.client import ApiException
        from urllib3.exceptions import HTTPError

        headers = {"Accept": accept, "Content-Type": _JSON}
        request = self.client.param_serialize(
            method,
            path,
            query_params=list(query.items()),
            header_params=headers,
            body=body,
            auth_settings=["BearerToken"],
        )

        def attempt() -> Any:
            response = self.client.call_api(*request, _request_timeout=timeout or self.seconds)
            if "watch" not in query:
                response.read()  # the connection can also break within the body, which the response keeps
            return response

        try:
            for retries_left in range(_RETRIES, -1, -1):
                response = repeat_after_reset(attempt) if method == "GET" else attempt()
                pause = _retry_after(response)
                if not retries_left or pause is None or pause > self.seconds:
                    break
                response.read()
                sleep(pause)
            yield response
        except (HTTPError, ApiException, OSError) as error:
            raise errors.NoResponseError(self.host, errors.innermost_reason(error)) from None


def connect(kubeconfig: str = "", context: str = "", impersonation: Mapping[str, Any] | None = None) -> Connection:
    """Connect as kubectl does: with the kubeconfig, else with the credentials of the Pod that podlaw runs in.

    ``impersonation`` replaces fields of the user in the kubeconfig, such as ``as``.

    :raises ClusterError: if the client library is not installed, or the credentials cannot be used.
    """
    try:
        import kubernetes  # noqa: F401 - the modules below need it
    except ModuleNotFoundError:
        raise errors.ClusterError(missing_extra("reading from a cluster", "cluster")) from None
    from podlaw.cluster.kubeconfig import find_target
    from podlaw.cluster.transport import api_client

    target = find_target(kubeconfig, context)
    target = replace(target, user={**target.user, **(impersonation or {})})
    return Connection(target.name, target.namespace, api_client(target), context=target.context)


def _rejects_object(code: int, answer: Mapping[str, Any], verb: str) -> bool:
    """Whether a dry run failed because of the object, and not because of the user's rights or the server."""
    message = str(answer.get("message", ""))
    if answer.get("reason") == "AlreadyExists" or _DENIAL.search(message):
        return True
    if f"cannot {verb} resource" in message or "does not support dry run" in message:
        return False
    return code in _REJECTIONS and answer.get("kind") == "Status"


def _retry_after(response: Any) -> int | None:
    """Return after how many seconds a busy server wants the request again."""
    is_busy = response.status == HTTPStatus.TOO_MANY_REQUESTS or response.status >= HTTPStatus.INTERNAL_SERVER_ERROR
    seconds = response.headers.get("Retry-After", "")
    return int(seconds) if is_busy and re.fullmatch("[0-9]{1,9}", seconds) else None


def _in_namespace(what: str, namespace: str) -> str:
    return f"{what} in namespace {namespace}" if namespace else what


def _rbac_rule(resource: Resource, verb: str, subresource: str = "") -> str:
    """Return the RBAC rule that allows a request."""
    name = f"{resource.plural}/{subresource}" if subresource else resource.plural
    return f'{{apiGroups: ["{resource.group}"], resources: ["{name}"], verbs: ["{verb}"]}}'


def _decode_answer(data: bytes) -> dict[str, Any]:
    """Return the decoded answer of a server; text that is no JSON object becomes its message."""
    with suppress(ValueError, RecursionError):
        if isinstance(answer := json.loads(data), dict):
            return answer
    return {"message": " ".join(data.decode("utf-8", "replace").split())[:_MAX_MESSAGE]}
