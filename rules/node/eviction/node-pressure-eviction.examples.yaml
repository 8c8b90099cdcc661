examples of:
  the Pod that goes:
  - about: the message names containers above their request, including init containers; an equal amount is not above
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      first:
        spec:
          containers: [{name: app, resources: {requests: {memory: 1Ki}}}, {name: even, resources: {requests: {memory: 1Ki}}}]
          initContainers: [{name: start}]
      statistics:
        memory: {workingSetBytes: 5000}
        containers:
        - {name: app, memory: {workingSetBytes: 2048}}
        - {name: even, memory: {workingSetBytes: 1024}}
        - {name: start, memory: {workingSetBytes: 1}}
        - {name: unknown, memory: {workingSetBytes: 9}}
        - {name: app}
    concludes:
      evictions:
      - signal: memory.available
        pod: web
        message:
          "The node was low on resource: memory. Threshold quantity: 1Gi, available: 1Mi. Container app was using 2Ki, request is
          1Ki, has larger consumption of memory. Container start was using 1, request is 0, has larger consumption of memory. "
        gracePeriodSeconds: 1
  - about: a Pod with a pod-level memory request is always named, even if it uses less
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      first: {spec: {containers: [{name: app}], resources: {requests: {memory: 3Gi}}}}
      statistics: {memory: {}}
    concludes:
      evictions:
      - signal: memory.available
        pod: web
        message:
          "The node was low on resource: memory. Threshold quantity: 1Gi, available: 1Mi. Pod web was using 0, request is 3Gi, has
          larger consumption of memory. "
        gracePeriodSeconds: 1
  - about: but not without memory statistics
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      first: {spec: {containers: [{name: app}], resources: {requests: {memory: 3Gi}}}}
      statistics: {containers: []}
    concludes:
      evictions:
      - signal: memory.available
        pod: web
        message: "The node was low on resource: memory. Threshold quantity: 1Gi, available: 1Mi. "
        gracePeriodSeconds: 1
  - about: nor with a pod-level request for cpu only
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      first: {spec: {containers: [{name: app}], resources: {requests: {cpu: 1}}}}
      statistics: {memory: {}}
    concludes:
      evictions:
      - signal: memory.available
        pod: web
        message: "The node was low on resource: memory. Threshold quantity: 1Gi, available: 1Mi. "
        gracePeriodSeconds: 1
  - about: for disks, writable layer and logs are added if both were measured
    given:
      at: 0s
      settings: {evictionHard: {imagefs.available: 1Gi}}
      measured: {runtime: {imageFs: {availableBytes: 1000, capacityBytes: 9000}}}
      first: {spec: {containers: [{name: app}, {name: log}, {name: new}], resources: {requests: {memory: 3Gi}}}}
      statistics:
        memory: {}
        containers:
        - {name: app, rootfs: {usedBytes: 1000}, logs: {usedBytes: 24}}
        - {name: log, logs: {usedBytes: 2000}}
        - {name: new, rootfs: {usedBytes: 2000}}
    concludes:
      evictions:
      - signal: imagefs.available
        pod: web
        message:
          "The node was low on resource: ephemeral-storage. Threshold quantity: 1Gi, available: 1k. Container app was using 1Ki,
          request is 0, has larger consumption of ephemeral-storage. "
        gracePeriodSeconds: 1
  - about: for inodes and processes, no container is named; amounts are plain counts
    given:
      at: 0s
      settings: {evictionHard: {imagefs.inodesFree: 50%}}
      measured: {runtime: {imageFs: {inodesFree: 1000, inodes: 4096}}}
      first: {spec: {containers: [{name: app}]}}
      statistics: {containers: [{name: app, memory: {workingSetBytes: 9}, rootfs: {usedBytes: 1, inodesUsed: 9}, logs: {usedBytes: 1}}]}
    concludes:
      evictions:
      - signal: imagefs.inodesFree
        pod: web
        message: "The node was low on resource: inodes. Threshold quantity: 2Ki, available: 1k. "
        gracePeriodSeconds: 1
  - about: protected Pods are skipped
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      first: {spec: {priority: 2000000000, containers: [{name: app}]}}
      second: {spec: {priority: 2000000001, containers: [{name: app}]}}
    silent: true
  - about: after a soft threshold, the Pod keeps its own grace period
    given:
      at: 0s
      settings: {evictionSoft: {memory.available: 1Gi}, evictionSoftGracePeriod: {memory.available: 1ns}, evictionMaxPodGracePeriod: 30}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      history: [{name: evictionSoft memory.available, since: -1, met: false}]
      first: {spec: {terminationGracePeriodSeconds: 29, containers: [{name: app}]}}
    concludes:
      evictions:
      - signal: memory.available
        pod: web
        message: "The node was low on resource: memory. Threshold quantity: 1Gi, available: 1Mi. "
        gracePeriodSeconds: 29
  - about: but not more than the configured maximum
    given:
      at: 0s
      settings: {evictionSoft: {memory.available: 1Gi}, evictionSoftGracePeriod: {memory.available: 1ns}, evictionMaxPodGracePeriod: 30}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      history: [{name: evictionSoft memory.available, since: -1, met: false}]
      first: {spec: {terminationGracePeriodSeconds: 31, containers: [{name: app}]}}
    concludes:
      evictions:
      - signal: memory.available
        pod: web
        message: "The node was low on resource: memory. Threshold quantity: 1Gi, available: 1Mi. "
        gracePeriodSeconds: 30
  - about: which is 0 by default
    given:
      at: 0s
      settings: {evictionSoft: {memory.available: 1Gi}, evictionSoftGracePeriod: {memory.available: 1ns}}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      history: [{name: evictionSoft memory.available, since: -1, met: false}]
      first: {spec: {containers: [{name: app}]}}
    concludes:
      evictions:
      - signal: memory.available
        pod: web
        message: "The node was low on resource: memory. Threshold quantity: 1Gi, available: 1Mi. "
        gracePeriodSeconds: 0
