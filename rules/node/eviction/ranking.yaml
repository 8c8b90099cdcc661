ruleset: ranking
version: 0.7.0
about: >-
  The order in which the kubelet evicts Pods when a resource runs short. Pods without statistics come first, then Pods
  that use more than they request, then those with lower priority, then those with the largest excess.

internal: true
tables:
  resourceOf:
    internal: false
    about: The resource of a signal.
    by: [signal]
    gives: text
    rows:
      memory.available: memory
      allocatableMemory.available: memory
      pid.available: pids
      nodefs.available: ephemeral-storage
      imagefs.available: ephemeral-storage
      containerfs.available: ephemeral-storage
      nodefs.inodesFree: inodes
      imagefs.inodesFree: inodes
      containerfs.inodesFree: inodes
    otherwise: ""
  measuredParts:
    about: The parts of a Pod's usage that are on a file system.
    by: [layout, fileSystem]
    gives: list of text
    rows:
      one:
        nodefs: [rootfs, logs, volumes]
        imagefs: [rootfs, logs, volumes]
        containerfs: [rootfs, logs, volumes]
      images:
        nodefs: [logs, volumes]
        imagefs: [rootfs]
        containerfs: [rootfs]
      split:
        nodefs: [rootfs, logs, volumes]
        containerfs: [rootfs, logs, volumes]
        imagefs: []
    otherwise: []

for each:
  pressure: pressures
  pod: activePods

rules:
- name: unknown signal
  source: eviction.buildSignalToRankFunc
  for each: {}
  when: signal is present and resourceOf[signal] is empty
  refuse: {field: signal, detail: "{signal} is not an eviction signal"}
  examples:
  - given: {first: {spec: {}}, signal: disk.available}
    refuses: ["signal: disk.available is not an eviction signal"]

- name: the signal asked about
  source: eviction.buildSignalToRankFunc
  for each: {}
  when: signal is present
  choose: signal
  into: pressures
  examples:
  - given: {signal: pid.available}
    concludes: {}

