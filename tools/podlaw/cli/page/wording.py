"""Rewords the advice that names a command, a flag or a file of settings, because the page has none of these.

A rule gives its wording for the page in ``explain``, as ``onPage``.
"""

from typing import Any, Final

from podlaw.manifests.files.kubectl_text import pasted_text_error
from podlaw.manifests.objects.unknown_kinds import CREATES_CONSTRAINTS
from podlaw.workloads.double_counting import DOUBLE_COUNTING_ADVICE
from podlaw.workloads.unknown_creators import MAY_CREATE_PODS

_ON_PAGE: Final = {
    CREATES_CONSTRAINTS: "its controller seems to create LimitRanges or quotas: replace it with a copy of them",
    MAY_CREATE_PODS: "its kind is unknown, and may create Pods. To check them, paste those Pods in its place",
    DOUBLE_COUNTING_ADVICE: (
        "Manifests that are deployed already count twice under a quota with a status. For those, change neither quota "
        "nor replicas yet: remove the status from the quota, and paste all manifests of the namespace."
    ),
}
_NO_MANIFEST: Final = (
    "This is not a manifest. Paste YAML instead, such as the output of "
    "`kubectl get deployments,limitranges,resourcequotas -n NAMESPACE -o yaml`"
)


def reword_for_page(data: dict[str, Any], pasted: str) -> None:
    """Change the errors, the notes and the findings in the result of ``page_data`` about a text."""
    if not data["objects"] and pasted_text_error(pasted.encode()):
        data["errors" if data["errors"] else "notes"] = [_NO_MANIFEST]  # such text can happen to be valid YAML
    data["notes"] = [_ON_PAGE.get(note, note) for note in data["notes"]]
    for notice in data["notChecked"]:
        notice["text"] = _ON_PAGE.get(notice["text"], notice["text"])
    for card in data["objects"]:
        for finding in card.get("verdict", {}).get("findings", ()):
            if text := _word_finding(finding.get("explanation", {}).get("more", {})):
                card["reason"] = card["reason"].replace(finding["summary"], text)  # the reason quotes findings
                finding["summary"] = text


def _word_finding(explanation: dict[str, str]) -> str:
    """Return the summary of a finding for the page; "" if the usual one will do."""
    rule, inputs = explanation.get("undecidedRule"), explanation.get("missingInputs")
    if rule and inputs:
        lack = f"{rule} depends on what the manifests do not show ({inputs})"
        return f"{lack}. If that is an object of your cluster, paste that object too"
    return explanation.get("onPage") or explanation.get("beforeStep", "")
