"""The objects that an answer depends on: LimitRanges and ResourceQuotas, Namespaces, and classes.

Files, clusters, audits and the webhook fill a :class:`ClusterState`. For each object to evaluate, ``inputs_for`` then
gives the inputs of the rules, and ``why_not_checked`` says whether something that could reject it is unknown.

*Surroundings* are the cluster-scoped objects among these: Namespaces, and classes such as PriorityClasses.
There are three ways to add a constraint, which differ if the namespace already has one of that name:

    add          a manifest that is applied    the new one replaces it
    add_stored   an object of a cluster        the earlier one stays, since it is applied over the stored one
    add_values   plain JSON values             both are kept
"""

from collections import ChainMap, defaultdict
from collections.abc import Iterable, Iterator, Mapping, MutableMapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import product
from typing import Any, Final, NamedTuple

from podlaw.engine.input_adapter import NOT_CHECKED as NOT_CHECKED_RULE
from podlaw.manifests.json_path import at, changed, fields_at, items_at, text_at
from podlaw.manifests.objects.creators import creator_of
from podlaw.manifests.objects.kinds import group_of, parent_kinds
from podlaw.manifests.objects.names import ObjectName, controller_references, object_name, owner_of
from podlaw.manifests.objects.stored_pods import as_created, is_stored
from podlaw.manifests.problems.missing_constraints import EVERYWHERE as EVERYWHERE  # noqa: PLC0414 - it belongs to the interface of the state
from podlaw.manifests.problems.missing_constraints import may_be_same
from podlaw.manifests.problems.variables import VARIABLE, without_resources
from podlaw.manifests.units.classes import (
    CLASSES,
    RUNTIME_CLASS,
    STORAGE_CLASS,
    PossibleDefaults,
    default_class,
    depends_on,
    lacks_class,
)
from podlaw.manifests.units.subjects import (
    CLAIM,
    LIMIT_RANGE,
    LIMITING,
    POD,
    QUOTA,
    ObjectKey,
    Subject,
    awaits_status,
    reset_usage,
    without_usage,
)

NAMESPACE: Final = "Namespace"
SURROUNDINGS: Final = {NAMESPACE: "", **{kind: entry.group for kind, entry in CLASSES.items()}}
"""The kinds outside of namespaces that an answer can depend on, with their API groups."""

OBJECT_INPUTS: Final = {POD: "pod", CLAIM: "persistentVolumeClaim"}
"""The inputs of the rules that are the evaluated object, by its kind."""

NOT_CHECKED: Final = NOT_CHECKED_RULE.finding
"""The warning about an input that was not applied."""

_NAMESPACE_PATH: Final = "metadata.namespace"

KindAndName = tuple[str, str]
KindAndNamespace = tuple[str, str]


class Previous(NamedTuple):
    """The stored version of an object that is updated, and its Pods and claims."""

    value: dict[str, Any]
    subjects: list[Subject]


