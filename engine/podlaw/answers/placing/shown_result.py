"""Chooses the one ``PodOnNode`` that the answer about a running workload shows. Nothing here takes room.

Where it can, the result is a *preview*: what would happen to one more Pod of the template, beside all that run now.
But suppose that the replicas of a Deployment fill their node. The preview then says "does not fit", although the
Deployment needs no further Pod. So the result shows the template as one of those replicas instead.

A result's fit is about one Pod, and is yes, no or unknown; ``has_room`` means yes. If the other replicas do not fit as
well, it has a *room warning*; ``has_room_for_all`` means a yes without one.

The result is about the template as it is *written* if that fits. Otherwise it is about the *likely* Pod, which has the
changes that admission made to the running Pods, such as a lower request.
"""

from podlaw.answers.placing.admitted_template import AdmittedTemplate
from podlaw.answers.placing.node_filling import NodeFiller, is_definite
from podlaw.answers.placing.node_room import make_room_warning
from podlaw.answers.placing.node_trials import NodeTrials, as_further_replica
from podlaw.answers.placing.rolling_update import Ending
from podlaw.answers.placing.rollout import Rollout, RolloutOutcome, Stall
from podlaw.answers.placing.running_replicas import Replica
from podlaw.answers.placing.update_warnings import (
    ONLY_AFTER_UPDATE,
    add_sentence,
    describe_ending,
    find_room_warnings,
    has_room_for_all,
)
from podlaw.messages.outcome import has_room
from podlaw.v1 import policy_pb2 as pb


class ResultChooser:
    """Chooses the results for the workloads of one unit."""

    def __init__(self, filler: NodeFiller, trials: NodeTrials) -> None:
        self._filler = filler
        self._trials = trials

    def for_running(self, template: AdmittedTemplate, replica: Replica) -> pb.PodOnNode:
        """Return the result for a workload that needs no more room: the preview if that fits, or else a replica."""
        preview = self._filler.preview(template.written)
        if has_room(preview):
            return preview
        result = self._trials.try_as(template.written, replica.node, replica.pod)
        if not has_room(result) and template.is_changed:
            result = self._trials.try_as(template.likely, replica.node, replica.pod)
        result.object.CopyFrom(preview.object)
        result.fit.is_node_empty = False  # the replica shows that the node's Pods were given
        return result

    def for_rollout(self, outcome: RolloutOutcome) -> pb.PodOnNode:
        """Return a result that has a warning if the new Pods lack room, at the end or on the way."""
        if outcome.stall is not None:
            return self._for_stall(outcome, outcome.stall)
        if outcome.replaces_pods and not has_room_for_all(outcome.at_end):
            return self._for_shortage(outcome)
        return outcome.at_end

    def for_success(self, template: AdmittedTemplate, rollout: Rollout, simulated: pb.PodOnNode) -> pb.PodOnNode:
        """Return the result for a rollout that succeeds: the written template if it fits, or else ``simulated``."""
        if rollout.leaving:
            as_written = self.for_running(AdmittedTemplate.unchanged(template.written), rollout.leaving[0])
        elif template.is_changed:
            as_written = self._filler.preview(as_further_replica(template.written))
        else:
            return simulated
        return as_written if has_room(as_written) else simulated

    def _for_stall(self, outcome: RolloutOutcome, stall: Stall) -> pb.PodOnNode:
        """Return the result for replicas that lack room on the way. The fit is a no only if the stall is certain."""
        preview = self._filler.preview(outcome.new_pod)
        result = preview if has_room(preview) or stall.ending is Ending.GETS_STUCK else outcome.at_end
        if not find_room_warnings(result):
            result.findings.append(make_room_warning(result, ONLY_AFTER_UPDATE))
        add_sentence(result, describe_ending(stall.ending, stall.update, stall.owner, stall.strategy))
        return result

    def _for_shortage(self, outcome: RolloutOutcome) -> pb.PodOnNode:
        """Return the result for replicas that lack room at the end of the rollout.

        One Pod fits at the end   The preview                    Result
        no                        any                            the end
        unknown                   any                            the preview
        yes                       fits, or has a room warning    the preview, with the warning of the end
        yes                       says nothing about room        the end
        """
        at_end = outcome.at_end
        if at_end.fit.fits == pb.DECISION_NO:
            return at_end
        preview = self._filler.preview(outcome.new_pod)
        if not is_definite(at_end):
            return preview
        if has_room(preview) or find_room_warnings(preview):
            _copy_room_warning(at_end, preview)
            return preview
        return at_end


def _copy_room_warning(at_end: pb.PodOnNode, preview: pb.PodOnNode) -> None:
    """Make a preview say how many replicas fit at the end."""
    (shortage,) = find_room_warnings(at_end)
    if has_room(preview):
        preview.findings.append(shortage)
    else:  # its own warning would count the old Pods against the new ones
        find_room_warnings(preview)[0].summary = shortage.summary