- name: rank by memory
  source: eviction.rankMemoryPressure
  let:
    stats: pod.statistics
    usage: exact(memoryOf(stats))
    request: amount(rankingRequest(pod, "memory"))
    isAbove: stats is present and usage > request
    above: if stats is present then usage - request else 0
  when: resourceOf[pressure] = "memory"
  rank: >-
    Ranked(name: pod.nameOnNode, signal: pressure, pod: pod, usage: plain(usage), isAboveRequest: isAbove, excess: plain(above))
  into: ranked
  ties: rankingTies
  by:
  - {first: stats is absent, name: unmeasured}
  - {first: isAbove, name: aboveRequest}
  - {lowest: pod.priority, name: priority, says: "has priority {pod.priority}"}
  - {highest: above, name: excess}
  examples:
  - about: without statistics, requests do not matter
    given:
      first: {spec: {containers: [{name: app}]}}
      second: {spec: {containers: [{name: app, resources: {requests: {memory: -1}}}]}}
      summary: {}
      signal: memory.available
    concludes: {ranking: [web, api]}
  - about: usage above the request comes before priority
    given:
      first: {spec: {priority: 0, containers: [{name: app, resources: {requests: {memory: 1Gi}}}]}}
      second: {spec: {priority: 100, containers: [{name: app}]}}
      statistics: {memory: {workingSetBytes: 1000000}}
      secondStatistics: {memory: {workingSetBytes: 1000}}
      signal: memory.available
    concludes: {ranking: [api, web]}
  - about: of two Pods above their requests, the lower priority comes first, then the larger excess
    given:
      first: {spec: {containers: [{name: app, resources: {requests: {memory: 1}}}]}}
      second: {spec: {containers: [{name: app, resources: {requests: {memory: 1}}}]}}
      statistics: {memory: {workingSetBytes: 1000}}
      secondStatistics: {memory: {workingSetBytes: 2000}}
      signal: memory.available
    concludes: {ranking: [api, web]}
  - about: a Pod without statistics comes first; equal Pods are listed
    given:
      first: {spec: {priority: 1, containers: [{name: app}]}}
      second: {spec: {priority: 1, containers: [{name: app}]}}
      summary: {}
      signal: memory.available
    concludes: {ranking: [web, api]}
  - about: with pod-level resources, the requests of containers do not count
    given:
      first: {spec: {containers: [{name: app, resources: {requests: {memory: 1Gi}}}]}}
      second: {spec: {resources: {limits: {memory: 4Gi}}, containers: [{name: app, resources: {requests: {memory: 1Gi}}}]}}
      statistics: {memory: {workingSetBytes: 1000}}
      secondStatistics: {memory: {workingSetBytes: 1000}}
      signal: memory.available
    concludes: {ranking: [api, web]}
  - about: a pod-level request is enough for that
    given:
      first: {spec: {containers: [{name: app, resources: {requests: {memory: 1Mi}}}]}}
      second: {spec: {resources: {requests: {cpu: 1}}, containers: [{name: app, resources: {requests: {memory: 1Gi}}}]}}
      statistics: {memory: {workingSetBytes: 1000}}
      secondStatistics: {memory: {workingSetBytes: 1000}}
      signal: memory.available
    concludes: {ranking: [api, web]}
  - about: Pods with equal names are shown with their namespaces
    given:
      first: {metadata: {name: web, namespace: a, uid: web}, spec: {priority: 1}}
      second: {metadata: {name: web, namespace: b, uid: api}}
      nodePods.2: {metadata: {name: db, namespace: a, uid: db}, spec: {priority: 2}}
      summary: {}
      signal: memory.available
    concludes: {ranking: [b/web, a/web, db]}
  - about: a Pod without statistics comes first, whatever its priority
    given: {first: {}, second: {spec: {priority: 5}}, statistics: {memory: {workingSetBytes: 1}}, signal: memory.available}
    concludes: {ranking: [api, web]}
  - about: usage equal to the request is not above it; overhead alone is no request
    given:
      first: {spec: {containers: [{name: app, resources: {requests: {memory: 5}}}]}}
      second: {spec: {priority: 5, overhead: {memory: 1Ki}, containers: [{name: app}]}}
      statistics: {memory: {workingSetBytes: 5}}
      secondStatistics: {memory: {workingSetBytes: 1}}
      signal: memory.available
    concludes: {ranking: [api, web]}

- name: rank by processes
  source: eviction.rankPIDPressure
  let:
    stats: pod.statistics
    usage: stats.processes otherwise 0
  when: resourceOf[pressure] = "pids"
  rank: >-
    Ranked(name: pod.nameOnNode, signal: pressure, pod: pod, usage: exact(usage), isAboveRequest: false, excess: 0)
  into: ranked
  ties: rankingTies
  by:
  - {lowest: pod.priority, name: priority, says: "has priority {pod.priority}"}
  - {first: stats is absent, name: unmeasured}
  - {highest: usage, name: usage}
  examples:
  - about: the Pod with more processes comes first; requests do not matter
    given:
      first: {spec: {containers: [{name: app}]}}
      second: {spec: {containers: [{name: app, resources: {requests: {memory: 1Gi}}}]}}
      statistics: {process_stats: {process_count: 5}}
      secondStatistics: {process_stats: {process_count: 7}}
      signal: pid.available
    concludes: {ranking: [api, web]}
  - question: rankingReasons
    given: {first: {}, second: {}, statistics: {}, secondStatistics: {process_stats: {process_count: 2}}, signal: pid.available}
    concludes: {rankingReasons: [{signal: pid.available, first: api, second: web, key: usage, firstValue: "2", secondValue: "0"}]}
  - about: the usage in the answer is the number of processes
    question: outlook
    given: {first: {}, statistics: {process_stats: {process_count: 2}, ephemeral-storage: {usedBytes: 7}}, signal: pid.available}
    concludes:
      ranks: [{index: 0, signals: [pid.available], rank: 1, podCount: 1, criterion: none, resource: pids, request: 0, priority: 0, usage: 2, reason: uses 2 process IDs}]
  - given: {first: {}, second: {}, statistics: {}, signal: pid.available}
    concludes: {ranking: [api, web]}

