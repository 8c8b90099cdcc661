"""Inputs for the profile ``local-storage``."""

from collections.abc import Iterator
from typing import Any, Final

from recorder.corpus.objects import GI, MI, usage
from recorder.corpus.profiles.pods import (
    PROTECTED,
    UNPROTECTED,
    Named,
    annotated,
    drawn_containers,
    of_earlier_pod,
    pod_of,
    with_metadata,
)
from recorder.differential.draw import Draw, Object

_IMAGE_FS: Final = {"diskInfo": {"hasDedicatedImageFs": True}}


def written() -> Iterator[Named]:
    """Yield the written inputs."""
    for group in (_volumes, _pods, _containers, _exemptions, _surprises):
        yield from ((f"{group.__name__[1:]}/{name}", given) for name, given in group())


def drawn(draw: Draw) -> Object:
    """Return a random input."""
    containers = drawn_containers(draw, {"ephemeral-storage": ("200Mi", "500Mi", "1Gi", "2Gi")}, 0.8)
    subject = pod_of(*containers, volumes=[_volume(sizeLimit=draw.choice(("500Mi", "1Gi")))])
    sidecars = [one for one in subject["spec"].get("initContainers", ()) if "restartPolicy" in one]
    running = [one["name"] for one in (*subject["spec"]["containers"], *sidecars)]
    layers, logs, volumes = (
        {name: draw.choice((0, 10, 100, 300, 600)) * MI for name in names} for names in (running, running, ["scratch"])
    )
    return _using(subject, layers=layers, logs=logs, volumes=volumes) | (_IMAGE_FS if draw.chance(0.3) else {})


def _limit(amount: str, role: str = "") -> str:
    return f"{role}: ephemeral-storage=0 / ephemeral-storage={amount}"


def _volume(name: str = "scratch", **fields: str) -> Object:
    return {"name": name, "emptyDir": fields}


def _using(subject: Object, **used: Any) -> Object:
    return {"pod": subject, "summary": {"pods": [usage(**used)]}}


def _volumes() -> Iterator[Named]:
    sized = pod_of(volumes=[_volume(sizeLimit="0.5Gi")])
    yield "at-the-size", _using(sized, volumes={"scratch": 512 * MI})
    yield "one-byte-above", _using(sized, volumes={"scratch": 512 * MI + 1})
    yield "not-measured", _using(sized, volumes={"other": GI})
    in_memory = pod_of(volumes=[_volume(sizeLimit="100M", medium="Memory")])
    yield "in-memory", _using(in_memory, volumes={"scratch": 100 * MI})
    yield "size-of-zero", _using(pod_of(volumes=[_volume(sizeLimit="0")]), volumes={"scratch": GI})
    unsized = pod_of(volumes=[_volume(), _volume("tiny", sizeLimit="1")])
    yield "no-size", _using(unsized, volumes={"scratch": GI, "tiny": 2})
    three = pod_of(volumes=[_volume(name, sizeLimit="1Gi") for name in ("within", "tmp", "cache")])
    yield "first-of-the-spec", _using(three, volumes={"cache": 3 * GI, "tmp": 2 * GI, "within": MI})
    sizes = {"first": MI, "second": MI, "third": MI, "fourth": MI, "last": 2 * GI}
    yield "last-of-many", _using(pod_of(volumes=[_volume(name, sizeLimit="1Gi") for name in sizes]), volumes=sizes)
    limited = pod_of(_limit("1Gi"), volumes=[_volume(sizeLimit="1Gi")])
    yield "come-before-the-pod", _using(limited, layers={"app": 2 * GI}, volumes={"scratch": 2 * GI})


