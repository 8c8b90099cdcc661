"""Shortens the long numbers in which Kubernetes prints some sizes, for tables: 2.4Gi for 2572864000."""

import re
from collections.abc import Mapping
from typing import Final

from podlaw.analysis.exact_sizes import exact_size
from podlaw.engine.values.quantity import parse
from podlaw.engine.values.wording import in_bytes
from podlaw.manifests.objects.names import amounts

_KIBIBYTE: Final = 1024
_LONG_NUMBER: Final = re.compile(r"[0-9]{5,19}(?:m|k|Ki)?|[0-9]{6,12}Mi?")
_SIZE_NAME: Final = re.compile(r"(?:memory|storage|hugepages-\w+)$")


def is_in_bytes(resource: str) -> bool:
    """Whether the name of a resource, or of a key in a ResourceQuota, shows that its amounts are bytes."""
    return bool(_SIZE_NAME.search(resource))


def short_size(amount: str) -> str:
    """Return bytes with a binary unit, rounded up, if they are a long number. Any other text stays as it is."""
    written = exact_size(amount)
    if not _LONG_NUMBER.fullmatch(written):
        return written
    size = parse(written).exact
    return in_bytes(size, "bytes rounded up") if size >= _KIBIBYTE else written


def short_amounts(resource: str, *row: str) -> list[str]:
    """Return amounts of one resource. They are bytes if its name says so, or if one of them has a binary unit."""
    are_bytes = is_in_bytes(resource) or any(amount.endswith("i") for amount in row)
    return list(map(short_size if are_bytes else exact_size, row))


def short_list(by_resource: Mapping[str, str]) -> str:
    """Return a resource list, such as ``cpu 1, memory 2.4Gi``."""
    return amounts({resource: short_amounts(resource, str(amount))[0] for resource, amount in by_resource.items()})
