"""Recognizes built-in warnings in the words of earlier releases.

Decision logs, recorded cases and users' tests have only the text of a warning. They keep passing after a release
rewords that text, if the change is listed here. Every other change of a text is a difference.
"""

import re
from collections import Counter
from collections.abc import Sequence
from typing import Final, NamedTuple


class _Rewording(NamedTuple):
    """Two texts of one warning. A ``{name}`` stands for any text, which must be equal if both have the name."""

    earlier: str
    current: str


_REWORDINGS: Final = (
    # In 0.11.0
    _Rewording(
        earlier="LimitRanges {conflict}; Kubernetes chooses at random",
        current="LimitRanges {conflict}; Kubernetes chooses at random. "
        "Set it in the container, or make the defaults equal",
    ),
    _Rewording(
        earlier="its limit on {resource} was not checked: podlaw cannot count what {object} adds to it",
        current="the quota for {resource} was not checked, "
        "because the manifests do not show how much of it {object} will use",
    ),
    _Rewording(
        earlier="the statistics of Pod {pod} are not used: they match no Pod, or a later entry replaces them",
        current="podlaw ignores the statistics of Pod {pod}, "
        "because they match no Pod in the input, or the summary lists that Pod again",
    ),
    _Rewording(
        earlier="the statistics of an entry are not used: {field} is missing in the summary",
        current="podlaw ignores an entry of the summary, because {field} is missing",
    ),
    # In 0.12.0
    _Rewording(
        earlier="{cpu} is in whole cores: thousandths are written {suggestion}",
        current="{cpu} is in whole cores: thousandths of a core are written m",
    ),
    _Rewording(
        earlier="memory request {excess} cpu: mebibytes are written Mi",
        current="memory request {excess} cpu: gibibytes are written Gi, as in {meant}Gi",
    ),
    # In 0.13.0
    _Rewording(
        earlier="it keeps {kept}, and a later update will be stuck: it needs {need}. {old}",
        current="its first revision does not fit, so it gets no Pods. With {kept}, it needs {need}. {new}",
    ),
    _Rewording(
        earlier="{rule} uses {any_path}, which a typed {kind} cannot carry: send it as text",
        current="{rule} uses {path}, which a typed {kind} cannot carry: send it as text",
    ),
    _Rewording(earlier="{warning}", current="{warning}. A limit without a request becomes the request, so set both"),
    # In 0.15.0
    _Rewording(
        earlier="the quota for {resource} was not checked, "
        "because the manifests do not show how much of it {object} will use",
        current="the quota for {resource} was not checked, because {claims} may count against it. {advice}",
    ),
    _Rewording(
        earlier="its limit on {resource} was not checked: podlaw cannot count what {object} adds to it",
        current="the quota for {resource} was not checked, because {claims} may count against it. {advice}",
    ),
    # In any release, this advice names a folder and a line, which differ between copies of the same rules.
    _Rewording(earlier="{cause} is undecided: {other_advice}", current="{cause} is undecided: {advice}"),
)


def worded_as_expected(warnings: Sequence[str], expected: Sequence[str]) -> list[str]:
    """Return the warnings, each in its earlier wording if ``expected`` has that instead of the current one."""
    unmatched = list((Counter(expected) - Counter(warnings)).elements())
    worded = []
    for warning in warnings:
        earlier = next((text for text in unmatched if _is_reworded(text, warning)), None)
        if earlier is not None:
            unmatched.remove(earlier)
        worded.append(earlier or warning)
    return worded


def _is_reworded(earlier: str, current: str) -> bool:
    for rewording in _REWORDINGS:
        now = _read_placeholders(rewording.current, current)
        if not now:
            continue
        before = _read_placeholders(rewording.earlier, earlier.rstrip("\n"))  # a YAML block ends with a line break
        if before and all(before[name] == now[name] for name in before.keys() & now.keys()):
            return True
    return False


def _read_placeholders(template: str, text: str) -> dict[str, str]:
    """Return the value of each placeholder; nothing if the text does not fit the template.

    The template ``{cpu} is in whole cores`` and the text ``500 is in whole cores`` give ``{"cpu": "500"}``.
    """
    pattern = re.sub(r"\\\{(\w+)\\\}", r"(?P<\1>.+?)", re.escape(template))
    match = re.fullmatch(pattern, text)
    return match.groupdict() if match else {}