def _pods() -> Iterator[Named]:
    two = pod_of(_limit("512Mi"), _limit("512Mi"), volumes=[_volume()])
    yield "at-the-sum", _using(two, layers={"app": 512 * MI}, volumes={"scratch": 512 * MI})
    yield "one-byte-above", _using(two, layers={"app": 512 * MI}, logs={"log": 1}, volumes={"scratch": 512 * MI})
    with_hosts = _using(two, layers={"app": 512 * MI}, volumes={"scratch": 512 * MI})
    with_hosts["summary"]["pods"][0]["ephemeral-storage"]["usedBytes"] += 4096  # /etc/hosts is in no listed part
    yield "total-above-its-parts", with_hosts
    yield "come-before-containers", _using(pod_of(_limit("1Gi")), layers={"app": 2 * GI})
    yield "requests-limit-nothing", _using(pod_of("ephemeral-storage=1Gi / memory=1Gi"), layers={"app": 9 * GI})
    yield "container-without-a-limit", _using(pod_of(_limit("1G"), ""), layers={"log": GI})
    yield "limit-of-zero", _using(pod_of(_limit("0")), layers={"app": 1})
    overhead = {"ephemeral-storage": "100Mi"}
    yield "overhead-counts", _using(pod_of(_limit("1Gi"), overhead=overhead), layers={"app": 2 * GI})
    yield "overhead-is-no-limit", _using(pod_of(overhead=overhead), layers={"app": 2 * GI})
    yield "overhead-is-not-added-to-zero", _using(pod_of(_limit("0"), overhead=overhead), layers={"app": MI})
    for name, others in (
        ("init-container", (_limit("4Gi", "init"), _limit("2Gi", "init"))),
        ("sidecar", (_limit("2Gi", "sidecar"),)),
        ("sidecar-before-init-container", (_limit("2Gi", "sidecar"), _limit("4Gi", "init"))),
        ("sidecar-after-init-container", (_limit("4Gi", "init"), _limit("2Gi", "sidecar"))),
    ):
        yield name, _using(pod_of(_limit("1Gi"), *others), layers={"app": 9 * GI})


def _containers() -> Iterator[Named]:
    two = pod_of(_limit("4Gi"), _limit("1024Mi"))
    yield "at-the-limit", _using(two, layers={"app": 2 * GI, "log": 512 * MI}, logs={"log": 512 * MI})
    yield "one-byte-above", _using(two, layers={"app": 2 * GI, "log": 512 * MI}, logs={"log": 512 * MI + 1})
    yield "image-fs-leaves-out-the-layer", _using(two, layers={"log": 2 * GI}, logs={"log": GI}) | _IMAGE_FS
    yield "image-fs-counts-logs", _using(two, logs={"log": GI + 1}) | _IMAGE_FS
    three = pod_of(_limit("1Gi"), _limit("2Gi"), _limit("9Gi"))
    yield "first-of-the-summary", _using(three, layers={"log": 3 * GI, "app": 4 * GI})
    yield "no-limit-or-zero", _using(pod_of(_limit("4Gi"), _limit("0"), ""), layers={"log": GI, "cache": GI})
    mixed = pod_of(_limit("1Gi"), _limit("9Gi"), "")
    yield "after-one-without-a-limit", _using(mixed, layers={"cache": GI, "app": 2 * GI})
    for role in ("sidecar", "init"):
        yield role, _using(pod_of(_limit("4Gi"), _limit("1Gi", role)), layers={f"{role}-1": 2 * GI})


def _exemptions() -> Iterator[Named]:
    def above(annotations: Object, **spec: Any) -> Object:
        return _using(annotated(pod_of(_limit("1Gi"), **spec), annotations), layers={"app": 2 * GI})

    for name, (annotations, spec) in PROTECTED.items():
        yield name, above(annotations, **spec)
    yield "not-for-the-highest-user-priority", above({"kubernetes.io/config.source": "api"}, priority=1_000_000_000)
    yield "isolation-off", above({}) | {"kubeletConfig": {"localStorageCapacityIsolation": False}}
    yield "no-statistics", _using(pod_of(_limit("1Gi")), name="other", layers={"app": 2 * GI})


def _surprises() -> Iterator[Named]:
    limited, above = pod_of(_limit("1Gi")), usage(layers={"app": 2 * GI})
    for name, metadata in UNPROTECTED.items():
        subject, statistics = with_metadata(limited, above, metadata)
        yield f"{name}-is-no-protection", {"pod": subject, "summary": {"pods": [statistics]}}
    yield "earlier-pod-with-the-same-name", {"pod": limited, "summary": {"pods": [of_earlier_pod(above)]}}
    sized = pod_of(_limit("1Gi"), volumes=[_volume(sizeLimit="5Gi")])
    yield "size-of-a-volume-adds-no-budget", _using(sized, volumes={"scratch": 2 * GI})
