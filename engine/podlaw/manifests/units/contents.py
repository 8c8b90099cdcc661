"""The content of a *unit*, the manifests that are deployed together: what to evaluate, and what could not be read.

A *constraint* is a LimitRange or ResourceQuota. A file with a Deployment, a LimitRange and a Service gives:

    unit.subjects      # the Pod of the Deployment, and the LimitRange
    unit.around(pod)   # the LimitRange, from unit.state
    unit.skipped       # {"Service": 1}

A repository can have several units. Reports treat their *sum* like a single unit, with the subjects, errors and
notices of all. But its own ``state`` is empty: only a unit knows what applies to an object. The overlays ``web/dev``
and ``web/prod`` give:

    total.subjects                        # the Pods and constraints of all units
    [unit.name for unit in total.units]   # ["plain files", "web/dev", "web/prod"]
    total.units[2].state.limit_ranges     # the LimitRanges that apply to web/prod, by namespace
"""

from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Final, NamedTuple

from podlaw.engine.values.records import Record
from podlaw.manifests.problems import namespace_hints
from podlaw.manifests.problems.missing_constraints import MissingConstraints
from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.problems.skipped import describe_skipped
from podlaw.manifests.problems.variables import HAS_VARIABLES
from podlaw.manifests.units.state import ClusterState
from podlaw.manifests.units.subjects import LIMIT_RANGE, LIMITING, QUOTA, Subject

# The keys of `Documents.skipped` that are nouns, not kinds.
OTHER_FILE: Final = "other file"
ASSERTION: Final = "test assertion"


class SharedNamespace(NamedTuple):
    """Units that deploy distinct objects into a namespace with ResourceQuotas."""

    name: str
    units: list[Documents]


class DoubtfulConstraints(Record, frozen=True, eq=False):
    """Other constraints that some workloads could get. A workload that these would reject is not checked."""

    name: str
    """The name of the finding, by which settings can ignore the doubt."""
    namespace: str
    places: Collection[str]
    """The workloads, as they were read."""
    constraints: Sequence[Subject]
    """All that the workloads would have. Empty if that is unknown, so that none of them counts as admitted."""
    situation: str
    advice: str
    """The start and the end of the reason. The rejection comes between them."""
    reason_against_rejection: str = ""
    """If this is set, the reverse holds too: a rejected workload that the constraints would admit is not checked."""
    quota_users: Sequence[Subject] = ()
    """The objects that would share an added quota. If they do not all fit, no workload counts as admitted."""
    strays: Collection[Subject] = ()
    """Those of them that the doubt is about. A shortage that remains without them has another cause."""
    is_about_quota: bool = False
    """Whether ``places`` has a quota instead of workloads, because no workload meets the strays."""


