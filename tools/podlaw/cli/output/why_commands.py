"""The commands that follow advice about an eviction or a kill; ``options`` select the cluster."""

from collections.abc import Iterator

from podlaw.cli.output.kubectl import fix_commands
from podlaw.cli.output.text import quoted
from podlaw.diagnosis.advice import Advice
from podlaw.diagnosis.diagnoses import Diagnosis
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer


def patch_commands(advice: Advice, options: str) -> Iterator[str]:
    """Yield the patch of the template, if there is one to apply."""
    if advice.template is not None:
        changes = [pb.Change(path=proposal.path, after=proposal.new) for proposal in advice.proposals]
        verdict = pb.Verdict(findings=[pb.Finding(changes=changes)])
        yield from fix_commands(Answer(advice.template, [], verdict), options)


def measuring_commands(advice: Advice, namespace: str, options: str) -> Iterator[str]:
    """Yield the commands that show usage."""
    for probe in advice.probes:
        target = f"{quoted(f'pod/{probe.pod}')} -n {quoted(namespace)} -c {quoted(probe.container)}"
        yield f"kubectl exec {target}{options} -- {' '.join(map(quoted, probe.command))}"


def rejection_commands(diagnosis: Diagnosis, options: str) -> list[str]:
    """Return the patch that makes the cluster admit a workload, unless a tool would undo it."""
    return [] if diagnosis.is_managed else list(fix_commands(diagnosis.answer, options))


def retry_commands(diagnosis: Diagnosis, options: str) -> list[str]:
    """Return the command that ends the back-off of a workload's controller, if it is in one."""
    retry = diagnosis.retry
    if retry is None:
        return []
    workload = quoted(f"{retry.kind.lower()}/{retry.name}")
    target = f"{workload} -n {quoted(diagnosis.answer.subject.namespace)}{options}"
    if retry.is_restart:
        return [f"kubectl rollout restart {target}"]
    # With the time as its value, the annotation changes on every use.
    return [f'kubectl annotate {target} --overwrite retried-at="$(date +%s)"']
