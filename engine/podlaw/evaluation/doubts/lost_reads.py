"""Leaves an object unchecked if a rule uses a field that its typed message cannot carry.

An object is *typed* if it is sent as a message of ``podlaw.core.v1`` instead of as JSON or YAML text. These messages
have only some of Kubernetes' fields. A house rule that reads another one would always find it empty, and could give
a wrong answer. Such a rule is therefore silenced, and the response says to send text.
"""

from collections.abc import Iterator, Mapping, Sequence, Set
from copy import deepcopy
from typing import Any, Final, NamedTuple
from weakref import WeakKeyDictionary

from podlaw.core.v1 import core_pb2 as core
from podlaw.engine import Policy, Request
from podlaw.engine.inspection import rules_using
from podlaw.engine.syntax.facts import FactSchema, Field
from podlaw.engine.syntax.field_paths import FieldName
from podlaw.engine.values.own_names import unqualified
from podlaw.engine.verdict import UNDECIDED_RULE, UNREADABLE_FIELD
from podlaw.evaluation.doubts.withdrawal import Claim, Doubt
from podlaw.evaluation.state import Call
from podlaw.manifests.json_path import at, steps_of
from podlaw.manifests.units.state import NOT_CHECKED
from podlaw.messages.requests.objects import is_typed
from podlaw.messages.requests.typed import field_at, message_in
from podlaw.messages.responses.outcome import is_rejected, warning_message
from podlaw.v1 import policy_pb2 as pb

MESSAGES: Final[dict[str, Any]] = {
    "pod": core.Pod,
    "persistentVolumeClaim": core.PersistentVolumeClaim,
    "limitRanges": core.LimitRange,
    "node": core.Node,
    "nodePods": core.Pod,
}
"""The inputs that can be typed. The stored object of an update has the form of the new one."""

_SHIPPED_NAMES: Final = ("fieldNames", "metadataNames", "resourcesNames", "specNames")
"""Lists of the names of fields. Shipped rules search them for misspellings, which a message cannot have."""

_SHIPPED_EXTRAS: Final = frozenset(
    {
        *("configMapMode", "secretMode", "downwardMode", "projectedMode", "tokenSeconds", "claimMode"),
        *("nfsReadOnly", "imageReference", "imagePolicy", "hostNetworkText", "declaredFeatures"),
    }
)
"""Internal facts that a message can lack. The shipped rules then go by its unknown fields, or leave the answer open."""

_LATER_FIELDS: Final = frozenset(
    {"ports", "hostNetwork", "labelSelector", "matchExpressions", "matchLabelKeys", "mismatchLabelKeys"}
    | {"declaredFeatures"}
)
"""A client with an earlier core.proto lacks these fields, so house rules cannot rely on them."""

_NOMINATION: Final = "status.nominatedNodeName"
"""A client with an earlier core.proto lacks this field, so a Pod that does not set it may still be nominated."""

_SHIPPED_NOMINATION: Final = "nominatedNode"
"""The shipped fact for that field. Its loss does no harm, because the shipped rules warn about each waiting Pod."""

LOST_FIELD: Final = "inputs/typed-message"
"""The name of the warning about such a rule, unless that rule is the reason why the object is not checked."""


class LostRead(NamedTuple):
    """A rule that uses a field which an input lacks if it is typed."""

    input: str
    path: str
    field: str
    """The declaration of the field, such as ``Container.readinessProbe``."""
    rule: str
    affects_others: bool
    """Whether the rule sets something that other rules can read."""
    operations: tuple[str, ...] | None
    """None for a rule about the node, which runs with every operation."""

    @property
    def description(self) -> str:
        """What the rule cannot see, and what to do about it."""
        use = f"{self.rule} uses {self.path}"
        if self.path == _NOMINATION:
            return f"{use}, which a typed Pod does not set: set it even if it is empty, or send text"
        return f"{use}, which a typed {MESSAGES[self.input].__name__} cannot carry: send it as text"


class _LostFact(NamedTuple):
    """A declared field at one of its paths, with the fields that lead there."""

    name: FieldName
    path: str
    parents: tuple[FieldName, ...]