@dataclass(slots=True)
class ClusterState:
    """The objects of one cluster, or of manifests that are deployed together.

    LimitRanges and ResourceQuotas are kept by namespace.
    """

    limit_ranges: dict[str, list[Subject]] = field(default_factory=lambda: defaultdict(list))
    quotas: dict[str, list[Subject]] = field(default_factory=lambda: defaultdict(list))
    surroundings: dict[KindAndName, Any] = field(default_factory=dict)
    """Namespaces and classes."""
    objects: list[Subject] = field(default_factory=list)
    """All objects that :meth:`add` got, in order."""
    missing_objects: dict[KindAndNamespace, str] = field(default_factory=dict)
    """Why the objects of a kind are not all known in a namespace."""
    previous: dict[ObjectKey, Previous] = field(default_factory=dict)
    """The objects that updates replace."""
    unknown_users: dict[str, list[Subject]] = field(default_factory=lambda: defaultdict(list))
    """The workloads whose Pods cannot be evaluated, but may use up a quota; by the namespace of these Pods."""
    _controllers: MutableMapping[ObjectName, Any] = field(default_factory=dict, repr=False, compare=False)
    _default_classes: dict[str, str] = field(default_factory=dict, repr=False, compare=False)
    _variable_namespaces: set[str] = field(default_factory=set, repr=False, compare=False)
    user: Mapping[str, Any] | None = None
    """Who applies the objects; None if that is not known. The Pods of workloads come from their controllers."""

    other_units: Sequence[ClusterState] = field(default=(), repr=False, compare=False)
    """The states of the whole input, whose StorageClasses may be in the same cluster."""
    shared_nodes: Sequence[Any] = field(default=(), repr=False, compare=False)
    """The Nodes that count beside those among ``objects``: those of other units, or of the cluster."""
    listed_classes: set[str] = field(default_factory=set)
    """The kinds of classes that a cluster has listed in full."""

    # What callers learn from a cluster and pass on to later steps. This class does not read it.
    used_by_replacements: dict[str, dict[tuple[str, str], dict[str, str]]] = field(default_factory=dict)
    """What the replacement of each running Pod takes of the quotas: by namespace, then by workload title and Pod."""
    finished_pods: dict[str, int] = field(default_factory=dict)
    """How many Pods have finished in the namespaces of a cluster, where a ResourceQuota counts them."""
    as_admitted: dict[ObjectKey, list[Subject]] = field(default_factory=dict)
    """The subjects of some objects in ``previous`` with what admission added to them, such as a sidecar."""

    # Adding objects

    def add(self, subject: Subject) -> None:
        """Add an object of any kind, as it was read."""
        self.objects.append(subject)
        if is_surrounding(subject):
            self.surroundings[subject.kind, subject.name] = subject.value
            self._default_classes.clear()
        elif subject.kind in LIMITING and is_of(subject.value, ""):
            self._add_constraint(subject)
        else:
            self.add_controller(subject)

    def add_controller(self, subject: Subject) -> None:
        """Note an object that may be the owner of others."""
        if subject.kind not in OBJECT_INPUTS and "spec" in subject.value:
            self._controllers[ObjectName(subject.kind, subject.namespace, subject.name)] = subject.value

    def join(self, cluster: ClusterState) -> None:
        """Take what all namespaces of a cluster share. Its workloads can be the owners of the Pods here."""
        self.surroundings, self.user = cluster.surroundings, cluster.user
        self.missing_objects |= cluster.missing_objects
        self._controllers = ChainMap(self._controllers, cluster._controllers)

    def _add_constraint(self, constraint: Subject) -> None:
        replaced = self.replaced_by(constraint)
        added = _with_status(constraint)
        if replaced and not constraint.value.get("status"):  # applying a ResourceQuota again does not reset its usage
            added = _with_usage(added, at(replaced.value, ("status", "used")))

        constraints = self._editable_constraints(constraint.kind, constraint.namespace)
        constraints[:] = [other for other in constraints if other is not replaced]
        constraints.append(added)

    def replaced_by(self, constraint: Subject) -> Subject | None:
        """Return the earlier LimitRange or ResourceQuota of the same name: the one that is applied last counts."""
        name = text_at(constraint.value, "metadata", "name")
        if not name or constraint.kind not in LIMITING:
            return None
        earlier = self._constraints_by_namespace(constraint.kind).get(constraint.namespace, ())
        return next((other for other in earlier if other.name == name), None)

    def add_stored(self, stored: Subject) -> None:
        """Add an object of a cluster. If one of that name was added before, that one stays, and gets the usage."""
        if stored.kind not in LIMITING:
            self.surroundings.setdefault((stored.kind, stored.name), stored.value)
            self._default_classes.clear()
            return

        constraints = self._editable_constraints(stored.kind, stored.namespace)
        if all(other.name != stored.name for other in constraints):
            constraints.append(stored)
        elif (used := at(stored.value, ("status", "used"))) is not None:
            constraints[:] = [_with_usage(other, used) if other.name == stored.name else other for other in constraints]

    def add_values(self, kind: str, values: Iterable[Any], namespace: str = "") -> None:
        """Add constraints, Namespaces or classes from their JSON values. Unlike :meth:`add`, this replaces nothing."""
        for value in values:
            subject = Subject(kind, value, "", namespace)
            if kind in LIMITING:
                self._editable_constraints(kind, namespace).append(subject)
            else:
                self.add_stored(subject)

    def add_missing_class(self, kind: str, name: str) -> None:
        """Note that the cluster lacks a class. Rules see one without a name, and reject new Pods that name it."""
        self.surroundings[kind, name] = {"metadata": {"name": ""}}

    def mark_missing(self, kind: str, reason: str, namespace: str = EVERYWHERE) -> None:
        """Note that objects of a kind are not known: what depends on them is not checked."""
        self.missing_objects[kind, namespace or EVERYWHERE] = reason
        self._note_variable(namespace)

    def _note_variable(self, namespace: str) -> None:
        if VARIABLE.search(namespace):
            self._variable_namespaces.add(namespace)

    def _editable_constraints(self, kind: str, namespace: str) -> list[Subject]:
        self._note_variable(namespace)
        return self._constraints_by_namespace(kind).setdefault(namespace, [])

    def _constraints_by_namespace(self, kind: str) -> dict[str, list[Subject]]:
        return self.quotas if kind == QUOTA else self.limit_ranges

    # The inputs of the rules

    def constraints_in(self, namespace: str, kind: str) -> list[Subject]:
        """Return the LimitRanges or ResourceQuotas of a namespace; its own replace common ones of the same name."""
        by_namespace = self._constraints_by_namespace(kind)
        local = by_namespace.get(namespace, [])
        common = by_namespace.get(EVERYWHERE, ())
        return local + [constraint for constraint in common if all(constraint.name != own.name for own in local)]

    def all_constraints_in(self, namespace: str) -> list[Subject]:
        """Return both the LimitRanges and the ResourceQuotas of a namespace."""
        return [constraint for kind in LIMITING for constraint in self.constraints_in(namespace, kind)]

    def list_nodes(self) -> list[Any]:
        """Return the shared Nodes and those among the objects, each once."""
        nodes = [*self.shared_nodes, *(item.value for item in self.objects if item.kind == "Node")]
        return list({text_at(node, "metadata", "name"): node for node in nodes}.values())

    def limited_namespaces(self) -> set[str]:
        """Return the namespaces that have a LimitRange or ResourceQuota."""
        return {name for name, constraints in (*self.limit_ranges.items(), *self.quotas.items()) if constraints}

    def constraints_of(self, subject: Subject, kind: str) -> list[Subject]:
        """Return the LimitRanges or ResourceQuotas to send with a subject. If it is a constraint, it is sent alone."""
        if subject.kind in LIMITING:
            return [subject] if subject.kind == kind else []
        return self.constraints_in(subject.namespace, kind)

    def inputs_for(self, subject: Subject) -> dict[str, Any]:
        """Return the inputs of the rules for evaluating a subject."""
        inputs = self._limit_inputs(subject)

        value = subject.value
        for kind, name in self.references(subject):
            input_name = CLASSES[kind].input if kind in CLASSES else "namespace"
            if input_name and (kind, name) in self.surroundings:
                inputs[input_name] = self.surroundings[kind, name]
            if kind in CLASSES and _takes_default(subject, kind):
                value = changed(value, ("spec", CLASSES[kind].field), name)
        if subject.may_exist and subject.owner is None:  # a stored Pod keeps its overhead if its class changes
            inputs.pop("runtimeClass", None)
        if "namespace" in inputs and _NAMESPACE_PATH in subject.written_names:
            # The object has a valid name in place of the variable, so its Namespace needs the same one.
            stand_in = text_at(value, "metadata", "namespace")
            inputs["namespace"] = changed(inputs["namespace"], ("metadata", "name"), stand_in)
        if subject.kind in OBJECT_INPUTS:
            inputs[OBJECT_INPUTS[subject.kind]] = value
        inputs |= self._storage_inputs(subject)

        if owner := self._find_owner(subject):
            inputs["owner"] = owner
        if self.user and subject.kind in OBJECT_INPUTS:
            inputs["user"] = creator_of(subject, text_at(inputs, "owner", "kind")) or self.user
        return inputs

    def _find_owner(self, subject: Subject) -> Any:
        """Return the topmost of a subject's workloads that is among the objects, or what a Pod says about it."""
        if subject.owner is not None:
            parent = self._find_parent(subject.owner.value, subject.owner.kind, subject.namespace)
            return parent or subject.owner.as_input
        named = owner_of(subject.value) if subject.kind == POD else None
        if named is None:
            return None

        name = object_name(subject.value, POD)._replace(namespace=subject.namespace)
        if name.kind != "Job" or name not in self._controllers:  # the references of a Job say more than its name
            name = ObjectName(named["kind"], subject.namespace, named["metadata"]["name"])
        workload = self._controllers.get(name)
        if workload is None:
            return named

        topmost = self._find_parent(workload, name.kind, subject.namespace) or workload
        labels, references = at(topmost, ("metadata", "labels")) or {}, controller_references(workload)
        return {"kind": name.kind, "metadata": {"name": name.name, "labels": labels, "ownerReferences": references}}

    def _find_parent(self, workload: Any, kind: str, namespace: str) -> Any:
        """Return the workload that has created a Job or ReplicaSet, if it is among the objects."""
        parent = object_name(workload, kind)._replace(namespace=namespace)
        if parent.kind != kind and parent in self._controllers and parent.kind in parent_kinds().get(kind, ()):
            return self._controllers[parent]
        return None

    def _storage_inputs(self, subject: Subject) -> dict[str, Any]:
        """Return what is known about the default StorageClass, if a claim or an ephemeral volume may get it."""
        has_template = any(at(volume, ("ephemeral",)) for volume in items_at(subject.value, "spec", "volumes"))
        if not has_template and not self.lacks_storage_class(subject):
            return {}
        if name := self._default_class(STORAGE_CLASS):
            return {"defaultStorageClass": {"metadata": {"name": name}}}
        default = find_possible_defaults((self, *self.other_units)).as_input()
        return {} if default is None else {"defaultStorageClass": default}

    def inputs_for_creation(self, subject: Subject) -> dict[str, Any]:
        """Like :meth:`inputs_for`, to judge a subject as new: without what only a stored Pod can have."""
        inputs = self.inputs_for(subject)
        if subject.kind == POD:
            inputs["pod"] = as_created(inputs["pod"])
        return inputs

    def _limit_inputs(self, subject: Subject) -> dict[str, Any]:
        limit_ranges = self.constraints_of(subject, LIMIT_RANGE)
        quotas = [_placed_with(subject, quota) for quota in self.constraints_of(subject, QUOTA)]
        if subject.may_exist and subject.kind != QUOTA:  # the usage may include it, so it needs no room again
            quotas = list(map(without_usage, quotas))
        inputs = {"limitRanges": [_placed_with(subject, item) for item in limit_ranges], "resourceQuotas": quotas}

        # A resource whose amount is a variable must not cause a rejection.
        unknown = subject.unknown_resources.union(*(limit_range.unknown_resources for limit_range in limit_ranges))
        if unknown:
            inputs = without_resources(inputs, unknown)
        return inputs

    def references(self, subject: Subject) -> Iterator[KindAndName]:
        """Yield the kind and the name of the Namespace and of each class of a subject, including default classes."""
        yield NAMESPACE, subject.namespace
        for kind, entry in CLASSES.items():
            if entry.named_by != subject.kind:
                continue
            if name := text_at(subject.value, "spec", entry.field):
                yield kind, name
            elif self._default_class(kind) and _takes_default(subject, kind):
                yield kind, self._default_class(kind)

    def _default_class(self, kind: str) -> str:
        if kind not in self._default_classes:
            self._default_classes[kind] = default_class(kind, self.classes_of(kind))
        return self._default_classes[kind]

    def classes_of(self, kind: str) -> dict[str, Any]:
        """Return the classes of a kind by name."""
        return {name: value for (other, name), value in self.surroundings.items() if other == kind}

    # What is unknown, and so keeps a subject from counting as admitted

    def lacks_storage_class(self, subject: Subject) -> bool:
        """Whether a subject is a claim that would get the default StorageClass, but none is known."""
        takes_default = subject.kind == CLAIM and _takes_default(subject, STORAGE_CLASS)
        return takes_default and not self._default_class(STORAGE_CLASS)

    def deciding_classes(self, subject: Subject) -> Iterator[str]:
        """Yield the kinds of classes that decide what the ResourceQuotas count for a subject."""
        quotas = self.constraints_of(subject, QUOTA)
        for kind, entry in CLASSES.items():
            if entry.named_by == subject.kind and any(depends_on(quota.value, kind) for quota in quotas):
                is_needed = self._lacks_overhead(subject) if kind == RUNTIME_CLASS else _takes_default(subject, kind)
                if is_needed:
                    yield kind

    def _lacks_overhead(self, pod: Subject) -> bool:
        """Whether the overhead of a Pod is unknown; a Pod that has been admitted contains it."""
        name = text_at(pod.value, "spec", "runtimeClassName")
        is_known = (RUNTIME_CLASS, name) in self.surroundings or at(pod.value, ("spec", "overhead")) is not None
        exists = pod.may_exist and pod.owner is None
        return bool(name) and not is_known and not exists

    def missing_constraints_in(self, namespace: str) -> str:
        """Return why a namespace may have constraints that are not applied; "" if all are."""
        aliases = self._find_aliases(namespace)
        for name, kind in product((namespace, EVERYWHERE, *aliases), LIMITING):
            if reason := self.missing_objects.get((kind, name)):
                return reason

        if not aliases:
            return ""
        if VARIABLE.search(namespace):
            return "its namespace is a variable, so its LimitRanges and quotas are unknown"
        return f"the LimitRanges and quotas of namespace {aliases[0][:100]} may apply to it: replace the variable"

    def _find_aliases(self, namespace: str) -> list[str]:
        """Return the namespaces with present or missing constraints that variables may turn into this one."""
        if VARIABLE.search(namespace):
            candidates = {*self.limit_ranges, *self.quotas, *(name for _, name in self.missing_objects)}
        else:
            candidates = self._variable_namespaces
        return sorted(name for name in candidates - {namespace, EVERYWHERE} if may_be_same(name, namespace))

    def has_unknown_usage(self, subject: Subject) -> bool:
        """Whether the replicas of a Pod or claim may use more of the ResourceQuotas than its verdict shows."""
        if subject.unknown_usage or subject.unknown_resources:
            return True
        return RUNTIME_CLASS in self.deciding_classes(subject)

    def why_not_checked(self, subject: Subject) -> str:
        """Return why "admitted" could be wrong for a subject; "" if all that it depends on is known."""
        if subject.unchecked or subject.kind in LIMITING:
            return subject.unchecked
        if subject.unknown_usage and self.constraints_of(subject, QUOTA):
            return subject.unknown_usage
        if reason := self.missing_constraints_in(subject.namespace):
            return reason
        for kind, namespace in product(self.deciding_classes(subject), (subject.namespace, EVERYWHERE)):
            if reason := self.missing_objects.get((kind, namespace), ""):
                return reason
        return ""


