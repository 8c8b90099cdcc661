"""Describes where a value came from."""

from typing import Final

from podlaw.v1 import policy_pb2 as pb

_KINDS: Final = {"limitRanges": "LimitRange"}


def origin_text(origin: pb.Origin) -> str:
    """Say where a value came from, and where its source field got its value."""
    match origin.kind:
        case pb.ORIGIN_KIND_COPIED:
            text = f"copied from {_field(origin.source)}"
        case pb.ORIGIN_KIND_FILLED if not origin.source:  # such as a sum of other values
            text = f"filled by rule `{origin.rule.rule}`"
        case pb.ORIGIN_KIND_FILLED:
            text = f"filled by {_object(origin)} {_field(origin.source)}"
        case pb.ORIGIN_KIND_REMOVED:
            text = f"removed by rule `{origin.rule.rule}`"
        case _:
            return "declared"
    while (origin := origin.earlier).source:
        text += f", which was set from {_field(origin.source)} when it was stored"
    return text


def default_behind(finding: pb.Finding, verdict: pb.Verdict | None) -> list[str]:
    """Say so if the amount that a finding rejects, or a part of it, is in no file, but the default of a LimitRange."""
    values = verdict.values if verdict is not None else ()
    about = finding.explanation
    is_total = about.limit_range and not about.subject
    changed = {change.path for change in finding.changes if is_total}
    summed = {(value.list, about.resource) for value in values if value.path in changed}
    return [
        f"container {value.subject} has no {value.resource} {value.list.removesuffix('s')} of its own: "
        f"{_object(value.origin)} adds {value.value}"
        for value in values
        if (value.path == about.at or (value.list, value.resource) in summed)
        and value.origin.source.startswith("limitRanges[")
    ]


def _object(origin: pb.Origin) -> str:
    kind = _KINDS.get(origin.source.partition("[")[0], "")
    return f"{kind} {origin.source_name}".strip()


def _field(path: str) -> str:
    """Return a path without the name of the input and the path of the container."""
    _, found, rest = path.rpartition(".resources.")
    if found:
        return rest
    head, dot, rest = path.partition(".")
    return rest if dot and head.partition("[")[0] in _KINDS else path
