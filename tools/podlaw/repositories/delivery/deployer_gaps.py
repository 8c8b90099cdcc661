"""Reports the changes that Argo CD or Flux makes to manifests, if podlaw cannot make them too.

Suppose that the HelmRelease ``shop/web`` installs ``charts/web`` with values from a ConfigMap. podlaw has rendered the
chart without these values, so the real Pods may have other requests. Such a *gap* has two effects:

- The workloads of the chart count as "not checked" instead of admitted. A rejection still shows.
- The HelmRelease gets a notice, which fails the run if the namespace ``shop`` has a LimitRange or quota.

A *deployer* is an Application, ApplicationSet, Flux Kustomization or HelmRelease. Its *targets* are folders.
"""

from pathlib import Path

from podlaw.repositories.delivery.deployed import Deployed, Deployer
from podlaw.repositories.delivery.deployer_notices import add_gap_notice
from podlaw.repositories.delivery.gap_reach import GapReach
from podlaw.repositories.delivery.target_differences import Difference, Differences, Scope
from podlaw.repositories.deployers.gitops import DeployedFolder
from podlaw.repositories.dividing.gaps import withdraw_admission
from podlaw.repositories.dividing.unread_objects import PossiblyChanged
from podlaw.repositories.inputs.sources import STANDARD_INPUT


def report_deployer_gaps(deployed: Deployed) -> set[Path]:
    """Report the gaps of all deployers, and return the files of the objects that the notices are about."""
    reach = GapReach(deployed)
    finder = Differences(reach, deployed.reader)
    files: set[Path] = set()
    for deployer in reach.deployers:
        differences = [finder.compare(target) for target in deployer.targets]
        to_report: list[PossiblyChanged] = []
        for difference in differences:
            if difference.scope is Scope.NOTHING:
                continue
            # A target may hold further deployers, and then the change can reach their targets too.
            reached = reach.follow_deployers(finder.find_possibly_changed(difference))
            _mark_unchecked(difference, deployer)
            reached.withdraw_descendant_admissions(deployer.subject.title)
            if _may_fail_run(deployer, difference.target):
                to_report += reached.objects

        if to_report:
            reason = differences[0].reason  # it is needed for a HelmRelease, which has only one target
            add_gap_notice(deployer, reason, to_report, deployed.reader.settings)
            files.update(changed.file for changed in to_report)
    return files


def _mark_unchecked(difference: Difference, deployer: Deployer) -> None:
    """Keep the workloads that a deployer may change from counting as admitted."""
    reason = f"{deployer.subject.title} may change it: {difference.reason}"
    for content in difference.doubtful_contents:
        withdraw_admission(content.unit, difference.list_affected(content), reason)


def _may_fail_run(deployer: Deployer, target: DeployedFolder) -> bool:
    if deployer.subject.file == STANDARD_INPUT:  # whoever pipes a deployer in may pipe what it deploys too
        return False
    return target.may_be_own_source  # the user cannot correct another repository
