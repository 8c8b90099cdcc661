# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: update-strategy
version: 0.1.0
about: Whether a workload can replace its Pods on full nodes.

rules:
- name: extra Pod
  about: maxSurge is rounded up, and maxUnavailable down. If both come to 0, the controller stops one Pod first.
  source: deployment/util.ResolveFenceposts
  conclude:
    needsExtraPod: >-
      plannedUpdate.kind = "Deployment" and plannedUpdate.strategy != "Recreate"
      and not matches(plannedUpdate.maxSurge otherwise "25%", "0+%?")
      and not comesToWholePod(plannedUpdate.maxUnavailable otherwise "25%")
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

internal: true
define:
  comesToWholePod:
    about: Whether a number, or a percentage of the replicas, is at least 1.
    given: {setting: text}
    is: >-
      quantity(upTo(setting, "%")) is present
      and (if endsWith(setting, "%") then value(quantity(upTo(setting, "%"))) * plannedUpdate.replicas >= 100
      else not matches(setting, "0+"))