def find_possible_defaults(states: Sequence[ClusterState]) -> PossibleDefaults:
    """Return what some states show about the default StorageClass of one that has none itself."""
    if any(STORAGE_CLASS in state.listed_classes for state in states):
        return PossibleDefaults(only=set())
    by_state = [state.classes_of(STORAGE_CLASS) for state in states]
    if defaults := {default_class(STORAGE_CLASS, classes) for classes in by_state} - {""}:
        return PossibleDefaults(only=defaults)
    # A class in the files would be marked as the default.
    return PossibleDefaults(ruled_out={name for classes in by_state for name in classes})


def written_names_in_inputs(kind: str, written_names: Mapping[str, str]) -> dict[str, str]:
    """Return the ``written_names`` of a subject by their paths in its inputs, such as ``pod.metadata.name``."""
    root = {**OBJECT_INPUTS, LIMIT_RANGE: "limitRanges[0]", QUOTA: "resourceQuotas[0]"}[kind]
    by_path = {f"{root}.{path}": name for path, name in written_names.items()}
    if _NAMESPACE_PATH in written_names:  # the name of its Namespace has the same variable
        by_path["namespace.metadata.name"] = written_names[_NAMESPACE_PATH]
    return by_path


def is_surrounding(subject: Subject) -> bool:
    """Whether an object is a Namespace or a class."""
    return subject.kind in SURROUNDINGS and is_of(subject.value, SURROUNDINGS[subject.kind])