- name: rank by bytes on disk
  source: eviction.rankDiskPressureFunc
  let:
    stats: pod.statistics
    usage: diskBytes(pod, pressure)
    request: amount(rankingRequest(pod, "ephemeral-storage"))
    isAbove: stats is present and usage > request
    above: if stats is present then usage - request else 0
  when: resourceOf[pressure] = "ephemeral-storage"
  rank: >-
    Ranked(name: pod.nameOnNode, signal: pressure, pod: pod, usage: plain(usage), isAboveRequest: isAbove, excess: plain(above))
  into: ranked
  ties: rankingTies
  by:
  - {first: stats is absent, name: unmeasured}
  - {first: isAbove, name: aboveRequest}
  - {lowest: pod.priority, name: priority, says: "has priority {pod.priority}"}
  - {highest: above, name: excess}
  examples:
  - about: without statistics, requests do not matter
    given:
      first: {spec: {containers: [{name: app}]}}
      second: {spec: {containers: [{name: app, resources: {requests: {ephemeral-storage: -1}}}]}}
      summary: {}
      signal: nodefs.available
    concludes: {ranking: [web, api]}
  - about: with one file system, logs, writable layers and volumes count
    given:
      first: {spec: {containers: [{name: app}]}}
      second: {spec: {containers: [{name: app}], volumes: [{name: data, emptyDir: {}}]}}
      statistics: {containers: [{name: app, rootfs: {usedBytes: 2000}}]}
      secondStatistics: {volume: [{name: data, usedBytes: 3000}]}
      signal: nodefs.available
    concludes: {ranking: [api, web]}
  - about: sums are exact, even beyond int64; a single value beyond it is negative
    given:
      first: {spec: {containers: [{name: app}]}}
      second: {spec: {containers: [{name: app}]}}
      statistics: {containers: [{name: app, rootfs: {usedBytes: 9223372036854775807}, logs: {usedBytes: 1}}]}
      secondStatistics: {containers: [{name: app, rootfs: {usedBytes: 9223372036854775807}}]}
      signal: nodefs.available
    concludes: {ranking: [web, api]}
  - about: with a separate image file system, writable layers are not on the main one
    given:
      first: {spec: {containers: [{name: app}]}}
      second: {spec: {containers: [{name: app}]}}
      statistics: {containers: [{name: app, rootfs: {usedBytes: 2000}}]}
      secondStatistics: {containers: [{name: app, logs: {usedBytes: 1}}]}
      diskInfo: {hasDedicatedImageFs: true}
      signal: nodefs.available
    concludes: {ranking: [api, web]}
  - about: a volume without statistics uses nothing, and usage of 0 is not above a missing request
    given:
      first: {spec: {priority: 5, containers: [{name: app}], volumes: [{name: v, configMap: {}}]}}
      second: {spec: {containers: [{name: app}]}}
      statistics: {}
      secondStatistics: {}
      signal: nodefs.available
    concludes: {ranking: [api, web]}
  - about: usage of one byte is
    given:
      first: {spec: {priority: 5, containers: [{name: app}], volumes: [{name: v, configMap: {}}]}}
      second: {spec: {containers: [{name: app}]}}
      statistics: {containers: [{name: app, logs: {usedBytes: 1}}]}
      secondStatistics: {}
      signal: nodefs.available
    concludes: {ranking: [web, api]}
  - given:
      first: {spec: {priority: 5, containers: [{name: app}]}}
      second: {spec: {containers: [{name: app}]}}
      statistics: {containers: [{name: app, logs: {usedBytes: 1}}]}
      secondStatistics: {}
      diskInfo: {hasDedicatedImageFs: true}
      signal: nodefs.available
    concludes: {ranking: [web, api]}
  - given:
      first: {spec: {priority: 5, containers: [{name: app}]}}
      second: {spec: {containers: [{name: app}]}}
      statistics: {containers: [{name: app, rootfs: {usedBytes: 1}}]}
      secondStatistics: {}
      diskInfo: {hasDedicatedImageFs: true}
      signal: imagefs.available
    concludes: {ranking: [web, api]}
  - given: {first: {}, second: {spec: {priority: 5}}, statistics: {}, signal: nodefs.available}
    concludes: {ranking: [api, web]}

