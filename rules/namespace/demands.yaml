# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: demands
version: 0.3.4
about: What each object needs of the ResourceQuotas, with all that its controller creates.

# The first four rules note autoscalers and claims. The last one uses these notes to work out the demand of each object.
# An object's `templates` are the Pods and claims that it is or creates, each with the number of its `copies`.
#
# For example, a Deployment has 4 replicas of 1 cpu, the default maxSurge of 25 %, and an autoscaler with a maximum of 8. Its demand
# in cpu is: perReplica 1, atRest 4, surge 1 (the extra Pod of an update), scaling 4, and fullSurge 2 (the extra Pods at 8 replicas).
for each: {object: objects}

rules:
- name: HorizontalPodAutoscaler
  source: podautoscaler.reconcileAutoscaler
  when: object.kind = "HorizontalPodAutoscaler"
  note:
    autoscalers:
      object: object
      kind: object.target.kind
      name: object.target.name
      least: object.minReplicas otherwise 1
      most: object.maxReplicas otherwise 1
  examples:
  - given: {template: {}, autoscaler: {minReplicas: 2, maxReplicas: 10}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 2, duringUpdates: 3, atFullScale: 10, peak: 13, raiseTo: 13}
  - given: {template: {}}
    silent: true

- name: ScaledObject
  source: KEDA, ScaledObject specification
  when: object.keda is present
  note:
    autoscalers:
      object: object
      kind: if object.keda.target.kind is empty then "Deployment" else object.keda.target.kind
      name: object.keda.target.name
      least: object.keda.minReplicas
      most: object.keda.maxReplicas otherwise 100
  examples:
  - given: {template: {copies: 0}, third: {byKind: {ScaledObject: {spec: {scaleTargetRef: {name: web}}}}}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 0, duringUpdates: 0, atFullScale: 100, peak: 125, raiseTo: 125}
  - given: {template: {}}
    silent: true

- name: own maximum
  about: A ScaledJob and a Knative Service are their own autoscalers.
  source: KEDA, ScaledJob.MaxReplicaCount; Knative, scale bounds
  let:
    most: if object.scaledJob is present then (object.scaledJob.maxJobs otherwise 100) * object.podsPerJob else object.maxScale
  when: most > 0
  note:
    autoscalers: {object: object, kind: object.kind, name: object.name, least: 0, most: most}
  examples:
  - given: {object: {kind: ScaledJob, byKind: {ScaledJob: {spec: {jobTargetRef: {parallelism: 3, completions: 2}}}}}, template: {copies: 2}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 2, duringUpdates: 2, atFullScale: 200, peak: 200, raiseTo: 200}
  - given:
      object: {apiVersion: serving.knative.dev/v1, kind: Service}
      podMetadata: {annotations: {autoscaling.knative.dev/max-scale: many}}
    silent: true

- name: numbered claim
  about: A StatefulSet uses an existing claim such as data-web-1 instead of creating it.
  source: statefulset.createPersistentVolumeClaims
  let: {ordinal: value(quantity(lastPart(object.name)))}
  when: object.kind = "PersistentVolumeClaim" and ordinal is present
  note:
    numberedClaims: {stem: stemOf(object.name), ordinal: ordinal}
  examples:
  - given:
      object: {kind: StatefulSet}
      template: {copies: 2, object: {kind: PersistentVolumeClaim, metadata: {name: data-web-0}}, quotaUsage: {}}
      second: {kind: PersistentVolumeClaim, metadata: {name: data-web-1}}
      third: {kind: PersistentVolumeClaim, metadata: {name: data-web-2}}
    concludes:
      quotaNeeds:
      - {quota: "", resource: persistentvolumeclaims, atRest: 1, duringUpdates: 1, atFullScale: 1, peak: 1, raiseTo: 1}
  - given: {object: {kind: PersistentVolumeClaim}}
    silent: true

