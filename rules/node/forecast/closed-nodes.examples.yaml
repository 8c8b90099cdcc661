examples of:
  doubts:
  - about: a condition that is not listed reports no pressure
    question: newPod
    given: {first: {podlaw: {presence: new}, status: {qosClass: Burstable}}, node.status: {conditions: [{type: Ready, status: "True"}]}}
    silent: true
  - about: a Node from a cluster with its memory measured, but not its disk; no threshold guards its processes
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "1", nodefs.available: "1"}, enforceNodeAllocatable: [none]}
      first: {podlaw: {presence: new}}
      node.status: {conditions: [{type: DiskPressure, status: Unknown}, {type: PIDPressure, status: Unknown}]}
      measured: {memory: {availableBytes: 1, workingSetBytes: 1}}
    concludes: {fitDoubts: [{part: fit, input: node.status, reason: "does not rule out DiskPressure; add the kubelet's summary"}]}
  - about: the Node rules them out
    question: newPod
    given:
      first: {podlaw: {presence: new}, status: {qosClass: Burstable}}
      node.status: {conditions: [{type: DiskPressure, status: "False"}, {type: PIDPressure, status: "False"}]}
    silent: true
  - about: the node is measured
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {memory.available: "1"}, enforceNodeAllocatable: [none]}
      first: {podlaw: {presence: new}}
      node.status: {conditions: [{type: MemoryPressure, status: Unknown}]}
      measured: {memory: {availableBytes: 1, workingSetBytes: 1}}
    silent: true
  - about: the Pod is kept away anyway
    question: newPod
    given: {first: {podlaw: {presence: new}}, node.status: {conditions: [{type: DiskPressure, status: "True"}]}}
    silent: true
  - about: the Pod has run
    question: newPod
    given: {first: {podlaw: {presence: new}, status: {phase: Failed}}, node.spec: {unschedulable: true}}
    silent: true
  - about: the summary shows that it runs
    question: newPod
    given: {first: {podlaw: {presence: new}}, statistics: {}, node.spec: {unschedulable: true}}
    silent: true
  - about: there is no Node
    question: outlook
    given: {first: {podlaw: {presence: new}}, summary: {}, settings: {evictionSoft: {memory.available: 1Gi}}}
    silent: true
  - about: a cordon stops the scheduler
    question: newPod
    given: {first: {podlaw: {presence: new}, spec: {priority: 2000000000}}, node.spec: {unschedulable: true}}
    concludes:
      fitDoubts:
      - {part: fit, input: node.spec.unschedulable, reason: "is true; use another node, or uncordon this one once its maintenance is over"}
  - about: but not a Pod that is bound, and neither does a taint for the scheduler
    question: newPod
    given:
      first: {podlaw: {presence: new}, spec: {priority: 2000000000, nodeName: a}}
      node.spec: {unschedulable: true, taints: [{key: gpu, effect: NoSchedule}]}
    silent: true
  - about: a DaemonSet tolerates a cordon, but no custom taint
    question: newPod
    given:
      first: {podlaw: {presence: new, isDaemon: true}, spec: {priority: 2000000000}}
      node.spec:
        unschedulable: true
        taints:
        - {key: node.kubernetes.io/unschedulable, effect: NoSchedule}
        - {key: soft, effect: PreferNoSchedule}
        - {key: gpu, effect: NoSchedule}
    concludes:
      fitDoubts: [{part: fit, input: node.spec.taints, reason: "has gpu:NoSchedule, which the Pod does not tolerate; use another node"}]
  - about: nor does it tolerate every taint of Kubernetes
    question: newPod
    given:
      first: {podlaw: {presence: new, isDaemon: true}, spec: {priority: 2000000000}}
      node.spec:
        taints:
        - {key: node.kubernetes.io/not-ready, effect: NoExecute}
        - {key: node.kubernetes.io/not-ready, effect: NoSchedule}
        - {key: node.kubernetes.io/out-of-service, effect: NoExecute}
    concludes:
      fitDoubts:
      - part: fit
        input: node.spec.taints
        reason: "has node.kubernetes.io/not-ready:NoSchedule, which the Pod does not tolerate; use another node"
      - part: fit
        input: node.spec.taints
        reason: "has node.kubernetes.io/out-of-service:NoExecute, which the Pod does not tolerate; use another node"
  - about: the kubelet checks NoExecute; key, value and effect must all match
    question: newPod
    given:
      first:
        podlaw: {presence: new}
        spec:
          priority: 2000000000
          nodeName: a
          tolerations:
          - {key: gpu, value: b}
          - {key: cpu, operator: Exists}
          - {operator: Exists, effect: NoSchedule}
          - {key: gpu, operator: Gt, value: a}
      node.spec: {taints: [{key: gpu, value: a, effect: NoExecute}]}
    concludes:
      fitDoubts: [{part: fit, input: node.spec.taints, reason: "has gpu:NoExecute, which the Pod does not tolerate; use another node"}]
  - about: all taints are tolerated
    question: newPod
    given:
      first:
        podlaw: {presence: new}
        spec:
          priority: 2000000000
          tolerations: [{key: gpu, value: a}, {key: cpu, operator: Equal}, {operator: Exists, effect: NoSchedule}]
      node.spec:
        taints: [{key: gpu, value: a, effect: NoExecute}, {key: cpu, effect: NoExecute}, {key: any, value: x, effect: NoSchedule}]
    silent: true
  - about: a kubelet that does not start runs nothing
    question: newPod
    given: {first: {podlaw: {presence: new}, spec: {priority: 2000000000}}, node: {}, settings: {evictionSoft: {memory.available: 1Gi}}}
    concludes:
      fitDoubts:
      - part: fit
        input: kubeletConfig
        reason: "keeps the kubelet from starting: grace period must be specified for the soft eviction threshold memory.available"
  - about: a Node that is not ready starts nothing
    question: newPod
    given:
      first: {podlaw: {presence: new}, spec: {priority: 2000000000, nodeName: a}}
      node.status: {conditions: [{type: Ready, status: Unknown}]}
    concludes:
      fitDoubts: [{part: fit, input: "node.status.conditions[Ready]", reason: "is not True; repair the node, or use another one"}]
  - about: the taint of a condition keeps the Pod away for certain
    question: newPod
    given: {first: {podlaw: {presence: new}}, node.spec: {taints: [{key: node.kubernetes.io/disk-pressure, effect: NoSchedule}]}}
    silent: true