_can_lose_by_policy: Final[WeakKeyDictionary[Policy, bool]] = WeakKeyDictionary()
_candidates_by_policy: Final[WeakKeyDictionary[Policy, list[LostRead]]] = WeakKeyDictionary()


def find_lost_reads(message: pb.EvaluateRequest, request: Request, policy: Policy) -> Sequence[LostRead]:
    """Return the uses of fields that the typed objects of a request cannot carry."""
    # The search for the rules takes long, and callers who send text never need it.
    if not _can_lose_fields(policy) or request.question or not typed_inputs(message):
        return ()
    return [read for read in _list_candidates(policy) if _applies(read, message, request)]


def find_logged_lost_reads(policy: Policy, inputs: Mapping[str, Any], typed: Sequence[str]) -> list[LostRead]:
    """Like :func:`find_lost_reads`, for the admission of a new object whose call is logged with ``typed`` inputs."""
    if not typed:
        return []
    lost_reads = []
    for read in _list_candidates(policy):
        is_set = read.path == _NOMINATION and at(inputs.get(read.input), steps_of(read.path)) is not None
        if read.input in typed and "CREATE" in (read.operations or ()) and not is_set:
            lost_reads.append(read)
    return lost_reads


def _can_lose_fields(policy: Policy) -> bool:
    if policy not in _can_lose_by_policy:
        schemas = [rules.outline.fact_schema for rules in (policy, policy.parts.get("node")) if rules]
        _can_lose_by_policy[policy] = any(list_lost_facts(schema, name) for schema in schemas for name in MESSAGES)
    return _can_lose_by_policy[policy]


def _list_candidates(policy: Policy) -> list[LostRead]:
    if policy not in _candidates_by_policy:
        candidates = list(_find_lost_reads_in(policy, is_admission=True))
        if node_policy := policy.parts.get("node"):
            candidates += _find_lost_reads_in(node_policy, is_admission=False)
        _candidates_by_policy[policy] = candidates
    return _candidates_by_policy[policy]


def check_typed_objects(call: Call, response: pb.EvaluateResponse) -> Iterator[Doubt]:
    """Name the field that each silenced rule uses. The object is not checked, unless another rule rejects it anyway."""
    lost_reads = find_lost_reads(call.message, call.request, call.policy) if call.request.silenced_rules else ()
    if not lost_reads:
        return
    for read in lost_reads:
        if read.operations is None:  # such a rule runs in requests of its own, and was not silenced
            yield Doubt(pb.Finding(name=read.rule), Claim.NODE_FINDINGS)

    # If a silenced rule could have set a default, the other rules may have seen wrong quantities.
    if any(read.affects_others for read in lost_reads if read.operations is not None):
        claim = Claim.AMOUNTS
    else:
        claim = Claim.NOTHING if is_rejected(response.verdict) else Claim.DECISION
    names = dict.fromkeys((read.description for read in lost_reads), LOST_FIELD)
    if claim is not Claim.NOTHING:
        names[lost_reads[0].description] = NOT_CHECKED

    # The advice to set a value that the message has lost is replaced: the object may well have that value.
    for finding in response.verdict.findings:
        if texts := [read.description for read in lost_reads if _asks_for(finding, read)]:
            reworded = deepcopy(finding)
            reworded.name = names.pop(texts[-1], finding.name)
            reworded.summary = reworded.message = texts[-1]
            yield Doubt(reworded, claim, part=finding)
    for text, name in names.items():
        yield Doubt(warning_message(name, text), claim)


def _asks_for(finding: pb.Finding, read: LostRead) -> bool:
    """Whether a finding says that the value of a lost read is missing."""
    explanation = finding.explanation.more
    return explanation.get(UNDECIDED_RULE, read.rule) == read.rule and explanation.get(UNREADABLE_FIELD) == read.field


def _applies(read: LostRead, message: pb.EvaluateRequest, request: Request) -> bool:
    """Whether the reading rule runs for this request, and gets an object that lacks the field."""
    objects = sent_objects(message)
    if read.operations is None:
        rule_runs = "nodePods" in request.inputs
        objects["nodePods"].append(message.pod)  # the rules about the node see the new Pod among the others
    else:
        operation = f"{request.operation}/{request.subresource}".rstrip("/")
        rule_runs = operation in read.operations
    return rule_runs and any(_lacks(sent, read.path) for sent in objects[read.input])


