examples of:
  a threshold as it is set, or as its file system follows another:
  - about: all Pods may use 1Gi, which is 100Mi and one byte more than is allocatable
    given:
      at: 0s
      fillIn: true
      node.status: {capacity: {memory: 1073741825}, allocatable: {memory: 968884223}}
      measured:
        memory: {availableBytes: 1, workingSetBytes: 1}
        systemContainers: [{name: pods, memory: {availableBytes: 536870912, workingSetBytes: 536870912}}]
    concludes: {quantities: {memory.available/hard: 104857601, allocatableMemory.available/hard: 104857601}}
  - about: a limit that is the whole memory says nothing about the node itself
    given:
      at: 0s
      fillIn: true
      node.status: {capacity: {memory: 1Gi}, allocatable: {memory: 824Mi}}
      measured:
        memory: {availableBytes: 1, workingSetBytes: 1}
        systemContainers: [{name: pods, memory: {availableBytes: 536870912, workingSetBytes: 536870912}}]
    concludes: {quantities: {memory.available/hard: 104857600, allocatableMemory.available/hard: 209715200}}
  - about: the pressure ends at the implied threshold
    given:
      at: 10s
      fillIn: true
      node.status: {capacity: {memory: 2Gi}, allocatable: {memory: 512Mi}}
      measured: {systemContainers: [{name: pods, memory: {availableBytes: 536870912, workingSetBytes: 536870912}}]}
      history: [{name: evictionHard memory.available of all Pods, since: 0, met: true}]
    concludes: {observed: []}
  - about: the default is never lowered
    given:
      at: 0s
      fillIn: true
      node.status: {capacity: {memory: 2Gi}, allocatable: {memory: 1Gi}}
      measured:
        memory: {availableBytes: 1, workingSetBytes: 1}
        systemContainers: [{name: pods, memory: {availableBytes: 536870912, workingSetBytes: 536870912}}]
    concludes: {quantities: {memory.available/hard: 104857600, allocatableMemory.available/hard: 104857600}}
  - about: a threshold that was sent is never raised
    given:
      at: 0s
      fillIn: true
      settings: {evictionHard: {memory.available: "5"}}
      node.status: {capacity: {memory: 2Gi}, allocatable: {memory: 824Mi}}
      measured:
        memory: {availableBytes: 1, workingSetBytes: 1}
        systemContainers: [{name: pods, memory: {availableBytes: 536870912, workingSetBytes: 536870912}}]
    concludes: {quantities: {memory.available/hard: 5, allocatableMemory.available/hard: 5}}
  - about: of the defaults, only the one that the Node contradicts is left out
    given:
      at: 0s
      fillIn: true
      node.status: {capacity: {memory: 1Gi}, conditions: [{type: DiskPressure, status: "False"}]}
      measured: {fs: {availableBytes: 9, capacityBytes: 100, inodesFree: 50, inodes: 100}}
    concludes: {quantities: {nodefs.inodesFree/hard: 5}}
  - about: or dropped if there is no other threshold of its kind and signal
    given:
      settings:
        evictionHard: {containerfs.available: "100", nodefs.inodesFree: "4", pid.available: "5"}
        evictionSoft: {nodefs.available: "300"}
        evictionSoftGracePeriod: {nodefs.available: 1m}
      measured:
        runtime: {containerFs: {availableBytes: 1000, capacityBytes: 2000, inodesFree: 10, inodes: 20}}
        rlimit: {maxpid: 10, curproc: 1}
      at: 0s
    concludes: {quantities: {pid.available/hard: 5, containerfs.available/soft: 300, containerfs.inodesFree/hard: 4}}
  - about: of two hard thresholds, the last is replaced by the last
    given:
      settings:
        evictionHard: {containerfs.available: "100", nodefs.available: "300"}
        evictionSoft: {containerfs.available: "150", nodefs.available: "400"}
        evictionSoftGracePeriod: {containerfs.available: 0s, nodefs.available: 0s}
      measured: {runtime: {containerFs: {availableBytes: 1000, capacityBytes: 2000, inodesFree: 10, inodes: 20}}}
      at: 0s
    concludes: {quantities: {containerfs.available/hard: 400}}
  - about: without a separate image file system, the configured threshold stays
    given:
      settings: {evictionHard: {containerfs.available: "100", nodefs.available: "300"}}
      diskInfo: {hasDedicatedContainerFs: true}
      measured: {runtime: {containerFs: {availableBytes: 1000, capacityBytes: 2000, inodesFree: 10, inodes: 20}}}
      at: 0s
    concludes: {quantities: {containerfs.available/hard: 100}}
  - about: hard and soft thresholds are replaced or dropped independently
    given:
      settings:
        evictionHard: {containerfs.available: "100", nodefs.available: "300"}
        evictionSoft: {containerfs.available: "150"}
        evictionSoftGracePeriod: {containerfs.available: 1m}
      measured: {runtime: {containerFs: {availableBytes: 1000, capacityBytes: 2000, inodesFree: 10, inodes: 20}}}
      at: 0s
    concludes: {quantities: {containerfs.available/hard: 300}}

  a threshold that follows another:
  - about: with a separate image file system, its threshold applies
    given:
      settings: {evictionHard: {nodefs.inodesFree: "3", imagefs.inodesFree: "7"}}
      diskInfo: {hasDedicatedImageFs: true}
      measured: {runtime: {containerFs: {availableBytes: 1000, capacityBytes: 2000, inodesFree: 10, inodes: 20}}}
      at: 0s
    concludes: {quantities: {containerfs.inodesFree/hard: 7}}
  - about: if containers stay on the main file system, the threshold of the node applies
    given:
      settings:
        evictionSoft: {nodefs.available: 10%, imagefs.available: 20%}
        evictionSoftGracePeriod: {nodefs.available: 1m, imagefs.available: 1m}
      diskInfo: {hasDedicatedImageFs: true, hasDedicatedContainerFs: true}
      measured: {runtime: {containerFs: {availableBytes: 1000, capacityBytes: 2000, inodesFree: 10, inodes: 20}}}
      at: 0s
    concludes: {quantities: {containerfs.available/soft: 200}}
  - about: grace period and minimum reclaim are copied too
    given:
      settings:
        evictionSoft: {nodefs.available: 50%}
        evictionSoftGracePeriod: {nodefs.available: 1m}
        evictionMinimumReclaim: {nodefs.available: 10%}
      measured: {runtime: {containerFs: {availableBytes: 1199, capacityBytes: 2000}}}
      history: [{name: evictionSoft nodefs.available for containerfs.available, since: 0, met: true}]
      at: 60s
    concludes: {met: [containerfs.available/soft]}
  - about: without a separate image file system, nothing is copied
    given:
      settings: {evictionHard: {nodefs.available: "300"}}
      diskInfo: {hasDedicatedContainerFs: true}
      measured: {runtime: {containerFs: {availableBytes: 1000, capacityBytes: 2000, inodesFree: 10, inodes: 20}}}
      at: 0s
    silent: true

  a default that the Node contradicts:
  - about: a threshold that was sent stays, since the Node may lag behind
    given:
      settings: {evictionHard: {nodefs.available: 10%}}
      node.status: {capacity: {memory: 1Gi}, conditions: [{type: DiskPressure, status: "False"}]}
      measured: {fs: {availableBytes: 9, capacityBytes: 100}}
    silent: true
  - about: so does a soft one beside the default
    given:
      at: 0s
      fillIn: true
      settings: {evictionSoft: {nodefs.available: 20%}, evictionSoftGracePeriod: {nodefs.available: 1m}}
      node.status: {capacity: {memory: 1Gi}, conditions: [{type: DiskPressure, status: "False"}]}
      measured: {fs: {availableBytes: 9, capacityBytes: 100}, memory: {availableBytes: 1, workingSetBytes: 1}}
    concludes: {observed: [memory.available/hard, nodefs.available/soft]}
  - about: only the assumed usage crosses it
    given:
      settings: {evictionMinimumReclaim: {nodefs.available: "5"}}
      fillIn: true
      first: {podlaw: {presence: new}}
      assumedUsage: {ephemeral-storage: "5"}
      node.status: {capacity: {memory: 1Gi}, conditions: [{type: DiskPressure, status: "False"}]}
      measured: {fs: {availableBytes: 10, capacityBytes: 100}}
    silent: true
  - about: the Node denies only another pressure
    given:
      fillIn: true
      node.status: {capacity: {memory: 1Gi}, conditions: [{type: DiskPressure, status: Unknown}, {type: MemoryPressure, status: "False"}]}
      measured: {fs: {availableBytes: 9, capacityBytes: 100}}
    silent: true
  - about: 5% of the disk is free
    given:
      at: 0s
      fillIn: true
      node.status: {capacity: {memory: 1Gi}, conditions: [{type: DiskPressure, status: "False"}]}
      measured: {fs: {availableBytes: 50, capacityBytes: 1000}}
    concludes: {nodeConditions: []}
  - about: with less, the condition is late
    given:
      at: 0s
      fillIn: true
      node.status: {capacity: {memory: 1Gi}, conditions: [{type: DiskPressure, status: "False"}]}
      measured: {fs: {availableBytes: 49, capacityBytes: 1000}}
    silent: true
  - about: so is that for memory
    given:
      at: 0s
      fillIn: true
      node.status: {capacity: {memory: 1Gi}, conditions: [{type: MemoryPressure, status: "False"}]}
      measured: {memory: {availableBytes: 9, workingSetBytes: 9}}
    silent: true
