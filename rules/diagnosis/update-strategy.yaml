# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: update-strategy
version: 0.4.0
about: How many Pods a workload adds and stops at a time during an update. That decides whether it can replace its Pods on full nodes.

rules:
- name: extra Pod
  about: maxSurge is rounded up, and maxUnavailable down. If both come to 0, the controller stops one Pod first.
  source: deployment/util.ResolveFenceposts
  conclude:
    needsExtraPod: waitsForExtraPod
  examples:
  - about: the default of 25% is less than one of three Pods, so none may stop
    given: {plannedUpdate: {replicas: 3, workload: {kind: Deployment}}}
    concludes: {needsExtraPod: true}
  - about: one of four may
    given: {plannedUpdate: {replicas: 4, workload: {kind: Deployment}}}
    concludes: {needsExtraPod: false}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: StatefulSet}}}
    concludes: {needsExtraPod: false}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: Deployment, spec: {strategy: {type: Recreate}}}}}
    concludes: {needsExtraPod: false}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: Deployment, spec: {strategy: {rollingUpdate: {maxSurge: 0}}}}}}
    concludes: {needsExtraPod: false}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: Deployment, spec: {strategy: {rollingUpdate: {maxUnavailable: 1}}}}}}
    concludes: {needsExtraPod: false}
  - given: {plannedUpdate: {replicas: 4, workload: {kind: Deployment, spec: {strategy: {rollingUpdate: {maxUnavailable: 0}}}}}}
    concludes: {needsExtraPod: true}
  - given: {plannedUpdate: {replicas: 3, workload: {kind: Deployment, spec: {strategy: {rollingUpdate: {maxUnavailable: 33%}}}}}}
    concludes: {needsExtraPod: true}
  - about: a malformed setting stops no Pod
    given: {plannedUpdate: {replicas: 4, workload: {kind: Deployment, spec: {strategy: {rollingUpdate: {maxUnavailable: half}}}}}}
    concludes: {needsExtraPod: true}

- name: steps
  source: deployment/util.ResolveFenceposts, statefulset.updateStatefulSet
  let:
    rollsWholeStatefulSet: >-
      plannedUpdate.kind = "StatefulSet" and plannedUpdate.setStrategy != "OnDelete" and (plannedUpdate.partition otherwise 0) = 0
  first:
  - when: rollsDeployment
    conclude:
      extraPods: surgePods
      unavailablePods: if surgePods = 0 and stoppedPods = 0 then 1 else stoppedPods
  - when: rollsWholeStatefulSet
    conclude: {extraPods: "0", unavailablePods: "1"}
  # Any other update has no fixed steps, so all Pods may be gone at once.
  - conclude: {extraPods: "0", unavailablePods: plannedUpdate.replicas}
  examples:
  - given: {plannedUpdate: {replicas: 3, workload: {kind: Deployment}}}
    concludes: {extraPods: 1, unavailablePods: 0}
  - given: {plannedUpdate: {replicas: 5, workload: {kind: Deployment}}}
    concludes: {extraPods: 2, unavailablePods: 1}
  - about: a whole number of Pods is not rounded
    given: {plannedUpdate: {replicas: 4, workload: {kind: Deployment}}}
    concludes: {extraPods: 1, unavailablePods: 1}
  - about: the smallest surge is rounded up to one Pod
    given: {plannedUpdate: {replicas: 1, workload: {kind: Deployment, spec: {strategy: {rollingUpdate: {maxSurge: 1%}}}}}}
    concludes: {extraPods: 1, unavailablePods: 0}
  - given: {plannedUpdate: {replicas: 3, workload: {kind: Deployment, spec: {strategy: {rollingUpdate: {maxSurge: 0}}}}}}
    concludes: {extraPods: 0, unavailablePods: 1}
  - given: {plannedUpdate: {replicas: 8, workload: {kind: Deployment, spec: {strategy: {rollingUpdate: {maxSurge: 0}}}}}}
    concludes: {extraPods: 0, unavailablePods: 2}
  - given: {plannedUpdate: {replicas: 3, workload: {kind: Deployment, spec: {strategy: {type: Recreate}}}}}
    concludes: {extraPods: 0, unavailablePods: 3}
  - given: {plannedUpdate: {replicas: 3, workload: {kind: StatefulSet}}}
    concludes: {extraPods: 0, unavailablePods: 1}
  - given: {plannedUpdate: {replicas: 3, workload: {kind: StatefulSet, spec: {updateStrategy: {type: OnDelete}}}}}
    concludes: {extraPods: 0, unavailablePods: 3}
  - given: {plannedUpdate: {replicas: 3, workload: {kind: StatefulSet, spec: {updateStrategy: {rollingUpdate: {partition: 1}}}}}}
    concludes: {extraPods: 0, unavailablePods: 3}

