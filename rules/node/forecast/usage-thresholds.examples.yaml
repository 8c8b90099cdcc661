examples of:
  the Pod and its rival:
  - about: the Pod has finished
    question: outlook
    given: {first: {podlaw: {presence: running}, status: {phase: Failed}}, summary: {}}
    silent: true
  - about: the request already assumes a usage
    question: outlook
    given: {first: {podlaw: {presence: new}}, summary: {}, assumedUsage: {pids: "1"}, signal: pid.available}
    silent: true
  - about: Pods write nothing to a file system that has only images
    question: outlook
    given:
      first: {podlaw: {presence: new}}
      summary: {}
      diskInfo: {hasDedicatedImageFs: true, hasDedicatedContainerFs: true}
      signal: imagefs.available
    silent: true

  thresholds of the Pod:
  - about: a neighbour that is starting is no rival
    question: outlook
    given:
      nodePods:
      - {metadata: {name: web}, podlaw: {presence: new}}
      - {metadata: {name: api, uid: api}}
      - {metadata: {name: late}, status: {phase: Pending}}
      summary: {pods: [{podRef: {uid: api}, memory: {workingSetBytes: 1024}}]}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 0, canBeFirst: true, firstFrom: 1025,
         reason: "requests nothing; the first to go above 1Ki, before api"}
  - about: the limit does not allow that usage
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {containers: [{name: app, resources: {requests: {memory: 10}, limits: {memory: 15}}}]}}
      second: {}
      statistics: {podRef: {uid: api}, memory: {workingSetBytes: 5}}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 10, canBeFirst: true, firstFrom: 16,
         reason: "within its request up to 10 bytes; the first to go above 15 bytes, before api; its own limit is 15 bytes"}
  - about: the storage limit just allows that usage
    question: outlook
    given:
      first:
        podlaw: {presence: new}
        spec: {containers: [{name: app, resources: {requests: {ephemeral-storage: 10}, limits: {ephemeral-storage: 16}}}]}
      second: {}
      statistics: {podRef: {uid: api}, containers: [{logs: {usedBytes: 5}}]}
      signal: nodefs.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [nodefs.available], resource: ephemeral-storage, withinRequestUpTo: 10, canBeFirst: true, firstFrom: 16,
         reason: "within its request up to 10 bytes; the first to go above 15 bytes, before api"}
  - about: with one byte less, it does not
    question: outlook
    given:
      first:
        podlaw: {presence: new}
        spec: {containers: [{name: app, resources: {requests: {ephemeral-storage: 10}, limits: {ephemeral-storage: 15}}}]}
      second: {}
      statistics: {podRef: {uid: api}, containers: [{logs: {usedBytes: 5}}]}
      signal: nodefs.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [nodefs.available], resource: ephemeral-storage, withinRequestUpTo: 10, canBeFirst: true, firstFrom: 16,
         reason: "within its request up to 10 bytes; the first to go above 15 bytes, before api; its own limit is 15 bytes"}
  - about: with a lower priority, any excess is enough; a fraction of a byte does not count
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {priority: -1, containers: [{name: app, resources: {requests: {memory: 10500m}}}]}}
      second: {}
      statistics: {podRef: {uid: api}, memory: {workingSetBytes: 5}}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 10, canBeFirst: true, firstFrom: 11,
         reason: "within its request up to 10 bytes; the first to go above 10 bytes, before api"}
  - about: with a higher priority, the Pod never passes a rival above its request
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {priority: 1, containers: [{name: app, resources: {requests: {memory: 10}}}]}}
      second: {}
      statistics: {podRef: {uid: api}, memory: {workingSetBytes: 5}}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 10, canBeFirst: false,
         reason: "within its request up to 10 bytes; api goes before it at any usage: it is above its request and has a lower priority"}
  - about: the rival is 6 bytes below its request
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {containers: [{name: app, resources: {requests: {memory: 7}}}]}}
      second: {spec: {containers: [{name: app, resources: {requests: {memory: 10}}}]}}
      statistics: {podRef: {uid: api}, memory: {workingSetBytes: 4}}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 7, canBeFirst: true, firstFrom: 2,
         reason: "within its request up to 7 bytes; the first to go above 1 byte, before api"}
  - about: both are within their requests, so the one that is closer to its own goes first
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {containers: [{name: app, resources: {requests: {memory: 6}}}]}}
      second: {spec: {containers: [{name: app, resources: {requests: {memory: 10}}}]}}
      statistics: {podRef: {uid: api}, memory: {workingSetBytes: 4}}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 6, canBeFirst: true, firstFrom: 1,
         reason: "within its request up to 6 bytes; the first to go with any usage, before api"}
  - about: without a request, the Pod is closer to it than the rival at any usage
    question: outlook
    given:
      first: {podlaw: {presence: new}}
      second: {spec: {containers: [{name: app, resources: {requests: {memory: 10}}}]}}
      statistics: {podRef: {uid: api}, memory: {workingSetBytes: 4}}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 0, canBeFirst: true, firstFrom: 0,
         reason: "requests nothing; the first to go even without usage, before api"}
  - about: with a lower priority, the Pod is always before a rival within its request
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {priority: -1, containers: [{name: app, resources: {requests: {memory: 10}}}]}}
      second: {spec: {containers: [{name: app, resources: {requests: {memory: 10}}}]}}
      statistics: {podRef: {uid: api}, memory: {workingSetBytes: 4}}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 10, canBeFirst: true, firstFrom: 0,
         reason: "within its request up to 10 bytes; the first to go even without usage, before api"}
  - about: with a higher one, it has to exceed its own request
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {priority: 1, containers: [{name: app, resources: {requests: {memory: 10}}}]}}
      second: {spec: {containers: [{name: app, resources: {requests: {memory: 10}}}]}}
      statistics: {podRef: {uid: api}, memory: {workingSetBytes: 4}}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 10, canBeFirst: true, firstFrom: 11,
         reason: "within its request up to 10 bytes; the first to go above 10 bytes, before api"}
  - about: a rival without statistics goes first, although its priority is higher
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {priority: -1, containers: [{name: app, resources: {requests: {memory: 1}}}]}}
      second: {}
      statistics: {podRef: {uid: db}, memory: {workingSetBytes: 4}}
      nodePods.2: {metadata: {name: db, uid: db}, spec: {priority: 9}}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 1, canBeFirst: false,
         reason: "within its request up to 1 byte; api goes before it at any usage: it has no statistics"}
  - about: and also if it is lower
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {priority: 1}}
      second: {}
      statistics: {podRef: {uid: db}, memory: {workingSetBytes: 4}}
      nodePods.2: {metadata: {name: db, uid: db}, spec: {priority: 9}}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 0, canBeFirst: false,
         reason: "requests nothing; api goes before it at any usage: it has no statistics"}
  - about: for processes, priority comes first
    question: outlook
    given:
      first: {podlaw: {presence: new}}
      second: {}
      statistics: {podRef: {uid: api}, process_stats: {process_count: 4}}
      signal: pid.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [pid.available], resource: pids, canBeFirst: true, firstFrom: 5,
         reason: "the first to go from 5 process IDs, before api"}
  - about: for process IDs, a lower priority is enough
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {priority: -1}}
      second: {}
      statistics: {podRef: {uid: api}, process_stats: {process_count: 4}}
      signal: pid.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [pid.available], resource: pids, canBeFirst: true, firstFrom: 0,
         reason: "the first to go even without usage, before api"}
  - about: and with a higher one, no usage is
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {priority: 1}}
      second: {}
      statistics: {podRef: {uid: api}, process_stats: {process_count: 4}}
      signal: pid.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [pid.available], resource: pids, canBeFirst: false,
         reason: "api goes before it at any usage: it has a lower priority"}
  - about: with equal priorities, a rival without statistics goes first
    question: outlook
    given:
      first: {podlaw: {presence: new}}
      second: {}
      statistics: {podRef: {uid: db}, process_stats: {process_count: 4}}
      nodePods.2: {metadata: {name: db, uid: db}, spec: {priority: 9}}
      signal: pid.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [pid.available], resource: pids, canBeFirst: false,
         reason: "api goes before it at any usage: it has no statistics"}
  - about: the kubelet subtracts the storage request from inodes
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {containers: [{name: app, resources: {requests: {ephemeral-storage: 10}}}]}}
      second: {}
      statistics: {podRef: {uid: api}, containers: [{logs: {inodesUsed: 4}}]}
      signal: nodefs.inodesFree
    concludes:
      usageThresholds:
      - {index: 0, signals: [nodefs.inodesFree], resource: inodes, canBeFirst: true, firstFrom: 15,
         reason: "the first to go from 15 inodes, before api"}
  - about: any inode is above the request, and the storage request of the rival lowers its excess
    question: outlook
    given:
      first: {podlaw: {presence: new}}
      second: {spec: {containers: [{name: app, resources: {requests: {ephemeral-storage: 10}}}]}}
      statistics: {podRef: {uid: api}, containers: [{logs: {inodesUsed: 4}}]}
      signal: nodefs.inodesFree
    concludes:
      usageThresholds:
      - {index: 0, signals: [nodefs.inodesFree], resource: inodes, canBeFirst: true, firstFrom: 1,
         reason: "the first to go with any usage, before api"}
  - about: any inode is above the request, even with a storage request
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {containers: [{name: app, resources: {requests: {ephemeral-storage: 10}}}]}}
      second: {}
      statistics: {podRef: {uid: api}, containers: [{logs: {inodesUsed: 0}}]}
      signal: nodefs.inodesFree
    concludes:
      usageThresholds:
      - {index: 0, signals: [nodefs.inodesFree], resource: inodes, canBeFirst: true, firstFrom: 1,
         reason: "the first to go with any usage, before api"}
  - about: a critical Pod is never first
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {priority: 2000000000}}
      second: {}
      summary: {}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 0, canBeFirst: false,
         reason: "requests nothing; the kubelet never evicts static and critical Pods"}
  - about: a Pod that is alone, with a huge request
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {containers: [{name: app, resources: {requests: {memory: 3584Pi}}}]}}
      summary: {}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 4035225266123964416, canBeFirst: true, firstFrom: 0,
         reason: "within its request up to 3.5Ei; no other Pod can be evicted"}
  - about: a running Pod is not its own rival
    question: outlook
    given:
      first: {podlaw: {presence: running}, spec: {containers: [{name: app, resources: {requests: {memory: 5Ei}}}]}}
      second: {spec: {priority: 2000000000}}
      summary: {}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 4611686018427387904, canBeFirst: true, firstFrom: 0,
         reason: "within its request up to 4Ei; no other Pod can be evicted"}
  - about: no Pod is measured
    question: outlook
    given:
      first: {podlaw: {presence: new}}
      second: {}
      summary: {}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 0,
         reason: "requests nothing; the order is not known without the usage and the priority of all Pods"}
  - about: the priority of the Pod is not known
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {priorityClassName: high}}
      second: {}
      statistics: {podRef: {uid: api}, memory: {workingSetBytes: 4}}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 0,
         reason: "requests nothing; the order is not known without the usage and the priority of all Pods"}
  - about: that of its rival is not known
    question: outlook
    given:
      first: {podlaw: {presence: new}}
      second: {spec: {priorityClassName: high}}
      statistics: {podRef: {uid: api}, memory: {workingSetBytes: 4}}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 0,
         reason: "requests nothing; the order is not known without the usage and the priority of all Pods"}
  - about: the Pod names a class, and has its priority
    question: outlook
    given:
      first: {podlaw: {presence: new}, spec: {priorityClassName: high, priority: 0}}
      second: {}
      statistics: {podRef: {uid: api}, memory: {workingSetBytes: 4}}
      signal: memory.available
    concludes:
      usageThresholds:
      - {index: 0, signals: [memory.available], resource: memory, withinRequestUpTo: 0, canBeFirst: true, firstFrom: 5,
         reason: "requests nothing; the first to go above 4 bytes, before api"}
  - about: for process IDs, there is not even a request to report
    question: outlook
    given:
      first: {podlaw: {presence: new}}
      second: {}
      summary: {}
      signal: pid.available
    silent: true
