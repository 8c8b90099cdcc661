# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/policy.schema.json
policy: kubernetes-node
version: 0.1.0
about: >-
  What the kubelet does with the Pods on a node - OOM scores, cgroup values, limits on local storage, and eviction.
  Only questions about nodes use this policy.
operations: [CREATE]

# The Pod arrives as admission leaves it, and is one of the Pods on the node. A question of ../policy.yaml prepares both.
handover: {admitted: pod, joins: nodePods, by: placement}

# Definitions of the main policy, with those that they use. In Kubernetes, the API server and the kubelet share this code.
shares:
- allContainers
- sidecars
- effectiveRequests
- effectiveLimits
- podLevelRequests
- podLevelLimits
- limitsBeforeOverhead
- limitedResources
- asEnforced
- computedClass
- classReason
- storageBudget
- isCapped
- isFinished
- nodeRepeatsNames
- largestMemoryVolume
- memoryForPods
- namespaceOrDefault
- fillsNode
- takesHalf
- takesQuarter
# Only folders that were written for an earlier release use these.
- classOfLists
- classRequests
- classLimits
- isLimitedThroughout

# What a request can ask. A question runs its `stages`, and `needs` these inputs of facts.yaml.
questions:
- question: totals
  about: The requests, the limits and the QoS class of a stored Pod, as the kubelet sees them.
  stages: [kubeletSettings, totals, reportedLimits]
  needs: [pod]
  each: {pod: nodePods}
- question: oomScore
  about: The OOM score adjustment of each container.
  stages: [kubeletSettings, oomScore]
  needs: [pod, node]
  each: {pod: nodePods}
- question: cgroup
  about: The cgroup values of a Pod and its containers, and the size of each emptyDir in memory.
  stages: [kubeletSettings, cgroup]
  needs: [pod]
  each: {pod: nodePods}
- question: localStorageBudget
  about: The limit on local storage of a Pod, and what can use it.
  stages: [kubeletSettings, localStorageBudget]
  needs: [pod]
  each: {pod: nodePods}
- question: usage
  about: The usage of each Pod, as the kubelet measures it.
  stages: [kubeletSettings, summaryOrigin, assumedUsage, statistics, usage]
  needs: [nodePods, summary]
- question: localStorage
  about: Which Pods the kubelet evicts because they exceed their limits on local storage.
  stages: [kubeletSettings, summaryOrigin, assumedUsage, statistics, localStorage, evicted]
  needs: [nodePods, summary]
- question: localStorageReport
  about: The limits on local storage of each Pod, its usage, and the space that is left.
  stages: [kubeletSettings, summaryOrigin, assumedUsage, statistics, localStorage, localStorageReport]
  needs: [nodePods, summary]
  answers: [localStorageReport, localStorageCause, localStorageMessage]
- question: ranking
  about: Which Pod the kubelet evicts first when a resource runs short.
  stages: [kubeletSettings, summaryOrigin, assumedUsage, statistics, ranking]
  needs: [nodePods, summary, signal]
  each:
    signal:
    - memory.available
    - allocatableMemory.available
    - nodefs.available
    - nodefs.inodesFree
    - imagefs.available
    - imagefs.inodesFree
    - containerfs.available
    - containerfs.inodesFree
    - pid.available
- question: rankingReasons
  about: Why each Pod in the ranking is before the next one.
  stages: [kubeletSettings, summaryOrigin, assumedUsage, statistics, ranking, rankingReasons]
  needs: [nodePods, summary, signal]
  answers: [rankingReasons, ranking]
- question: thresholds
  about: The eviction thresholds that result from the settings, or why the kubelet rejects them.
  stages: [kubeletSettings, evictionSettings]
- question: nodePressure
  about: >-
    One cycle of the eviction manager - thresholds, conditions and possible evictions. The answer contains the state
    for the next cycle.
  stages:
    [kubeletSettings, summaryOrigin, assumedUsage, statistics, evictionSettings, localStorage, nodePressure, ranking,
     nodePressureEviction, evicted, kubeletAdmission]
  needs: [nodePods, summary, at]
  answers:
  - configError
  - filledIn
  - observations
  - quantities
  - observed
  - met
  - nodeConditions
  - localStorageMessage
  - starved
  - signals
  - nodeReclaim
  - evictions
  - admit
  - history
  - conditionsSeen
  - observationsSeen
