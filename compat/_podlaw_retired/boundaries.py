"""The class that ``authoring.boundaries`` had."""

from collections.abc import Iterator

from podlaw.authoring.diff.boundaries import Slot, list_slots
from podlaw.authoring.diff.rule_changes import RuleChange
from podlaw.authoring.diff.search_space import build_search_space
from podlaw.authoring.diff.seeds import list_seeds
from podlaw.engine.policy import Policy
from podlaw.engine.verdict import Request


class Boundaries:
    """The requests to begin with, and the values to try, for one change."""

    def __init__(self, old: Policy, new: Policy, change: RuleChange) -> None:
        self._space = space = build_search_space(old, new, change)
        self.minors = new.minors
        self.operations = space.operations
        self.fact_schema = space.fact_schema
        self.bases = space.bases
        self.sources = space.seed_rules
        self.words = space.words
        self.keys = space.map_keys
        self.texts = space.texts
        self.amounts = space.amounts
        self.days = space.expiry_days

    def requests(self, minor: str) -> Iterator[Request]:
        """Yield the requests to begin with."""
        return list_seeds(self._space, minor)

    def slots(self, request: Request) -> list[Slot]:
        """Return the paths in a request that matter, with the values to try."""
        return list_slots(self._space, request)