- name: old Pods first
  about: >-
    Such a workload loses Pods if those of its new template are rejected. ReplicaSets, Jobs and CronJobs leave the Pods alone that
    they have.
  source: deployment.syncDeployment, statefulset.updateStatefulSet, daemon.rollingUpdate
  let:
    waitsForDeletion: plannedUpdate.setStrategy = "OnDelete"
    daemonSurge: podsOfSetting(plannedUpdate.daemonSurge otherwise "0", true) otherwise 0
  first:
  - when: plannedUpdate.kind = "Deployment"
    conclude: {stopsPodsFirst: not (plannedUpdate.isPaused otherwise false) and not waitsForExtraPod}
  - when: plannedUpdate.kind = "StatefulSet"
    conclude: {stopsPodsFirst: not waitsForDeletion and (plannedUpdate.partition otherwise 0) < plannedUpdate.replicas}
  - when: plannedUpdate.kind = "DaemonSet"
    conclude: {stopsPodsFirst: not waitsForDeletion and daemonSurge = 0}
  examples:
  - given: {plannedUpdate: {replicas: 3, workload: {kind: Deployment}}}
    concludes: {stopsPodsFirst: false}
  - about: the default lets one of four Pods stop
    given: {plannedUpdate: {replicas: 4, workload: {kind: Deployment}}}
    concludes: {stopsPodsFirst: true}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: Deployment, spec: {strategy: {type: Recreate}}}}}
    concludes: {stopsPodsFirst: true}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: Deployment, spec: {paused: true, strategy: {type: Recreate}}}}}
    concludes: {stopsPodsFirst: false}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: StatefulSet}}}
    concludes: {stopsPodsFirst: true}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: StatefulSet, spec: {updateStrategy: {rollingUpdate: {partition: 1}}}}}}
    concludes: {stopsPodsFirst: false}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: StatefulSet, spec: {updateStrategy: {type: OnDelete}}}}}
    concludes: {stopsPodsFirst: false}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: DaemonSet}}}
    concludes: {stopsPodsFirst: true}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: DaemonSet, spec: {updateStrategy: {rollingUpdate: {maxSurge: 1%}}}}}}
    concludes: {stopsPodsFirst: false}
  - about: a malformed surge is none
    given: {plannedUpdate: {replicas: 1, workload: {kind: DaemonSet, spec: {updateStrategy: {rollingUpdate: {maxSurge: half}}}}}}
    concludes: {stopsPodsFirst: true}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: DaemonSet, spec: {updateStrategy: {type: OnDelete}}}}}
    concludes: {stopsPodsFirst: false}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: ReplicaSet}}}
    silent: true

