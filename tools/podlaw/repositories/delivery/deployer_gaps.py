"""Reports *gaps*: changes that Argo CD or Flux makes to manifests, and that podlaw cannot reproduce.

Suppose that a HelmRelease installs ``charts/web``, its *target*, with values from a ConfigMap. podlaw's rendering of
that folder, a *content*, lacks these values, so the real Pods may have other requests. podlaw

1. finds the *possibly changed* objects: those of the target, and the *descendants* that these deploy in turn;
2. withdraws their admission: the workloads no longer count as admitted, although a rejection still shows;
3. gives the HelmRelease a notice, which fails the run if the namespace of the target has a LimitRange or quota.
"""

from pathlib import Path

from podlaw.manifests.json_path import text_at
from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.problems.notices import UNAPPLIED_PATCH, Notice
from podlaw.repositories.delivery.deployed import Deployed, Deployer
from podlaw.repositories.delivery.gap_reach import GapReach
from podlaw.repositories.delivery.target_differences import Difference, Differences, Scope
from podlaw.repositories.deployers.applied_settings import has_other_values
from podlaw.repositories.deployers.gitops import Content, is_helm_release
from podlaw.repositories.dividing.gaps import note_gap, withdraw_admission
from podlaw.repositories.dividing.unread_objects import PossiblyChanged
from podlaw.repositories.inputs.sources import STANDARD_INPUT


class DeployerGaps:
    """Takes the three steps for each `Deployer`: an Application, ApplicationSet, Flux Kustomization or HelmRelease."""

    def __init__(self, deployed: Deployed) -> None:
        self._reach = GapReach(deployed)
        self._differences = Differences(self._reach, deployed.reader)
        self._settings = deployed.reader.settings

    def note_all(self) -> set[Path]:
        """Note the gaps of all deployers, and return the files of the objects in their notices."""
        files: set[Path] = set()
        for deployer in self._reach.deployers:
            if objects := self._withdraw_admissions(deployer):
                self._add_notice(deployer, objects)
                files.update(changed.file for changed in objects)
        return files

    def _withdraw_admissions(self, deployer: Deployer) -> list[PossiblyChanged]:
        """Withdraw the admission of all that a deployer may change, and return the objects for its notice."""
        reported: list[PossiblyChanged] = []
        for difference in map(self._differences.compare, deployer.targets):
            if difference.scope is Scope.NOTHING:
                continue
            with_descendants = self._reach.follow_deployers(self._differences.find_possibly_changed(difference))
            self._withdraw_target_admissions(difference, deployer.subject.title)
            with_descendants.withdraw_descendant_admissions(deployer.subject.title)

            # No run fails if the target is in another repository, which the user cannot correct.
            # Nor does it for a deployer on standard input: whoever pipes it in may pipe the rendered objects too.
            if difference.target.may_be_own_source and deployer.subject.file != STANDARD_INPUT:
                reported += with_descendants.objects
        return reported

    def _withdraw_target_admissions(self, difference: Difference, deployer_title: str) -> None:
        reason = f"{deployer_title} may change it: {difference.reason}"
        for content in difference.contents:
            keeps_admission = difference.scope is Scope.OTHER_VALUES and self._is_deployed_as_read(content)
            if not keeps_admission:
                withdraw_admission(content.unit, difference.list_affected(content), reason)

    def _is_deployed_as_read(self, chart: Content) -> bool:
        """Whether another deployer gives a chart the values that it was rendered with."""
        targets = (target for target in self._reach.targets if target.folder == chart.path)
        return any(not has_other_values(chart.settings, target) for target in targets)

    def _add_notice(self, deployer: Deployer, objects: list[PossiblyChanged]) -> None:
        """Report a deployer as not checked. This replaces an earlier notice, so that it is reported once."""
        subject, unit = deployer.subject, deployer.content.unit
        if is_helm_release(subject) and not text_at(subject.value, "spec", "targetNamespace"):
            # It installs into its own namespace, which whoever deploys the HelmRelease can change.
            objects = [changed._replace(namespace=EVERYWHERE) for changed in objects]

        # The old notice only informs. `note_gap` attaches the objects to the new one, so that it can fail the run.
        old = next((notice for notice in unit.unchecked if notice.title == subject.title and notice.gap is None), None)
        text, clusters = self._describe_gap(deployer, old)
        new = Notice(subject.title, text, subject.file, subject.line, name=UNAPPLIED_PATCH, identity=subject.identity)
        unit.unchecked = [*(notice for notice in unit.unchecked if notice is not old), new]
        note_gap(unit, new, objects, self._settings, clusters=clusters)

    def _describe_gap(self, deployer: Deployer, old_notice: Notice | None) -> tuple[str, set[str]]:
        """Return the text for a notice, and the clusters that it concerns; an empty set means any."""
        if old_notice is None or is_helm_release(deployer.subject):  # the old notice of a HelmRelease lacks the reason
            difference = self._differences.compare(deployer.targets[0])  # a HelmRelease has only one
            return f"{difference.reason}: pipe `helm template` to `-f -`", set()
        return old_notice.text, {target.cluster for target in deployer.targets}
