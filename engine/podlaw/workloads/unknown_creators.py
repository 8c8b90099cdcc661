"""Leaves an object of an unknown kind unchecked, if anything could reject the Pods that it may create."""

from collections import Counter
from collections.abc import Callable, Sequence
from functools import cache
from typing import Final

from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import ClusterState

MAY_CREATE_PODS: Final = (
    "its kind is unknown, and may create Pods. In a cluster, `podlaw why` checks them. "
    "If it creates none, list it under `harmless` in a kinds.yaml"
)


def note_unknown_creators(
    documents: Documents, has_other_limits: Callable[[str], bool] | None = None, others: Sequence[ClusterState] = ()
) -> None:
    """Move such objects from ``skipped`` to ``unchecked``.

    ``has_other_limits`` says whether more than the constraints in the input, such as a house rule, limits a namespace.
    ``others`` has the constraints of the input that the documents lack.
    """
    # A unit without workloads has not got the constraints of the others.
    states = [*(unit.state for unit in documents.units), *others]

    @cache
    def is_limited(namespace: str, *, is_guess: bool) -> bool:
        # An object that names no namespace may be for the whole cluster, and create Pods anywhere.
        if is_guess and any(state.limited_namespaces() for state in states):
            return True
        if any(state.all_constraints_in(namespace) or state.missing_constraints_in(namespace) for state in states):
            return True
        return has_other_limits is not None and has_other_limits(namespace)

    known = set(documents.unchecked)
    notices = []
    for unit in documents.units:
        for item in unit.state.objects:
            if not item.may_create_pods or not is_limited(item.namespace, is_guess=item.has_guessed_namespace):
                continue
            file = item.file or item.place
            notice = Notice(item.title, MAY_CREATE_PODS, file, item.line, unit=unit.name, identity=item.identity)
            if notice not in known:  # the same documents can be evaluated again
                notices.append(notice)
                documents.skipped -= Counter([item.kind])
    documents.unchecked = [*documents.unchecked, *notices]
