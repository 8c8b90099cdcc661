"""Recognizes a request that was meant to have a Pod, but has none.

Some clients drop a misspelt key such as ``Pod`` without an error. The rest would only validate the LimitRanges and
ResourceQuotas, and so be "admitted".
"""

from collections.abc import Mapping
from typing import Any, Final

from podlaw.v1 import policy_pb2 as pb

_POD_FACETS: Final = frozenset(
    (
        *("jsonPatch", "values", "qosClass", "annotation", "defaultsInForce", "quotaRoom"),
        *("podRequests", "podLimits", "limitRangerPodRequests", "limitRangerPodLimits"),
        *("fits", "fitReasons", "fitResources", "emptyDirMemorySize"),
    )
)
"""The facets that say nothing about a LimitRange or ResourceQuota."""

POD_FIELDS: Final = ("node", "owner", "priority_class", "runtime_class", "default_storage_class", "subresource")
"""The fields that play no part in validating a LimitRange or ResourceQuota."""

_FIELDS: Final = pb.EvaluateRequest.DESCRIPTOR.fields_by_name


def find_sign_of_pod(fields: Mapping[str, Any]) -> str:
    """Name the part of a request about constraints that makes sense only with a Pod; "" if there is none."""
    if "question" in fields or "objects" in fields or fields.keys().isdisjoint(("limit_ranges", "resource_quotas")):
        return ""
    signs = [f"the field `{_FIELDS[field].json_name}`" for field in POD_FIELDS if field in fields]
    signs += [f"the facet {facet!r}" for facet in fields.get("facets", ()) if facet in _POD_FACETS]
    return " and ".join(dict.fromkeys(signs))