def is_in_namespace(subject: Subject) -> bool:
    """Whether an object counts for a namespace, which a Node, a Namespace and a class do not."""
    return subject.kind not in ("", "Node") and not is_surrounding(subject)


def is_of(value: Mapping[str, Any], group: str) -> bool:
    """Whether an object belongs to an API group; an object without ``apiVersion`` does."""
    version = value.get("apiVersion")
    return not isinstance(version, str) or group_of(version) == group


def _placed_with(subject: Subject, constraint: Subject) -> Any:
    """Return a constraint with the namespace of a subject that it applies to, so that the call does not skip it.

    The two manifests can name different ones if one is a variable, or if a trial has brought them together.
    """
    namespace = text_at(subject.value, "metadata", "namespace") or subject.namespace
    if not subject.namespace or text_at(constraint.value, "metadata", "namespace") in ("", namespace):
        return constraint.value
    return changed(constraint.value, ("metadata", "namespace"), namespace)


def _takes_default(subject: Subject, kind: str) -> bool:
    """Whether an object gets the default class; a stored one keeps what it has."""
    value = subject.value
    is_new = isinstance(at(value, ("spec",)), dict) and not is_stored(value)
    return is_new and lacks_class(value, kind)


def _with_status(subject: Subject) -> Subject:
    """Give a ResourceQuota in a file the status that its controller will write, if it has none or an outdated one."""
    if subject.kind != QUOTA or subject.source is None or not awaits_status(subject.value):
        return subject
    return _with_usage(reset_usage(subject), at(subject.value, ("status", "used")))


def _with_usage(quota: Subject, used: Any) -> Subject:
    """Return a ResourceQuota with the usage of an earlier version; a resource that is new in it keeps its own."""
    if not isinstance(used, dict):
        return quota
    used = fields_at(quota.value, "status", "used") | used
    return replace(quota, value=changed(quota.value, ("status", "used"), used))