- name: demand
  about: >-
    facts.yaml explains each field. Other files decide whether the object is invalid (apply.yaml), its hook phases (quota-needs.yaml),
    the extra Pods of an update (rolling-updates.yaml) and what it keeps (history.yaml).
  when: object.isLastOfItsName and not object.isCountedByOwner
  note:
    demands:
      object: object
      invalid: object.isInvalid
      hookPhases: object.phases
      presence: object.presentIn
      replicas: object.replicas
      perReplica: object.replicaUsage
      current: if object.existing is present then object.existing.currentUsage else {}
      applied: >-
        if object.existing is present then minus(object.ownUsage, object.existing.ownUsage) else atSyncPeak(object, object.ownUsage)
      atRest: atSyncPeak(object, object.ownUsage + controlledUsage(object, 1) + object.replicasUsage)
      surge: multipliedBy(object.replicaUsage, surgeOf(object, object.replicas))
      scaling: multipliedBy(object.replicaUsage, object.mostReplicas - object.replicas)
      fullSurge: multipliedBy(object.replicaUsage, surgeOf(object, object.mostReplicas))
      history: object.keptUsage
  examples:
  - about: of Argo CD's hooks, only the phase that needs the most counts
    given:
      object: {kind: Job, metadata: {name: a, annotations: {argocd.argoproj.io/hook: PreSync}}}
      template: {copies: 2}
      second:
        kind: Job
        metadata: {name: b, annotations: {argocd.argoproj.io/hook: PostSync, argocd.argoproj.io/sync-wave: "1"}}
        templates: [{copies: 3, quotaUsage: {q/cpu: 1}}]
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 3, duringUpdates: 3, atFullScale: 3, peak: 3, raiseTo: 3}
  - about: a hook that names no wave runs together with those of wave 0
    given:
      object: {kind: Job, metadata: {name: a, annotations: {argocd.argoproj.io/hook: PreSync}}}
      template: {copies: 2}
      second:
        kind: Job
        metadata: {name: b, annotations: {argocd.argoproj.io/hook: PreSync, argocd.argoproj.io/sync-wave: "0"}}
        templates: [{copies: 3, quotaUsage: {q/cpu: 1}}]
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 5, duringUpdates: 5, atFullScale: 5, peak: 5, raiseTo: 5}
  - about: the later of two objects with one name counts
    given: {template: {copies: 9}, second: {kind: Deployment, metadata: {name: web}, templates: [{copies: 4, quotaUsage: {q/cpu: 1}}]}}
    concludes:
      quotaNeeds:
      - {quota: q, resource: cpu, atRest: 4, duringUpdates: 5, atFullScale: 4, peak: 5, raiseTo: 5}

internal: true
tables:
  controlledResource:
    about: The object count to which the controller of a workload adds.
    by: [kind]
    gives: text
    rows:
      Deployment: count/replicasets.apps
      StatefulSet: count/controllerrevisions.apps
      DaemonSet: count/controllerrevisions.apps
      CronJob: count/jobs.batch
    otherwise: none

