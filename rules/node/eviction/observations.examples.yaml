examples of:
  invalid measurement time:
  - about: without the eviction manager, this does not matter
    given: {measured: {memory: {time: yesterday}}}
    silent: true

  what is left of each, and when it was measured:
  - about: huge pages are not available
    kubernetes: "1.37"
    question: nodePressure
    given:
      at: 0s
      first: {}
      metrics: [{kind: NodeMetrics}]
      node.status: {capacity: {memory: 100, hugepages-2Mi: 10, hugepages-1Gi: 20}}
      measured: {memory: {availableBytes: 40, workingSetBytes: 60}}
    concludes: {observations: {memory.available: {signal: memory.available, available: 10, capacity: 70, time: ""}}}
  - about: nothing is left beside them
    kubernetes: "1.37"
    question: nodePressure
    given:
      at: 0s
      first: {}
      metrics: [{kind: NodeMetrics}]
      node.status: {capacity: {memory: 100, hugepages-2Mi: 10, hugepages-1Gi: 20}}
      measured: {memory: {availableBytes: 20, workingSetBytes: 80}}
    concludes: {observations: {memory.available: {signal: memory.available, available: 0, capacity: 80, time: ""}}}
  - about: earlier kubelets overlook them
    kubernetes: "1.36"
    question: nodePressure
    given:
      at: 0s
      first: {}
      metrics: [{kind: NodeMetrics}]
      node.status: {capacity: {memory: 100, hugepages-2Mi: 10, hugepages-1Gi: 20}}
      measured: {memory: {availableBytes: 40, workingSetBytes: 60}}
    concludes: {observations: {memory.available: {signal: memory.available, available: 40, capacity: 100, time: ""}}}
  - about: so does one without the feature gate
    kubernetes: "1.37"
    question: nodePressure
    given:
      at: 0s
      first: {}
      metrics: [{kind: NodeMetrics}]
      settings: {featureGates: {HugepageAwareEviction: false}}
      node.status: {capacity: {memory: 100, hugepages-2Mi: 10, hugepages-1Gi: 20}}
      measured: {memory: {availableBytes: 40, workingSetBytes: 60}}
    concludes: {observations: {memory.available: {signal: memory.available, available: 40, capacity: 100, time: ""}}}
  - about: a summary has left them out already
    kubernetes: "1.37"
    question: nodePressure
    given:
      at: 0s
      first: {}
      node.status: {capacity: {memory: 100, hugepages-2Mi: 10, hugepages-1Gi: 20}}
      measured: {memory: {availableBytes: 40, workingSetBytes: 60}}
    concludes: {observations: {memory.available: {signal: memory.available, available: 40, capacity: 100, time: ""}}}
  - about: no less than nothing is left
    question: nodePressure
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 10%, pid.available: "1"}, evictionMinimumReclaim: {memory.available: "5"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      metrics: [{kind: NodeMetrics}]
      first: {}
      measured: {memory: {availableBytes: 20, workingSetBytes: 80}}
      statistics: {memory: {workingSetBytes: 75}}
    concludes:
      observations:
        memory.available: {signal: memory.available, available: 20, capacity: 100, time: ""}
        allocatableMemory.available: {signal: allocatableMemory.available, available: 0, capacity: 70, time: ""}
  - about: without the available memory of the node, they say nothing about pressure
    question: nodePressure
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 10%, pid.available: "1"}, evictionMinimumReclaim: {memory.available: "5"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      metrics: [{kind: NodeMetrics}]
      first: {}
      measured: {memory: {workingSetBytes: 80}}
      statistics: {memory: {workingSetBytes: 50}}
    silent: true
  - about: on Windows, only the memory is left out
    given:
      at: 0s
      node.status: {capacity: {memory: 1Gi}, nodeInfo: {operatingSystem: windows}}
      measured: {memory: {availableBytes: 10, workingSetBytes: 20}, fs: {availableBytes: 1, capacityBytes: 2}}
    concludes: {observations: {nodefs.available: {signal: nodefs.available, available: 1, capacity: 2, time: ""}}}
  - about: memory of the node and of all Pods; the capacity is the sum of available and used memory
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "1"}}
      measured:
        memory: {availableBytes: 10, workingSetBytes: 20}
        systemContainers:
        - {name: kubelet, memory: {availableBytes: 1, workingSetBytes: 1}}
        - {name: pods, memory: {availableBytes: 30, workingSetBytes: 40}}
        - {name: pods, memory: {availableBytes: 50, workingSetBytes: 60}}
    concludes:
      observations:
        memory.available: {signal: memory.available, available: 10, capacity: 30, time: ""}
        allocatableMemory.available: {signal: allocatableMemory.available, available: 30, capacity: 70, time: ""}
  - about: file systems with bytes and inodes
    given:
      at: 0s
      measured:
        fs: {availableBytes: 1, capacityBytes: 2, inodesFree: 3, inodes: 4}
        runtime:
          imageFs: {availableBytes: 5, capacityBytes: 6, inodesFree: 7, inodes: 8}
          containerFs: {availableBytes: 9, capacityBytes: 10, inodesFree: 11, inodes: 12}
    concludes:
      observations:
        nodefs.available: {signal: nodefs.available, available: 1, capacity: 2, time: ""}
        nodefs.inodesFree: {signal: nodefs.inodesFree, available: 3, capacity: 4, time: ""}
        imagefs.available: {signal: imagefs.available, available: 5, capacity: 6, time: ""}
        imagefs.inodesFree: {signal: imagefs.inodesFree, available: 7, capacity: 8, time: ""}
        containerfs.available: {signal: containerfs.available, available: 9, capacity: 10, time: ""}
        containerfs.inodesFree: {signal: containerfs.inodesFree, available: 11, capacity: 12, time: ""}
  - about: there can be more processes than the maximum; an incomplete measurement is ignored
    given: {at: 0s, measured: {rlimit: {maxpid: 10, curproc: 12}, fs: {availableBytes: 1, inodes: 4}, memory: {workingSetBytes: 1}}}
    concludes: {observations: {pid.available: {signal: pid.available, available: -2, capacity: 10, time: ""}}}
  - about: without thresholds, the eviction manager still checks limits on local storage
    given: {at: 0s, settings: {localStorageCapacityIsolation: true}, measured: {rlimit: {maxpid: 10, curproc: 2}}}
    concludes: {observations: {pid.available: {signal: pid.available, available: 8, capacity: 10, time: ""}}}
  - about: nor if the kubelet does not start
    given: {at: 0s, settings: {evictionHard: {pid.available: "0"}}, measured: {rlimit: {maxpid: 10, curproc: 2}}}
    silent: true
  - about: the assumed usage of a Pod counts instead of its measured usage; nothing is left below 0
    given:
      at: 0s
      first: {podlaw: {presence: running}}
      assumedUsage: {memory: "30", pids: "4", ephemeral-storage: "50", inodes: "200"}
      statistics: {memory: {workingSetBytes: 10}, process_stats: {process_count: 1}, containers: [{logs: {usedBytes: 5, inodesUsed: 7}}]}
      measured:
        memory: {availableBytes: 100, workingSetBytes: 20}
        rlimit: {maxpid: 100, curproc: 0}
        fs: {availableBytes: 100, capacityBytes: 100, inodesFree: 100, inodes: 100}
    concludes:
      observations:
        memory.available: {signal: memory.available, available: 80, capacity: 120, time: ""}
        pid.available: {signal: pid.available, available: 97, capacity: 100, time: ""}
        nodefs.available: {signal: nodefs.available, available: 55, capacity: 100, time: ""}
        nodefs.inodesFree: {signal: nodefs.inodesFree, available: 0, capacity: 100, time: ""}
  - about: a new Pod adds all of its usage; signals of other resources stay as they are
    given:
      at: 0s
      first: {podlaw: {presence: new}}
      assumedUsage: {pids: "4"}
      measured: {rlimit: {maxpid: 100, curproc: 0}, memory: {availableBytes: 100, workingSetBytes: 0}}
    concludes:
      observations:
        memory.available: {signal: memory.available, available: 100, capacity: 100, time: ""}
        pid.available: {signal: pid.available, available: 96, capacity: 100, time: ""}
  - about: an assumed usage of memory leaves other signals as measured, even below 0
    given: {at: 0s, first: {podlaw: {presence: new}}, assumedUsage: {memory: "4"}, measured: {rlimit: {maxpid: 10, curproc: 12}}}
    concludes: {observations: {pid.available: {signal: pid.available, available: -2, capacity: 10, time: ""}}}

  all Pods together:
  - about: a threshold that was sent fixes the limit
    given:
      at: 0s
      fillIn: true
      settings: {evictionHard: {memory.available: "5"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      measured: {memory: {availableBytes: 20, workingSetBytes: 80}}
      first: {}
      statistics: {memory: {workingSetBytes: 70}}
    concludes:
      observations:
        memory.available: {signal: memory.available, available: 20, capacity: 100, time: ""}
        allocatableMemory.available: {signal: allocatableMemory.available, available: 0, capacity: 65, time: ""}
  - about: huge pages are not allocatable, but the limit includes them
    given:
      at: 0s
      fillIn: true
      settings: {evictionHard: {memory.available: "5"}}
      node.status: {capacity: {memory: 100, hugepages-2Mi: 10}, allocatable: {memory: 60}}
      measured: {memory: {availableBytes: 20, workingSetBytes: 80}}
      first: {}
      statistics: {memory: {workingSetBytes: 70}}
    concludes:
      observations:
        memory.available: {signal: memory.available, available: 20, capacity: 100, time: ""}
        allocatableMemory.available: {signal: allocatableMemory.available, available: 5, capacity: 75, time: ""}
  - about: the Pods use what is allocatable
    given:
      at: 0s
      fillIn: true
      settings: {evictionHard: {memory.available: "5"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      measured: {memory: {availableBytes: 20, workingSetBytes: 80}}
      first: {}
      statistics: {memory: {workingSetBytes: 60}}
    silent: true
  - about: a single cycle takes the summary as the kubelet does
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "5"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      measured: {memory: {availableBytes: 20, workingSetBytes: 80}}
      first: {}
      statistics: {memory: {workingSetBytes: 70}}
    silent: true
  - about: the summary has the figure
    given:
      at: 0s
      fillIn: true
      settings: {evictionHard: {memory.available: "5"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      measured:
        memory: {availableBytes: 20, workingSetBytes: 80}
        systemContainers: [{name: pods, memory: {availableBytes: 20, workingSetBytes: 40}}]
      first: {}
      statistics: {memory: {workingSetBytes: 70}}
    silent: true
  - about: a Pod is not measured
    given:
      at: 0s
      fillIn: true
      settings: {evictionHard: {memory.available: "5"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      measured: {memory: {availableBytes: 20, workingSetBytes: 80}}
      first: {}
      statistics: {memory: {workingSetBytes: 70}}
      second: {}
    silent: true
  - about: a measured Pod was not sent
    given:
      at: 0s
      fillIn: true
      settings: {evictionHard: {memory.available: "5"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      measured: {memory: {availableBytes: 20, workingSetBytes: 80}}
      first: {}
      summary.pods: [{podRef: {uid: web}, memory: {workingSetBytes: 70}}, {podRef: {uid: other}}]
    silent: true
