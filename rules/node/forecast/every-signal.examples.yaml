examples of:
  signals without a figure:
  - about: the kubelet ignores a configured threshold for containers
    question: outlook
    given:
      first: {}
      settings: {evictionHard: {nodefs.available: "1", containerfs.available: "1"}}
      measured: {fs: {availableBytes: 9, capacityBytes: 9}}
    silent: true
  - about: the node uses more than is allocatable, and so does its Pod
    question: outlook
    given:
      first: {}
      statistics: {memory: {workingSetBytes: 61}, ephemeral-storage: {usedBytes: 0}}
      settings: {evictionHard: {memory.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      measured: {memory: {availableBytes: 39, workingSetBytes: 61}}
      signal: allocatableMemory.available
    concludes:
      missingUsage:
      - {index: 0, unknown: [{part: nodePressure, input: summary.node, reason: has no measurements of allocatableMemory.available}]}
  - about: the node uses more, but its Pods do not
    question: outlook
    given:
      first: {}
      statistics: {memory: {workingSetBytes: 50}}
      second: {podlaw: {presence: new}}
      assumedUsage: {memory: "10", pids: "1"}
      settings: {evictionHard: {memory.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      measured: {memory: {availableBytes: 30, workingSetBytes: 70}}
    silent: true
  - about: with one more byte, they do
    question: outlook
    given:
      first: {}
      statistics: {memory: {workingSetBytes: 50}, ephemeral-storage: {usedBytes: 0}}
      second: {podlaw: {presence: new}}
      assumedUsage: {memory: "11", ephemeral-storage: "0"}
      settings: {evictionHard: {memory.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      measured: {memory: {availableBytes: 30, workingSetBytes: 70}}
      signal: allocatableMemory.available
      onlyPod: true
    concludes:
      missingUsage:
      - {index: 1, unknown: [{part: nodePressure, input: summary.node, reason: has no measurements of allocatableMemory.available}]}
  - about: one Pod is not measured
    question: outlook
    given:
      first: {podlaw: {presence: running}}
      statistics: {memory: {workingSetBytes: 50}, ephemeral-storage: {usedBytes: 0}}
      second: {}
      settings: {evictionHard: {memory.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      measured: {memory: {availableBytes: 30, workingSetBytes: 70}}
      signal: allocatableMemory.available
      onlyPod: true
    concludes:
      missingUsage:
      - {index: 0, unknown: [{part: nodePressure, input: summary.node, reason: has no measurements of allocatableMemory.available}]}
  - about: the summary leaves out all Pods
    question: outlook
    given:
      first: {podlaw: {presence: new}}
      assumedUsage: {memory: "1", ephemeral-storage: "0"}
      settings: {evictionHard: {memory.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      measured: {memory: {availableBytes: 30, workingSetBytes: 70}}
      signal: allocatableMemory.available
    concludes:
      missingUsage:
      - {index: 0, unknown: [{part: nodePressure, input: summary.node, reason: has no measurements of allocatableMemory.available}]}
  - about: staying within the allocatable memory says nothing about other signals
    question: outlook
    given:
      first: {}
      statistics: {memory: {workingSetBytes: 1}, ephemeral-storage: {usedBytes: 0}}
      settings: {evictionHard: {pid.available: "1"}}
      node.status: {capacity: {memory: 100}, allocatable: {memory: 60}}
      measured: {memory: {availableBytes: 40, workingSetBytes: 60}}
      signal: memory.available
    concludes:
      missingUsage:
      - {index: 0, unknown: [{part: otherSignals, input: summary.node, reason: has no measurements of pid.available}]}
  - about: without a Node, the allocatable memory is not known
    question: outlook
    given:
      first: {}
      statistics: {memory: {workingSetBytes: 1}, ephemeral-storage: {usedBytes: 0}}
      settings: {evictionHard: {memory.available: "1"}}
      measured: {memory: {availableBytes: 40, workingSetBytes: 60}}
      signal: allocatableMemory.available
    concludes:
      missingUsage:
      - {index: 0, unknown: [{part: nodePressure, input: summary.node, reason: has no measurements of allocatableMemory.available}]}
  - about: on Windows, the memory is not missing, but not modelled
    question: outlook
    given:
      first: {}
      settings: {evictionHard: {memory.available: "1"}}
      node.status: {capacity: {memory: 1Gi}, nodeInfo: {operatingSystem: windows}}
      summary: {}
    silent: true
