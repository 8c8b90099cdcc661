facts: 1
about: >-
  The facts about a namespace - its objects, and what admission says about each Pod and claim alone. Amounts are listed by
  key, QUOTA/RESOURCE. A key without a quota, such as /requests.cpu, stands for the whole namespace.

sets:
  a restart policy: {members: [Always, OnFailure, Never], of: ["*.restartPolicy"]}

inputs:
  objects: {type: list of Object, about: "The Namespace and its objects, in the order in which they are applied."}
  resourceQuotas: {type: list of ResourceQuota, about: The ResourceQuotas. They exist before the objects.}
  limitRanges: {type: list of LimitRange, about: The LimitRanges.}
  nodeCount: {type: optional int64, about: How many nodes run a Pod of each DaemonSet.}

notes:
  autoscalers: {type: list of Autoscaler, internal: true, about: The autoscalers.}
  numberedClaims: {type: list of NumberedClaim, internal: true, about: The claims whose names end in a number.}
  demands: {type: list of Demand, internal: true, about: What each object needs.}

conclusions:
  quotaNeeds:
    type: list of QuotaNeed
    about: >-
      What the namespace needs of each resource. From 1.38, the rows change as `usage` does, and a pod-level amount frees containers
      only from that amount.
  smallestPods: {type: list of ResizedPod, internal: true, about: The smallest Pods that VerticalPodAutoscalers can make.}
  largestPods: {type: list of ResizedPod, internal: true, about: The largest ones.}
  injectorKeys: {type: list of text, internal: true, about: The labels and annotations that turn an injector on or off.}
  injectedNames: {type: list of text, internal: true, about: The names of the containers that injectors add.}
  filledAmounts: {type: list of FilledAmount, internal: true, about: What an injector gives a placeholder that lacks these amounts.}

