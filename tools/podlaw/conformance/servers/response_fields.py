"""The table of the fields that ``cases replay --server`` compares, and how two responses differ in each of them."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace
from enum import Enum
from operator import attrgetter
from typing import Any, Final

from google.protobuf.message import Message

from podlaw.cases.answering.facets import VALIDATIONS
from podlaw.cases.answering.own_facets import DEFAULTS, qualified_name
from podlaw.cases.answering.whole_call import EVICTION_ORDER
from podlaw.conformance.case_files.field_selectors import DECISION_PARTS
from podlaw.conformance.comparison import ABSENT, Difference, differing_paths
from podlaw.conformance.servers.returned_objects import object_field, written_like
from podlaw.engine.values.records import Record
from podlaw.messages.requests.facets import DECISION, NODE_REPORT, ON_NODE, wanted
from podlaw.messages.responses.outcome import rejections_among
from podlaw.v1 import policy_pb2 as pb

Facets = tuple[str, ...]

OBJECT_PARTS: Final = ("admission.resources", DEFAULTS)
CAUSES_PRESSURE: Final = "later-cycles/causes-pressure"
JSON_PATCH: Final = "jsonPatch"
OBJECT: Final = "object"

_ERRORS: Final = ("admission.errors", *VALIDATIONS)
_EVICTED: Final = ("onNode.evicted",)
_RANKS: Final = ("onNode.ranks",)


class ExpectedFrom(Enum):
    """Where an expected value comes from. Each value precedes the expected one in a sentence."""

    RECORDING = "Kubernetes' recording has"
    REQUEST = "Kubernetes keeps what the request has, which is"
    PODLAW = "podlaw's own answer, which no recording backs, is"
    SERVER = "the server's first response has"

    def describe(self, found: Difference) -> str:
        """Return the sentence about a difference from the value that this source has."""
        return f"{found.place} is {found.answered}, but {self.value} {found.recorded}"


class Field(Record, frozen=True):
    """A field of a response. It is judged if the call has its ``facet``, and one of its ``parts`` is compared.

    Every repeated call must agree with the server's first response. For a shipped case, that response is also compared
    with podlaw's, unless the value is expected from the server itself: another server may word a text differently.
    """

    name: str
    facet: str
    parts: tuple[str, ...]
    expected_from: ExpectedFrom = ExpectedFrom.PODLAW
    in_own_cases: bool = False
    """Whether users' cases and logs judge it, too. A field that is added here could fail a run that has passed."""
    read: Callable[[pb.EvaluateResponse], Any] | None = None
    """By default, the name is the path of the field."""

    def is_returned_for(self, request: pb.EvaluateRequest) -> bool:
        """Whether the response to a request has this field."""
        has_pod, has_node = request.HasField("pod"), request.HasField("node")
        if self.facet == NODE_REPORT:
            return self.facet in request.facets
        if self.facet == DECISION:
            return has_pod or not has_node
        if self.facet == ON_NODE:
            return has_pod and has_node
        has_claim = self.facet in (JSON_PATCH, OBJECT) and request.HasField("persistent_volume_claim")
        return (has_pod or has_claim) and wanted(request.facets)(self.facet)

    def differences(
        self, expected: pb.EvaluateResponse, answered: pb.EvaluateResponse, *, by_value: bool
    ) -> Iterator[Difference]:
        """Yield where two responses differ in this field."""
        first, second = (self.read(one) if self.read else _read(one, self.name) for one in (expected, answered))
        if first != second:
            place = self.name if self.read else ""
            yield from differing_paths(place, first, written_like(first, second) if by_value else second)


def list_usual_facets(request: pb.EvaluateRequest, fields: Iterable[Field]) -> list[Facets]:
    """Return what callers usually ask for in such a request. A server need offer only the facets of ``fields``."""
    has_pod = request.HasField("pod")
    usual: list[Facets]
    if request.HasField("node"):
        usual = [(ON_NODE,)] if has_pod else []
    else:
        usual = [(DECISION,)]
        if object_field(request):
            usual += [(DECISION, JSON_PATCH), (DECISION, OBJECT)]
        if has_pod:
            usual += [("qosClass",), ("podRequests",)]
    judged = {field.facet for field in fields}
    return [facets for facets in usual if facets[-1] in judged]


_ITEM_KEYS: Final[dict[str, Callable[[Any], str]]] = {
    "containers": attrgetter("name"),
    "pods": qualified_name,
    "ranks": attrgetter("signal"),
    "unknown": attrgetter("part"),
    "usage_thresholds": attrgetter("signal"),
    "victims": attrgetter("pod"),
}
"""The items of these lists are matched by a key, because a server need not keep their order."""


def _read(message: Message, path: str) -> dict[str, Any]:
    """Return the fields that are set along a path and below it, as JSON."""
    name, _, rest = path.partition(".")
    fields: dict[str, Any] = {}
    for field, value in message.ListFields():
        if name not in ("", field.name):
            continue
        if field.name in _ITEM_KEYS:
            fields[field.name] = _read_items(value, _ITEM_KEYS[field.name], rest)
        elif isinstance(value, Message):
            fields[field.name] = _read(value, rest)
        elif field.is_repeated:
            fields[field.name] = dict(value) if isinstance(value, Mapping) else sorted(value)
        else:
            member = field.enum_type and field.enum_type.values_by_number.get(value)
            fields[field.name] = member.name if member else value
    if name and name not in fields:
        default = getattr(message, name)
        if rest:  # a message that is absent has the same fields as an empty one
            fields[name] = _read(default, rest) if isinstance(default, Message) else {}
        elif default is False:
            fields[name] = False
    return fields