- name: rank by files on disk
  about: >-
    Kubernetes compares the inodes in use with a request named inodes, which does not exist, so any inode counts as
    excess. Then it subtracts the storage request in bytes from the number of inodes.
  source: eviction.rankDiskPressureFunc
  let:
    stats: pod.statistics
    usage: diskInodes(pod, pressure)
    isAbove: stats is present and usage > amount(rankingRequest(pod, "inodes"))
    above: 'if stats is present then plain(usage) - plain(amount(rankingRequest(pod, "ephemeral-storage"))) else 0'
  when: resourceOf[pressure] = "inodes"
  rank: >-
    Ranked(name: pod.nameOnNode, signal: pressure, pod: pod, usage: plain(usage), isAboveRequest: isAbove, excess: above)
  into: ranked
  ties: rankingTies
  by:
  - {first: stats is absent, name: unmeasured}
  - {first: isAbove, name: aboveRequest}
  - {lowest: pod.priority, name: priority, says: "has priority {pod.priority}"}
  - {highest: above, name: excess}
  examples:
  - about: without statistics, requests do not matter
    given:
      first: {spec: {containers: [{name: app}]}}
      second: {spec: {containers: [{name: app, resources: {requests: {inodes: -1}}}]}}
      summary: {}
      signal: nodefs.inodesFree
    concludes: {ranking: [web, api]}
  - about: 500 inodes minus 1Gi of requested bytes is less than 3 inodes
    given:
      first: {spec: {containers: [{name: app, resources: {requests: {ephemeral-storage: 1Gi}}}]}}
      second: {spec: {containers: [{name: app}]}}
      statistics: {containers: [{name: app, rootfs: {inodesUsed: 500}}]}
      secondStatistics: {containers: [{name: app, rootfs: {inodesUsed: 3}}]}
      signal: nodefs.inodesFree
    concludes: {ranking: [api, web]}
  - about: the image file system has another capacity, so writable layers are not on the main one
    given:
      first: {spec: {containers: [{name: app}]}}
      second: {spec: {containers: [{name: app}]}}
      statistics: {containers: [{name: app, rootfs: {inodesUsed: 500}, logs: {inodesUsed: 1}}]}
      secondStatistics: {containers: [{name: app, logs: {inodesUsed: 3}}]}
      measured: {fs: {capacityBytes: 100}, runtime: {imageFs: {capacityBytes: 500}}}
      signal: nodefs.inodesFree
    concludes: {ranking: [api, web]}
  - about: a Pod without inodes is not above its request, so its lower priority does not matter
    given:
      first: {spec: {containers: [{name: app}]}}
      second: {spec: {priority: 5, containers: [{name: app}]}}
      statistics: {}
      secondStatistics: {containers: [{name: app, logs: {inodesUsed: 1}}]}
      signal: nodefs.inodesFree
    concludes: {ranking: [api, web]}
  - given: {first: {}, second: {spec: {priority: 5}}, statistics: {}, signal: nodefs.inodesFree}
    concludes: {ranking: [api, web]}
  - about: only local volumes count, and one without statistics uses nothing
    question: rankingReasons
    given:
      first: {spec: {volumes: [{name: a, hostPath: {}}, {name: b, gitRepo: {}}, {name: c, configMap: {}}, {name: d, secret: {}}, {name: e, emptyDir: {}}]}}
      second: {}
      statistics:
        volume: [{name: a, usedBytes: 0, inodesUsed: 1}, {name: b, usedBytes: 0, inodesUsed: 2}, {name: c, usedBytes: 0, inodesUsed: 4}, {name: d, usedBytes: 0, inodesUsed: 8}]
      secondStatistics: {containers: [{name: app, logs: {inodesUsed: 3}}]}
      diskInfo: {hasDedicatedImageFs: true}
      signal: nodefs.inodesFree
    concludes: {rankingReasons: [{signal: nodefs.inodesFree, first: web, second: api, key: excess, firstValue: "7", secondValue: "3"}]}
  - about: on a separate image file system, only writable layers count
    question: rankingReasons
    given:
      first: {}
      second: {}
      statistics: {containers: [{name: app, rootfs: {inodesUsed: 2}}]}
      secondStatistics: {containers: [{name: app, rootfs: {inodesUsed: 1}, logs: {inodesUsed: 3}}]}
      diskInfo: {hasDedicatedImageFs: true}
      signal: imagefs.inodesFree
    concludes: {rankingReasons: [{signal: imagefs.inodesFree, first: web, second: api, key: excess, firstValue: "2", secondValue: "1"}]}

