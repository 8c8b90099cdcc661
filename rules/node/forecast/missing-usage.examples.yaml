examples of:
  local storage:
  - {about: the request does not ask about this Pod, question: outlook, given: {first: {}, statistics: {}, onlyPod: true}, silent: true}
  - about: the assumed usage leaves out local storage
    question: outlook
    given: {first: {podlaw: {presence: new}}, summary: {}, assumedUsage: {memory: "1"}, signal: memory.available}
    concludes: {missingUsage: [{index: 0, unknown: [{part: storage, input: "assumedUsage[ephemeral-storage]", reason: is missing}]}]}

  node:
  - about: the Pods exceed the allocatable memory, which no signal hides
    question: outlook
    given:
      settings: {evictionHard: {memory.available: "1", pid.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      measured: {memory: {availableBytes: 90, workingSetBytes: 10}}
      first: {podlaw: {presence: new}}
      assumedUsage: {memory: "61", ephemeral-storage: "0", inodes: "0"}
      signal: memory.available
    concludes:
      missingUsage:
      - {index: 0, unknown: [{part: nodePressure, input: summary.node, reason: has no measurements of allocatableMemory.available}]}
      - {index: 0, unknown: [{part: otherSignals, input: summary.node, reason: has no measurements of pid.available}]}
  - about: without a signal, the assumed usage says what is asked
    question: outlook
    given:
      settings: {evictionHard: {memory.available: "1", pid.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      measured: {memory: {availableBytes: 90, workingSetBytes: 10}}
      first: {podlaw: {presence: new}}
      assumedUsage: {memory: "61", ephemeral-storage: "0", inodes: "0"}
    concludes:
      missingUsage:
      - {index: 0, unknown: [{part: nodePressure, input: summary.node, reason: has no measurements of allocatableMemory.available}]}
      - {index: 0, unknown: [{part: otherSignals, input: summary.node, reason: has no measurements of pid.available}]}
      - {index: 0, unknown: [{part: ranks, input: "assumedUsage[pids]", reason: is missing}]}
  - about: the Node rules out pressure on a disk that the Pod adds nothing to
    question: outlook
    given:
      settings: {evictionHard: {nodefs.available: "1"}}
      node.status: {conditions: [{type: DiskPressure, status: "False"}]}
      measured: {memory: {availableBytes: 9, workingSetBytes: 9}}
      first: {podlaw: {presence: new}}
      assumedUsage: {memory: "1", ephemeral-storage: "0", inodes: "0", pids: "0"}
    silent: true
  - about: but not on one that it writes to
    question: outlook
    given:
      settings: {evictionHard: {nodefs.available: "1"}}
      node.status: {conditions: [{type: DiskPressure, status: "False"}]}
      measured: {memory: {availableBytes: 9, workingSetBytes: 9}}
      first: {podlaw: {presence: new}}
      assumedUsage: {memory: "0", ephemeral-storage: "1", inodes: "0", pids: "0"}
      metrics: [{kind: NodeMetrics}]
    concludes:
      missingUsage: [{index: 0, unknown: [{part: nodePressure, input: "metrics", reason: "has no measurements of nodefs.available"}]}]
  - about: the file system of containers has the threshold of the main one
    question: outlook
    given:
      settings: {evictionHard: {nodefs.available: "1", pid.available: "1"}}
      measured: {memory: {availableBytes: 9, workingSetBytes: 9}}
      first: {podlaw: {presence: new}}
      assumedUsage: {memory: "0", ephemeral-storage: "0", inodes: "0", pids: "0"}
      signal: containerfs.available
    concludes:
      missingUsage:
      - {index: 0, unknown: [{part: nodePressure, input: "summary.node", reason: "has no measurements of nodefs.available"}]}
      - {index: 0, unknown: [{part: otherSignals, input: "summary.node", reason: "has no measurements of pid.available"}]}
  - about: a signal without a threshold needs no measurement at all
    question: outlook
    given:
      settings: {evictionHard: {nodefs.available: "1"}}
      summary: {}
      first: {podlaw: {presence: new}}
      assumedUsage: {memory: "0", ephemeral-storage: "0", inodes: "0", pids: "0"}
      signal: pid.available
    concludes:
      missingUsage: [{index: 0, unknown: [{part: otherSignals, input: "summary.node", reason: "has no measurements of nodefs.available"}]}]
  - about: the Pod is not asked about
    question: outlook
    given:
      settings: {evictionHard: {nodefs.available: "1"}}
      measured: {memory: {availableBytes: 9, workingSetBytes: 9}}
      first: {}
      onlyPod: true
    silent: true
  - about: a signal with two thresholds is listed once, and not for a critical Pod
    question: outlook
    given:
      settings: {evictionHard: {pid.available: "1"}, evictionSoft: {pid.available: "2"}, evictionSoftGracePeriod: {pid.available: 1s}}
      measured: {memory: {availableBytes: 1, workingSetBytes: 1}}
      first: {}
      second: {spec: {priority: 2000000000}}
      statistics: {memory: {workingSetBytes: 0}, ephemeral-storage: {usedBytes: 0}}
      signal: memory.available
    concludes:
      missingUsage: [{index: 0, unknown: [{part: otherSignals, input: summary.node, reason: has no measurements of pid.available}]}]
  - about: nothing of the node is measured, which outlook.yaml reports
    question: outlook
    given: {fillIn: true, first: {}, summary: {}}
    silent: true

  all Pods together:
  - about: the Node reports no pressure
    question: outlook
    given:
      settings: {evictionHard: {memory.available: "1"}}
      metrics: [{kind: NodeMetrics}]
      measured: {memory: {availableBytes: 39, workingSetBytes: 61}}
      first: {}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}, conditions: [{type: MemoryPressure, status: "False"}]}
    silent: true
  - about: the request asks about another resource
    question: outlook
    given:
      settings: {evictionHard: {memory.available: "1"}}
      metrics: [{kind: NodeMetrics}]
      measured: {memory: {availableBytes: 39, workingSetBytes: 61}}
      first: {}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      signal: pid.available
    concludes:
      missingUsage:
      - index: 0
        unknown:
        - {part: otherSignals, input: "metrics", reason: "leaves out running Pods, so all Pods together may exceed the allocatable memory"}
      - {index: 0, unknown: [{part: ranks, input: "summary.pods[*].process_stats", reason: "is missing, so there is no order for pids"}]}
  - about: a volume in memory may hold what the containers do not use
    question: outlook
    given:
      settings: {evictionHard: {memory.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      metrics: [{kind: NodeMetrics}]
      measured: {memory: {availableBytes: 20, workingSetBytes: 80}}
      first: {spec: {volumes: [{name: v, emptyDir: {medium: Memory}}]}}
      statistics: {memory: {workingSetBytes: 50}, ephemeral-storage: {usedBytes: 0}}
      signal: memory.available
    concludes:
      missingUsage:
      - index: 0
        unknown:
        - part: nodePressure
          input: metrics
          reason: "leaves out volumes in memory, so all Pods together may exceed the allocatable memory"
  - about: two volumes can hold one byte too much
    question: outlook
    given:
      settings: {evictionHard: {memory.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      metrics: [{kind: NodeMetrics}]
      measured: {memory: {availableBytes: 20, workingSetBytes: 80}}
      first: {spec: {volumes: [{name: v, emptyDir: {medium: Memory, sizeLimit: 3}}, {name: w, emptyDir: {medium: Memory, sizeLimit: 3}}]}}
      statistics:
        memory: {workingSetBytes: 50}
        ephemeral-storage: {usedBytes: 0}
        volume: [{name: v, usedBytes: 0}, {name: w, usedBytes: 0}]
      signal: memory.available
      second: {}
      secondStatistics: {memory: {workingSetBytes: 5}, ephemeral-storage: {usedBytes: 0}}
    concludes:
      missingUsage:
      - index: 0
        unknown:
        - part: nodePressure
          input: metrics
          reason: "leaves out volumes in memory, so all Pods together may exceed the allocatable memory"
      - index: 1
        unknown:
        - part: nodePressure
          input: metrics
          reason: "leaves out volumes in memory, so all Pods together may exceed the allocatable memory"
  - about: the volume is too small
    question: outlook
    given:
      settings: {evictionHard: {memory.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      metrics: [{kind: NodeMetrics}]
      measured: {memory: {availableBytes: 20, workingSetBytes: 80}}
      first: {spec: {volumes: [{name: v, emptyDir: {medium: Memory, sizeLimit: 10}}]}}
      statistics: {memory: {workingSetBytes: 50}, ephemeral-storage: {usedBytes: 0}}
      signal: memory.available
    silent: true
  - about: it is on the disk, and the containers alone show the pressure
    question: outlook
    given:
      settings: {evictionHard: {memory.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      metrics: [{kind: NodeMetrics}]
      measured: {memory: {availableBytes: 20, workingSetBytes: 80}}
      first: {spec: {volumes: [{name: v, emptyDir: {}}]}}
      statistics: {memory: {workingSetBytes: 61}}
      signal: memory.available
    silent: true
  - about: an assumed usage includes the volume
    question: outlook
    given:
      settings: {evictionHard: {memory.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      metrics: [{kind: NodeMetrics}]
      measured: {memory: {availableBytes: 20, workingSetBytes: 80}}
      first: {podlaw: {presence: new}, spec: {volumes: [{name: v, emptyDir: {medium: Memory}}]}}
      statistics: {memory: {workingSetBytes: 50}, ephemeral-storage: {usedBytes: 0}}
      signal: memory.available
      assumedUsage: {memory: "50"}
    silent: true
  - about: the whole node uses only what is allocatable
    question: outlook
    given:
      settings: {evictionHard: {memory.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      metrics: [{kind: NodeMetrics}]
      measured: {memory: {availableBytes: 40, workingSetBytes: 60}}
      first: {spec: {priority: 2000000000}}
      second: {}
      statistics: {memory: {workingSetBytes: 1}, ephemeral-storage: {usedBytes: 0}}
      signal: memory.available
    silent: true
  - about: a summary has the figure
    question: outlook
    given:
      settings: {evictionHard: {memory.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      metrics: []
      measured: {memory: {availableBytes: 39, workingSetBytes: 61}}
      first: {spec: {priority: 2000000000}}
      second: {}
      statistics: {memory: {workingSetBytes: 1}, ephemeral-storage: {usedBytes: 0}}
      signal: memory.available
    silent: true
  - about: all Pods are measured
    question: outlook
    given:
      settings: {evictionHard: {memory.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      metrics: [{kind: NodeMetrics}]
      measured: {memory: {availableBytes: 39, workingSetBytes: 61}}
      first: {spec: {priority: 2000000000}}
      second: {}
      statistics: {memory: {workingSetBytes: 1}, ephemeral-storage: {usedBytes: 0}}
      signal: memory.available
      secondStatistics: {memory: {workingSetBytes: 1}}
    silent: true
  - about: a Pod that is starting uses nothing yet
    question: outlook
    given:
      settings: {evictionHard: {memory.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      metrics: [{kind: NodeMetrics}]
      measured: {memory: {availableBytes: 39, workingSetBytes: 61}}
      first: {spec: {priority: 2000000000}}
      second: {status: {phase: Pending}}
      statistics: {memory: {workingSetBytes: 1}, ephemeral-storage: {usedBytes: 0}}
      signal: memory.available
    silent: true
  - about: the kubelet does not enforce what is allocatable
    question: outlook
    given:
      settings: {evictionHard: {memory.available: "1"}, enforceNodeAllocatable: [none]}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      metrics: [{kind: NodeMetrics}]
      measured: {memory: {availableBytes: 39, workingSetBytes: 61}}
      first: {spec: {priority: 2000000000}}
      second: {}
      statistics: {memory: {workingSetBytes: 1}, ephemeral-storage: {usedBytes: 0}}
      signal: memory.available
    silent: true
  - about: the node's memory is not measured
    question: outlook
    given:
      settings: {evictionHard: {memory.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      metrics: [{kind: PodMetrics}]
      measured: {rlimit: {maxpid: 100, curproc: 61}}
      first: {}
    silent: true

  volumes:
  - about: no total either
    question: outlook
    given: {first: {spec: {volumes: [{name: v, emptyDir: {sizeLimit: 1}}]}}, statistics: {}}
    silent: true
  - about: the kubelet does not limit local storage
    question: outlook
    given:
      first: {spec: {volumes: [{name: v, emptyDir: {sizeLimit: 1}}]}}
      statistics: {ephemeral-storage: {usedBytes: 0}}
      settings: {localStorageCapacityIsolation: false}
    silent: true
  - about: the assumed usage has no volumes
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {volumes: [{name: v, emptyDir: {sizeLimit: 1}}]}}
      summary: {}
      assumedUsage: {ephemeral-storage: "1"}
    silent: true
  - about: a critical Pod stays in any case
    question: outlook
    given:
      first: {spec: {priority: 2000000000, volumes: [{name: v, emptyDir: {sizeLimit: 1}}]}}
      statistics: {ephemeral-storage: {usedBytes: 0}}
    silent: true
  - about: another limit evicts it
    question: outlook
    given:
      first:
        spec: {containers: [{name: app, resources: {limits: {ephemeral-storage: 1}}}], volumes: [{name: v, emptyDir: {sizeLimit: 1}}]}
      statistics: {ephemeral-storage: {usedBytes: 2}}
    silent: true

  ranks:
  - about: the size of a volume is enough for an order
    question: outlook
    given: {first: {}, statistics: {volume: [{usedBytes: 0}]}, signal: nodefs.available}
    silent: true
  - about: so are the inodes of one writable layer
    question: outlook
    given: {first: {}, statistics: {containers: [{}, {rootfs: {inodesUsed: 0}}]}, signal: nodefs.inodesFree}
    silent: true
  - about: or those of the logs
    question: outlook
    given: {first: {}, statistics: {containers: [{logs: {inodesUsed: 0}}]}, signal: nodefs.inodesFree}
    silent: true
  - about: the assumed usage leaves out the resource that is asked about
    question: outlook
    given:
      first: {podlaw: {presence: new}}
      second: {}
      statistics: {podRef: {uid: api}, memory: {workingSetBytes: 1}}
      assumedUsage: {ephemeral-storage: "1"}
      signal: memory.available
      onlyPod: true
    concludes:
      missingUsage:
      - {index: 0, unknown: [{part: nodePressure, input: "assumedUsage[memory]", reason: is missing}]}
      - {index: 0, unknown: [{part: ranks, input: "assumedUsage[memory]", reason: is missing}]}
  - about: the deciding key reads a figure that cannot be assumed
    question: outlook
    given:
      changedRuleSets: [ranking, "rank by memory: excess"]
      first: {podlaw: {presence: new}}
      second: {}
      statistics: {podRef: {uid: api}, memory: {workingSetBytes: 1}}
      assumedUsage: {memory: "2", ephemeral-storage: "0"}
      signal: memory.available
      onlyPod: true
    concludes:
      missingUsage:
      - {index: 0, unknown: [{part: ranks, input: "assumedUsage[memory]", reason: is not the figure by which these rules rank Pods}]}
  - about: an added field only breaks ties, and these Pods do not tie
    question: outlook
    given:
      changedRuleSets: [ranking, "rank by memory: none"]
      first: {podlaw: {presence: new}}
      second: {}
      statistics: {podRef: {uid: api}, memory: {workingSetBytes: 1}}
      assumedUsage: {memory: "2", ephemeral-storage: "0"}
      signal: memory.available
      onlyPod: true
    silent: true

  threshold:
  - about: the Pod writes to a disk that is below the default threshold
    question: outlook
    given:
      fillIn: true
      node.status: {conditions: [{type: DiskPressure, status: "False"}, {type: MemoryPressure, status: "False"}]}
      measured: {fs: {availableBytes: 9, capacityBytes: 100}}
      first: {podlaw: {presence: new}}
      assumedUsage: {memory: "0", ephemeral-storage: "1", inodes: "0", pids: "0"}
      diskInfo: {hasDedicatedImageFs: true, hasDedicatedContainerFs: true}
    concludes:
      missingUsage:
      - {index: 0, unknown: [{part: nodePressure, input: "kubeletConfig", reason: "is needed for the threshold of nodefs.available"}]}
  - about: it writes nothing
    question: outlook
    given:
      fillIn: true
      node.status: {conditions: [{type: DiskPressure, status: "False"}, {type: MemoryPressure, status: "False"}]}
      measured: {fs: {availableBytes: 9, capacityBytes: 100}}
      first: {podlaw: {presence: new}}
      assumedUsage: {memory: "0", ephemeral-storage: "0", inodes: "0", pids: "0"}
    silent: true
  - about: it is critical, and its neighbour is not asked about
    question: outlook
    given:
      fillIn: true
      node.status: {conditions: [{type: DiskPressure, status: "False"}, {type: MemoryPressure, status: "False"}]}
      measured: {fs: {availableBytes: 9, capacityBytes: 100}}
      first: {podlaw: {presence: new}, spec: {priority: 2000000000}}
      second: {}
      onlyPod: true
      assumedUsage: {memory: "0", ephemeral-storage: "1", inodes: "0", pids: "0"}
    silent: true

  usage of the Pod:
  - about: the figures of the node include a Pod that runs
    question: outlook
    given:
      first: {podlaw: {presence: new}}
      statistics: {}
      assumedUsage: {cpu: "1"}
    silent: true
  - about: a critical Pod stays whatever it uses
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {priority: 2000000000}}
      summary: {}
      assumedUsage: {cpu: "1"}
    silent: true
  - about: the eviction is unknown already
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {volumes: [{name: v, emptyDir: {sizeLimit: 1}}]}}
      summary: {}
      assumedUsage: {cpu: "1"}
    silent: true
  - about: the signal names the resource
    question: outlook
    given:
      first: {podlaw: {presence: new}}
      summary: {}
      assumedUsage: {ephemeral-storage: "1"}
      signal: pid.available
    concludes:
      missingUsage:
      - {index: 0, unknown: [{part: nodePressure, input: "assumedUsage[pids]", reason: "is missing"}]}
      - {index: 0, unknown: [{part: ranks, input: "assumedUsage[pids]", reason: "is missing"}]}
