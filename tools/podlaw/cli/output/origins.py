"""Describes where a value came from."""

from typing import Final

from podlaw.messages.responses.readable_amounts import readable_sizes
from podlaw.v1 import policy_pb2 as pb

_KIND_BY_INPUT: Final = {"limitRanges": "LimitRange"}


def origin_text(origin: pb.Origin) -> str:
    """Say where a value came from, and where its source field got its value."""
    match origin.kind:
        case pb.ORIGIN_KIND_COPIED:
            text = f"copied from {_shorten_path(origin.source)}"
        case pb.ORIGIN_KIND_FILLED if not origin.source:  # such as a sum of other values
            text = f"filled by rule `{origin.rule.rule}`"
        case pb.ORIGIN_KIND_FILLED:
            text = f"filled by {_source_title(origin)} {_shorten_path(origin.source)}"
        case pb.ORIGIN_KIND_REMOVED:
            text = f"removed by rule `{origin.rule.rule}`"
        case _:
            return "declared"

    while origin.earlier.source:
        origin = origin.earlier
        text += f", which was set from {_shorten_path(origin.source)} when it was stored"
    return text


def default_behind(finding: pb.Finding, verdict: pb.Verdict | None) -> list[str]:
    """Return a sentence for each default of a LimitRange in a rejected amount, since the manifest does not show it."""
    if verdict is None:
        return []

    # A finding without a container is about a total. Its fix tells whether that sums up requests or limits.
    explanation = finding.explanation
    summed_lists = set()
    if explanation.limit_range and not explanation.subject:
        changed_paths = {change.path for change in finding.changes}
        summed_lists = {value.list for value in verdict.values if value.path in changed_paths}

    sentences = []
    for value in verdict.values:
        is_in_total = value.list in summed_lists and value.resource == explanation.resource
        is_default = value.origin.source.startswith("limitRanges[")
        if is_default and (value.path == explanation.at or is_in_total):
            sentences.append(
                f"container {value.subject} has no {value.resource} {value.list.removesuffix('s')} of its own: "
                f"{_source_title(value.origin)} adds {readable_sizes(value.value)}"
            )
    return sentences


def _source_title(origin: pb.Origin) -> str:
    kind = _KIND_BY_INPUT.get(origin.source.partition("[")[0], "")
    return f"{kind} {origin.source_name}".strip()


def _shorten_path(path: str) -> str:
    """Return a path without its start, such as ``spec.containers[0].resources.`` or ``limitRanges[0].``."""
    if ".resources." in path:
        return path.rpartition(".resources.")[2]
    first_step, dot, rest = path.partition(".")
    input_name, _, _ = first_step.partition("[")
    return rest if dot and input_name in _KIND_BY_INPUT else path