- question: outlook
  internal: true
  about: For each Pod, whether the kubelet evicts it, and its rank for each signal with the reason.
  stages:
    [kubeletSettings, summaryOrigin, assumedUsage, statistics, evictionSettings, localStorage, nodePressure, everySignal, ranking,
     nodePressureEviction, evicted, outlook, laterCycles, newPod]
  needs: [nodePods, summary]
  answers:
    [outlooks, laterCycles, victims, hasAssumedThresholds, fitDoubts, missingUsage, ranks, usageThresholds, nodeConditions,
     shortages, obstacle, victimDoubts, reclaims, diskAssumption]
  in reports: false
- question: newPod
  internal: true
  about: Whether the conditions and taints of the Node keep the Pod of the request away. It needs no summary.
  stages: [evictionSettings, newPod]
  needs: [node, nodePods]
  answers: [obstacle, fitDoubts, notReady, conditionsOfNode]
  in reports: false
- question: assumedUsage
  internal: true
  about: Whether the Pod can reach the usage that the request assumes.
  stages: [kubeletSettings, assumedUsage, evictionSettings, assumedLimits]
  answers: [certainEviction]
  needs: [pod, assumedUsage]
  in reports: false

# The steps of the kubelet, in order, each with its rule sets.
stages:
- stage: kubeletSettings
  about: The kubelet checks its settings.
  rulesets: [kubelet-settings]
- stage: summaryOrigin
  internal: true
  about: The statistics must be those of this node.
  rulesets: [summary-origin]
- stage: assumedUsage
  internal: true
  about: The assumed usage must make sense.
  rulesets: [assumed-usage]
- stage: statistics
  internal: true
  about: Statistics are matched with Pods.
  rulesets: [statistics]
- stage: totals
  about: The kubelet computes requests, limits and the QoS class.
  rulesets: [totals, classes, not-modelled]
- stage: oomScore
  about: The kubelet computes OOM scores.
  rulesets: [oom-score]
- stage: cgroup
  about: The kubelet and the container runtime set cgroup values.
  rulesets: [cgroups, cgroup-files, memory-volumes-on-node, remarks]
- stage: localStorageBudget
  about: What local storage is limited by, and what uses it.
  rulesets: [local-storage-budget]
- stage: usage
  about: The kubelet measures usage.
  rulesets: [pod-usage]
- stage: localStorage
  about: The kubelet checks limits on local storage. This happens before it handles node pressure.
  rulesets: [local-storage]
- stage: localStorageReport
  about: Reports the usage and the limit of each check on local storage.
  rulesets: [local-storage-report]
- stage: evictionSettings
  about: The kubelet reads its eviction settings.
  rulesets: [eviction-settings]
- stage: assumedLimits
  internal: true
  about: The assumed usage is compared with the limits that the kernel enforces.
  questions only: true
  rulesets: [assumed-limits]
- stage: nodePressure
  about: The eviction manager compares measurements with thresholds, and tries to reclaim resources.
  rulesets: [observations, thresholds-in-force, node-pressure]
- stage: everySignal
  internal: true
  about: Pods are ranked for all signals.
  questions only: true
  rulesets: [every-signal]
- stage: ranking
  about: The eviction manager ranks the Pods.
  rulesets: [ranking, eviction]
- stage: rankingReasons
  about: The reasons for the ranking.
  rulesets: [ranking-reasons]
- stage: nodePressureEviction
  about: The eviction manager evicts a Pod.
  rulesets: [node-pressure-eviction, cleanup]
- stage: evicted
  about: Findings about single Pods, once all evictions are known.
  of: nodePods
  rulesets: [eviction-doubts, evicted]
- stage: outlook
  internal: true
  about: What all this means for each Pod.
  questions only: true
  rulesets: [shortages, outlook, missing-usage, partial-statistics, usage-thresholds]
- stage: laterCycles
  internal: true
  about: The eviction manager goes on until the pressure ends.
  of: nodePods
  questions only: true
  rulesets: [later-cycles, provisos]
- stage: newPod
  internal: true
  about: A node under pressure keeps new Pods away.
  of: nodePods
  questions only: true
  rulesets: [readiness, new-pods, closed-nodes, incomplete-node]
- stage: kubeletAdmission
  about: The kubelet decides which new Pods it admits.
  rulesets: [kubelet-admission]
- stage: reportedLimits
  internal: true
  about: The answer leaves out the total limits that Kubernetes does not count.
  rulesets: [reported-limits-on-node]
