"""The parts of ``podlaw why``, which compares what a cluster reports about its objects with what the rules predict.

Start at ``_diagnose`` in ``cli/commands/why.py``, which calls them in order. These words recur:

    report      a status, a condition or an event, as the cluster wrote it
    symptom     a problem that a report shows
    death       the eviction of a Pod, or the kill of a container
    stored      in the cluster, as opposed to in a file
    diagnosis   the answer of the rules about an object, together with its symptoms and their causes
"""

import _podlaw_moved  # noqa: F401 - keeps the old names of moved modules
