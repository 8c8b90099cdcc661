# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: apply
version: 0.4.3
about: What the API server rejects when the objects are applied in order.
for each: {object: objects}

rules:
- name: invalid template
  about: The API server validates a template as it is written. LimitRanges apply only to the Pods.
  source: validation.ValidatePodTemplateSpec, apps/validation.validateVolumeClaimTemplates
  let: {error: "item(object.templateErrors, 0)"}
  when: error is present
  deny: "{error}"
  explain:
    summary: >-
      message "`kubectl apply` itself rejects this {object.kind}: its template is invalid"
      + (if object.hasRejectedTemplate then "" else ". " + error)
  examples:
  - given: {template: {errors: [{stage: validation, field: "spec.containers[0].resources.limits", message: Limit must be set}]}}
    denies: ["spec.containers[0].resources.limits: Limit must be set"]
  - given: {object: {kind: Job}, podSpec: {activeDeadlineSeconds: 60}}
    silent: true

- name: no progress
  source: apps/validation.ValidateRollingUpdateDeployment
  when: object.cannotProgress
  deny: may not be 0 when `maxSurge` is 0
  explain:
    summary: '"`kubectl apply` itself rejects this Deployment, because maxSurge and maxUnavailable are both 0. Set one of them to 1"'
  examples:
  - given: {rollingUpdate: {maxSurge: 0, maxUnavailable: 0%}}
    denies: ["may not be 0 when `maxSurge` is 0"]
  - given: {rollingUpdate: {maxSurge: 0}}
    silent: true

- name: invalid setting
  about: podlaw validates only the fields that it reads.
  source: apps/validation.ValidateDeploymentSpec, ValidateDaemonSetSpec, batch/validation.validateJobSpec, autoscaling/validation
  let:
    # Kubernetes gives this error for a minimum of 0 while the feature gate is off (`zeroRule` in workload-settings.yaml).
    lacksZeroGate: 'object.settingError = "spec.minReplicas: must be greater than or equal to 1"'
    hasMetricForZero: any metric in object.metrics where metric.type in ["Object", "External"]
    advice: >-
      if not lacksZeroGate then ""
      else if not hasMetricForZero then ". 0 needs the feature gate HPAScaleToZero and an Object or External metric. Set minReplicas to 1"
      else ". 0 needs the feature gate HPAScaleToZero. Set minReplicas to 1 or, if your cluster enables that gate, "
    needsVersion: lacksZeroGate and hasMetricForZero
    rejection: 'message "`kubectl apply` itself rejects this {object.kind}: {object.settingError}{advice}"'
  when: object.settingError is not empty
  deny: "{object.settingError}"
  explain:
    summary: if needsVersion then rejection + "check with --kubernetes 1.37, where it is on by default" else rejection
    onPage: if needsVersion then rejection + "choose Kubernetes 1.37, where it is on by default" else absent
  examples:
  - given: {spec: {strategy: {type: Recreate, rollingUpdate: {maxSurge: 1}}}}
    denies: ["spec.strategy.rollingUpdate: may not be specified when strategy `type` is 'Recreate'"]
  - given: {object: {kind: DaemonSet}, spec: {updateStrategy: {type: OnDelete, rollingUpdate: {maxSurge: 1}}}}
    silent: true

- name: exceeded quota
  source: resourcequota.CheckRequest
  for each: {object: objects, demand: demands where demand.object = object}
  let:
    # A key is QUOTA/RESOURCE. Kubernetes reports only the first ResourceQuota that is exceeded, with all its exceeded keys.
    key: item(demand.exceededAtOnce, 0) otherwise ""
    exceeded: list of other for other in demand.exceededAtOnce where quotaOf(other) = quotaOf(key)
    need: larger(restNeed, demand.usedBefore + demand.applied)
    used: amountOf(demand.usedBefore, key)
    inUse: if used > 0 then message ", with {used} in use by then" else ""
    cause: >-
      message "`kubectl apply` rejects this {object.kind}: it needs {amountOf(demand.applied, key)} {resourceOf(key)}, "
      + message "but ResourceQuota {scopedQuota(key)} allows {amountOf(hard, key)}{inUse}"
  when: key is not empty
  deny: >-
    exceeded quota: {quotaOf(key)}, requested: {listed(demand.applied, exceeded)}, used: {listed(demand.usedBefore, exceeded)},
    limited: {listed(hard, exceeded)}
  explain:
    summary: cause + ". " + makeRoom(object, demand.exceededAtOnce, need)
    subject: quotaOf(key)
    resource: resourceOf(key)
    observed: amountOf(demand.applied, key)
    atLeast: restNeed[key]
    # For screens that show several keys as a table: see "Effects" in docs/rule-language.md.
    table: quotaTable(demand.exceededAtOnce, need)
    inTable: raises(demand.exceededAtOnce, need)
    besideTable: besideTable(demand.exceededAtOnce, cause + ". " + setOrRaise(object, demand.exceededAtOnce), "")
    forUpdates: peakAbove(demand.exceededAtOnce, need)
  examples:
  - about: a rejected object leaves its quota to the next
    given:
      hard: {requests.storage: 10Gi}
      object:
        kind: PersistentVolumeClaim
        metadata: {name: a}
        templates: [{object: {kind: PersistentVolumeClaim}, quotaUsage: {q/requests.storage: 6Gi}}]
      second:
        kind: PersistentVolumeClaim
        metadata: {name: b}
        templates: [{object: {kind: PersistentVolumeClaim}, quotaUsage: {q/requests.storage: 6Gi}}]
      third:
        kind: PersistentVolumeClaim
        metadata: {name: c}
        templates: [{object: {kind: PersistentVolumeClaim}, quotaUsage: {q/requests.storage: 4Gi}}]
    denies: ["exceeded quota: q, requested: requests.storage=6Gi, used: requests.storage=6Gi, limited: requests.storage=10Gi"]
  - given: {hard: {count/serviceaccounts: 1}, object: {kind: ServiceAccount, metadata: {name: default}}}
    silent: true

