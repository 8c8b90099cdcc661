# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/policy.schema.json
policy: diagnosis
version: 0.9.0
about: >-
  What the statuses and events of a cluster mean. `podlaw why` uses these rules, and `evaluate` for saved Pods and for placing Pods
  on Nodes.
internal: true
# Its rules are the same for all Kubernetes versions.
kubernetes: ["1.35"]
operations: [CREATE]

# These definitions come from ../culprits.yaml and ../scheduling/node-state.yaml.
shares: [fillsNode, takesHalf, takesQuarter, matchesSelector, unmatchedKeys, matchesTerms]

questions:
- question: failureState
  internal: true
  about: Whether a condition or another state of an object is a failure.
  stages: [failureState]
  needs: [reportedState]
- question: reportMeaning
  internal: true
  about: What the reason and the message of a status or event are about.
  stages: [reportMeaning]
  needs: [clusterReport]
- question: nodeEligibility
  internal: true
  about: Whether a Pod may use a node at all.
  stages: [nodeEligibility]
  needs: [waitingPod, candidateNode]
- question: updateObstacle
  internal: true
  about: Why an unfinished update does not get past a failing Pod.
  stages: [updateObstacle]
  needs: [unfinishedUpdate]
- question: updateStrategy
  internal: true
  about: Whether an update needs room for an extra Pod.
  stages: [updateStrategy]
  needs: [plannedUpdate]
- question: raisedRequest
  internal: true
  about: Whether the update after a patch with a higher request has room.
  stages: [updateStrategy, raisedRequest]
  needs: [plannedUpdate]
- question: backOff
  internal: true
  about: How to make a controller try again.
  stages: [backOff]
  needs: [backingOff]
- question: addedPart
  internal: true
  about: What admission has added to a Pod that the cluster rejects.
  stages: [addedPart]
  needs: [rejectedPod]
- question: rejectingBounds
  internal: true
  about: Which LimitRange has the bounds that a rejection quotes.
  stages: [rejectingBounds]
  needs: [rejectedPod]
- question: patchTarget
  internal: true
  about: Whether a patch of a workload lasts, and reaches its Pods.
  stages: [patchTarget]
  needs: [patched]
- question: death
  internal: true
  about: Why a Pod was evicted or a container killed, and what prevents it.
  stages: [cause, words, wholePod, template]
  needs: [death]

stages:
- {stage: failureState, about: The states that are failures., rulesets: [failure-states]}
- {stage: reportMeaning, about: "The words of controllers, the scheduler, kubelets and runtimes.", rulesets: [report-meanings]}
- {stage: nodeEligibility, about: The filters of the scheduler that read labels and taints., rulesets: [node-eligibility]}
- {stage: updateObstacle, about: How controllers wait during an update., rulesets: [update-obstacles]}
- {stage: updateStrategy, about: Whether an old Pod stops before a new one starts., rulesets: [update-strategy]}
- {stage: raisedRequest, about: What an update with larger Pods needs of the nodes., rulesets: [raised-requests]}
- {stage: backOff, about: What ends the wait of a controller after a rejection., rulesets: [back-offs]}
- {stage: addedPart, about: What a rejection names although the manifest lacks it., rulesets: [added-parts]}
- {stage: rejectingBounds, about: The LimitRange behind a rejection., rulesets: [quoted-bounds]}
- {stage: patchTarget, about: What else writes to a workload and when its controller replaces Pods., rulesets: [patch-targets]}
- {stage: cause, about: What can have caused a kill., rulesets: [kill-causes]}
- stage: words
  about: The explanation and the next step for each way in which the kubelet and the kernel end a Pod.
  rulesets: [storage-evictions, pressure-evictions, oom-kills, preemptions]
- {stage: wholePod, about: What the proposals mean for the pod-level resources., rulesets: [pod-amounts]}
- {stage: template, about: Whether the death still matters and the advice applies to the current template., rulesets: [death-advice]}