def typed_inputs(message: pb.EvaluateRequest) -> list[str]:
    """Return the inputs of a request that have a typed object."""
    return [name for name, objects in sent_objects(message).items() if any(map(is_typed, objects))]


def sent_objects(message: pb.EvaluateRequest) -> dict[str, list[pb.KubernetesObject]]:
    """Return the objects of a request that can be typed, by input."""
    return {
        "pod": [message.pod],
        "persistentVolumeClaim": [message.persistent_volume_claim],
        "limitRanges": message.limit_ranges[:],
        "node": [message.node.node],
        "nodePods": message.node.pods[:],
    }


def _lacks(sent: pb.KubernetesObject, path: str) -> bool:
    if path == _NOMINATION and sent.pod.status.HasField("nominated_node_name"):
        return False
    return is_typed(sent)


def _find_lost_reads_in(policy: Policy, *, is_admission: bool) -> Iterator[LostRead]:
    for input_name in MESSAGES:
        lost_facts = list_lost_facts(policy.outline.fact_schema, input_name)
        if not lost_facts:
            continue
        for user in rules_using(policy, frozenset(name for (_, name), *_ in lost_facts)):
            # Most rules of admission read the fields of one Pod, not those of its neighbours.
            if is_admission and input_name == "nodePods" and input_name not in user.words:
                continue
            operations = user.operations if is_admission else None
            # Words alone would confuse the fields of different kinds that have one name.
            checked = policy.rules.check_main()
            reads, writes = checked.touched[checked.digests.of(user.rule)]
            for fact in _select_used_facts(lost_facts, reads | writes, user.words):
                field = ".".join(map(unqualified, fact.name))
                yield LostRead(input_name, fact.path, field, user.finding, not user.rule.only_reports, operations)


def _select_used_facts(facts: Sequence[_LostFact], used: Set[FieldName], words: Set[str]) -> Iterator[_LostFact]:
    """Yield each used field once. A container's field has several paths, so prefer one that the rule follows."""
    for kind, name in sorted(used & {fact.name for fact in facts}):
        if name in words:
            at_any_path = [fact for fact in facts if fact.name == (kind, name)]
            yield next((fact for fact in at_any_path if set(fact.parents) <= used), at_any_path[0])


def list_lost_facts(schema: FactSchema, input_name: str) -> list[_LostFact]:
    """Return the facts within an input that its typed message may lack."""
    if input_name not in schema.inputs:
        return []
    type_ = schema.inputs[input_name].type
    return list(_find_lost_facts(schema, (type_.of or type_).name, MESSAGES[input_name].DESCRIPTOR, (), ()))


def _find_lost_facts(
    schema: FactSchema, kind: str, descriptor: Any, prefix: tuple[str, ...], parents: tuple[FieldName, ...]
) -> Iterator[_LostFact]:
    """Compare a kind of fact with its message, and yield each fact that the message lacks."""
    for fact in filter(_is_sent, schema.kinds[kind].fields.values()):
        element_type = fact.type.of or fact.type
        field = field_at(descriptor, fact.path) if _LATER_FIELDS.isdisjoint(fact.path) else None
        nested_message = field and message_in(field)
        name = kind, fact.name
        path = ".".join(prefix + fact.path)
        is_nomination = path == _NOMINATION and fact.name != _SHIPPED_NOMINATION
        if nested_message and element_type.kind:
            yield from _find_lost_facts(schema, element_type.name, nested_message, prefix + fact.path, (*parents, name))
        elif nested_message or not field or is_nomination:
            # A message has only some of the fields, so it cannot be read as a whole.
            yield _LostFact(name, path, parents)


def _is_sent(fact: Field) -> bool:
    """Whether a fact comes from the caller."""
    if not fact.path or fact.path[0].startswith("podlaw"):
        return False
    lists_field_names = "names" in fact.reading and fact.name in _SHIPPED_NAMES
    return not lists_field_names and not (fact.internal_to and fact.name in _SHIPPED_EXTRAS)