- name: old Pods left
  about: A status that is about an earlier spec cannot tell.
  source: deployment.calculateStatus, statefulset.computeReplicaStatus, daemon.updateDaemonSetStatus
  let:
    isStale: (plannedUpdate.seenGeneration otherwise 0) < (plannedUpdate.generation otherwise 0)
    allPods: plannedUpdate.pods otherwise plannedUpdate.daemons otherwise 0
    newPods: plannedUpdate.newPods otherwise plannedUpdate.newDaemons otherwise 0
  conclude: {hasOldPods: isStale or newPods < allPods}
  examples:
  - given: {plannedUpdate: {replicas: 1, workload: {kind: Deployment}}}
    concludes: {hasOldPods: false}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: Deployment, status: {replicas: 1}}}}
    concludes: {hasOldPods: true}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: Deployment, status: {replicas: 1, updatedReplicas: 1}}}}
    concludes: {hasOldPods: false}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: DaemonSet, status: {currentNumberScheduled: 1}}}}
    concludes: {hasOldPods: true}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: DaemonSet, status: {currentNumberScheduled: 1, updatedNumberScheduled: 1}}}}
    concludes: {hasOldPods: false}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: Deployment, metadata: {generation: 1}}}}
    concludes: {hasOldPods: true}
  - given: {plannedUpdate: {replicas: 1, workload: {kind: Deployment, metadata: {generation: 1}, status: {observedGeneration: 1}}}}
    concludes: {hasOldPods: false}

- name: pinned Pods
  about: A new Pod of a StatefulSet gets the claims of the old one. Their volumes may be available only on its node, or in its zone.
  source: statefulset.updateStatefulSet, volumebinding.checkBoundClaims
  let:
    start: plannedUpdate.firstOrdinal otherwise 0
  when: plannedUpdate.kind = "StatefulSet" and (plannedUpdate.hasClaims otherwise false) and plannedUpdate.setStrategy != "OnDelete"
  conclude:
    firstPinnedOrdinal: start + (plannedUpdate.partition otherwise 0)
    lastPinnedOrdinal: start + plannedUpdate.replicas - 1
  examples:
  - given: {plannedUpdate: {replicas: 3, hasClaims: true, workload: {kind: StatefulSet}}}
    concludes: {firstPinnedOrdinal: 0, lastPinnedOrdinal: 2}
  - given:
      plannedUpdate:
        replicas: 3
        hasClaims: true
        workload: {kind: StatefulSet, spec: {ordinals: {start: 5}, updateStrategy: {rollingUpdate: {partition: 1}}}}
    concludes: {firstPinnedOrdinal: 6, lastPinnedOrdinal: 7}
  - given: {plannedUpdate: {replicas: 3, workload: {kind: StatefulSet}}}
    silent: true
  - given: {plannedUpdate: {replicas: 3, hasClaims: true, workload: {kind: Deployment}}}
    silent: true
  - given: {plannedUpdate: {replicas: 3, hasClaims: true, workload: {kind: StatefulSet, spec: {updateStrategy: {type: OnDelete}}}}}
    silent: true

internal: true
define:
  rollsDeployment:
    about: Whether the workload is a Deployment with rolling updates.
    is: plannedUpdate.kind = "Deployment" and plannedUpdate.strategy != "Recreate"
  waitsForExtraPod:
    about: Whether the workload is a Deployment that stops no old Pod until a new one runs.
    is: rollsDeployment and surgePods > 0 and stoppedPods = 0
  surgePods:
    about: The maxSurge of a Deployment in Pods, rounded up. A malformed one counts as 1.
    is: podsOfSetting(plannedUpdate.maxSurge otherwise "25%", true) otherwise 1
  stoppedPods:
    about: The maxUnavailable of a Deployment in Pods, rounded down. A malformed one counts as 0.
    is: podsOfSetting(plannedUpdate.maxUnavailable otherwise "25%", false) otherwise 0
  podsOfSetting:
    about: The Pods that a number or a percentage of the replicas stands for. Absent if the setting is malformed.
    given: {setting: text, isRoundedUp: boolean}
    let:
      percent: value(quantity(upTo(setting, "%")))
      hundredths: percent * plannedUpdate.replicas
    is: >-
      if not endsWith(setting, "%") then value(quantity(setting))
      else if isRoundedUp then (hundredths + 99) div 100
      else hundredths div 100
