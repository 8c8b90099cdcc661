examples of:
  the amount that must be left:
  - about: 10% of 100Gi
    given:
      at: 0s
      settings: {evictionHard: {imagefs.available: 10%}}
      measured: {runtime: {imageFs: {availableBytes: 1, capacityBytes: 107374182400}}}
    concludes: {quantities: {imagefs.available/hard: 10737418400}}
  - about: a quantity is rounded up
    given: {at: 0s, settings: {evictionHard: {pid.available: 1500m}}, measured: {rlimit: {maxpid: 1000, curproc: 995}}}
    concludes: {quantities: {pid.available/hard: 2}}
  - about: of two thresholds with one label, the last counts
    given:
      at: 0s
      settings:
        evictionHard: {pid.available: "3"}
        evictionSoft: {pid.available: "7"}
        evictionSoftGracePeriod: {pid.available: "0"}
      measured: {rlimit: {maxpid: 1000, curproc: 995}}
    concludes: {quantities: {pid.available/hard: 7}}

  history:
  - about: a soft threshold is not met during its grace period
    given:
      at: 39s
      settings:
        evictionSoft: {pid.available: "100"}
        evictionSoftGracePeriod: {pid.available: 30s}
        evictionMinimumReclaim: {pid.available: "50"}
      measured: {rlimit: {maxpid: 1000, curproc: 901}}
      history: [{name: evictionSoft pid.available, since: 10000000000, met: false}]
    concludes: {history: [{name: evictionSoft pid.available, since: 10000000000, met: false}]}
  - about: it is met exactly at the end
    given:
      at: 40s
      settings:
        evictionSoft: {pid.available: "100"}
        evictionSoftGracePeriod: {pid.available: 30s}
        evictionMinimumReclaim: {pid.available: "50"}
      measured: {rlimit: {maxpid: 1000, curproc: 901}}
      history: [{name: evictionSoft pid.available, since: 10000000000, met: false}]
    concludes: {history: [{name: evictionSoft pid.available, since: 10000000000, met: true}]}

  observed and met:
  - about: the minimum reclaim is reached exactly
    given:
      at: 50s
      settings:
        evictionSoft: {pid.available: "100"}
        evictionSoftGracePeriod: {pid.available: 30s}
        evictionMinimumReclaim: {pid.available: "50"}
      measured: {rlimit: {maxpid: 1000, curproc: 850}}
      history: [{name: evictionSoft pid.available, since: 10000000000, met: true}]
    concludes: {observed: [], met: []}
  - about: a minimum reclaim in percent
    given:
      at: 50s
      settings:
        evictionSoft: {pid.available: 10%}
        evictionSoftGracePeriod: {pid.available: 30s}
        evictionMinimumReclaim: {pid.available: 5%}
      measured: {rlimit: {maxpid: 1000, curproc: 851}}
      history: [{name: evictionSoft pid.available, since: 10000000000, met: true}]
    concludes: {observed: [pid.available/soft]}
  - about: a threshold that was never met is relieved without the minimum reclaim
    given:
      at: 20s
      settings:
        evictionSoft: {pid.available: "100"}
        evictionSoftGracePeriod: {pid.available: 30s}
        evictionMinimumReclaim: {pid.available: "50"}
      measured: {rlimit: {maxpid: 1000, curproc: 880}}
      history: [{name: evictionSoft pid.available, since: 10000000000, met: false}]
    concludes: {observed: [], met: []}
  - about: each label appears once, in order; thresholds have separate histories
    given:
      at: 20s
      settings:
        evictionHard: {pid.available: "100"}
        evictionSoft: {memory.available: 1Gi, pid.available: "200"}
        evictionSoftGracePeriod: {memory.available: 1h, pid.available: 0s}
      measured: {rlimit: {maxpid: 1000, curproc: 950}, memory: {availableBytes: 1, workingSetBytes: 1}}
      history: [{name: evictionHard pid.available, since: 0, met: true}]
    concludes: {observed: [memory.available/soft, pid.available/hard], met: [pid.available/hard]}
  - about: without an observation, the threshold loses its history
    given:
      at: 50s
      settings: {evictionHard: {pid.available: "100"}}
      measured: {}
      history: [{name: evictionHard pid.available, since: 0, met: true}]
    concludes: {observed: [], met: []}

  when a condition was last observed:
  - about: not observed any more, but remembered
    given:
      at: 10s
      settings: {evictionHard: {pid.available: "100"}}
      measured: {rlimit: {maxpid: 1000, curproc: 500}}
      conditionsSeen: [{condition: DiskPressure, last: 7}, {condition: MemoryPressure, last: 8}]
    concludes: {conditionsSeen: [{condition: DiskPressure, last: 7}, {condition: MemoryPressure, last: 8}]}

  conditions:
  - about: bytes and inodes of a disk cause the same condition
    given:
      at: 0s
      settings: {evictionHard: {imagefs.available: "5"}}
      measured: {runtime: {imageFs: {availableBytes: 1, capacityBytes: 9}}}
    concludes: {nodeConditions: [DiskPressure]}
  - about: last observed within the transition period
    given:
      at: 339s
      settings: {evictionHard: {pid.available: "100"}}
      measured: {rlimit: {maxpid: 1000, curproc: 500}}
      conditionsSeen: [{condition: PIDPressure, last: 40000000000}]
    concludes: {nodeConditions: [PIDPressure]}
  - about: last observed exactly one transition period ago
    given:
      at: 340s
      settings: {evictionHard: {pid.available: "100"}}
      measured: {rlimit: {maxpid: 1000, curproc: 500}}
      conditionsSeen: [{condition: PIDPressure, last: 40000000000}]
    concludes: {nodeConditions: []}
  - about: a period of 0 means that no condition is reported
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "100"}, evictionPressureTransitionPeriod: 0s}
      measured: {rlimit: {maxpid: 1000, curproc: 995}}
    concludes: {nodeConditions: []}
  - about: a starting kubelet changes 0 to 5 minutes
    given:
      at: 0s
      fillIn: true
      settings: {evictionHard: {pid.available: "100"}, evictionPressureTransitionPeriod: 0s}
      measured: {rlimit: {maxpid: 1000, curproc: 995}}
    concludes: {nodeConditions: [PIDPressure]}

  what may be handled:
  - about: without one of memory, any threshold can be handled
    given:
      at: 0s
      settings: {evictionHard: {imagefs.available: "100", pid.available: "100", nodefs.available: "100"}}
      first: {spec: {containers: [{name: app}]}}
      measured:
        rlimit: {maxpid: 1000, curproc: 950}
        fs: {availableBytes: 1, capacityBytes: 9}
        runtime: {imageFs: {availableBytes: 1, capacityBytes: 9}}
    concludes: {signals: [imagefs.available, nodefs.available, pid.available]}
  - about: a new measurement
    given:
      at: 10s
      settings: {evictionHard: {pid.available: "100"}}
      measured: {rlimit: {maxpid: 1000, curproc: 995, time: "2026-01-01T00:00:01Z"}}
      observationsSeen: [{signal: pid.available, time: "2026-01-01T00:00:00Z"}]
    concludes: {starved: [pids]}
  - about: a measurement without a time counts as new
    given:
      at: 10s
      settings: {evictionHard: {pid.available: "100"}}
      measured: {rlimit: {maxpid: 1000, curproc: 995, time: "0001-01-01T00:00:00Z"}}
      observationsSeen: [{signal: pid.available, time: "2026-01-01T00:00:00Z"}]
    concludes: {starved: [pids]}
  - about: if the earlier measurement has no time, this one counts as new
    given:
      at: 10s
      settings: {evictionHard: {pid.available: "100"}}
      measured: {rlimit: {maxpid: 1000, curproc: 995, time: "2026-01-01T00:00:00Z"}}
      observationsSeen: [{signal: pid.available}]
    concludes: {starved: [pids]}
  - about: a Pod is evicted because of its own limits
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "100"}}
      measured: {rlimit: {maxpid: 1000, curproc: 995}}
      first: {spec: {containers: [{name: app, resources: {limits: {ephemeral-storage: 0}}}]}}
      statistics: {ephemeral-storage: {usedBytes: 1}}
    silent: true
  - about: the threshold is not met yet
    given:
      at: 0s
      settings:
        evictionSoft: {pid.available: "100"}
        evictionSoftGracePeriod: {pid.available: 30s}
        evictionMinimumReclaim: {pid.available: "50"}
      measured: {rlimit: {maxpid: 1000, curproc: 995}}
    silent: true

  what the kubelet deletes first:
  - about: with a separate image file system, nothing on the main one can be deleted
    given:
      at: 0s
      settings: {evictionHard: {imagefs.available: "100", nodefs.available: "100"}}
      diskInfo: {hasDedicatedImageFs: true}
      measured:
        fs: {availableBytes: 1, capacityBytes: 9}
        runtime: {imageFs: {availableBytes: 1, capacityBytes: 9}, containerFs: {availableBytes: 1, capacityBytes: 9}}
    concludes:
      nodeReclaim:
        imagefs.available: [DeleteAllUnusedContainers, DeleteUnusedImages]
        containerfs.available: [DeleteAllUnusedContainers, DeleteUnusedImages]
  - about: images and containers on separate file systems
    given:
      at: 0s
      settings: {evictionHard: {imagefs.inodesFree: "100", nodefs.inodesFree: "100"}}
      diskInfo: {hasDedicatedImageFs: true, hasDedicatedContainerFs: true}
      measured: {fs: {inodesFree: 1, inodes: 9}, runtime: {imageFs: {inodesFree: 1, inodes: 9}, containerFs: {inodesFree: 1, inodes: 9}}}
    concludes:
      nodeReclaim:
        imagefs.inodesFree: [DeleteUnusedImages]
        nodefs.inodesFree: [DeleteAllUnusedContainers]
        containerfs.inodesFree: [DeleteAllUnusedContainers]

  signals:
  - about: a Pod can be evicted
    given: {at: 0s, settings: {evictionHard: {pid.available: "100"}}, measured: {rlimit: {maxpid: 1000, curproc: 995}}, first: {spec: {}}}
    concludes: {signals: [pid.available]}

  Pods are ranked:
  - about: deleting relieved every threshold
    given:
      at: 0s
      settings: {evictionHard: {imagefs.available: "100"}, evictionMinimumReclaim: {imagefs.available: "50"}}
      first: {spec: {}}
      measured: {runtime: {imageFs: {availableBytes: 1, capacityBytes: 900}}}
      summaryAfterReclaim: {node: {runtime: {imageFs: {availableBytes: 150, capacityBytes: 900}}}}
    silent: true
  - about: but not by the minimum reclaim
    given:
      at: 0s
      settings: {evictionHard: {imagefs.available: "100"}, evictionMinimumReclaim: {imagefs.available: "50"}}
      first: {spec: {}}
      measured: {runtime: {imageFs: {availableBytes: 1, capacityBytes: 900}}}
      summaryAfterReclaim: {node: {runtime: {imageFs: {availableBytes: 149, capacityBytes: 900}}}}
    concludes:
      evictions:
      - signal: imagefs.available
        pod: web
        message: "The node was low on resource: ephemeral-storage. Threshold quantity: 100, available: 1. "
        gracePeriodSeconds: 1
  - about: without new statistics, the previous ones count
    given:
      at: 0s
      settings: {evictionHard: {imagefs.available: "100"}}
      first: {spec: {}}
      measured: {runtime: {imageFs: {availableBytes: 1, capacityBytes: 900}}}
    concludes:
      evictions:
      - signal: imagefs.available
        pod: web
        message: "The node was low on resource: ephemeral-storage. Threshold quantity: 100, available: 1. "
        gracePeriodSeconds: 1
  - about: a signal without a new measurement does not cross its threshold
    given:
      at: 0s
      settings: {evictionHard: {imagefs.available: "100"}}
      first: {spec: {}}
      measured: {runtime: {imageFs: {availableBytes: 1, capacityBytes: 900}}}
      summaryAfterReclaim: {}
    silent: true