@dataclass(kw_only=True, eq=False)
class Documents:
    """One unit, or a sum. The class is named after the YAML documents that it is read from. A unit equals only itself.

    For a single file, the first group of fields says what is in it. The second group matters only among several units.
    """

    state: ClusterState = field(default_factory=ClusterState, repr=False)
    """All objects that were read, and the constraints that apply. To replace it in a copy, use :meth:`with_state`."""

    # What the `Reader` finds.
    subjects: list[Subject] = field(default_factory=list)
    """The objects to evaluate."""
    skipped: Counter[str] = field(default_factory=Counter)
    """How many objects of each kind need no evaluation."""
    errors: list[str] = field(default_factory=list)
    """What could not be read, as messages for the user."""
    ignored: Mapping[str, str] = field(default_factory=dict)
    """Its keys are the names of the warnings that the user wants to hide."""
    remarks: list[str] = field(default_factory=list)
    """Sentences about the input that are neither errors nor warnings; :attr:`notes` shows them."""
    unchecked: list[Notice] = field(default_factory=list)
    """What may create Pods, but has no subject to evaluate."""
    warnings: list[Notice] = field(default_factory=list)
    missing_constraints: list[MissingConstraints] = field(default_factory=list)
    """The constraints that its own files may contain, but that were not applied."""
    commented_out: list[str] = field(default_factory=list)
    """The named files that have only comments. They are an error only if there is nothing else to evaluate."""
    has_guessed_namespace: bool = False
    """Whether a Pod or PVC is in the namespace ``default`` only because nothing names one."""

    # How a unit relates to the others. `podlaw.repositories` fills these in.
    name: str = ""
    """The name of this unit, if the input has several."""
    clusters: frozenset[str] = frozenset()
    """The clusters that Argo CD or Flux deploys the unit to; none if that is unknown."""
    used_elsewhere: set[str] = field(default_factory=set)
    """The places of its constraints that apply in other units or namespaces, and so are not reported as unused."""
    foreign_paths: set[str] = field(default_factory=set)
    """The files and units whose constraints are for another environment, such as ``limits/dev`` for ``web/prod``."""
    split_from: str = ""
    """``plain files`` for the unit ``plain files for prod``. That unit has kept the constraints."""
    path: str = ""
    """What names its environment, unless its whole name does: ``prod`` there, and ``web`` for ``web via prod``."""
    doubtful_constraints: list[DoubtfulConstraints] = field(default_factory=list, repr=False)
    constrained_namespaces: Collection[str] = field(default=(), repr=False)
    occupied_namespaces: Collection[str] = field(default=(), repr=False)
    """The namespaces that the constraints and the workloads of the whole input can be in. The units share both."""
    tried_chart: str = field(default="", repr=False)
    """The chart, if the unit only tries a values file in its folder. It never runs beside another rendering of it."""
    charts: set[Path] = field(default_factory=set, repr=False)
    """The folders of the charts that Helm was to render for it."""

    # Only a sum has these.
    members: list[Documents] = field(default_factory=list, repr=False)
    shared_namespaces: list[SharedNamespace] = field(default_factory=list, repr=False)
    """The namespaces whose quotas several units share."""

    # What the caller of the `Reader` knows about the input.
    why_empty: str = ""
    """Why there is nothing to evaluate."""
    may_be_empty: bool = False
    """Whether it is fine to have nothing to evaluate."""
    kubernetes: str = ""
    """The version that options, settings or a cluster name; "" for the default."""
    depends_on_version: bool = False
    """Whether a chart was rendered: it may give other objects for another Kubernetes version."""

    @property
    def units(self) -> list[Documents]:
        """The units of a sum, that of the plain files first; or else only this unit."""
        return self.members or [self]

    def with_state(self, state: ClusterState, subjects: list[Subject]) -> Documents:
        """Return a copy with other objects. It shares the remarks, warnings and counts."""
        return replace(self, state=state, subjects=subjects)

    def with_units(self, change: Callable[[Documents], Documents]) -> Documents:
        """Return a copy in which each unit is changed."""
        if not self.members:
            return change(self)
        units = {unit: change(unit) for unit in self.members}
        shared = [one._replace(units=[units[unit] for unit in one.units]) for one in self.shared_namespaces]
        return replace(self, members=list(units.values()), shared_namespaces=shared)

    # What applies to its objects

    def around(self, subject: Subject) -> list[Subject]:
        """Return the LimitRanges in the namespace of a subject; for a LimitRange, only itself."""
        return self.state.constraints_of(subject, LIMIT_RANGE)

    def quotas_of(self, subject: Subject) -> list[Subject]:
        """Return the ResourceQuotas in the namespace of a subject; for a ResourceQuota, only itself."""
        return self.state.constraints_of(subject, QUOTA)

    def is_apart_from(self, constraint: Subject) -> bool:
        """Whether a constraint was left out of this unit, because it is for another environment."""
        applied = self.state.constraints_in(constraint.namespace, constraint.kind)
        return constraint.file in self.foreign_paths and all(other.name != constraint.name for other in applied)

    @property
    def used_namespaces(self) -> set[str]:
        """The namespaces with Pods or PVCs."""
        return {subject.namespace for subject in self.subjects if subject.kind not in LIMITING}

    @property
    def unused_constraints(self) -> list[Subject]:
        """The LimitRanges and ResourceQuotas that apply to no Pod or PVC in their own unit, or in any other."""
        unused: list[Subject] = []
        for unit in self.units:
            used = unit.used_namespaces
            constraints = (subject for subject in unit.subjects if subject.namespace not in used)
            unused += (constraint for constraint in constraints if constraint.place not in unit.used_elsewhere)
        return unused

    # What to tell the user

    @property
    def has_variables(self) -> bool:
        """Whether a Pod or PVC was left out only because of its variables; such input is not empty."""
        return any(notice.name == HAS_VARIABLES and notice.kind not in LIMITING for notice in self.unchecked)

    @property
    def skipped_kinds(self) -> str:
        """The skipped kinds with their numbers, as text."""
        return ", ".join(describe_skipped(number, kind) for kind, number in sorted(self.skipped.items()))

    @property
    def suggested_namespaces(self) -> list[str]:
        """The namespaces that the user may have meant: they have constraints, and the guessed ``default`` has none."""
        states = [unit.state for unit in self.units if unit.has_guessed_namespace]
        return sorted({name for state in states for name in namespace_hints.suggest_namespaces(state)})

    @property
    def notes(self) -> Iterator[str]:
        """Yield each remark once, and one note about LimitRanges and ResourceQuotas that apply to no object."""
        for remark, count in Counter(self.remarks).items():
            yield remark if count == 1 else f"{remark} ({count} times)"
        unused = namespace_hints.find_certainly_unused(self.unused_constraints, self.used_namespaces)
        if len(unused) == 1 and not self.members:
            yield namespace_hints.describe_unused(unused[0], self.used_namespaces, self.state.objects)
        elif unused:
            yield namespace_hints.summarize_unused(unused, has_several_units=bool(self.members))
