"""Leaves out the objects that no deployer applies, such as a ``helm.sh/hook: test`` in Argo CD."""

from collections.abc import Iterable
from pathlib import Path

from podlaw.manifests.objects.delivery import AS_READ, Delivery
from podlaw.repositories.delivery.deployed import Deployed
from podlaw.repositories.deployers.applied_settings import is_other_release
from podlaw.repositories.deployers.gitops import Content, DeployedFolder
from podlaw.repositories.dividing.planning import UnitPlan
from podlaw.repositories.dividing.units import UnitReader, Units
from podlaw.repositories.inputs.files import real


def omit_hooks(units: Units, reader: UnitReader) -> Units:
    """Return the units, with the charts and the units of podlaw.yaml read again without those objects."""
    deployed = Deployed(units, reader)

    def choose(path: Path, plan: UnitPlan, release: str) -> Delivery:
        for content in deployed.contents.by_path.get(path, ()):
            if content.unit.name == plan.name and content.settings.release == release:
                return plan_omissions(content, _list_installing_targets(content, deployed))
        return AS_READ

    successors = {}
    for plan in units.plans:
        if plan.name not in reader.planner.declared_names and plan.jobs[0].kustomizations:
            continue  # `deliver_folders` has done this for the discovered kustomizations
        jobs = [job._replace(delivery=choose(job.path, plan, job.settings.release)) for job in plan.jobs]
        plain = [file._replace(delivery=choose(real(file.label), plan, plan.settings.release)) for file in plan.plain]
        if (jobs, plain) != (plan.jobs, plan.plain):
            successors[plan.name] = [plan._replace(jobs=jobs, plain=plain)]
    return reader.replace_plans(units, successors)


def _list_installing_targets(content: Content, deployed: Deployed) -> list[DeployedFolder]:
    targets = deployed.targets_of(content.path)
    is_declared = content.unit.name in deployed.reader.planner.declared_names
    if is_declared:  # the user asks for this unit, so a deployer whose selector skips it must not omit its objects
        targets = [target for target in targets if target.is_selected]
    if is_declared or content.settings.release:
        targets = [target for target in targets if _may_install(target, content)]
    return targets


def plan_omissions(content: Content, targets: Iterable[DeployedFolder]) -> Delivery:
    """Return a delivery that leaves out what the deployers skip; ``AS_READ`` if that concerns no object."""
    delivery = Delivery(omissions=frozenset(target.omission for target in targets))
    matters = any(delivery.omits(item.value) or delivery.ignores_hook(item.value) for item in content.objects)
    return delivery if matters else AS_READ


def _may_install(target: DeployedFolder, content: Content) -> bool:
    """Whether a rendering may be the release of a target, and not one that somebody installs with Helm."""
    if target.release:
        return not is_other_release(content, target)
    return target.namespace in ("", content.settings.namespace or "default")
