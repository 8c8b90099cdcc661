examples of:
  open victims:
  - about: the neighbour can only go while the Pod grows
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 13, capacityBytes: 100}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 0}}
      summary.pods:
      - {podRef: {uid: a}, containers: [{rootfs: {usedBytes: 6}}]}
      - {podRef: {uid: b}, containers: [{rootfs: {usedBytes: 4}}]}
      assumedUsage: {ephemeral-storage: "20"}
    concludes:
      victimDoubts:
      - unknown:
        - part: victims
          input: summaryAfterReclaim
          reason: "is missing: default/a may go unless deleting unused containers and images frees 17 bytes"
        - part: victims
          input: assumedUsage
          reason: "does not say how fast the Pod grows: default/a may go"
  - about: the first victim is certain, and its image may save the second
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, containers: [{rootfs: {usedBytes: 6}}]}
      - {podRef: {uid: b}, containers: [{rootfs: {usedBytes: 4}}]}
      assumedUsage: {ephemeral-storage: "19"}
      summaryAfterReclaim: {node: {fs: {availableBytes: 21, capacityBytes: 100}}}
    concludes:
      victimDoubts:
      - unknown:
        - part: victims
          input: summaryAfterReclaim
          reason: "shows only the first cleanup: default/b goes unless deleting the images of evicted Pods frees 2 bytes"
  - about: the later summary lacks the capacity
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, containers: [{rootfs: {usedBytes: 6}}]}
      - {podRef: {uid: b}, containers: [{rootfs: {usedBytes: 4}}]}
      assumedUsage: {ephemeral-storage: "15"}
      summaryAfterReclaim: {node: {fs: {availableBytes: 50}}}
    concludes:
      victimDoubts:
      - unknown:
        - part: victims
          input: summaryAfterReclaim
          reason: "has no measurements of nodefs.available: default/a goes unless deleting unused containers and images frees 5 bytes"
  - about: the cleanup has to relieve a soft threshold too
    question: outlook
    given:
      at: 0s
      settings:
        evictionHard: {nodefs.available: "10"}
        evictionSoft: {nodefs.available: "17"}
        evictionSoftGracePeriod: {nodefs.available: 1s}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, containers: [{rootfs: {usedBytes: 6}}]}
      - {podRef: {uid: b}, containers: [{rootfs: {usedBytes: 4}}]}
      assumedUsage: {ephemeral-storage: "15"}
    concludes:
      victimDoubts:
      - unknown:
        - part: victims
          input: summaryAfterReclaim
          reason: "is missing: default/a goes unless deleting unused containers and images frees 12 bytes"
      - unknown:
        - part: victims
          input: summaryAfterReclaim
          reason: "is missing: default/a may go unless deleting unused containers and images frees 12 bytes"
        - part: victims
          input: summary
          reason: "crosses a soft threshold, whose grace period is not over: default/a and 1 other Pod may go"
  - about: a neighbour without statistics ranks first, and may have some again by then
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "2"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      nodePods:
      - {metadata: {name: a, uid: a}, status: {phase: Pending}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods: [{podRef: {uid: b}, process_stats: {process_count: 5}}]
      assumedUsage: {pids: "2"}
    concludes:
      victimDoubts:
      - unknown:
        - part: victims
          input: summary
          reason: "lacks the statistics of a Pod: default/a may go"
  - about: two neighbours rank the same
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, containers: [{rootfs: {usedBytes: 6}}]}
      - {podRef: {uid: b}, containers: [{rootfs: {usedBytes: 6}}]}
      assumedUsage: {ephemeral-storage: "15"}
      summaryAfterReclaim: {node: {fs: {availableBytes: 20, capacityBytes: 100}}}
    concludes:
      victimDoubts:
      - unknown:
        - part: victims
          input: summary
          reason: "does not decide what is freed first: default/a and 1 other Pod may go"
  - about: the victim is certain
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, containers: [{rootfs: {usedBytes: 6}}]}
      - {podRef: {uid: b}, containers: [{rootfs: {usedBytes: 4}}]}
      assumedUsage: {ephemeral-storage: "15"}
      summaryAfterReclaim: {node: {fs: {availableBytes: 20, capacityBytes: 100}}}
    silent: true
  amount to reclaim:
  - about: just enough is used outside Pods to save the first Pod
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 4, capacityBytes: 19}}
      first: {}
      second: {}
      statistics: {containers: [{rootfs: {usedBytes: 5}}]}
      secondStatistics: {containers: [{rootfs: {usedBytes: 4}}]}
    concludes: {reclaims: [{index: 0, resource: ephemeral-storage, amount: 6}, {index: 1, resource: ephemeral-storage, amount: 1}]}
  - about: one byte less is too little
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 4, capacityBytes: 18}}
      first: {}
      second: {}
      statistics: {containers: [{rootfs: {usedBytes: 5}}]}
      secondStatistics: {containers: [{rootfs: {usedBytes: 4}}]}
    concludes: {reclaims: [{index: 1, resource: ephemeral-storage, amount: 1}]}
  - about: the Pod stays, and gets the amount of its victim
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, containers: [{rootfs: {usedBytes: 6}}]}
      - {podRef: {uid: b}, containers: [{rootfs: {usedBytes: 4}}]}
      assumedUsage: {ephemeral-storage: "15"}
      onlyPod: true
    concludes: {reclaims: [{index: 2, resource: ephemeral-storage, amount: 5}]}
  - about: inodes
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.inodesFree: "10"}}
      measured: {fs: {inodesFree: 20, inodes: 100}}
      first: {podlaw: {presence: new}}
      assumedUsage: {inodes: "13"}
    concludes: {reclaims: [{index: 0, resource: inodes, amount: 3}]}
  assumed disk:
  - about: only the disk of images is too small
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10", imagefs.available: "10"}}
      measured: {fs: {availableBytes: 90, capacityBytes: 100}, runtime: {imageFs: {availableBytes: 10, capacityBytes: 200}}}
      summaryAfterReclaim:
        node: {fs: {availableBytes: 90, capacityBytes: 100}, runtime: {imageFs: {availableBytes: 10, capacityBytes: 200}}}
      first: {podlaw: {presence: new}}
      assumedUsage: {ephemeral-storage: "1"}
    concludes:
      diskAssumption: >-
        This assumes that the Pod writes to the writable layers of its containers, on the separate disk of images (imagefs). To say what
        goes to each disk, leave out the assumed usage, list its containers and volumes in the summary instead, and subtract their usage
        from what each disk has available. The node's report then names the Pods that go
  - about: both are
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10", imagefs.available: "10"}}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}, runtime: {imageFs: {availableBytes: 20, capacityBytes: 200}}}
      summaryAfterReclaim:
        node: {fs: {availableBytes: 20, capacityBytes: 100}, runtime: {imageFs: {availableBytes: 20, capacityBytes: 200}}}
      first: {podlaw: {presence: new}}
      assumedUsage: {ephemeral-storage: "11"}
    concludes:
      diskAssumption: >-
        This assumes that the Pod writes everything to the main disk (nodefs), or everything to the separate disk of images (imagefs).
        To say what goes to each disk, leave out the assumed usage, list its containers and volumes in the summary instead, and subtract
        their usage from what each disk has available. The node's report then names the Pods that go
  - about: a neighbour goes
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, containers: [{logs: {usedBytes: 6}}]}
      - {podRef: {uid: b}, containers: [{logs: {usedBytes: 4}}]}
      assumedUsage: {ephemeral-storage: "15"}
      diskInfo: {hasDedicatedImageFs: true}
    concludes:
      diskAssumption: >-
        This assumes that the Pod writes to its volumes or logs, on the main disk (nodefs). To say what goes to each disk, leave out the
        assumed usage, list its containers and volumes in the summary instead, and subtract their usage from what each disk has available.
        The node's report then names the Pods that go
  - about: it would go anyway
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 9, capacityBytes: 100}}
      nodePods:
      - {metadata: {name: a, uid: a}}
      - {metadata: {name: b, uid: b}}
      - {metadata: {name: new}, podlaw: {presence: new}, spec: {priority: 1}}
      summary.pods:
      - {podRef: {uid: a}, containers: [{logs: {usedBytes: 6}}]}
      - {podRef: {uid: b}, containers: [{logs: {usedBytes: 4}}]}
      assumedUsage: {ephemeral-storage: "1"}
      diskInfo: {hasDedicatedImageFs: true}
    silent: true
  - about: only the first cycle is certain, because the Node reports another pressure
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      diskInfo: {hasDedicatedImageFs: true}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}}
      node.status: {conditions: [{type: PIDPressure, status: "True"}]}
      first: {podlaw: {presence: new}}
      assumedUsage: {ephemeral-storage: "11"}
    concludes:
      diskAssumption: >-
        This assumes that the Pod writes to its volumes or logs, on the main disk (nodefs). To say what goes to each disk, leave out the
        assumed usage, list its containers and volumes in the summary instead, and subtract their usage from what each disk has available.
        The node's report then names the Pods that go
  - about: the Pod writes nothing
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      diskInfo: {hasDedicatedImageFs: true}
      measured: {fs: {availableBytes: 9, capacityBytes: 100}}
      first: {podlaw: {presence: new}}
      assumedUsage: {ephemeral-storage: "0"}
    silent: true
  - about: the node has one disk
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "10"}}
      measured: {fs: {availableBytes: 20, capacityBytes: 100}}
      summaryAfterReclaim: {node: {fs: {availableBytes: 20, capacityBytes: 100}}}
      first: {podlaw: {presence: new}}
      assumedUsage: {ephemeral-storage: "11"}
    silent: true
  - about: the usage is above the capacity of the main disk
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "1"}}
      diskInfo: {hasDedicatedImageFs: true}
      node.status: {capacity: {ephemeral-storage: 10}, allocatable: {ephemeral-storage: 5}}
      measured: {}
      first: {podlaw: {presence: new}}
      assumedUsage: {ephemeral-storage: "11"}
    concludes:
      diskAssumption: >-
        This assumes that the Pod writes to its volumes or logs, on the main disk (nodefs). To say what goes to each disk, leave out the
        assumed usage, list its containers and volumes in the summary instead, and subtract their usage from what each disk has available.
        The node's report then names the Pods that go
  - about: it is not
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {nodefs.available: "1"}}
      diskInfo: {hasDedicatedImageFs: true}
      node.status: {capacity: {ephemeral-storage: 10}, allocatable: {ephemeral-storage: 5}}
      measured: {}
      first: {podlaw: {presence: new}}
      assumedUsage: {ephemeral-storage: "10"}
    silent: true
