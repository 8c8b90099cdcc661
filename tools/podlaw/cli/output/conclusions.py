"""Formats the conclusions of a verdict, such as ``qosClass``, and the messages of its findings."""

from collections.abc import Iterator

from podlaw.manifests.objects.names import amounts
from podlaw.v1 import policy_pb2 as pb


def conclusions(found: pb.Conclusions) -> Iterator[tuple[str, str]]:
    """Yield the conclusions by name, as text."""
    for descriptor, value in found.ListFields():
        if descriptor.name == "more":
            yield from ((name, _conclusion_text(value[name])) for name in sorted(value))
        else:
            yield descriptor.json_name, value if isinstance(value, str) else amounts(value)


def main_conclusions(found: pb.Conclusions) -> Iterator[tuple[str, str]]:
    """Yield the conclusions without duplicates, such as limitRangerPodRequests if it equals podRequests.

    Conclusions without a text, such as lists of facts, are left out too.
    """
    texts = {name: text for name, text in conclusions(found) if text}
    for name, text in texts.items():
        with_same_text = (other for other in texts if other != name and texts[other] == text)
        if not any(name.lower().endswith(other.lower()) for other in with_same_text):
            yield name, text


def _conclusion_text(conclusion: pb.OtherConclusion) -> str:
    return conclusion.text or ", ".join(conclusion.items) or amounts(dict(conclusion.entries))


def speaker(finding: pb.Finding) -> str:
    """Return the label for a finding's message. A warning gets a neutral one, since podlaw may have written it."""
    if finding.rule.house:
        return "House rule"
    return "Kubernetes" if finding.severity == pb.SEVERITY_REFUSED else "Message"
