# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: references
version: 0.2.2
about: Workloads that are admitted, but lack their claim or their autoscaler.
# Only objects with a demand count, so not those that a later one replaces or that an owner stands for (demands.yaml).
for each: {object: objects, demand: demands where demand.object = object}

rules:
- name: rejected claim
  source: volumebinding.VolumeBinding.podHasPVCs
  let: {volume: "first one in object.podVolumes where one.claimName is not empty and one.claimName in rejectedClaims"}
  when: volume is present
  warn: "PersistentVolumeClaim {volume.claimName} is rejected, and a Pod that mounts it stays Pending"
  explain: {shownAs: '"minor"'}
  examples:
  - given:
      podSpec: {volumes: [{}, {persistentVolumeClaim: {claimName: second}}]}
      second: {kind: PersistentVolumeClaim, templates: [{object: {kind: PersistentVolumeClaim}, rejection: limit-range/maximum}]}
    warns: ["PersistentVolumeClaim second is rejected, and a Pod that mounts it stays Pending"]
  - given:
      podSpec: {volumes: [{persistentVolumeClaim: {claimName: second}}]}
      second: {kind: PersistentVolumeClaim}
    silent: true
  - about: a later object replaces the workload
    given:
      podSpec: {volumes: [{persistentVolumeClaim: {claimName: second}}]}
      second: {kind: PersistentVolumeClaim, templates: [{object: {kind: PersistentVolumeClaim}, rejection: limit-range/maximum}]}
      third: {kind: Deployment, metadata: {name: web}}
    silent: true
  - about: only an update of the claim is rejected
    given:
      podSpec: {volumes: [{persistentVolumeClaim: {claimName: third}}]}
      second: {kind: PersistentVolumeClaim, metadata: {name: third}}
      third: {kind: PersistentVolumeClaim, templates: [{object: {kind: PersistentVolumeClaim}, rejection: limit-range/maximum}]}
    silent: true
  - given:
      podSpec: {volumes: [{persistentVolumeClaim: {claimName: third}}]}
      second:
        kind: PersistentVolumeClaim
        metadata: {name: third}
        templates: [{object: {kind: PersistentVolumeClaim}, rejection: limit-range/maximum}]
      third: {kind: PersistentVolumeClaim, templates: [{object: {kind: PersistentVolumeClaim}, rejection: limit-range/maximum}]}
    warns: ["PersistentVolumeClaim third is rejected, and a Pod that mounts it stays Pending"]
  - about: a stored claim stays
    given:
      podSpec: {volumes: [{persistentVolumeClaim: {claimName: second}}]}
      second:
        kind: PersistentVolumeClaim
        metadata: {uid: a}
        templates: [{object: {kind: PersistentVolumeClaim}, rejection: limit-range/maximum}]
    silent: true

- name: missing target
  about: An autoscaler that shares no name with a workload may be meant for one outside the input.
  source: podautoscaler.scaleForResourceMappings
  let:
    withWrongKind: first scaler in strayAutoscalers where scaler.name = object.name
    namedAfterWorkload: first scaler in strayAutoscalers where withoutEnd(scaler.object.name, "-hpa") = object.name
    stray: withWrongKind otherwise namedAfterWorkload
  when: stray is present and object.autoscaler is absent and object.kind in ["Deployment", "StatefulSet", "Rollout", "DeploymentConfig"]
  warn: >-
    {stray.object.kind} {stray.object.name} scales {stray.kind} {stray.name}, which is not in the input. If it is meant for this
    {object.kind}, correct its scaleTargetRef
  examples:
  - about: the kind is wrong
    given: {template: {}, autoscaler: {scaleTargetRef: {kind: StatefulSet, name: web}}}
    warns:
    - >-
      HorizontalPodAutoscaler second scales StatefulSet web, which is not in the input. If it is meant for this Deployment, correct its
      scaleTargetRef
  - about: the name is misspelt
    given: {template: {}, second: {metadata: {name: web}}, autoscaler: {scaleTargetRef: {kind: Deployment, name: wbe}}}
    warns:
    - >-
      HorizontalPodAutoscaler web scales Deployment wbe, which is not in the input. If it is meant for this Deployment, correct its
      scaleTargetRef
  - given: {template: {}, autoscaler: {scaleTargetRef: {kind: Deployment, name: other}}}
    silent: true
  - given: {template: {copies: 0}, autoscaler: {}}
    silent: true
  - about: the target of a stored autoscaler may just not have been read
    given: {template: {}, second: {metadata: {uid: a}}, autoscaler: {scaleTargetRef: {kind: Rollout, name: web}}}
    silent: true

internal: true
define:
  podVolumes:
    about: The volumes of the Pods of an object.
    given: {object: Object}
    is: list of volume for template in object.templates for volume in template.volumes
  rejectedClaims:
    about: The names of the claims that will not exist.
    is: >-
      list of demand.object.name for demand in demands
      where demand.object.kind = "PersistentVolumeClaim" and demand.isNeverStored
  isNeverStored:
    about: Whether a new object is rejected, and no other of its name exists or is admitted.
    given: {demand: Demand}
    let:
      isRejected: demand.object.hasRejectedTemplate or demand.exceededAtOnce is not empty
      hasNoStandIn: >-
        no other in objects where other.kind = demand.object.kind and other.name = demand.object.name and other != demand.object
        and (other.existing is present or not other.hasRejectedTemplate)
    is: demand.object.existing is absent and isRejected and hasNoStandIn
  strayAutoscalers:
    about: The new autoscalers whose target is not in the input. A target with a variable, so with $ or {, is unknown.
    is: >-
      list of scaler for scaler in autoscalers where scaler.object.uid is empty and matches(scaler.kind + scaler.name, "[^${]*")
      and (no object in objects where object.kind = scaler.kind and object.name = scaler.name)
