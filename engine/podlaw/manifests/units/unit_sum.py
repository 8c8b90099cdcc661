"""The sum of several units, for the report about a repository.

The overlays ``web/dev`` and ``web/prod`` give:

    total.subjects                        # the Pods and constraints of all units
    [unit.name for unit in total.units]   # ["plain files", "web/dev", "web/prod"]
    total.units[2].state.limit_ranges     # the LimitRanges that apply to web/prod, by namespace

Reports treat a sum like a single unit. But its own ``state`` is empty: only a unit knows what applies to an object.
"""

from dataclasses import dataclass

from podlaw.manifests.problems.namespace_hints import summarize_unused
from podlaw.manifests.units.contents import Documents, SharedNamespace
from podlaw.manifests.units.subjects import Subject


@dataclass(kw_only=True, repr=False, eq=False)
class UnitSum(Documents):
    """Several units, with the subjects, errors and notices of all."""

    members: list[Documents]
    shared: list[SharedNamespace]

    @property
    def units(self) -> list[Documents]:
        """The units, that of the plain files first."""
        return self.members

    @property
    def shared_namespaces(self) -> list[SharedNamespace]:
        """The namespaces whose quotas several units share."""
        return self.shared

    @property
    def unused_constraints(self) -> list[Subject]:
        """The constraints that apply to nothing in their own unit, or in any other."""
        return [constraint for unit in self.units for constraint in unit.unused_constraints]

    @property
    def suggested_namespaces(self) -> list[str]:
        """The namespaces that any unit suggests."""
        return sorted({name for unit in self.units for name in unit.suggested_namespaces})

    def _describe_unused(self, constraints: list[Subject]) -> str:
        return summarize_unused(constraints, has_several_units=True)