internal: true
define:
  # Validation
  templateErrors:
    about: Why the templates of a workload are invalid. Nothing validates those of custom resources, or the name of a future Pod.
    given: {object: Object}
    let:
      invalidFields: >-
        list of (if error.field is empty then "" else error.field + ": ") + error.message
        for template in object.created for error in template.errors where isAboutTemplate(error, template, object)
      forbiddenDeadlines: >-
        list of message "spec.activeDeadlineSeconds: activeDeadlineSeconds in {object.controllerKind} is not Supported"
        for template in object.created where template.deadline is present and object.kind not in ["Job", "CronJob", "PodTemplate"]
    is: if not object.isBuiltIn or object.kind = "Pod" then [] else invalidFields + forbiddenDeadlines
  controllerKind:
    about: The kind that owns the Pods of a workload.
    given: {object: Object}
    is: if object.kind = "Deployment" then "ReplicaSet" else object.kind
  isAboutTemplate:
    about: >-
      Whether the template has the error of its Pod, too. Only a Pod gets requests from its limits, and pod-level defaults,
      which can make its pod-level requests invalid.
    given: {error: Error, template: Template, object: Object}
    let:
      isInvalidSpec: error.stage in ["defaulting", "validation"] and not startsWith(error.field, "metadata")
      isAboutPodRequests: template.kind = "Pod" and startsWith(error.field, "spec.resources.requests")
      comesFromDefaults: no name in object.written.requests where isAboutWrittenRequest(error, template, object, name)
    is: isInvalidSpec and not (isAboutPodRequests and comesFromDefaults)
  isAboutWrittenRequest:
    about: Whether a pod-level request that the template sets has an error even without defaults.
    given: {error: Error, template: Template, object: Object, resource: text}
    let:
      isAboveLimit: contains(error.message, resource + " limit")
      namesRequest: error.field = message "spec.resources.requests[{resource}]"
      isAboutTotal: contains(error.message, "aggregate")
      containersRequestMore: amountOf(writtenTotal(template, object.written), resource) > amountOf(template.resources.requests, resource)
    is: isAboveLimit or (namesRequest and (not isAboutTotal or containersRequestMore))
  written:
    about: The Pod template of a workload before any defaults.
    given: {object: Object}
    is: object.writtenJobPod otherwise object.writtenPod
  writtenRequests:
    about: The requests that a container has in its template already.
    given: {container: Container, originals: list of WrittenContainer}
    # At most one of the originals has the position of the container.
    is: >-
      sum of only(container.resources.requests, original.requests)
      for original in originals where original.position = container.position
  writtenTotal:
    about: What the containers of a template request together (resource.AggregateContainerRequests).
    given: {pod: Template, original: WrittenPod}
    let:
      ofContainers: sum of writtenRequests(container, original.containers) for container in pod.containers
      initSteps: >-
        list of InitStep(amounts: writtenRequests(init, original.initContainers), isSidecar: init.restartPolicy = "Always")
        for init in pod.initContainers
    is: withSidecars(ofContainers, initSteps)
  cannotProgress:
    about: Whether a Deployment may neither add nor remove a Pod.
    given: {object: Object}
    is: (object.strategy.maxSurge otherwise "") in ["0", "0%"] and (object.strategy.maxUnavailable otherwise "") in ["0", "0%"]
  isInvalid:
    about: Whether the API server rejects a workload before it checks the ResourceQuotas.
    given: {object: Object}
    is: object.templateErrors is not empty or object.cannotProgress or object.settingError is not empty
  hasRejectedTemplate:
    about: Whether admission rejects a Pod or claim of an object even if it comes alone.
    given: {object: Object}
    is: any template in object.templates where template.rejection is not empty

  # Quota usage, object by object
  charged:
    about: What the API server tries to add to the usage when the object is applied. The ResourceQuotas exist already.
    given: {demand: Demand}
    let:
      object: demand.object
      isHelmHook: demand.hookPhases is not empty
      isRejectedItself: any template in object.templates where template.kind = object.kind and template.rejection is not empty
    is: if demand.invalid or isHelmHook or object.kind = "ResourceQuota" or isRejectedItself then {} else demand.applied
  chargedBefore:
    about: For each demand, what the accepted objects before it have added.
    let:
      charges: list of demand.charged for demand in demands
      room: minus(hard, only(usedNow, list of key for key in keys of hard))
    # The running total leaves out each charge that does not fit into the room.
    is: sumsWithin(charges, room)
  usedBefore:
    about: The usage when an object is applied, if no controller has acted yet.
    given: {demand: Demand}
    is: usedNow + (item(chargedBefore, demand.position) otherwise {})
  exceededAtOnce:
    about: The keys for which the API server rejects an object.
    given: {demand: Demand}
    is: exceededBy(demand.charged, demand.usedBefore + demand.charged)
  exceededBy:
    about: The keys to which something adds, and whose total is above the limit.
    given: {added: quantities, total: quantities}
    is: list of key for key in keys of hard where amountOf(added, key) > 0 and amountOf(total, key) > hard[key]
  listed:
    about: Amounts as the messages about quotas list them.
    given: {amounts: quantities, names: list of text}
    is: 'join(list of message "{resourceOf(key)}={amountOf(amounts, key)}" for key in names, ",")'
