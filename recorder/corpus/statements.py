"""Inputs for the statements that are commonly made about LimitRanges, local storage and QoS classes.

A language model wrote the inputs. The answers come from Kubernetes, also where they contradict the common statement.
"""

from collections.abc import Iterator

from recorder.corpus import limit_range_statements, qos_statements, storage_statements
from recorder.corpus.objects import Statement


def statements() -> Iterator[Statement]:
    """Yield all statements; their names begin with the subject."""
    subjects = {"limit-range": limit_range_statements, "ephemeral-storage": storage_statements, "qos": qos_statements}
    for subject, module in subjects.items():
        yield from ((f"{subject}/{name}", text, given, facets) for name, text, given, facets in module.statements())