def _read_items(items: list[Any], key_of: Callable[[Any], str], path: str) -> dict[str, Any]:
    by_key: dict[str, Any] = {}
    for item in sorted(items, key=lambda item: item.SerializeToString(deterministic=True)):
        key = key_of(item)
        while key in by_key:
            key += "'"
        by_key[key] = _read(item, path)
    return by_key


def _has_rejection(response: pb.EvaluateResponse) -> bool:
    return bool(rejections_among(response.verdict.findings))


def _reported_errors(response: pb.EvaluateResponse) -> list[str]:
    reported = (finding for finding in rejections_among(response.verdict.findings) if finding.reported)
    return sorted({f"{finding.field}: {finding.message}".removeprefix(": ") for finding in reported})


def _rejection_names(response: pb.EvaluateResponse) -> list[str]:
    return sorted({finding.name for finding in rejections_among(response.verdict.findings) if finding.reported})


def _finding_names(response: pb.EvaluateResponse) -> list[str]:
    return sorted({finding.name for finding in response.verdict.findings})


def _pressure_warning(response: pb.EvaluateResponse) -> str:
    return "present" if CAUSES_PRESSURE in _finding_names(response) else ABSENT


_POD_FIELDS: Final = (
    Field("qos.qos_class", ON_NODE, ("onNode.qosClass",), in_own_cases=True),
    Field("qos.cgroup_tier", ON_NODE, ("onNode.cgroupTier",)),
    Field("requests", ON_NODE, ("onNode.requests",)),
    Field("limits", ON_NODE, ("onNode.limits",)),
    Field("cgroup", ON_NODE, ("onNode.cgroup",)),
    Field("containers", ON_NODE, ("onNode.containers",), in_own_cases=True),
    Field("memory_volumes", ON_NODE, ("onNode.memoryVolumes",)),
    Field("storage.budget", ON_NODE, ("onNode.storageBudget",)),
    Field("fit.fits", ON_NODE, ("onNode.fits",), in_own_cases=True),
    Field("fit.reasons", ON_NODE, ("onNode.fitReasons",), in_own_cases=True),
    Field("eviction.evicted", ON_NODE, _EVICTED, in_own_cases=True),
    Field("eviction.first_cycle", ON_NODE, _EVICTED),
    Field("eviction.check", ON_NODE, _EVICTED),
    Field("eviction.signal", ON_NODE, _EVICTED),
    Field("eviction.is_protected", ON_NODE, _EVICTED),
    Field("eviction.is_assumed", ON_NODE, _EVICTED),
    Field("eviction.has_assumed_thresholds", ON_NODE, _EVICTED, in_own_cases=True),
    Field("eviction.victims", ON_NODE, _EVICTED, in_own_cases=True),
    Field("ranks.rank", ON_NODE, _RANKS),
    Field("ranks.pod_count", ON_NODE, _RANKS),
    Field("usage_thresholds.can_be_first", ON_NODE, _RANKS),
    Field("usage_thresholds.first_from", ON_NODE, _RANKS),
    Field("usage_thresholds.within_request_up_to", ON_NODE, _RANKS),
)
"""The fields of a ``PodOnNode``, which are judged both for the Pod of the request and in the report on the node."""

FIELDS: Final = (
    Field("outcome", DECISION, DECISION_PARTS, ExpectedFrom.SERVER, in_own_cases=True),
    Field("verdict.allowed", DECISION, DECISION_PARTS, ExpectedFrom.SERVER, in_own_cases=True),
    Field("verdict.stage", DECISION, ("admission.stage",), ExpectedFrom.SERVER),
    Field("verdict.code", DECISION, ("admission.stage",)),
    Field(
        "whether verdict.findings has a rejection", DECISION, DECISION_PARTS, ExpectedFrom.SERVER, True, _has_rejection
    ),
    Field("the list of rejections in verdict.findings", DECISION, _ERRORS, ExpectedFrom.SERVER, read=_reported_errors),
    Field("the list of the rejections' names", DECISION, _ERRORS, read=_rejection_names),
    Field("verdict.json_patch", JSON_PATCH, OBJECT_PARTS, ExpectedFrom.REQUEST, in_own_cases=True),
    Field("the returned object", OBJECT, OBJECT_PARTS, ExpectedFrom.REQUEST, in_own_cases=True),
    Field("verdict.conclusions.qos_class", "qosClass", ("qosClass", "onNode.qosClass"), in_own_cases=True),
    Field("verdict.conclusions.pod_requests", "podRequests", ("podRequests", "onNode.requests"), in_own_cases=True),
    Field(
        "the list of names in verdict.findings", "qosClass", ("warnings",), ExpectedFrom.SERVER, True, _finding_names
    ),
    Field("the list of names in verdict.findings", ON_NODE, _EVICTED, ExpectedFrom.SERVER, True, _finding_names),
    Field(f"the warning {CAUSES_PRESSURE}", ON_NODE, _EVICTED, read=_pressure_warning),
    Field("verdict.on_node.unknown", ON_NODE, _EVICTED, ExpectedFrom.SERVER, in_own_cases=True),
    Field("verdict.on_node.ranks", ON_NODE, _RANKS, ExpectedFrom.SERVER, in_own_cases=True),
    *(replace(field, name=f"verdict.on_node.{field.name}") for field in _POD_FIELDS),
    Field("node_report.conditions", NODE_REPORT, (EVICTION_ORDER,)),
    *(Field(f"node_report.pods.{field.name}", NODE_REPORT, (EVICTION_ORDER,)) for field in _POD_FIELDS),
)
"""The fields that are expected from the request are compared as objects, by :mod:`.returned_objects`."""
