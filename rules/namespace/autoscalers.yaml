# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: autoscalers
version: 0.3.0
about: Whether an autoscaler can measure its workload, and scale it to its maximum.
for each: {object: objects, demand: demands where demand.object = object}

rules:
- name: maximum
  about: This covers HorizontalPodAutoscalers, KEDA and Knative.
  source: podautoscaler.reconcileAutoscaler, resourcequota.CheckRequest
  let:
    short: exceededBy(demand.scaling, usedAtFullScale)
    room: roomIn(demand.perReplica, usedAtRest, demand.replicas)
    tightest: tightestKey(short, demand.perReplica, usedAtRest)
    limit: if room < object.mostReplicas then message "allows only {room}" else "does not allow that if the other autoscalers scale up, too"
    cause: message "{object.autoscalerTitle} scales to {object.mostReplicas} replicas, but ResourceQuota {scopedQuota(tightest)} {limit}"
  when: demand.hasAllPods and short is not empty
  warn: "{cause}. {raiseQuota(short, scaleNeed)}{demand.lowerMaximum}"
  explain:
    subject: quotaOf(tightest)
    resource: resourceOf(tightest)
    atLeast: scaleNeed[tightest]
    shownAs: >-
      if room < object.mostReplicas or (no other in demands where other.position < demand.position and other.hasAllPods
      and amountOf(other.scaling, tightest) > 0) then absent else "minor"
    table: quotaTable(short, scaleNeed)
    inTable: raises(short, scaleNeed)
    besideTable: besideTable(short, cause + ". Raise ", demand.lowerMaximum)
    keys: join(short, " ")
  examples:
  - given: {hard: {cpu: 5}, template: {}, autoscaler: {maxReplicas: 10}}
    warns:
    - >-
      HorizontalPodAutoscaler second scales to 10 replicas, but ResourceQuota q allows only 5. Raise cpu of quota q to 13 (with updates and scaling),
      or lower the maximum to 4
  - given: {hard: {cpu: 5}, template: {}, autoscaler: {maxReplicas: 5}}
    silent: true

- name: update at full scale
  about: Autoscalers can use up the quota that the update of any workload needs.
  let:
    need: scaleNeed + demand.fullSurge
    short: exceededBy(demand.fullSurge, usedAtFullScale + demand.fullSurge)
    isStuck: roomIn(demand.perReplica, usedAtFullScale, 0) = 0 and unavailableOf(object, object.mostReplicas) = 0
    result: if isStuck then "stuck" else "slow"
    cause: 'message "with the autoscalers at their maximum, a rolling update will be {result}: it needs {shortage(short, need)}"'
  when: >-
    demand.hasAllPods and short is not empty and exceededBy(demand.perReplica, usedAtFullScale) is empty
    and roomIn(demand.perReplica, usedAtRest, 0) >= surgeOf(object, demand.replicas)
  warn: "{cause}. {raiseQuota(short, need)}{demand.lowerMaximum}"
  explain:
    subject: quotaOf(firstOf(short))
    resource: resourceOf(firstOf(short))
    atLeast: need[firstOf(short)]
    shownAs: '"minor"'
    table: quotaTable(short, need)
    inTable: raises(short, need)
    besideTable: besideTable(short, cause + ". Raise ", demand.lowerMaximum)
    keys: join(short, " ")
  examples:
  - given: {hard: {cpu: 3}, template: {}, autoscaler: {maxReplicas: 3}}
    warns:
    - >-
      with the autoscalers at their maximum, a rolling update will be stuck: it needs 4 cpu, but ResourceQuota q allows 3. Raise
      cpu of quota q to 4, or lower the maximum to 2
  - given: {hard: {cpu: 5}, template: {}, autoscaler: {maxReplicas: 4}}
    silent: true

- name: not checked
  about: This is about a RayCluster that autoscales under a quota.
  let: {key: "first name in keys of hard where amountOf(demand.perReplica, name) > 0"}
  when: demand.hasAllPods and key is present and object.rayScales
  warn: "it scales itself, and whether ResourceQuota {quotaOf(key)} allows that was not checked"
  explain: {shownAs: '"open"'}
  examples:
  - given: {hard: {cpu: 5}, object: {kind: RayCluster, byKind: {RayCluster: {spec: {enableInTreeAutoscaling: true}}}}, template: {}}
    warns: ["it scales itself, and whether ResourceQuota q allows that was not checked"]
  - given: {hard: {cpu: 5}, object: {kind: RayCluster}, template: {}}
    silent: true

- name: missing request
  source: podautoscaler.calculateRequests
  for each:
    object: objects
    metric: object.utilizations
    pod: object.created where pod.kind = "Pod"
  let:
    measured: >-
      list of container for container in pod.containers + (list of init for init in pod.initContainers where init.restartPolicy = "Always")
      where metric.container in ["", container.name]
    lacking: first container in measured where container.resources.requests[metric.name] is absent
    usesPodLevel: metric.container is empty and pod.resources.requests is not empty
    problem: message "{object.autoscalerTitle} cannot scale on {metric.name} utilization"
  first:
  - when: usesPodLevel and pod.podRequests[metric.name] is absent
    warn: "{problem}: the Pod has no {metric.name} request. Set one"
  - when: not usesPodLevel and lacking is present
    warn: "{problem}: container {lacking.name} has no {metric.name} request. Set one"
  - when: metric.container is not empty and measured is empty
    warn: "{problem}: the Pod has no container {metric.container}"
  - when: not usesPodLevel and (no container in measured where amountOf(container.resources.requests, metric.name) > 0)
    warn: "{problem}: the {metric.name} request is 0. Raise it"
  examples:
  - given: {podSpec: {containers: [{name: app, resources: {requests: {cpu: 0}}}]}, autoscaler: {}}
    warns: ["HorizontalPodAutoscaler second cannot scale on cpu utilization: the cpu request is 0. Raise it"]
  - given: {podSpec: {containers: [{name: app, resources: {requests: {cpu: 1}}}]}, autoscaler: {}}
    silent: true

internal: true
define:
  autoscalerTitle:
    about: The kind and the name of what scales a workload.
    given: {object: Object}
    is: (object.autoscaler.object.kind + " " + object.autoscaler.object.name) otherwise ""
  utilizations:
    about: The metrics of a workload that are relative to requests. Without any metric, the target is a share of the cpu request.
    given: {object: Object}
    is: >-
      if object.autoscaler is absent or object.autoscaler.object = object then []
      else if object.autoscaler.object.keda is present
      then (list of ResourceMetric(name: trigger.type, container: trigger.container, utilization: absent)
      for trigger in object.autoscaler.object.keda.triggers
      where trigger.type in ["cpu", "memory"] and "Utilization" in [trigger.metricType, trigger.oldMetricType])
      else if object.autoscaler.object.metrics is empty then [ResourceMetric(name: "cpu", container: "", utilization: absent)]
      else (list of metric.ofPod for metric in object.autoscaler.object.metrics where metric.ofPod.utilization is present)
      + (list of metric.ofContainer for metric in object.autoscaler.object.metrics where metric.ofContainer.utilization is present)
  usedAtFullScale:
    about: The usage with each autoscaler at its maximum.
    is: usedAtRest + (sum of demand.scaling for demand in demands where demand.isRunning)
  lowerMaximum:
    about: The advice to lower the maximum to what fits and can still be updated.
    given: {demand: Demand}
    is: >-
      join(list of message ", or lower the maximum to {number}"
      for number in [updatable(demand.object, roomIn(demand.perReplica, scaleNeed, demand.object.mostReplicas))]
      where number > demand.replicas and demand.object.podsPerJob = 1, "")
