"""Leaves out what no deployer applies, such as a Pod with ``helm.sh/hook: test`` in a chart that Argo CD installs."""

from collections.abc import Iterable
from pathlib import Path
from typing import Final

from podlaw.manifests.objects.delivery import Delivery
from podlaw.repositories.delivery.deployed import Deployed, is_other_release
from podlaw.repositories.deployers.gitops import Content, DeployedFolder
from podlaw.repositories.dividing.planning import UnitPlan
from podlaw.repositories.dividing.units import UnitReader, Units
from podlaw.repositories.inputs.files import real

AS_READ: Final = Delivery()
"""The delivery that neither moves nor omits an object, so that nothing has to be read again."""


def omit_hooks(units: Units, reader: UnitReader) -> Units:
    """Return the units without the objects that no deployer applies from the charts and the declared units."""
    deployed = Deployed(units, reader)

    def choose(path: Path, plan: UnitPlan, release: str) -> Delivery:
        for content in deployed.contents.get(path, ()):
            if content.unit.name == plan.name and content.settings.release == release:
                return plan_omissions(content, _list_installing_routes(content, deployed))
        return AS_READ

    successors = {}
    for plan in units.plans:
        if plan.name not in reader.planner.declared_names and plan.jobs[0].kustomizations:
            continue
        jobs = [job._replace(delivery=choose(job.path, plan, job.settings.release)) for job in plan.jobs]
        plain = [file._replace(delivery=choose(real(file.label), plan, plan.settings.release)) for file in plan.plain]
        if (jobs, plain) != (plan.jobs, plan.plain):
            successors[plan.name] = [plan._replace(jobs=jobs, plain=plain)]
    return reader.replace_plans(units, successors)


def _list_installing_routes(content: Content, deployed: Deployed) -> list[DeployedFolder]:
    routes = deployed.routes_of(content.path)
    is_declared = content.unit.name in deployed.reader.planner.declared_names
    if is_declared:  # the user asks for this unit, whatever a selector says
        routes = [route for route in routes if route.is_selected]
    if is_declared or content.settings.release:
        routes = [route for route in routes if _may_install(route, content)]
    return routes


def plan_omissions(content: Content, routes: Iterable[DeployedFolder]) -> Delivery:
    """Return a delivery with the omissions of routes; ``AS_READ`` if it makes no difference to any object."""
    delivery = Delivery(omissions=frozenset(route.omission for route in routes))
    matters = any(delivery.omits(item.value) or delivery.ignores_hook(item.value) for item in content.objects)
    return delivery if matters else AS_READ


def _may_install(route: DeployedFolder, content: Content) -> bool:
    """Whether a rendering may be the release of a route, and not one that somebody installs with Helm."""
    if route.release:
        return not is_other_release(content, route)
    return route.namespace in ("", content.settings.namespace or "default")
