# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: kubelet-admission
version: 0.3.0
about: Which Pods the kubelet admits while the node reports conditions.

for each: {pod: activePods}

rules:
- name: admission under pressure
  source: eviction.Admit
  when: at is present and refusals is empty
  conclude:
    admit[pod.nameOnNode]: isAdmittedUnder(pod, nodeConditions)
  keep: last
  examples:
  - about: no condition
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {}
      first: {spec: {containers: [{name: app}]}}
    concludes: {admit: {web: true}}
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
      first: {spec: {containers: [{name: app}], tolerations: [{key: node.kubernetes.io/memory-pressure, operator: Equal, effect: NoSchedule}]}}
    concludes: {admit: {web: true}}
  - given:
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
  - given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {memory: {availableBytes: 1048576, workingSetBytes: 1}}
      first: {spec: {containers: [{name: app}], tolerations: [{key: node.kubernetes.io/memory-pressure, operator: Gt}]}}
    concludes: {admit: {web: false}}
  - given:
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
  - given: {settings: {evictionHard: {pid.available: "0"}}, at: 0s, measured: {}, first: {spec: {}}}
    silent: true

internal: true
define:
  isAdmittedUnder:
    about: Whether the kubelet admits a Pod while the node has these conditions.
    given: {pod: Pod, conditions: list of text}
    is: >-
      conditions is empty or pod.isProtected
      or ((every condition in conditions where condition = "MemoryPressure")
      and (pod.class != "BestEffort" or pod.toleratesMemoryPressure))
  toleratesMemoryPressure:
    about: Whether a toleration matches the taint of the condition.
    given: {pod: Pod}
    is: tolerates(pod, taintOf["MemoryPressure"])
  tolerates:
    about: Whether a Pod tolerates the taint of a condition. The controller of a DaemonSet adds such tolerations.
    given: {pod: Pod, key: text}
    is: >-
      pod.isDaemon or (any toleration in pod.tolerations where toleration.effect in ["", "NoSchedule"] and toleration.key in ["", key]
      and (toleration.operator = "Exists" or (toleration.operator in ["", "Equal"] and toleration.value = "")))
