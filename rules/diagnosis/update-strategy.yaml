# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: update-strategy
version: 0.2.0
about: Whether a workload can replace its Pods on full nodes.

rules:
- name: extra Pod
  about: maxSurge is rounded up, and maxUnavailable down. If both come to 0, the controller stops one Pod first.
  source: deployment/util.ResolveFenceposts
  conclude:
    needsExtraPod: rollsDeployment and surgePods > 0 and stoppedPods = 0
  examples:
  - given: {plannedUpdate: {replicas: 3, workload: {kind: Deployment}}}
    concludes: {needsExtraPod: true}
  - given: {plannedUpdate: {replicas: 4, workload: {kind: Deployment}}}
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
  first:
  - when: rollsDeployment
    conclude:
      extraPods: surgePods
      unavailablePods: if surgePods = 0 and stoppedPods = 0 then 1 else stoppedPods
  - when: plannedUpdate.kind = "StatefulSet" and plannedUpdate.setStrategy != "OnDelete" and (plannedUpdate.partition otherwise 0) = 0
    conclude: {extraPods: "0", unavailablePods: "1"}
  - conclude: {extraPods: "0", unavailablePods: plannedUpdate.replicas}
  examples:
  - given: {plannedUpdate: {replicas: 3, workload: {kind: Deployment}}}
    concludes: {extraPods: 1, unavailablePods: 0}
  - given: {plannedUpdate: {replicas: 5, workload: {kind: Deployment}}}
    concludes: {extraPods: 2, unavailablePods: 1}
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

internal: true
define:
  rollsDeployment:
    about: Whether the workload is a Deployment with rolling updates.
    is: plannedUpdate.kind = "Deployment" and plannedUpdate.strategy != "Recreate"
  surgePods:
    about: The maxSurge of a Deployment in Pods, rounded up. A malformed one counts as 1.
    is: podsOfSetting(plannedUpdate.maxSurge otherwise "25%", 99) otherwise 1
  stoppedPods:
    about: Its maxUnavailable in Pods, rounded down. A malformed one counts as 0.
    is: podsOfSetting(plannedUpdate.maxUnavailable otherwise "25%", 0) otherwise 0
  podsOfSetting:
    about: A number, or a percentage of the replicas. A rounding of 99 rounds up.
    given: {setting: text, rounding: int64}
    is: >-
      if endsWith(setting, "%") then (value(quantity(upTo(setting, "%"))) * plannedUpdate.replicas + rounding) div 100
      else value(quantity(setting))
