# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: partial-statistics
version: 0.1.2
about: >-
  The summary has an entry for a Pod, but the entry lacks a part. The kubelet counts such a part as 0. If the summary was trimmed or
  written by hand, however, the real kubelet knows more, and may evict the Pod.
for each: {pod: activePods where pod.isAskedAbout}

rules:
- name: containers
  about: A container lacks statistics, and the rest of the Pod's total would take it above its limit on local storage.
  source: eviction.containerEphemeralStorageLimitEviction
  let:
    isEvictionSwitchedOff: '"local-storage/over-its-own-limits: off" in changedRuleSets'
  when: pod.containersInDoubt is not empty and pod.mayYetGoForStorage and not isEvictionSwitchedOff
  conclude:
    missingUsage: >-
      UnknownOfPod(index: pod.position, unknown: list of Unknown(part: "eviction", input: "summary.pods[*].containers",
      reason: message "lacks rootfs.usedBytes or logs.usedBytes of container {name}, which may exceed its limit on local storage")
      for name in pod.containersInDoubt)
  keep: each
  examples:
  - about: the total is above the limit of app, and the other container does not explain it
    question: outlook
    given:
      first:
        spec:
          containers: [{name: app, resources: {limits: {ephemeral-storage: 2}}}, {name: log, resources: {limits: {ephemeral-storage: 9}}}]
      statistics: {ephemeral-storage: {usedBytes: 4}, memory: {workingSetBytes: 0}, containers: [{name: log, logs: {usedBytes: 1}}]}
      signal: memory.available
    concludes:
      missingUsage:
      - index: 0
        unknown:
        - part: eviction
          input: summary.pods[*].containers
          reason: lacks rootfs.usedBytes or logs.usedBytes of container app, which may exceed its limit on local storage
  - about: a folder has switched off the eviction, so no statistics could cause it
    question: outlook
    given:
      changedRuleSets: ["local-storage/over-its-own-limits: off"]
      first:
        spec:
          containers: [{name: app, resources: {limits: {ephemeral-storage: 2}}}, {name: log, resources: {limits: {ephemeral-storage: 9}}}]
      statistics: {ephemeral-storage: {usedBytes: 4}, containers: [{name: log, logs: {usedBytes: 1}}]}
    silent: true
  - about: the rest equals the limit
    question: outlook
    given:
      first:
        spec:
          containers: [{name: app, resources: {limits: {ephemeral-storage: 2}}}, {name: log, resources: {limits: {ephemeral-storage: 9}}}]
      statistics: {ephemeral-storage: {usedBytes: 4}, containers: [{name: log, logs: {usedBytes: 2}}]}
    silent: true

- name: ranked too late
  about: The node is short of a resource, and the statistics of a Pod lack some of its usage of that resource.
  source: eviction.rankMemoryPressure, rankPIDPressure, rankDiskPressureFunc
  for each:
    resource: scarceResources
    pod: activePods where pod.isAskedAbout and pod.isSparedAsMeasured
  let:
    missing: missingFigures(pod, resource)
  when: missing is not empty
  warn: >-
    the node is short of {resource}, and the statistics of Pod {pod.nameOnNode} lack {join(missing, ", ")}, so the Pod may be evicted
    sooner than podlaw says; add what is missing
  explain: {at: 'if metrics is empty then "summary.pods" else "metrics"', topic: '"nodeNote"'}
  examples:
  - about: only the other Pod has a count of its processes
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "2"}}
      measured: {rlimit: {maxpid: 9, curproc: 8}}
      first: {}
      second: {}
      statistics: {}
      secondStatistics: {process_stats: {process_count: 1}}
    warns:
    - >-
      the node is short of pids, and the statistics of Pod web lack process_stats.process_count, so the Pod may be evicted sooner
      than podlaw says; add what is missing
  - about: a summary has the memory of a container, but the kubelet ranks by the missing total
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "2"}}
      measured: {memory: {availableBytes: 1, workingSetBytes: 9}}
      first: {}
      second: {}
      statistics: {containers: [{name: app, memory: {workingSetBytes: 4}}]}
      secondStatistics: {memory: {workingSetBytes: 3}}
    warns:
    - >-
      the node is short of memory, and the statistics of Pod web lack memory.workingSetBytes, so the Pod may be evicted sooner
      than podlaw says; add what is missing
  - about: only one of two containers has the size of its logs
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "2"}}
      measured: {fs: {availableBytes: 1, capacityBytes: 20}}
      first: {spec: {containers: [{name: app}, {name: proxy}]}}
      second: {}
      statistics: {containers: [{name: app, rootfs: {usedBytes: 1}}, {name: proxy, rootfs: {usedBytes: 1}, logs: {usedBytes: 1}}]}
      secondStatistics: {containers: [{name: app, rootfs: {usedBytes: 9}, logs: {usedBytes: 0}}]}
    warns:
    - >-
      the node is short of ephemeral-storage, and the statistics of Pod web lack usedBytes of container app, so the Pod may be evicted
      sooner than podlaw says; add what is missing
  - about: only one of two volumes has a count of its inodes
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.inodesFree: "2"}}
      measured: {fs: {inodesFree: 1, inodes: 20}}
      first: {spec: {containers: [{name: app}], volumes: [{name: cache, emptyDir: {}}, {name: scratch, emptyDir: {}}]}}
      second: {}
      statistics:
        containers: [{name: app, rootfs: {inodesUsed: 1}}]
        volume: [{name: cache, usedBytes: 1, inodesUsed: 1}, {name: scratch, usedBytes: 1}]
      secondStatistics: {containers: [{name: app, rootfs: {inodesUsed: 9}}]}
    warns:
    - >-
      the node is short of inodes, and the statistics of Pod web lack inodesUsed of volume scratch, so the Pod may be evicted
      sooner than podlaw says; add what is missing
  - about: without a shortage, the order decides nothing
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "1"}}
      measured: {rlimit: {maxpid: 9, curproc: 8}}
      first: {}
      second: {}
      statistics: {}
      secondStatistics: {process_stats: {process_count: 1}}
    silent: true

