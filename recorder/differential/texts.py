"""Generates names, images, labels and similar texts, as varied as in real clusters."""

import string
from typing import Final

from recorder.differential.draw import Draw

_INNER: Final = string.ascii_lowercase + string.digits + "-"
_ENDS: Final = string.ascii_lowercase + string.digits
_HEX: Final = "0123456789abcdef"

_WORDS: Final = (
    *("web", "app", "api", "redis", "worker", "db", "nginx", "proxy", "istio-proxy", "sidecar", "init", "migrate"),
    *("log-shipper", "metrics-server", "vault-agent", "cache", "queue", "cron", "backup", "exporter", "n", "r", "0"),
)
_REGISTRIES: Final = (
    *("", "", "library/", "docker.io/library/", "registry.k8s.io/", "localhost:5000/", "ghcr.io/acme-corp/tools/"),
    *("10.0.0.7:8443/x/y/", "123456789012.dkr.ecr.eu-west-1.amazonaws.com/", "quay.io/r/", "reg.example.com:443/"),
)
_TAGS: Final = ("", "", ":latest", ":1", ":3.10", ":v1.2.3", ":1.27-alpine", ":master", ":sha-8c1fr", ":latest-r", ":R")
_LABELS: Final = ("app", "tier", "app.kubernetes.io/name", "pod-template-hash", "example.com/team", "v", "Release_1")
_ANNOTATIONS: Final = (
    *("kubectl.kubernetes.io/restartedAt", "prometheus.io/scrape", "example.com/owner", "checksum/config", "note"),
    *("cluster-autoscaler.kubernetes.io/safe-to-evict", "kubernetes.io/limit-ranger"),
)
_LONGEST_LABEL: Final = 63

NAMESPACES: Final = ("default", "team", "kube-system", "prod-eu-1", "a", "0", "r")
BAD_LABELS: Final = ("", "App", "a_b", "-a", "a-", "a.b", "é", "a" * 64, "A" * 70, " a")
"""Names that no container may have."""
BAD_SUBDOMAINS: Final = ("", "Web", "a_b", "-a", "a..b", "a.", "ü", "a" * 254, "a/b", "A" * 300)
"""Names that no Pod and no claim may have."""

STANDARD: Final = ("cpu", "memory", "ephemeral-storage")
HUGE_PAGES: Final = ("hugepages-2Mi", "hugepages-1Gi")
EXTENDED: Final = (
    *("nvidia.com/gpu", "amd.com/gpu", "example.com/dongle", "smarter-devices/fuse", "intel.com/qat_generic"),
    *("vpc.amazonaws.com/pod-eni", "r.r/r", "a.b-c.example/X_1.y"),
)
LIMITS_ONLY: Final = ("swap", "pids")
"""Resources that 1.38 knows, but whose feature gates are off."""
MISNAMED: Final = (
    *LIMITS_ONLY,
    *("gpu", "gpus", "Memory", "CPU", "mem", "cpus", "storage", "pods", "requests.cpu", "limits.memory", "services"),
    *(
        "kubernetes.io/batman",
        "x.kubernetes.io/y",
        "requests.nvidia.com/gpu",
        "nvidia.com/",
        "/gpu",
        "a/b/c",
        "",
        " cpu",
    ),
    *("Nvidia.com/gpu", "nvidia.com/-gpu", "nvidia.com/" + "g" * 64, "g" * 64, "a" * 250 + ".io/gpu", "cpu ", "gpu!"),
    *(
        "hugepages-",
        "hugepages-3Mi",
        "hugepages-2Mi ",
        "hugepages-large",
        "hugepages-2M",
        "hugepages-0",
        "hugepages--1Mi",
    ),
    *("requests.hugepages-2Mi", "requests.storage", "attachable-volumes-aws-ebs", "ephemeral_storage", "hugepages-1.5"),
    *("a" * 240 + ".example/gpu", "hugepages-2048Ki", "limits.ephemeral-storage", "count/pods", "-", "ß/gpu"),
)
"""Names of resources that a container may not have, and valid names that are easily mistaken for them."""


def label(draw: Draw) -> str:
    """Return a DNS label that begins and ends with any letter or digit."""
    if draw.chance(0.6):
        word = draw.choice(_WORDS)
        return f"{word}-{draw.choice(_ENDS)}" if draw.chance(0.3) else word
    length = _LONGEST_LABEL if draw.odd(0.5) else draw.randint(0, 12)
    inner = "".join(draw.choices(_INNER, k=max(length - 2, 0)))
    return draw.choice(_ENDS) + inner + (draw.choice(_ENDS) if length > 1 else "")


def subdomain(draw: Draw) -> str:
    """Return a name of a Pod or claim."""
    if draw.odd(0.3):
        return draw.choice(BAD_SUBDOMAINS)
    return ".".join(label(draw) for _ in range(1 if draw.chance(0.9) else 3))


def container_name(draw: Draw, used: list[str]) -> str:
    """Return a name for another container, and note it."""
    if draw.odd(0.2):
        return draw.choice((*BAD_LABELS, *used))
    name = label(draw)
    while name in used:
        name = f"{name[:50]}-{len(used)}"
    used.append(name)
    return name


def image(draw: Draw) -> str:
    """Return the name of an image, with or without registry, tag and digest."""
    if draw.odd(0.1):
        return ""
    digest = "@sha256:" + "".join(draw.choices(_HEX, k=64)) if draw.chance(0.15) else ""
    return draw.choice(_REGISTRIES) + label(draw) + draw.choice(_TAGS) + digest


def labels(draw: Draw) -> dict[str, str]:
    """Return labels."""
    return {name: label(draw) for name in draw.some(_LABELS, 4)}


def annotations(draw: Draw) -> dict[str, str]:
    """Return annotations; one is that of the LimitRanger plugin, which clients can send, too."""
    return {name: draw.choice(("", "true", "{}", "12", label(draw))) for name in draw.some(_ANNOTATIONS, 3)}


def uid(draw: Draw) -> str:
    """Return a UID."""
    text = "".join(draw.choices(_HEX, k=32))
    return f"{text[:8]}-{text[8:12]}-4{text[13:16]}-a{text[17:20]}-{text[20:]}"