kinds:
  # The objects of the input, and their parts.
  Object:
    about: An object of any kind. A custom resource has its spec and status only under byKind.
    fields:
      # Every object
      apiVersion: {type: text, path: apiVersion, about: Its API group and version.}
      kind: {type: text, path: kind, about: Its kind.}
      name: {type: text, path: metadata.name, about: Its name.}
      namePrefix: {type: text, path: metadata.generateName, about: The beginning of a random name.}
      uid: {type: text, path: metadata.uid, about: Not empty if it is stored in a cluster.}
      labels:
        type: map of text
        path: metadata.labels
        about: Its labels. A Job or ReplicationController without labels has those of its Pod template.
      writtenLabels: {type: map of text, path: metadata.labels, internal: true, seen as: labelsOfObject, about: The labels in its manifest.}
      annotations: {type: map of text, path: metadata.annotations, about: Its annotations.}
      owners: {type: list of Reference, path: metadata.ownerReferences, about: Its owners.}
      stored: {type: optional Object, path: stored, about: The existing object that it replaces.}
      templates: {type: list of Template, path: templates, about: "The Pods and PVCs that it creates. For a Pod or PVC, also itself."}
      eligibleNodes: {type: optional int64, path: podlaw.nodes, internal: true, about: "For a DaemonSet: how many of the Nodes in the input it may use."}
      deployer: {type: text, path: podlaw.deployer, internal: true, about: "For a hook of Argo CD: Flux, if that applies it instead."}
      hasUnknownUsage:
        type: boolean
        path: unknownUsage
        internal: true
        about: Whether it may create Pods or claims that these do not show in full.
      # Workloads
      writtenPod: {type: WrittenPod, path: spec.template.spec, internal: true, about: Its template before any defaults.}
      writtenJobPod: {type: optional WrittenPod, path: spec.jobTemplate.spec.template.spec, internal: true, about: The same for a CronJob.}
      strategy: {type: Strategy, path: spec.strategy, about: How a Deployment replaces its Pods.}
      updateStrategy: {type: Strategy, path: spec.updateStrategy, about: How a DaemonSet or StatefulSet replaces its Pods.}
      revisionHistoryLimit: {type: optional int64, path: spec.revisionHistoryLimit, about: How many old revisions it keeps.}
      writtenReplicas: {type: text, path: spec.replicas, reading: number or text, internal: true, about: Its replicas as they are written.}
      minReady: {type: text, path: spec.minReadySeconds, reading: number or text, internal: true, about: How long a new Pod must be ready.}
      progressDeadline:
        type: text
        path: spec.progressDeadlineSeconds
        reading: number or text
        internal: true
        about: How long a step of an update may take.
      selectedLabels: {type: map of text, path: spec.selector.matchLabels, about: The labels that its Pods must have.}
      requirements: {type: list of Requirement, path: spec.selector.matchExpressions, internal: true, about: The same as expressions.}
      controllerSelector:
        type: map of text
        path: byKind.ReplicationController.spec.selector
        internal: true
        about: The same for a ReplicationController.
      jobPodLabels:
        type: map of text
        path: spec.jobTemplate.spec.template.metadata.labels
        internal: true
        about: The labels of the template of a CronJob.
      podManagement: {type: text, path: spec.podManagementPolicy, about: Whether a StatefulSet starts its Pods in order.}
      firstOrdinal:
        type: text
        path: spec.ordinals.start
        reading: number or text
        about: The ordinal of a StatefulSet's first Pod.
      serviceName: {type: text, path: spec.serviceName, about: The headless Service of a StatefulSet.}
      podLabels: {type: map of text, path: spec.template.metadata.labels, about: The labels of its template.}
      # Jobs and CronJobs
      ownSettings: {type: JobSettings, path: spec, internal: true, about: The numbers of a Job.}
      jobSettings: {type: JobSettings, path: spec.jobTemplate.spec, internal: true, about: The same for a CronJob.}
      concurrency: {type: text, path: spec.concurrencyPolicy, about: Whether the runs of a CronJob may overlap.}
      schedule: {type: text, path: spec.schedule, about: When a CronJob runs.}
      successfulJobsKept:
        type: optional int64
        path: spec.successfulJobsHistoryLimit
        about: How many successful Jobs a CronJob keeps.
      failedJobsKept: {type: optional int64, path: spec.failedJobsHistoryLimit, about: How many failed Jobs a CronJob keeps.}
      jobLifetime:
        type: optional int64
        path: spec.jobTemplate.spec.ttlSecondsAfterFinished
        about: For how many seconds a CronJob's finished Job is kept.
      jobCompletions: {type: optional int64, path: spec.jobTemplate.spec.completions, about: How many Pods of each Job must succeed.}
      lifetime: {type: optional int64, path: spec.ttlSecondsAfterFinished, about: For how many seconds a finished Job is kept.}
      completions: {type: optional int64, path: spec.completions, about: How many Pods of a Job must succeed.}
      # Services
      serviceType: {type: text, path: spec.type, about: The type of a Service.}
      ports: {type: list of Port, path: spec.ports, about: The ports of a Service.}
      allocatesNodePorts:
        type: optional boolean
        path: spec.allocateLoadBalancerNodePorts
        about: Whether a load balancer gets node ports.
      # Autoscalers
      target: {type: Reference, path: spec.scaleTargetRef, about: What a HorizontalPodAutoscaler scales.}
      minReplicas: {type: optional int64, path: spec.minReplicas, about: The fewest replicas that a HorizontalPodAutoscaler sets.}
      maxReplicas: {type: optional int64, path: spec.maxReplicas, about: The most replicas that a HorizontalPodAutoscaler sets.}
      metrics: {type: list of Metric, path: spec.metrics, about: The metrics of a HorizontalPodAutoscaler.}
      keda: {type: optional ScaledObject, path: byKind.ScaledObject.spec, internal: true, about: The spec of a ScaledObject.}
      scaledJob: {type: optional ScaledJob, path: byKind.ScaledJob.spec, internal: true, about: The spec of a ScaledJob.}
      rayScales:
        type: boolean
        path: byKind.RayCluster.spec.enableInTreeAutoscaling
        internal: true
        about: Whether a RayCluster adds workers itself.
      resized:
        type: Reference
        path: byKind.VerticalPodAutoscaler.spec.targetRef
        internal: true
        about: What a VerticalPodAutoscaler resizes.
      resizedName:
        type: text
        path: byKind.VerticalPodAutoscaler.spec.targetRef.name
        internal: true
        about: The name in `resized`. Only a field of the object itself can be the key of a join.
      containerPolicies:
        type: list of ContainerPolicy
        path: byKind.VerticalPodAutoscaler.spec.resourcePolicy.containerPolicies
        about: What a VerticalPodAutoscaler may change in each container.
      updateMode:
        type: text
        path: byKind.VerticalPodAutoscaler.spec.updatePolicy.updateMode
        about: Off if a VerticalPodAutoscaler only recommends.
      # What keeps Pods from starting
      isPaused: {type: boolean, path: spec.paused, about: Whether a Deployment is paused.}
      manager: {type: text, path: spec.managedBy, about: "The controller of a Job, if it names one."}
      replicatedJobs: {type: list of ReplicatedJob, path: byKind.JobSet.spec.replicatedJobs, internal: true, about: The groups of a JobSet.}
      # The status of a stored object
      phase: {type: text, path: byKind.Pod.status.phase, internal: true, about: The phase of a Pod.}
      setGeneration:
        type: optional int64
        path: byKind.StatefulSet.status.observedGeneration
        internal: true
        about: The generation of a StatefulSet that its controller has last acted on.
      daemonGeneration:
        type: optional int64
        path: byKind.DaemonSet.status.observedGeneration
        internal: true
        about: The same for a DaemonSet.
      currentReplicas: {type: int64, path: status.replicas, about: How many Pods a workload has.}
      currentNodes: {type: int64, path: status.currentNumberScheduled, about: How many Pods a DaemonSet has.}
      desiredNodes: {type: optional int64, path: status.desiredNumberScheduled, about: How many Pods a DaemonSet should have.}
      activePods: {type: int64, path: byKind.Job.status.active, about: How many Pods a Job runs.}
      activeJobs: {type: list of Reference, path: byKind.CronJob.status.active, about: The Jobs that a CronJob runs.}
  JobSettings:
    about: The numbers of a Job as they are written.
    fields:
      parallelism: {type: text, path: parallelism, reading: number or text, about: How many Pods run at once.}
      completions: {type: text, path: completions, reading: number or text, about: How many must succeed.}
      backoffLimit: {type: text, path: backoffLimit, reading: number or text, about: How many may fail.}
      deadline: {type: text, path: activeDeadlineSeconds, reading: number or text, about: How long it may run.}
      lifetime: {type: text, path: ttlSecondsAfterFinished, reading: number or text, about: How long it is kept.}
      manager: {type: optional text, path: managedBy, about: The controller that runs it.}
      completionMode: {type: optional text, path: completionMode, about: Indexed if each Pod has a number.}
  Requirement:
    about: An expression of a selector.
    fields:
      key: {type: text, path: key, about: The label.}
      operator: {type: text, path: operator, about: "In, NotIn, Exists or DoesNotExist."}
      values: {type: list of text, path: values, about: The values for the first two.}
  ContainerPolicy:
    about: What a VerticalPodAutoscaler may do with a container.
    fields:
      container: {type: text, path: containerName, about: "The container, or * for all others."}
      mode: {type: text, path: mode, about: Off if the autoscaler does not change this container.}
      least: {type: quantities, path: minAllowed, about: The lowest requests that the autoscaler may set.}
      most: {type: quantities, path: maxAllowed, about: The highest requests that the autoscaler may set.}
      resources:
        type: optional list of text
        path: controlledResources
        about: The resources that the autoscaler changes. The default is cpu and memory.
      values:
        type: text
        path: controlledValues
        about: RequestsOnly if the autoscaler changes only requests. By default, or with RequestsAndLimits, it scales limits too.
  Steps:
    about: The steps of a rolling update as they are written. A string has its quotes.
    fields:
      surge: {type: text, path: maxSurge, reading: with quotes, about: How many extra Pods a rollout may create.}
      unavailable:
        type: text
        path: maxUnavailable
        reading: with quotes
        about: How many Pods may be unavailable during a rollout.
  WrittenPod:
    about: What a template sets itself.
    fields:
      restartPolicy: {type: text, path: restartPolicy, about: When its containers restart.}
      requests: {type: list of text, path: resources.requests, reading: names, about: The requests at pod level.}
      containers: {type: list of WrittenContainer, path: containers, about: Its containers.}
      initContainers: {type: list of WrittenContainer, path: initContainers, about: Its init containers.}
  WrittenContainer:
    about: A container of a template.
    fields:
      requests: {type: list of text, path: resources.requests, reading: names, about: The requests that it sets.}
  Reference:
    about: The name of another object.
    fields:
      kind: {type: text, path: kind, about: Its kind.}
      name: {type: text, path: name, about: Its name.}
  Strategy:
    about: How a workload replaces its Pods.
    fields:
      type: {type: text, path: type, about: "RollingUpdate, Recreate or OnDelete."}
      maxSurge:
        type: optional text
        path: rollingUpdate.maxSurge
        reading: number or text
        about: How many extra Pods a rollout may create.
      maxUnavailable:
        type: optional text
        path: rollingUpdate.maxUnavailable
        reading: number or text
        about: How many Pods may be unavailable during a rollout.
      steps: {type: optional Steps, path: rollingUpdate, about: maxSurge and maxUnavailable as the manifest spells them.}
      partition:
        type: text
        path: rollingUpdate.partition
        reading: number or text
        about: How many Pods of a StatefulSet keep the old template.
  Port:
    about: A port of a Service.
    fields:
      nodePort: {type: int64, path: nodePort, about: "The node port that it asks for, or 0."}
  Metric:
    about: A metric of a HorizontalPodAutoscaler.
    fields:
      type: {type: text, path: type, about: "Where it comes from, such as Resource."}
      fields: {type: list of text, path: ["."], reading: names, about: The names of its fields.}
      podTarget: {type: list of text, path: resource.target, reading: names, about: The fields of the target for the whole Pod.}
      containerTarget:
        type: list of text
        path: containerResource.target
        reading: names
        about: The fields of the target for one container.
      ofPod: {type: optional ResourceMetric, path: resource, about: A resource of the whole Pod.}
      ofContainer: {type: optional ResourceMetric, path: containerResource, about: A resource of one container.}
  ResourceMetric:
    about: The usage of a resource as a metric.
    fields:
      name: {type: text, path: name, about: The resource.}
      container: {type: text, path: container, about: The container. Empty for the whole Pod.}
      utilization: {type: optional int64, path: target.averageUtilization, about: "The target, in percent of the request."}
  ScaledObject:
    about: The spec of KEDA's autoscaler.
    fields:
      target: {type: Reference, path: scaleTargetRef, about: What it scales.}
      minReplicas: {type: int64, path: minReplicaCount, about: The fewest replicas that it sets.}
      maxReplicas: {type: optional int64, path: maxReplicaCount, about: The most replicas that it sets.}
      triggers: {type: list of Trigger, path: triggers, about: What it scales on.}
  Trigger:
    about: A metric of a ScaledObject.
    fields:
      type: {type: text, path: type, about: "The scaler, such as cpu."}
      metricType: {type: text, path: metricType, about: Utilization for a share of the request.}
      oldMetricType: {type: text, path: metadata.type, about: The same in its deprecated place.}
      container: {type: text, path: metadata.containerName, about: The container. Empty for the whole Pod.}
  ScaledJob:
    about: The spec of KEDA's source of Jobs.
    fields:
      maxJobs: {type: optional int64, path: maxReplicaCount, about: How many Jobs may run at once.}
      parallelism: {type: optional int64, path: jobTargetRef.parallelism, about: How many Pods each runs at once.}
      completions: {type: optional int64, path: jobTargetRef.completions, about: How many must succeed.}
  Template:
    about: A Pod or PVC after its defaults, with what admission says about it alone.
    fields:
      kind: {type: text, path: object.kind, about: Pod or PersistentVolumeClaim.}
      name: {type: text, path: object.metadata.name, about: Its name.}
      labels: {type: map of text, path: object.metadata.labels, about: Its labels.}
      annotations: {type: map of text, path: object.metadata.annotations, about: Its annotations.}
      containers: {type: list of Container, path: object.spec.containers, about: Its containers.}
      initContainers: {type: list of Container, path: object.spec.initContainers, about: Its init containers.}
      resources: {type: Resources, path: object.spec.resources, about: "The pod-level resources, or those of a PVC."}
      volumes: {type: list of Volume, path: object.spec.volumes, about: Its volumes.}
      hostNetworkText:
        type: text
        path: object.spec.hostNetwork
        reading: boolean or text
        internal: true
        about: "`True` if it shares the network of its node. A manifest can also have a variable here."
      deviceClaims: {type: list of Reference, path: object.spec.resourceClaims, about: The ResourceClaims of a Pod.}
      deadline: {type: optional int64, path: object.spec.activeDeadlineSeconds, about: How long a Pod may run.}
      gracePeriod:
        type: text
        path: object.spec.terminationGracePeriodSeconds
        reading: number or text
        about: How many seconds a Pod may take to terminate.
      podRequests:
        type: quantities
        path: podRequests
        about: The requests of the whole Pod, with its overhead. From 1.38, without swap and pids, which no valid Pod requests.
      podLimits: {type: quantities, path: podLimits, about: "The limits that it declares, even if one container has none."}
      copies: {type: int64, path: copies, about: How many such Pods or PVCs the workload asks for.}
      quotaUsage:
        type: quantities
        path: quotaUsage
        about: >-
          What it adds to the ResourceQuotas, by key. From 1.38, a quota counts no partial sum of cpu or memory limits, so cap
          `podLimits`.
      rejection: {type: text, path: rejection, about: The name of the finding that rejects it. Empty if it is admitted.}
      defaults: {type: list of Default, path: defaults, about: The requests and limits that LimitRanges have filled in.}
      errors: {type: list of Error, path: errors, internal: true, about: Why it would be rejected without LimitRanges.}
      skippedRanges: {type: list of text, path: skippedLimitRanges, internal: true, about: The LimitRanges that do not apply to it.}
  Default:
    about: A request or limit that a container has from a LimitRange.
    fields:
      field: {type: text, path: path, about: Its path in the Pod.}
      container: {type: text, path: container, about: The name of the container.}
      side: {type: text, path: list, about: "`requests` or `limits`."}
      resource: {type: text, path: resource, about: The resource.}
      amount: {type: quantity, path: amount, about: The amount.}
      limitRange: {type: text, path: limitRange, about: The name of the LimitRange.}
  ReplicatedJob:
    about: A group of Jobs in a JobSet.
    fields:
      name: {type: text, path: name, about: Its name.}
      dependencies: {type: list of Dependency, path: dependsOn, about: The groups that it waits for.}
  Dependency:
    about: What a group of Jobs waits for.
    fields:
      name: {type: text, path: name, about: The other group.}
      state: {type: text, path: status, about: Ready or Complete.}
  InitStep:
    about: What an init container adds to a total.
    fields:
      amounts: {type: quantities, internal: true, about: Its requests or limits.}
      isSidecar: {type: boolean, internal: true, about: Whether it keeps running.}
  Container:
    about: A container.
    fields:
      name: {type: text, path: name, about: Its name.}
      imageName: {type: text, path: image, internal: true, about: Its image.}
      restartPolicy: {type: text, path: restartPolicy, about: Always for a sidecar.}
      resources: {type: Resources, path: resources, about: Its resources.}
  Volume:
    about: A volume of a Pod.
    fields:
      claimName: {type: text, path: persistentVolumeClaim.claimName, about: "The PVC that it mounts, or empty."}
  Resources:
    about: Requests and limits.
    fields:
      requests: {type: quantities, path: requests, about: The requests.}
      limits: {type: quantities, path: limits, about: The limits.}
  Error:
    about: A rejection of a Pod or claim.
    fields:
      stage: {type: text, path: stage, about: The stage of admission.}
      field: {type: text, path: field, about: The field.}
      message: {type: text, path: message, about: The message of Kubernetes.}
  ResourceQuota:
    about: A v1.ResourceQuota.
    fields:
      name: {type: text, path: metadata.name, about: Its name.}
      hard: {type: quantities, path: spec.hard, about: "The limits, by resource."}
      scopes: {type: list of text, path: spec.scopes, about: The scopes that limit which objects count.}
      expressions: {type: list of ScopeExpression, path: spec.scopeSelector.matchExpressions, about: The same as expressions.}
      used: {type: quantities, path: status.used, about: "What the namespace uses, by resource."}
      finishedPods:
        type: optional int64
        path: status.finishedPods
        internal: true
        about: How many Pods of its namespace have finished. podlaw adds it in a cluster.
      usedByReplacements:
        type: quantities
        path: status.usedByReplacements
        internal: true
        about: What the running Pods use once they are replaced. podlaw adds it for an export or a cluster.
  ScopeExpression:
    about: A condition of a ResourceQuota on the objects that count.
    fields:
      scope: {type: text, path: scopeName, about: The scope.}
      operator: {type: text, path: operator, internal: true, about: "In, NotIn, Exists or DoesNotExist."}
      values: {type: list of text, path: values, internal: true, about: The values for In and NotIn.}
  LimitRange:
    about: A v1.LimitRange.
    fields:
      name: {type: text, path: metadata.name, about: Its name.}
      items: {type: list of LimitRangeItem, path: spec.limits, about: Its items.}
  LimitRangeItem:
    about: An item of a LimitRange.
    fields:
      type: {type: text, path: type, about: What it limits.}
      minimums: {type: list of text, path: min, reading: names, about: The resources with a minimum.}
      maximums: {type: list of text, path: max, reading: names, about: The resources with a maximum.}
      least: {type: quantities, path: min, about: The minimums.}
      most: {type: quantities, path: max, about: The maximums.}
      defaultLimits: {type: quantities, path: default, internal: true, about: The default limits.}
      ratios: {type: list of text, path: maxLimitRequestRatio, reading: names, about: The resources with a maximum ratio.}
  # What the rules note and conclude.
  Autoscaler:
    about: What scales a workload.
    fields:
      object: {type: Object, about: "The HorizontalPodAutoscaler or ScaledObject, or a workload that scales itself."}
      kind: {type: text, about: The kind of the workload.}
      name: {type: text, about: Its name.}
      least: {type: int64, about: The fewest replicas.}
      most: {type: int64, about: The most replicas.}
  ResizedPod:
    about: A template at one bound of its VerticalPodAutoscaler.
    fields:
      object: {type: int64, internal: true, about: The position of its workload.}
      template: {type: int64, internal: true, about: Its position there.}
      scaler: {type: text, internal: true, about: The name of the autoscaler.}
      amounts: {type: list of ResizedAmount, internal: true, about: What the autoscaler sets.}
  ResizedAmount:
    about: What a VerticalPodAutoscaler gives a container of one resource.
    fields:
      container: {type: text, internal: true, about: The name of the container.}
      resource: {type: text, internal: true, about: The resource.}
      request: {type: quantity, internal: true, about: The request.}
      limit: {type: optional quantity, internal: true, about: The limit.}
  FilledAmount:
    about: A request or limit that an injector fills in.
    fields:
      container: {type: text, internal: true, about: The name of the container.}
      side: {type: text, internal: true, about: "`requests` or `limits`."}
      resource: {type: text, internal: true, about: The resource.}
      usual: {type: text, internal: true, about: The amount with the default settings of the injector.}
      least: {type: text, internal: true, about: The smallest amount that other settings could give.}
  NumberedClaim:
    about: A claim that a StatefulSet may use instead of creating one.
    fields:
      stem: {type: text, about: Its name without the number.}
      ordinal: {type: int64, about: The number.}
  Demand:
    about: What an object needs, by key.
    fields:
      object: {type: Object, about: The object.}
      invalid: {type: boolean, about: Whether the API server rejects it before it checks the ResourceQuotas.}
      hookPhases: {type: list of text, about: The phases in which Helm runs it as a hook.}
      presence: {type: list of text, about: The phases in which that hook may exist.}
      replicas: {type: int64, about: How many Pods it has at rest.}
      perReplica: {type: quantities, about: What one Pod and its claims need.}
      current: {type: quantities, about: What it holds already.}
      applied: {type: quantities, about: What the API server adds at once when it is applied.}
      atRest: {type: quantities, about: What it needs with all replicas.}
      surge: {type: quantities, about: What an update adds to that.}
      scaling: {type: quantities, about: What its autoscaler can add.}
      fullSurge: {type: quantities, about: What an update adds at full scale.}
      history: {type: quantities, about: What the objects that it keeps add.}
  QuotaNeed:
    about: What a namespace needs of one resource, including what other objects use already.
    fields:
      quota: {type: text, about: The ResourceQuota. Empty for the whole namespace.}
      resource: {type: text, about: "The resource, such as requests.cpu."}
      hard: {type: optional quantity, about: What the ResourceQuota allows.}
      atRest: {type: quantity, about: The quota that is needed when all replicas run.}
      duringUpdates: {type: quantity, about: "While all workloads are updated, with Helm hooks and kept objects."}
      atFullScale: {type: quantity, about: The quota that is needed with each autoscaler at its maximum.}
      peak: {type: quantity, about: The quota that is needed during rollouts at that maximum.}
      raiseTo: {type: optional quantity, about: "The peak, if the ResourceQuota allows less or a new one can limit the resource."}
      unsetIn:
        type: optional text
        about: "An object that a ResourceQuota for this resource rejects, because a container does not set it."

examples:
  # Examples begin with the ResourceQuota q, the Deployment web whose Pod needs 1 cpu, and its autoscaler, which is called second.
  shorthands:
    hard: resourceQuotas.0.spec.hard
    used: resourceQuotas.0.status.used
    object: objects.0
    spec: objects.0.spec
    status: objects.0.status
    rollingUpdate: objects.0.spec.strategy.rollingUpdate
    template: objects.0.templates.0
    podMetadata: objects.0.templates.0.object.metadata
    podSpec: objects.0.templates.0.object.spec
    autoscaler: objects.1.spec
    second: objects.1
    third: objects.2
  bases:
    resourceQuotas.0: {metadata: {name: q}}
    limitRanges.0: {metadata: {name: bounds}}
    objects.0: {kind: Deployment, metadata: {name: web}}
    objects.0.templates.0: {copies: 1, quotaUsage: {q/cpu: 1}}
    objects.0.templates.0.object: {kind: Pod}
    objects.1: {kind: HorizontalPodAutoscaler, metadata: {name: second}}
    objects.1.spec: {scaleTargetRef: {kind: Deployment, name: web}}
    objects.2: {metadata: {name: third}}