internal: true
define:
  mayBeRunning:
    about: Whether the status of a Pod leaves it possible that a container runs.
    given: {pod: Pod, container: Container}
    is: no status in pod.statuses + pod.initStatuses where status.containerName = container.name and status.isDown
  entryOfContainer:
    about: The statistics of a container.
    given: {pod: Pod, container: Container}
    is: first entry in containersOf(pod.statistics) where entry.name = container.name
  unexplainedStorage:
    about: The part of a Pod's total that the statistics of its containers and volumes do not explain. Absent without a total.
    given: {pod: Pod}
    let:
      # An entry with an unknown name explains nothing, because it may be the misnamed entry of any container.
      names: list of container.name for container in pod.allContainers
      inContainers: >-
        sum of exact(entry.rootfsBytes) + exact(entry.logsBytes) for entry in containersOf(pod.statistics) where entry.name in names
      inVolumes: sum of exact(entry.usedBytes otherwise 0) for entry in measured(pod.statistics) where isDisk(pod, entry.name)
    is: exact(pod.statistics.measuredStorage) - inContainers - inVolumes

  # Limits of containers
  containersInDoubt:
    about: The names of the containers that lack statistics, and may exceed their own limits.
    given: {pod: Pod}
    is: >-
      if pod.storageBudget is absent or pod.hasAssumedUsage then []
      else list of container.name for container in pod.watched where mayExceedUnseen(pod, container)
  mayExceedUnseen:
    about: Whether a container lacks a figure, and would exceed its limit if the unexplained usage of its Pod were its own.
    given: {pod: Pod, container: Container}
    let:
      entry: entryOfContainer(pod, container)
      # On a separate file system, the writable layer does not count against the limit.
      lacksFigure: entry.measuredLogs is absent or (entry.measuredRootfs is absent and not hasImageFs)
      knownUsage: if entry is present then exact(entry.logsBytes) + exact(entry.countedLayer) else 0
    is: >-
      lacksFigure and mayBeRunning(pod, container)
      and exceeds(knownUsage + pod.unexplainedStorage, containerLimit(pod, container.name))

  # Eviction orders
  scarceResources:
    about: The resources with a crossed threshold. If no Pod has a figure for one, missing-usage.yaml reports that.
    let:
      crossed: distinct(list of resourceOf[gauge.seen.signal] for gauge in gauges where gauge.toFree is present)
    is: list of name for name in crossed where name not in unmeasuredResources
  isSparedAsMeasured:
    about: Whether the kubelet could evict a Pod, but going by its statistics does not do so in this cycle.
    given: {pod: Pod}
    let:
      isMeasured: pod.statistics is present and not pod.hasAssumedUsage
      isEvictedNow: pod.underPressure is present or localStorageCause[pod.nameOnNode] is present
    is: isMeasured and not pod.isProtected and not isEvictedNow
  missingFigures:
    about: What the statistics of a Pod lack for the eviction order of a resource.
    given: {pod: Pod, name: text}
    is: >-
      if name = "memory" then pod.missingMemory
      else if name = "inodes" then pod.missingInodes
      else if name = "ephemeral-storage" then pod.missingBytes
      else if pod.statistics.measuredProcesses is absent then ["process_stats.process_count"]
      else []
  containersToMeasure:
    about: The containers that should have statistics.
    given: {pod: Pod}
    is: list of container for container in pod.containers + pod.sidecars where mayBeRunning(pod, container)
  volumesToMeasure:
    about: The emptyDir volumes on disk.
    given: {pod: Pod}
    is: list of volume for volume in pod.countedVolumes where volume.emptyDir is present
  missingMemory:
    about: What is missing of a Pod's memory. A summary has a total, while metrics are added up from the containers.
    given: {pod: Pod}
    let:
      ofContainers: >-
        list of "container " + container.name for container in pod.containersToMeasure where entryOfContainer(pod, container) is absent
    is: >-
      if metrics is not empty then ofContainers
      else if pod.statistics.measuredMemory is absent then ["memory.workingSetBytes"]
      else []
  missingBytes:
    about: What is missing of a Pod's bytes on disk, unless its total shows that those parts are empty.
    given: {pod: Pod}
    let:
      ofContainers: >-
        list of "usedBytes of container " + container.name for container in pod.containersToMeasure
        where entryOfContainer(pod, container).measuredRootfs is absent or entryOfContainer(pod, container).measuredLogs is absent
      ofVolumes: list of "volume " + volume.name for volume in pod.volumesToMeasure where volumeStats(pod, volume) is absent
      # The total also includes small files, such as /etc/hosts.
      isExplained: pod.unexplainedStorage is present and not exceeds(pod.unexplainedStorage, 1Mi)
    is: if isExplained then [] else ofContainers + ofVolumes
  missingInodes:
    about: What is missing of a Pod's inodes. Even an empty volume uses one.
    given: {pod: Pod}
    let:
      ofContainers: >-
        list of "rootfs.inodesUsed of container " + container.name for container in pod.containersToMeasure
        where entryOfContainer(pod, container).measuredRootfsInodes is absent
      ofVolumes: >-
        list of "inodesUsed of volume " + volume.name for volume in pod.volumesToMeasure
        where (volumeStats(pod, volume).inodesUsed otherwise 0) = 0
    is: ofContainers + ofVolumes
