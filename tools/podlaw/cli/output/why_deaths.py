"""What ``podlaw why`` prints about evictions and kills; ``options`` select the cluster in the commands."""

from collections.abc import Iterable, Iterator

from podlaw.cli.output.blocks import and_more
from podlaw.cli.output.style import Style
from podlaw.cli.output.text import printable
from podlaw.cli.output.why_commands import measuring_commands, patch_commands
from podlaw.diagnosis.advice import Advice
from podlaw.diagnosis.symptoms import Symptom, Topic
from podlaw.manifests.objects.names import listed


def report_line(symptom: Symptom, reason: str, message: str) -> str:
    """Return the objects that have a symptom, followed by the cluster's reason and message."""
    objects = symptom.title + and_more(symptom.count - 1)
    if symptom.container:
        objects += f", container {symptom.container}"
    return ": ".join(part for part in (objects, reason, message) if part)


def death_lines(symptom: Symptom, namespace: str, style: Style, detail: int, options: str) -> Iterator[str]:
    """Yield what happened, and the advice."""
    reason = symptom.reason
    if symptom.nodes:
        noun = "nodes" if len(symptom.nodes) > 1 else "node"
        reason += f" on {noun} {listed(symptom.nodes)}"
    # The causes repeat the message of an eviction, so only -v shows it.
    message = symptom.message if detail or symptom.topic is not Topic.EVICTION else ""

    yield from style.paragraph(report_line(symptom, reason, message), 2, 2)
    for cause in symptom.causes:
        yield from style.paragraph(cause, 2)

    if advice := symptom.advice:
        yield from _step_lines(advice, style)
        yield from command_lines("To apply the fix", patch_commands(advice, options), style)
        yield from command_lines("To measure in a running Pod", measuring_commands(advice, namespace, options), style)


def _step_lines(advice: Advice, style: Style) -> Iterator[str]:
    if advice.steps:
        yield from style.paragraph(advice.steps_text, 2)
    for proposal in advice.proposals:
        yield from style.paragraph(f"{proposal.holder}: {proposal.field}: {proposal.new}", 4, 2)
    yield from style.paragraph(" ".join(advice.notes), 2)


def command_lines(heading: str, commands: Iterable[str], style: Style) -> Iterator[str]:
    """Yield commands under a heading. They are never wrapped, because people copy them."""
    if lines := [f"    {printable(command)}" for command in commands]:
        yield f"  {style.painted(heading, 'bold')}"
        yield from lines