define:
  countsRootfs:
    about: Whether the writable layers of containers are on the file system that runs short.
    given: {pressure: text}
    is: '"rootfs" in measuredParts[layout, upTo(pressure, ".")]'
  countsVolumes:
    about: Whether logs and volumes are on the file system that runs short.
    given: {pressure: text}
    is: '"volumes" in measuredParts[layout, upTo(pressure, ".")]'
  layout:
    about: >-
      The layout of file systems - one for everything, a separate one for images and containers, or a separate one
      for images only.
    is: if not hasImageFs then "one" else if hasContainerFs then "split" else "images"
  memoryOf:
    about: The memory in use.
    given: {stats: optional PodStats}
    is: stats.memory otherwise 0
  diskBytes:
    about: The bytes on the file system that runs short.
    given: {pod: Pod, pressure: text}
    is: bytesIn(pod, pod.statistics, pressure)
  bytesIn:
    about: The same according to given statistics.
    given: {pod: Pod, stats: optional PodStats, pressure: text}
    is: >-
      (if countsRootfs(pressure) then sum of exact(entry.rootfsBytes) for entry in containersOf(stats) else 0)
      + (if countsVolumes(pressure) then (sum of exact(entry.logsBytes) for entry in containersOf(stats))
      + (sum of exact(volumeIn(stats, volume).usedBytes otherwise 0) for volume in pod.countedVolumes) else 0)
  diskInodes:
    about: The inodes on the file system that runs short.
    given: {pod: Pod, pressure: text}
    is: inodesIn(pod, pod.statistics, pressure)
  inodesIn:
    about: The same according to given statistics.
    given: {pod: Pod, stats: optional PodStats, pressure: text}
    is: >-
      (if countsRootfs(pressure) then sum of exact(entry.rootfsInodes) for entry in containersOf(stats) else 0)
      + (if countsVolumes(pressure) then (sum of exact(entry.logsInodes) for entry in containersOf(stats))
      + (sum of exact(volumeIn(stats, volume).inodesUsed otherwise 0) for volume in pod.countedVolumes) else 0)
  countedVolumes:
    about: The volumes that use space on the node.
    given: {pod: Pod}
    is: >-
      list of volume for volume in pod.volumes
      where volume.hostPath is present or volume.gitRepo is present or volume.configMap is present
      or (volume.emptyDir is present and volume.emptyDir.medium = "")
  volumeStats:
    about: The statistics of a volume. Of two entries, the first counts.
    given: {pod: Pod, volume: Volume}
    is: volumeIn(pod.statistics, volume)
  volumeIn:
    about: The same among given statistics.
    given: {stats: optional PodStats, volume: Volume}
    is: first entry in measured(stats) where entry.name = volume.name
  rankingRequest:
    internal: false
    about: >-
      The request that the ranking uses. If the Pod has pod-level resources, only these count. Overhead is added
      if there is a request.
    given: {pod: Pod, name: text}
    is: >-
      if (pod.requestsForRanking[name] otherwise 0) != 0
      then (pod.requestsForRanking + pod.overhead)[name] otherwise 0 else 0
  requestsForRanking:
    about: The same without overhead.
    given: {pod: Pod}
    is: >-
      if pod.resources is present and (pod.podLevelRequests is not empty or pod.podLevelLimits is not empty)
      then pod.podLevelRequests else pod.effectiveRequests
