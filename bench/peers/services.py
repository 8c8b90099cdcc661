"""How each service is started and asked."""

import json
import subprocess
import sys
import urllib.request
from abc import ABC, abstractmethod
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager
from functools import cached_property
from importlib.metadata import version
from pathlib import Path
from typing import Any

import grpc
from google.protobuf.descriptor_pool import DescriptorPool
from google.protobuf.message_factory import GetMessageClass
from grpc_reflection.v1alpha.proto_reflection_descriptor_database import ProtoReflectionDescriptorDatabase

from bench.peers.fleets import Item, millis
from bench.serving import Running, free_address, is_listening, podlaw_server, running
from bench.workloads import request_of
from podlaw.messages.responses.outcome import is_rejected
from podlaw.v1 import policy_pb2 as pb

FOLDER = Path(__file__).parent
Decision = dict[str, Any]
"""What a service says about a Pod: ``allowed`` and ``qosClass``, and if it can, ``messages`` and ``resources``."""


class Service(ABC):
    """A service on a free port."""

    name = ""

    def __init__(self) -> None:
        """Select the port."""
        self.address = free_address()
        self.pid = 0

    @contextmanager
    def run(self) -> Iterator[None]:
        """Run the server, and note its process."""
        with self.start() as server:
            self.pid = server.pid
            yield

    @abstractmethod
    def version(self) -> str:
        """Return the version of the program."""

    @abstractmethod
    def start(self) -> AbstractContextManager[Running]:
        """Start the server."""

    @abstractmethod
    def url(self, is_batch: bool) -> str:
        """Return where the load generator sends requests."""

    @abstractmethod
    def request(self, items: list[Item]) -> bytes:
        """Return the request for one Pod, or for a batch."""

    @abstractmethod
    def decide(self, items: list[Item]) -> list[Decision]:
        """Return the server's decisions on a batch."""

    def _call(self, items: list[Item]) -> bytes:
        with grpc.insecure_channel(self.address) as channel:
            method = channel.unary_unary(self.url(True).partition(self.address)[2])
            return bytes(method(self.request(items), timeout=60))


class Podlaw(Service):
    """Gets JSON manifests over gRPC, and returns findings, values and a patch."""

    name = "podlaw"
    facets: Sequence[str] = ("values", "jsonPatch", "qosClass")

    def __init__(self, python: Path = Path(sys.executable)) -> None:
        """Take the Python of an installation."""
        super().__init__()
        self._python = python

    def version(self) -> str:
        """Return the installed version."""
        return version("podlaw")

    def start(self) -> AbstractContextManager[Running]:
        """Start the server, which logs each call."""
        return podlaw_server(self.address, str(self._python))

    def url(self, is_batch: bool) -> str:
        """Return the gRPC method."""
        return f"grpc://{self.address}/podlaw.v1.PolicyService/{'BatchEvaluate' if is_batch else 'Evaluate'}"

    def request(self, items: list[Item]) -> bytes:
        """Return a serialized message."""
        requests = [pb.EvaluateRequest.FromString(request_of(item, self.facets)) for item in items]
        return (pb.BatchEvaluateRequest(requests=requests) if len(items) > 1 else requests[0]).SerializeToString()

    def decide(self, items: list[Item]) -> list[Decision]:
        """Read the verdicts; the load generator would not notice errors inside a batch."""
        results = pb.BatchEvaluateResponse.FromString(self._call(items)).results
        if errors := [result.error.message for result in results if result.HasField("error")]:
            raise SystemExit(f"podlaw fails: {errors[0]}")
        return [_podlaw_decision(result.response.verdict) for result in results]


class Opa(Service):
    """Gets JSON over HTTP; it has no batch call, so a rule evaluates the policy for each item."""

    name = "OPA"

    def version(self) -> str:
        """Ask the program."""
        return _words("opa", "version")[1]

    def start(self) -> AbstractContextManager[Running]:
        """Start the server without a log of calls."""
        options = ("--skip-version-check", "--log-level=error", f"--addr={self.address}", str(FOLDER / "limits.rego"))
        return running(("opa", "run", "--server", *options), lambda _: is_listening(self.address))

    def url(self, is_batch: bool) -> str:
        """Return the URL of the rule."""
        return f"http://{self.address}/v1/data/podlaw/{'batch' if is_batch else 'decision'}"

    def request(self, items: list[Item]) -> bytes:
        """Return JSON."""
        return json.dumps({"input": {"items": items} if len(items) > 1 else items[0]}, separators=(",", ":")).encode()

    def decide(self, items: list[Item]) -> list[Decision]:
        """Read the results."""
        with urllib.request.urlopen(self.url(True), self.request(items), 60) as response:  # noqa: S310 - our own URL
            return [_opa_decision(result) for result in json.load(response)["result"]]


