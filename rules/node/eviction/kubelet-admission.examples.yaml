examples of:
  admission under pressure:
  - about: memory pressure excludes BestEffort Pods
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      first: {spec: {containers: [{name: app}]}}
    concludes: {admit: {web: false}}
  - about: but no other class
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      first: {status: {qosClass: Burstable}, spec: {containers: [{name: app}]}}
    concludes: {admit: {web: true}}
  - about: and no protected Pod
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      first: {metadata: {name: web, uid: web, annotations: {kubernetes.io/config.source: file}}, spec: {containers: [{name: app}]}}
    concludes: {admit: {web: true}}
  - about: a toleration of everything matches
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      first: {spec: {containers: [{name: app}], tolerations: [{operator: Exists}]}}
    concludes: {admit: {web: true}}
  - about: so does a toleration of the taint with its empty value
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      first:
        spec: {containers: [{name: app}], tolerations: [{key: node.kubernetes.io/memory-pressure, operator: Equal, effect: NoSchedule}]}
    concludes: {admit: {web: true}}
  - about: an empty operator means Equal
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      first: {spec: {containers: [{name: app}], tolerations: [{key: node.kubernetes.io/memory-pressure}]}}
    concludes: {admit: {web: true}}
  - about: a toleration with another value does not match
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      first: {spec: {containers: [{name: app}], tolerations: [{key: node.kubernetes.io/memory-pressure, value: much}]}}
    concludes: {admit: {web: false}}
  - about: with the operator Exists, the value does not matter
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      first: {spec: {containers: [{name: app}], tolerations: [{key: node.kubernetes.io/memory-pressure, operator: Exists, value: much}]}}
    concludes: {admit: {web: true}}
  - about: another operator does not match
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      first: {spec: {containers: [{name: app}], tolerations: [{key: node.kubernetes.io/memory-pressure, operator: Gt}]}}
    concludes: {admit: {web: false}}
  - about: nor does a toleration of another taint
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      first: {spec: {containers: [{name: app}], tolerations: [{key: node.kubernetes.io/disk-pressure, operator: Exists}]}}
    concludes: {admit: {web: false}}
  - about: a toleration with another effect does not match
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      first: {spec: {containers: [{name: app}], tolerations: [{operator: Exists, effect: NoExecute}]}}
    concludes: {admit: {web: false}}
  - about: any other condition excludes every Pod
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "5"}}
      measured: {rlimit: {maxpid: 9, curproc: 8}}
      first: {status: {qosClass: Guaranteed}, spec: {containers: [{name: app}]}}
    concludes: {admit: {web: false}}
  - about: also together with memory pressure
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "5", memory.available: 1Gi}}
      measured: {rlimit: {maxpid: 9, curproc: 8}, memory: {availableBytes: 1, workingSetBytes: 1}}
      first: {status: {qosClass: Guaranteed}, spec: {containers: [{name: app}]}}
    concludes: {admit: {web: false}}
