# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: unknown-usage
version: 0.3.2
about: Objects whose quota usage depends on Pods or containers that no manifest shows. They count as not checked.
for each: {object: objects}

rules:
- name: no maximum
  source: Knative, scale bounds
  let: {key: object.limitedKey}
  when: object.isUnbounded and key is present
  warn: "it may scale beyond ResourceQuota {quotaOf(key)}. Set the annotation autoscaling.knative.dev/max-scale in its template"
  explain: {notChecked: '"scale"'}
  examples:
  - given: {hard: {cpu: 9}, object: {apiVersion: serving.knative.dev/v1, kind: Service}, template: {}}
    warns: ["it may scale beyond ResourceQuota q. Set the annotation autoscaling.knative.dev/max-scale in its template"]
  - given: {hard: {cpu: 9}, template: {}}
    silent: true

- name: queue proxy
  about: By default, it requests 25m of cpu and sets nothing else. A maximum for containers only gives it its limit.
  source: Knative, deployment.QueueSidecarCPURequestDefault
  for each: {object: objects where object.isKnative, pod: object.templates where pod.kind = "Pod"}
  let:
    # A key of a ResourceQuota for cpu or memory that counts this Pod, and a LimitRange that can reject the proxy.
    key: first name in keys of pod.quotaUsage where matches(resourceOf(name), "(requests[.]|limits[.])?(cpu|memory)")
    range: >-
      first candidate in pod.appliedRanges where (any bounds in candidate.items
      where bounds.type = "Pod" or "cpu" in bounds.minimums or bounds.ratios is not empty)
  first:
  - when: key is present
    warn: "Knative adds the container queue-proxy, whose share of ResourceQuota {quotaOf(key)} depends on the cluster"
  - when: range is present
    warn: "Knative adds the container queue-proxy, and whether LimitRange {range.name} allows it depends on the cluster"
  explain: {notChecked: '"containers"'}
  examples:
  - given: {object: {apiVersion: serving.knative.dev/v1, kind: Service}, podSpec: {}, limitRanges.0.spec: {limits: [{type: Pod}]}}
    warns: ["Knative adds the container queue-proxy, whose share of ResourceQuota q depends on the cluster"]
  - given: {podSpec: {}}
    silent: true

- name: Ray containers
  about: KubeRay adds an init container to each worker, and with autoscaling a container to the head.
  source: KubeRay, common.DefaultWorkerPodTemplate, common.BuildAutoscalerContainer
  for each: {object: objects where object.kind = "RayCluster", range: limitRanges}
  let:
    # The first template is that of the head.
    skipsHead: any pod in object.templates where pod.position = 0 and range not in pod.appliedRanges
    limitsWorkers: any pod in object.templates where pod.position > 0 and range in pod.appliedRanges
  first:
  - when: >-
      object.rayScales and not skipsHead
      and (any bounds in range.items where bounds.type = "Pod" or excludes(bounds, 500m, 512Mi))
    warn: "KubeRay adds the container autoscaler, with 500m cpu and 512Mi, which LimitRange {range.name} may reject"
  - when: limitsWorkers and (any bounds in range.items where bounds.type = "Container" and excludes(bounds, 200m, 256Mi))
    warn: "KubeRay adds the init container wait-gcs-ready, with 200m cpu and 256Mi, which LimitRange {range.name} may reject"
  explain: {notChecked: '"containers"'}
  examples:
  - given:
      object: {kind: RayCluster, byKind: {RayCluster: {spec: {enableInTreeAutoscaling: true}}}}
      limitRanges.0.spec: {limits: [{type: Container, max: {memory: 511Mi}}]}
    warns: ["KubeRay adds the container autoscaler, with 500m cpu and 512Mi, which LimitRange bounds may reject"]
  - given: {object: {templates: [{}, {}]}, limitRanges.0.spec: {limits: [{type: Container, min: {cpu: 1}}]}}
    silent: true
  - about: a LimitRange that applies only to the workers
    given:
      object:
        kind: RayCluster
        byKind: {RayCluster: {spec: {enableInTreeAutoscaling: true}}}
        templates: [{skippedLimitRanges: [bounds]}, {}]
      limitRanges.0.spec: {limits: [{type: Container, min: {cpu: 1}}]}
    warns: ["KubeRay adds the init container wait-gcs-ready, with 200m cpu and 256Mi, which LimitRange bounds may reject"]
  - about: one that applies only to the head
    given:
      object: {kind: RayCluster, templates: [{}, {skippedLimitRanges: [bounds]}]}
      limitRanges.0.spec: {limits: [{type: Container, min: {cpu: 1}}]}
    silent: true