class Cerbos(Service):
    """Gets filled, parsed and added amounts over gRPC, and says yes or no."""

    name = "Cerbos"
    _SERVICE = "cerbos.svc.v1.CerbosService"
    _CLASSES = ("Guaranteed", "BestEffort")
    _ALLOW = 1

    def version(self) -> str:
        """Ask the program."""
        return _words("cerbos", "--version")[0]

    def start(self) -> AbstractContextManager[Running]:
        """Start the server without a log of calls."""
        settings = {
            "server.grpcListenAddr": self.address,
            "server.httpListenAddr": free_address(),
            "storage.disk.directory": FOLDER / "cerbos",
            "telemetry.disabled": "true",
        }
        options = (f"--set={name}={value}" for name, value in settings.items())
        return running(("cerbos", "server", "--log-level=error", *options), lambda _: is_listening(self.address))

    def url(self, is_batch: bool) -> str:  # noqa: ARG002 - each call is a batch
        """Return the gRPC method."""
        return f"grpc://{self.address}/{self._SERVICE}/CheckResources"

    def request(self, items: list[Item]) -> bytes:
        """Return a serialized message; the server must run, because it describes the type."""
        request_class: Any = GetMessageClass(self._method.input_type)
        request = request_class(principal={"id": "bench", "roles": ["user"]})
        for number, item in enumerate(items):
            entry = request.resources.add(
                actions=("admit", *self._CLASSES), resource={"kind": "pod", "id": str(number)}
            )
            for name, values in _attributes(item).items():
                entry.resource.attr[name].list_value.SetInParent()
                entry.resource.attr[name].list_value.extend(values)
        return bytes(request.SerializeToString())

    def decide(self, items: list[Item]) -> list[Decision]:
        """Read the allowed actions."""
        response: Any = GetMessageClass(self._method.output_type).FromString(self._call(items))
        allowed = (
            {name for name in result.actions if result.actions[name] == self._ALLOW} for result in response.results
        )
        return [
            {"allowed": "admit" in actions, "qosClass": min(actions - {"admit"}, default="Burstable")}
            for actions in allowed
        ]

    @cached_property
    def _method(self) -> Any:
        with grpc.insecure_channel(self.address) as channel:
            pool = DescriptorPool(ProtoReflectionDescriptorDatabase(channel))
            return pool.FindServiceByName(self._SERVICE).methods_by_name["CheckResources"]


def _podlaw_decision(verdict: pb.Verdict) -> Decision:
    return {
        "allowed": not is_rejected(verdict),
        "qosClass": verdict.conclusions.qos_class,
        "messages": sorted({finding.message for finding in verdict.findings if finding.reported}),
        "resources": {(value.subject, value.list, value.resource): value.value for value in verdict.values},
    }


def _opa_decision(result: dict[str, Any]) -> Decision:
    resources = {
        (name, side, resource): text
        for name, sides in result.pop("containers").items()
        for side, amounts in sides.items()
        for resource, text in amounts.items()
    }
    return result | {"messages": sorted(result["messages"]), "resources": resources}


def _attributes(item: Item) -> dict[str, list[Any]]:
    """Do the work that Cerbos leaves to its caller."""
    bounds = [bound for limit_range in item["limitRanges"] for bound in limit_range["spec"]["limits"]]
    defaults: Item = next((bound for bound in bounds if "default" in bound), {})
    containers, pod = [], {"requests": Counter[str](), "limits": Counter[str]()}
    for field in ("containers", "initContainers"):
        for container in item["pod"]["spec"].get(field, ()):
            requests, limits = (_amounts(container["resources"], side) for side in pod)
            filled = {
                "requests": Counter(_amounts(defaults, "defaultRequest") | limits | requests),
                "limits": Counter(_amounts(defaults, "default") | limits),
            }
            containers.append(filled)
            pod = {
                side: pod[side] + filled[side] if field == "containers" else pod[side] | filled[side] for side in pod
            }
    fields = ("min", "max", "maxLimitRequestRatio")
    items = [{"type": bound["type"]} | {field: _amounts(bound, field) for field in fields} for bound in bounds]
    return {"Container": containers, "Pod": [pod], "items": items}


def _amounts(parent: dict[str, Any], field: str) -> dict[str, int]:
    return {resource: millis(text) for resource, text in parent.get(field, {}).items()}


def _words(*command: str) -> list[str]:
    return subprocess.check_output(command, text=True).split()  # noqa: S603
