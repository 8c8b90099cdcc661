"""The checks that look for doubts, by their moment among the :mod:`.steps`. To add a doubt, add its check to a list.

A check gets the call and the response so far, and yields a :class:`~.doubts.withdrawal.Doubt` for each problem.
"""

from typing import Final

from podlaw.evaluation.doubts import (
    eviction_order,
    lost_reads,
    older_kubelet,
    placeholder_containers,
    possible_parents,
    possible_rejections,
    suspect_constraints,
    unknown_fields,
    unknown_requests,
    unread_input,
)
from podlaw.evaluation.updates import as_new

ABOUT_ADMISSION: Final = (
    possible_rejections.check_admission,
    unread_input.check_object,
)
"""At the end of ``admit``. The digest of the verdict covers the findings of these checks, and of no others."""

ABOUT_RESULT: Final = (
    older_kubelet.check_assumed_version,
    unknown_requests.check_overhead,
    placeholder_containers.check_rejection,
    eviction_order.check_thresholds,
    older_kubelet.check_named_version,
)
"""After all rules have run. Like those above, they are cached, so they must read only what is in the cache key."""

ABOUT_REQUEST: Final = (
    suspect_constraints.check_constraints,
    lost_reads.check_typed_objects,
    unknown_fields.check_pod,
    possible_parents.check_owner,
    as_new.check_update,
)
"""In ``build_response``, if there is a verdict. They run for each call, and see the whole request."""

ABOUT_ANSWER: Final = (unknown_requests.check_overhead, older_kubelet.check_named_version)
"""For a call that names a ``question``, instead of the lists above. They are cached."""

ABOUT_CLUSTER: Final = (
    suspect_constraints.check_skipped,
    unread_input.check_node_state,
    older_kubelet.check_covered_versions,
)
"""Last, for every response. The outcome is settled by then, so they must leave admission alone."""
