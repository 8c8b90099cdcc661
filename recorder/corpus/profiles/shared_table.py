"""One table of the orders of sidecars and the spellings of quantities, whose rows decide an answer in every profile.

A row has the containers of a Pod. Kubernetes tells their total, and each profile gets an input whose answer changes
if a program computes another one. For example, the LimitRange of a row has that total as its ``min`` and its ``max``.
"""

import math
from collections.abc import Iterator
from typing import Final, NamedTuple

from podlaw.engine.values.quantity import parse
from recorder.chain import Kubernetes
from recorder.corpus.objects import usage
from recorder.corpus.profiles.arithmetic.kubelet import around_request, on_node
from recorder.corpus.profiles.limit_range import CLAIM, claim, item_of, under
from recorder.corpus.profiles.pods import Named, pod_of, resources
from recorder.corpus.profiles.requests import of_cluster
from recorder.differential.draw import Object

_ROLES: Final = {"s": "sidecar:", "i": "init:"}
_ORDERS: Final = ("s", "si", "is", "ssi", "sis", "iss", "sii", "isi", "iis", "sisi", "isis")
"""The init containers of a Pod: `s` is a sidecar, and `i` an ordinary one."""
_SPELLINGS: Final = (".5Gi", ".25M", "0.5T", "1.5Gi", "1.1Gi", "1.25Ti", "1.5Ki", "2.75Mi", "0.3Mi", "1.50G", "2.5k")
_CPU_SPELLINGS: Final = (".5", ".05", "1.50", "12.5")
_STORAGE: Final = "ephemeral-storage"


class _Row(NamedTuple):
    """``containers`` has the role and the amount of each container; the amount is "" if it has no resources."""

    name: str
    containers: tuple[tuple[str, str], ...]
    resource: str = "memory"

    def written(self, template: str) -> list[str]:
        """Return the containers for :func:`pod_of`; ``{0}`` in the template is the amount."""
        return [role + (template.format(amount) if amount else "") for role, amount in self.containers]


def _rows() -> Iterator[_Row]:
    for order in _ORDERS:
        # The amounts are powers of two, so no two sums are equal. Each container that can decide does so in one row.
        roles = ["", *(_ROLES[letter] for letter in order)]
        for peak, role in enumerate(roles):
            if role != _ROLES["s"]:
                amounts = [f"{256 if place == peak else 2**place}Mi" for place in range(len(roles))]
                yield _Row(f"order/{order}-largest-{peak}", tuple(zip(roles, amounts, strict=True)))
    for letter, role in _ROLES.items():
        yield _Row(f"order/{letter}-without-resources", (("", "64Mi"), (role, "")))
    yield _Row("order/si-sidecar-without-resources", (("", "64Mi"), ("sidecar:", ""), ("init:", "256Mi")))
    for amount in _SPELLINGS:
        yield _Row(f"spelling/{amount.replace('.', '_')}", (("", amount),))
    for amount in _CPU_SPELLINGS:
        yield _Row(f"spelling/cpu-{amount.replace('.', '_')}", (("", amount),), "cpu")


def inputs(kubernetes: Kubernetes) -> Iterator[tuple[str, Named]]:
    """Yield each input with its profile."""
    for row in _rows():
        requesting = of_cluster(pod_of(*row.written(f"{row.resource}={{0}}")))
        total = kubernetes(requesting, "podRequests")["podRequests"][row.resource]
        yield "requests", (row.name, requesting)
        yield "limit-range", (row.name, _at_both_bounds(row, total))
        yield from (("qos", named) for named in _classed(row, total))
        if row.resource == "memory":  # the kubelet evicts no Pod for its CPU
            size = math.floor(parse(total).exact)
            yield from (("local-storage", named) for named in _around_limit(row, size))
            yield "eviction", (row.name, on_node("memory.available", *around_request(row.written("memory={0}"), size)))

    yield from (("limit-range", named) for named in _claims())
    yield from _namesakes()


def _at_both_bounds(row: _Row, total: str) -> Object:
    bound = f"{row.resource}={total}"
    return under(pod_of(*row.written(f"/ {row.resource}={{0}}")), item_of("Pod", min=bound, max=bound))


def _classed(row: _Row, total: str) -> Iterator[Named]:
    """Yield Pods that are Guaranteed only if their requests reach the total, and no container lacks resources."""
    other = "memory=1Gi" if row.resource == "cpu" else "cpu=1"
    limits = f"/ {row.resource}={total} {other}"
    requests = f"{row.resource}={{0}}"
    yield f"{row.name}/pod-level", {"pod": pod_of(*row.written(requests), resources=resources(limits))}
    if len(row.containers) == 1:
        yield row.name, {"pod": pod_of(*row.written(f"{requests} {limits}"))}
    elif not all(amount for _, amount in row.containers):
        yield row.name, {"pod": pod_of(*row.written(f"/ {requests} {other}"))}


def _around_limit(row: _Row, size: int) -> Iterator[Named]:
    subject = pod_of(*row.written(f"/ {_STORAGE}={{0}}"), volumes=[{"name": "scratch", "emptyDir": {}}])
    for name, used in (("at", size), ("above", size + 1)):
        yield f"{row.name}/{name}", {"pod": subject, "summary": {"pods": [usage(volumes={"scratch": used})]}}


def _claims() -> Iterator[Named]:
    """Yield PVCs that would be rejected if their limit or their ratio counted."""
    for name, limit, item in (
        ("limit-above-max", "20Gi", item_of(CLAIM, max="storage=10Gi")),
        ("limit-below-min", "1Gi", item_of(CLAIM, min="storage=2Gi")),
        ("ratio-above-the-bound", "20Gi", item_of(CLAIM, max="storage=1Ti", ratio="storage=2")),
        ("ratio-without-a-limit", "", item_of(CLAIM, max="storage=10Gi", ratio="storage=2")),
    ):
        subject = claim("5Gi")
        if limit:
            subject["spec"]["resources"]["limits"] = {"storage": limit}
        yield f"claims/{name}", under(subject, item)


def _namesakes() -> Iterator[tuple[str, Named]]:
    """Yield inputs with Pods of the same name in two namespaces, in both orders."""
    small = _in_namespace("db-0", "blog", used=50)
    large = _in_namespace("db-0", "shop", used=900)
    other = _in_namespace("web", "shop", used=150)
    for name, measured in (("small-first", (small, other, large)), ("large-first", (large, other, small))):
        pods = [pod for pod, _ in measured]
        summary = {"pods": [statistics for _, statistics in measured]}
        yield "eviction", (f"namesakes/{name}", {"signal": "memory.available", "nodePods": pods, "summary": summary})
        yield "local-storage", (f"namesakes/{name}", {"pod": pods[-1], "summary": summary})


def _in_namespace(name: str, namespace: str, *, used: int) -> tuple[Object, Object]:
    """Return a Pod and its statistics. It uses the same number of bytes of memory and storage."""
    identity = {"name": name, "namespace": namespace, "uid": f"uid-{namespace}-{name}"}
    pod = pod_of(f"memory=100 / {_STORAGE}=100") | {"metadata": identity}
    return pod, usage(memory=used, layers={"app": used}) | {"podRef": identity}