define:
  # Argo CD's hooks. A step is a phase and a wave, such as "PreSync:0". Argo CD waits for the hooks of one step before it starts the next.
  syncSteps:
    about: The steps in which Argo CD runs a Job or Pod as a hook. Empty if it is also a Helm hook, never runs, or Flux applies it.
    given: {object: Object}
    let:
      named: split(object.annotations["argocd.argoproj.io/hook"] otherwise "", ",")
      wave: wholeNumberIn(object, "argocd.argoproj.io/sync-wave") otherwise wholeNumberIn(object, "helm.sh/hook-weight") otherwise 0
    is: >-
      if object.kind not in ["Job", "Pod"] or object.phases is not empty or object.hasRejectedTemplate or object.deployer = "Flux" then []
      else list of message "{phase}:{wave}" for phase in ["PreSync", "Sync", "PostSync", "SyncFail", "PreDelete", "PostDelete"]
      where (any entry in named where phase in split(entry, " "))
  wholeNumberIn:
    about: The number in an annotation, or absent. The addition gives "01" the spelling of "1".
    given: {object: Object, annotation: text}
    let:
      written: object.annotations[annotation] otherwise ""
    is: if matches(written, "[-+]?[0-9]+") then quantity(written) + 0 else absent
  syncHooks:
    about: The hooks of Argo CD that count.
    is: >-
      list of object for object in objects
      where object.syncSteps is not empty and object.isLastOfItsName and not object.isCountedByOwner and not object.isInvalid
  usageBySyncStep:
    about: What these hooks use in each step, under keys such as "PreSync:0 q/cpu".
    is: sum of prefixed(step + " ", object.ownUsage + object.replicasUsage) for object in syncHooks for step in object.syncSteps
  peakSyncStep:
    about: The step that needs the most of a key.
    given: {key: text}
    let:
      entries: sorted(list of entry for entry in keys of usageBySyncStep where after(entry, " ") = key)
      most: (max of amountOf(usageBySyncStep, entry) for entry in entries) otherwise 0
    is: upTo((first entry in entries where amountOf(usageBySyncStep, entry) = most) otherwise "", " ")
  atSyncPeak:
    about: Amounts without the keys of which the hooks of another step need more. A finished hook still counts as an object.
    given: {object: Object, amounts: quantities}
    let:
      freed: >-
        list of key for key in keys of amounts
        where not matches(resourceOf(key), "count/.*|(.*/)?(persistentvolumeclaims|requests[.]storage)")
        and peakSyncStep(key) not in object.syncSteps
    is: if object.syncSteps is empty then amounts else without(amounts, freed)

  # Amounts by key. A key is QUOTA/RESOURCE, such as compute/requests.cpu.
  minus:
    about: The difference of amounts.
    given: {amounts: quantities, others: quantities}
    is: amounts + multipliedBy(others, -1)
  quotaOf:
    about: The ResourceQuota of a key.
    given: {key: text}
    is: upTo(key, "/")
  resourceOf:
    about: The resource of a key.
    given: {key: text}
    is: after(key, "/")
  prefixed:
    about: Amounts with a text before each name.
    given: {prefix: text, amounts: quantities}
    let:
      prefixedNames: list of prefix + name for name in keys of amounts
    is: 'map of key: amounts[after(key, prefix)] for key in prefixedNames'
  lastPart:
    about: What follows the last dash in a name.
    given: {name: text}
    let:
      parts: split(name, "-")
    is: item(parts, size(parts) - 1) otherwise ""
  stemOf:
    about: A name up to its last dash.
    given: {name: text}
    is: withoutEnd(name, lastPart(name))

  # Object counts
  hasScopes:
    about: Whether a ResourceQuota counts only some Pods or claims, and nothing else.
    given: {quota: ResourceQuota}
    is: quota.scopes is not empty or quota.expressions is not empty
  unscopedKeys:
    about: The keys that can count objects of any kind.
    let:
      limits: sum of prefixed(quota.name + "/", quota.hard) for quota in resourceQuotas where not quota.hasScopes
    is: list of key for key in keys of limits
  counted:
    about: A number of objects, under the keys of some resources.
    given: {resources: list of text, number: int64}
    is: 'map of key: decimalQuantity(number) for key in unscopedKeys where resourceOf(key) in resources'
  group:
    about: The API group of an object.
    given: {object: Object}
    is: if contains(object.apiVersion, "/") then upTo(object.apiVersion, "/") else ""
  pluralOf:
    about: The resource name of a kind in lower case, by the rules of English.
    given: {kind: text}
    is: >-
      if kind = "endpoints" then kind
      else if matches(kind, ".*(s|x|ch|sh)") then kind + "es"
      else if matches(kind, ".*[^aeiou]y") then withoutEnd(kind, "y") + "ies"
      else kind + "s"
  countNames:
    about: The resources under which a ResourceQuota counts the objects of a kind.
    given: {plural: text, apiGroup: text}
    is: >-
      if plural in neverCounted then []
      else if apiGroup is empty then [plural, "count/" + plural]
      else [message "count/{plural}.{apiGroup}"]
  ownCountNames:
    about: The resources under which a ResourceQuota counts an object.
    given: {object: Object}
    is: countNames(pluralOf(lowercased(object.kind)), object.group)
  isBuiltIn:
    about: Whether a workload or Service is Kubernetes' own. The group of a custom resource with the same kind has a dot.
    given: {object: Object}
    is: not contains(object.group, ".")

  # Which objects count
  isLastOfItsName:
    about: Whether no later object of the input replaces this one.
    given: {object: Object}
    is: >-
      object.name is empty or (no other in objects
      where other.kind = object.kind and other.name = object.name and other.group = object.group and other.position > object.position)
  isCountedByOwner:
    about: Whether a workload of the input stands for this object, directly or through a ReplicaSet or Job.
    given: {object: Object}
    is: object.templates is not empty and (any owner in object.owners where leadsToWorkload(owner))
  leadsToWorkload:
    about: Whether an owner is a workload of the input, or a ReplicaSet or Job that is named after one, as web-5d8f is after web.
    given: {owner: Reference}
    let:
      parentKind: if owner.kind = "Job" then "CronJob" else "Deployment"
      parentName: withoutEnd(stemOf(owner.name), "-")
    is: isWorkload(owner.kind, owner.name) or (owner.kind in ["ReplicaSet", "Job"] and isWorkload(parentKind, parentName))
  isWorkload:
    internal: false
    about: Whether the input has such an object, and it creates Pods or PVCs.
    given: {kind: text, name: text}
    is: any other in objects where other.kind = kind and other.name = name and other.templates is not empty
  existing:
    about: The object as the cluster has it now. Absent for a new one.
    given: {object: Object}
    let:
      isNew: object.uid is empty and object.currentReplicas = 0
    # An object that was exported from the cluster stands for itself. For a new one, `stored` is absent.
    is: if object.stored is present or isNew then object.stored else object

  # How many Pods a workload has
  autoscaler:
    internal: false
    about: What scales a workload; of several, the one with the highest minimum. A HorizontalPodAutoscaler leaves one with 0 replicas alone.
    given: {object: Object}
    let:
      canScale: object.kind not in ["Job", "CronJob", "DaemonSet"]
      hasReplicas: any template in object.templates where template.copies > 0
      scalers: >-
        list of scaler for scaler in autoscalers
        where scaler.kind = object.kind and scaler.name = object.name and canScale and (scaler.object.keda is present or hasReplicas)
    is: last scaler in scalers where (every other in scalers where other.least <= scaler.least)
  podsPerJob:
    about: How many Pods each Job of a ScaledJob runs at once.
    given: {object: Object}
    let:
      parallelism: object.scaledJob.parallelism otherwise 1
      completions: object.scaledJob.completions
    is: if completions is absent then parallelism else smaller(parallelism, completions)
  isKnative:
    about: Whether an object belongs to Knative Serving.
    given: {object: Object}
    is: object.group = "serving.knative.dev"
  maxScale:
    about: The most Pods of a Knative Service. With 0, the settings of the cluster decide.
    given: {object: Object}
    is: sum of pod.annotatedMaxScale for pod in object.templates where object.isKnative
  annotatedMaxScale:
    about: The maximum in the annotations of a template, in either spelling, or 0.
    given: {pod: Template}
    let:
      annotation: pod.annotations["autoscaling.knative.dev/max-scale"] otherwise pod.annotations["autoscaling.knative.dev/maxScale"]
    is: value(quantity(annotation)) otherwise 0
  nodes:
    about: On how many nodes a DaemonSet runs, if that is known.
    given: {object: Object}
    is: object.existing.desiredNodes otherwise object.eligibleNodes otherwise nodeCount
  isIdle:
    about: Whether a workload gets no Pods, because it is a Deployment that starts paused, or a Job of another controller.
    given: {object: Object}
    let:
      startsPaused: object.isPaused and object.existing is absent
      hasOtherController: object.manager not in ["", "kubernetes.io/job-controller"]
    is: startsPaused or hasOtherController
  copiesOf:
    about: How many copies of a template exist at rest.
    given: {object: Object, template: Template}
    is: >-
      if object.isIdle then 0
      else if object.kind = "DaemonSet" then object.nodes otherwise 1
      else withinScaler(object.autoscaler, template.copies)
  withinScaler:
    about: A number of replicas within the bounds of an autoscaler, if there is one.
    given: {scaler: optional Autoscaler, count: int64}
    is: if scaler is present then smaller(larger(count, scaler.least), scaler.most) else count
  created:
    about: The Pods and claims that a controller creates for an object.
    given: {object: Object}
    is: list of template for template in object.templates where template.kind != object.kind
  replicas:
    internal: false
    about: How many Pods a workload has at rest.
    given: {object: Object}
    is: sum of copiesOf(object, template) for template in object.created where template.kind != "PersistentVolumeClaim"
  mostReplicas:
    internal: false
    about: How many it has at full scale.
    given: {object: Object}
    is: object.autoscaler.most otherwise object.replicas

  # What Pods and claims need
  usage:
    internal: false
    about: >-
      What a Pod or PVC adds to the ResourceQuotas and to the whole namespace. From 1.38, it changes as `quotaUsage` and
      `podRequests` do, but keys such as /limits.memory keep the declared sum.
    given: {template: Template}
    let:
      # A key without the name of a quota, such as /requests.cpu, stands for the whole namespace.
      requests: prefixed("/requests.", template.podRequests + only(template.resources.requests, ["storage"]))
      limits: prefixed("/limits.", only(template.podLimits, ["cpu", "memory", "ephemeral-storage"]))
      countKey: '"/" + pluralOf(lowercased(template.kind))'
      objectCount: 'map of key: decimalQuantity(1) for key in [countKey] where template.kind is not empty'
    is: template.quotaUsage + requests + limits + objectCount
  replicaUsage:
    about: What one Pod of a workload needs, with its claims.
    given: {object: Object}
    is: sum of template.usage for template in object.created
  usageOfCopies:
    about: What copies of a template need. A StatefulSet creates no claim that the input has already.
    given: {template: Template, copies: int64}
    let:
      start: template.ordinal
      existingClaims: >-
        count of claim in numberedClaims where claim.stem = stemOf(template.name)
        and start is present and claim.ordinal >= start and claim.ordinal - start < copies
        and template.kind = "PersistentVolumeClaim"
    # For example, 3 replicas need data-web-0 to data-web-2. If the input has data-web-1, only 2 claims are created.
    is: multipliedBy(template.usage, copies - existingClaims)
  ordinal:
    about: The number in the name of the first claim of a StatefulSet, which is its ordinals.start. Absent for other names.
    given: {template: Template}
    is: value(quantity(lastPart(template.name)))
  replicasUsage:
    about: What all Pods of a workload need, with their claims.
    given: {object: Object}
    let:
      ofAllTemplates: sum of usageOfCopies(template, copiesOf(object, template)) for template in object.created
      # Each group of a JobSet has one template, and groups that wait for each other never run together.
      isJobSet: object.replicatedJobs is not empty and size(object.replicatedJobs) = size(object.created)
    is: if isJobSet then (max of usageBeside(object, job) for job in object.replicatedJobs) else ofAllTemplates
  usageBeside:
    about: What a group of a JobSet needs together with the groups that can run at the same time.
    given: {object: Object, job: ReplicatedJob}
    is: >-
      sum of usageOfCopies(template, copiesOf(object, template)) for template in object.created for other in object.replicatedJobs
      where other.position = template.position and not waitsFor(object, job, other) and not waitsFor(object, other, job)
  followsDirectly:
    about: Whether a group of a JobSet starts only when another one that it names is complete.
    given: {job: ReplicatedJob, earlier: ReplicatedJob}
    is: any dependency in job.dependencies where dependency.name = earlier.name and dependency.state = "Complete"
  waitsFor:
    about: Whether a group starts only when an earlier one is complete, directly or through all groups between them.
    given: {object: Object, job: ReplicatedJob, earlier: ReplicatedJob}
    let:
      isChainUnbroken: >-
        no later in object.replicatedJobs
        where later.position > earlier.position and later.position <= job.position and not continuesChain(object, later, earlier)
    is: followsDirectly(job, earlier) or (job.position > earlier.position and isChainUnbroken)
  continuesChain:
    about: Whether a group follows the start of a chain, or a group between the two.
    given: {object: Object, job: ReplicatedJob, start: ReplicatedJob}
    is: any previous in before(object.replicatedJobs, job) where previous.position >= start.position and followsDirectly(job, previous)

  # What other objects need
  controlledUsage:
    about: What a number of the ReplicaSets, ControllerRevisions or Jobs of a workload need.
    given: {object: Object, number: int64}
    is: if object.kind = "CronJob" and object.replicas = 0 then {} else counted([controlledResource[object.kind]], number)
  ownUsage:
    about: What the object itself needs (generic.objectCountEvaluator, core.serviceEvaluator).
    given: {object: Object}
    let:
      asPodOrClaim: sum of template.usage for template in object.templates where template.kind = object.kind
      isInEveryNamespace: object.kind + "/" + object.name in ["ConfigMap/kube-root-ca.crt", "ServiceAccount/default"]
      loadBalancers: if object.serviceType = "LoadBalancer" then counted(["services.loadbalancers"], 1) else {}
      ports: if object.serviceType in ["LoadBalancer", "NodePort"] then counted(["services.nodeports"], object.nodePorts) else {}
    is: >-
      if object.kind in ["Pod", "PersistentVolumeClaim"] then asPodOrClaim
      else if isInEveryNamespace then {}
      else counted(object.ownCountNames, 1) + loadBalancers + ports
  nodePorts:
    about: How many node ports a Service of a type with node ports gets.
    given: {object: Object}
    is: count of port in object.ports where (object.allocatesNodePorts otherwise true) or port.nodePort != 0

  # What stored objects hold already
  currentCopies:
    about: How many copies of a template a stored object has. A custom resource is taken to have all.
    given: {object: Object, template: Template}
    let:
      # Each kind has only one of these in its status.
      reported: object.currentReplicas + object.currentNodes + object.activePods + size(object.activeJobs) * template.copies
    is: if object.kind = "Pod" or not object.isBuiltIn then template.copies else reported
  currentUsage:
    about: What a stored object holds.
    given: {object: Object}
    let:
      controlledObjects: if object.kind = "CronJob" then size(object.activeJobs) else 1
      ofPodsAndClaims: sum of usageOfCopies(template, currentCopies(object, template)) for template in object.created
    is: object.ownUsage + controlledUsage(object, controlledObjects) + ofPodsAndClaims