- name: deployer
  about: OpenShift rolls out a DeploymentConfig with Pods of its own.
  source: OpenShift, apps/v1.DeploymentStrategy.Resources
  let: {key: object.limitedKey}
  when: object.kind = "DeploymentConfig" and key is present
  warn: "its deployer and hook Pods must meet ResourceQuota {quotaOf(key)}, too"
  explain: {notChecked: '"Pods"'}
  examples:
  - given: {hard: {cpu: 9}, object: {kind: DeploymentConfig}, template: {}}
    warns: ["its deployer and hook Pods must meet ResourceQuota q, too"]
  - given: {hard: {cpu: 9}, template: {}}
    silent: true

- name: neighbour
  about: The Pods that are known keep their verdicts. Only the total usage of the quota is unknown.
  for each: {quota: resourceQuotas}
  when: >-
    unknownUser is present and (any object in objects where not object.takesUnknownShare
    and (any key in keys of hard where quotaOf(key) = quota.name and needsRoom(object, key)))
  warn: "{unknownUser.kind} {unknownUser.name} uses an unknown part of this quota, so the total is not checked"
  explain: {notChecked: '"room"'}
  examples:
  - given: {hard: {cpu: 9}, template: {}, second: {kind: HelmRelease, unknownUsage: true}}
    warns: ["HelmRelease second uses an unknown part of this quota, so the total is not checked"]
  - given: {hard: {cpu: 9}, object: {kind: Pod, metadata: {uid: a}}, podSpec: {}, second: {kind: HelmRelease, unknownUsage: true}}
    silent: true

internal: true
define:
  appliedRanges:
    about: The LimitRanges that apply to a Pod.
    given: {pod: Template}
    is: list of range for range in limitRanges where range.name not in pod.skippedRanges
  excludes:
    about: Whether an item of a LimitRange forbids an amount of cpu or one of memory.
    given: {bounds: LimitRangeItem, cpu: quantity, memory: quantity}
    is: isOutside(bounds, "cpu", cpu) or isOutside(bounds, "memory", memory)
  isOutside:
    about: Whether an amount is below the minimum or above the maximum, where there is one.
    given: {bounds: LimitRangeItem, resource: text, wanted: quantity}
    is: wanted < (bounds.least[resource] otherwise wanted) or wanted > (bounds.most[resource] otherwise wanted)
  limitedKey:
    about: The first key, QUOTA/RESOURCE, under which an object needs quota.
    given: {object: Object}
    is: first key in keys of hard where needsRoom(object, key)
  needsRoom:
    about: Whether the Pods or claims of an object need quota under a key, now or to be replaced. A stored Pod or claim does not.
    given: {object: Object, key: text}
    is: >-
      any template in object.templates
      where amountOf(template.quotaUsage, key) > 0 and (template.kind != object.kind or object.uid is empty)
  isUnbounded:
    about: Whether a Knative Service has no maximum of its own.
    given: {object: Object}
    is: object.isKnative and object.kind = "Service" and object.maxScale = 0
  takesUnknownShare:
    about: Whether neither its templates nor the usage of the ResourceQuotas show what an object needs.
    given: {object: Object}
    is: object.uid is empty and (object.hasUnknownUsage or object.isUnbounded)
  unknownUser:
    about: The first object that takes an unknown share.
    is: first object in objects where object.takesUnknownShare
