# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: autoscalers
version: 0.3.2
about: Whether an autoscaler can measure its workload, and scale it to its maximum.

# `demand` is what the object needs (demands.yaml). Amounts are listed by key, QUOTA/RESOURCE; `short` has the keys that lack room.
# A workload `hasAllPods` if the quotas allow its replicas. That, and the wording of `shortage` and `raiseQuota`, is in quota-room.yaml.
#
# For example, a quota allows 8 cpu, and an autoscaler may take 3 replicas of 1 cpu to 10 (`mostReplicas`):
#   usedAtRest        3    the usage before any scaling
#   demand.scaling    7    what this autoscaler can add
#   usedAtFullScale   10   the usage with all autoscalers at their maximum. It decides whether there is a warning
#   scaleNeed         10   the same with objects that are rejected, if there are any. The advice starts from it
#   room              8    the replicas that fit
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
    # If autoscalers exceed the quota only together, the first warning stands for all.
    shownAs: >-
      if room < object.mostReplicas then absent
      else if (firstToScale(tightest) otherwise demand.position) < demand.position then "minor"
      else absent
    # For screens that show several keys as a table: see "Effects" in docs/rule-language.md.
    table: quotaTable(short, scaleNeed)
    inTable: raises(short, scaleNeed)
    besideTable: besideTable(short, cause + ". Raise ", demand.lowerMaximum)
    keys: join(short, " ")
  examples:
  - given: {hard: {cpu: 5}, template: {}, autoscaler: {maxReplicas: 10}}
    warns:
    - >-
      HorizontalPodAutoscaler second scales to 10 replicas, but ResourceQuota q allows only 5. Raise cpu of quota q to 13 (with
      updates and scaling), or lower the maximum to 4
  - given: {hard: {cpu: 5}, template: {}, autoscaler: {maxReplicas: 5}}
    silent: true

- name: update at full scale
  about: Autoscalers can use up the quota that the update of any workload needs.
  let:
    # `fullSurge` is what the extra Pods of an update need at the maximum. rolling-updates.yaml defines how many are made, and fit.
    need: scaleNeed + demand.fullSurge
    short: exceededBy(demand.fullSurge, usedAtFullScale + demand.fullSurge)
    isStuck: extraPodsThatFit(demand, usedAtFullScale) = 0 and unavailableOf(object, object.mostReplicas) = 0
    result: if isStuck then "stuck" else "slow"
    cause: 'message "with the autoscalers at their maximum, a rolling update will be {result}: it needs {shortage(short, need)}"'
  # Other rules warn if scaling alone exceeds the quota, or if an update lacks room even at rest.
  when: >-
    demand.hasAllPods and short is not empty and exceededBy(demand.perReplica, usedAtFullScale) is empty
    and extraPodsThatFit(demand, usedAtRest) >= surgeOf(object, demand.replicas)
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
  # The first key of a quota that counts its Pods.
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
    sidecars: list of init for init in pod.initContainers where init.restartPolicy = "Always"
    measured: list of container for container in pod.containers + sidecars where metric.container in ["", container.name]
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
    about: The metrics of a workload that are relative to requests. One that scales itself has none.
    given: {object: Object}
    let:
      scaler: object.autoscaler.object
    is: if scaler is absent or scaler = object then [] else scaler.utilizationTargets
  utilizationTargets:
    about: Those metrics of a ScaledObject or HorizontalPodAutoscaler. Without any metric, the target is a share of the cpu request.
    given: {scaler: Object}
    let:
      ofTriggers: >-
        list of ResourceMetric(name: trigger.type, container: trigger.container, utilization: absent)
        for trigger in (scaler.keda.triggers otherwise [])
        where trigger.type in ["cpu", "memory"] and "Utilization" in [trigger.metricType, trigger.oldMetricType]
      ofPods: list of metric.ofPod for metric in scaler.metrics where metric.ofPod.utilization is present
      ofContainers: list of metric.ofContainer for metric in scaler.metrics where metric.ofContainer.utilization is present
    is: >-
      if scaler.keda is present then ofTriggers
      else if scaler.metrics is empty then [ResourceMetric(name: "cpu", container: "", utilization: absent)]
      else ofPods + ofContainers
  firstToScale:
    about: The position of the first workload whose autoscaler adds to a key.
    given: {key: text}
    is: min of demand.position for demand in demands where demand.hasAllPods and amountOf(demand.scaling, key) > 0
  usedAtFullScale:
    about: The usage with each autoscaler at its maximum.
    is: usedAtRest + (sum of demand.scaling for demand in demands where demand.isRunning)
  lowerMaximum:
    about: The advice to lower the maximum to what fits and can still be updated.
    given: {demand: Demand}
    let:
      room: roomIn(demand.perReplica, scaleNeed, demand.object.mostReplicas)
      maximum: updatable(demand.object, room)
      # The maximum of a ScaledJob counts Jobs, which may have several Pods.
      countsPods: demand.object.podsPerJob = 1
    is: if maximum > demand.replicas and countsPods then message ", or lower the maximum to {maximum}" else ""
