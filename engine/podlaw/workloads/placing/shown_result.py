"""Chooses the one ``PodOnNode`` that the answer about a running workload shows. Nothing here takes room.

Suppose that a node of 2 CPUs runs both replicas of a Deployment, each with 1 CPU. There are up to three candidates:

    an extra Pod, beside all that run now                     does not fit
    a replica, instead of one of the running Pods             fits
    a new Pod at the end of a rollout, without the old ones   fits

The extra Pod is preferred. Here it would mislead, because the Deployment needs no third Pod, so a replica is shown.

A result says whether one Pod fits: yes, no or unknown. If any replica lacks room, it also has a *room warning*. With
room for two of three replicas, ``has_room`` is true, but there is such a warning, so ``has_room_for_all`` is false.
"""

from podlaw.messages.responses.outcome import has_room
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.placing import update_warnings
from podlaw.workloads.placing.admitted_template import AdmittedTemplate
from podlaw.workloads.placing.node_filling import NodeFiller
from podlaw.workloads.placing.node_room import make_room_warning
from podlaw.workloads.placing.node_trials import NodeTrials, as_further_replica
from podlaw.workloads.placing.rollout import Rollout, RolloutOutcome, Stall
from podlaw.workloads.placing.running_replicas import Replica


class ResultChooser:
    """Chooses the results for the workloads of one unit."""

    def __init__(self, filler: NodeFiller, trials: NodeTrials) -> None:
        self._filler = filler
        self._trials = trials

    def for_running(self, template: AdmittedTemplate, replica: Replica) -> pb.PodOnNode:
        """Return the result for a workload that needs no more room: the extra Pod if that fits, or else a replica."""
        extra_pod = self._filler.preview(template.written)
        if has_room(extra_pod):
            return extra_pod
        result = self._try_as_replica(template, replica)
        result.object.CopyFrom(extra_pod.object)  # the trial had to borrow the name of the replica
        return result

    def for_rollout(
        self, template: AdmittedTemplate, rollout: Rollout, outcome: RolloutOutcome, risk: str
    ) -> pb.PodOnNode:
        """Return the result for a workload that needs new Pods. If all have room, it warns of the ``risk``, if any."""
        simulated = self._show_outcome(outcome)
        if not update_warnings.has_room_for_all(simulated):
            return simulated
        result = self._prefer_as_written(template, rollout, simulated)
        if risk:
            result.findings.append(make_room_warning(result, risk))
        return result

    def is_success(self, outcome: RolloutOutcome) -> bool:
        """Whether all new Pods would be shown to have room."""
        return update_warnings.has_room_for_all(self._show_outcome(outcome))

    def _show_outcome(self, outcome: RolloutOutcome) -> pb.PodOnNode:
        """Return a result that has a room warning if the new Pods lack room, on the way or at the end."""
        if outcome.stall is not None:
            return self._show_stall(outcome, outcome.stall)
        if not outcome.replaces_pods or update_warnings.has_room_for_all(outcome.at_end):
            return outcome.at_end
        return self._show_shortage(outcome)

    def _prefer_as_written(self, template: AdmittedTemplate, rollout: Rollout, at_end: pb.PodOnNode) -> pb.PodOnNode:
        """Return the result for a rollout that succeeds.

        ``at_end`` includes what admission is likely to change, such as a lower request. Users know the template as they
        wrote it, so that is shown if it fits too.
        """
        if rollout.leaving:
            as_written = self.for_running(AdmittedTemplate.unchanged(template.written), rollout.leaving[0])
        elif template.is_changed:
            as_written = self._filler.preview(as_further_replica(template.written))
        else:
            return at_end
        return as_written if has_room(as_written) else at_end

    def _try_as_replica(self, template: AdmittedTemplate, replica: Replica) -> pb.PodOnNode:
        """Try the template instead of a running Pod: as it is written, or else as admission is likely to change it."""
        result = self._trials.try_instead_of(template.written, replica.node, replica.pod)
        if not has_room(result) and template.is_changed:
            result = self._trials.try_instead_of(template.likely, replica.node, replica.pod)
        result.fit.is_node_empty = False  # the replica shows that the node's Pods were given
        return result

    def _show_stall(self, outcome: RolloutOutcome, stall: Stall) -> pb.PodOnNode:
        """Return the result for an update that gets stuck, or may, although all replicas have room at the end."""
        extra_pod = self._filler.preview(outcome.new_pod)
        # If the update may still finish, the result must not say that the Pod does not fit.
        shown = extra_pod if stall.is_certain or has_room(extra_pod) else outcome.at_end
        update_warnings.warn_of_stall(shown, stall.description)
        return shown

    def _show_shortage(self, outcome: RolloutOutcome) -> pb.PodOnNode:
        """Return the result for replicas that may lack room even at the end."""
        at_end = outcome.at_end
        if at_end.fit.fits == pb.DECISION_NO:
            return at_end  # it shows that stopping the old Pods does not help

        extra_pod = self._filler.preview(outcome.new_pod)
        if not has_room(at_end):
            return extra_pod  # the fit at the end is unknown, so it has nothing to add

        # Only some replicas fit, and the warning at the end says how many.
        # The extra Pod can show that beside a yes, or instead of a warning of its own.
        if has_room(extra_pod) or update_warnings.find_room_warnings(extra_pod):
            update_warnings.copy_room_warning(at_end, extra_pod)
            return extra_pod
        return at_end
