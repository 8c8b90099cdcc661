examples of:
  condition that the Pod would cause:
  - about: it is below
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "4"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      first: {podlaw: {presence: new}}
      assumedUsage: {pids: "1"}
    silent: true
  - about: an earlier cycle has observed the condition
    question: outlook
    given:
      at: 10s
      settings: {evictionHard: {pid.available: "3"}, evictionPressureTransitionPeriod: 1m}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      conditionsSeen: [{condition: PIDPressure, last: 0}]
      first: {podlaw: {presence: new}}
      assumedUsage: {pids: "1"}
    silent: true

  obstacle:
  - about: the Pod is admitted before it uses anything
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "3"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      first: {podlaw: {presence: new}}
      assumedUsage: {pids: "1"}
    silent: true
  - about: the kubelet names each condition once, whether reported or measured
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "5"}}
      measured: {rlimit: {maxpid: 9, curproc: 8}}
      first: {podlaw: {presence: new}, status: {phase: Pending, qosClass: Guaranteed}}
      node.status: {conditions: [{type: DiskPressure, status: "True"}, {type: PIDPressure, status: "True"}]}
    concludes: {obstacle: {reason: "The node had condition: [DiskPressure PIDPressure]", by: kubelet, cause: DiskPressure and PIDPressure}}
  - about: without a condition, its taint still keeps the scheduler away
    question: newPod
    given:
      first: {podlaw: {presence: new}}
      node.spec: {taints: [{key: gpu, effect: NoSchedule}, {key: node.kubernetes.io/disk-pressure, effect: NoSchedule}]}
    concludes: {obstacle: {reason: node(s) had untolerated taint(s), by: scheduler, cause: node.kubernetes.io/disk-pressure}}
  - about: PreferNoSchedule does not
    question: newPod
    given: {first: {podlaw: {presence: new}}, node.spec: {taints: [{key: node.kubernetes.io/disk-pressure, effect: PreferNoSchedule}]}}
    silent: true
  - about: the summary shows that the Pod runs there
    question: newPod
    given: {first: {podlaw: {presence: new}}, statistics: {}, node.status: {conditions: [{type: DiskPressure, status: "True"}]}}
    silent: true
  - about: the controller of a DaemonSet adds tolerations
    question: newPod
    given:
      first: {podlaw: {presence: new, isDaemon: true}}
      node.spec: {taints: [{key: node.kubernetes.io/memory-pressure, effect: NoSchedule}]}
      node.status: {conditions: [{type: MemoryPressure, status: "True"}]}
    silent: true
  - about: the Pod runs already, and the other is not new
    question: newPod
    given:
      first: {podlaw: {presence: new}, status: {phase: Running}}
      second: {}
      node.status: {conditions: [{type: DiskPressure, status: "True"}]}
    silent: true
  - about: the Node reports no pressure
    question: newPod
    given:
      first: {podlaw: {presence: new}}
      node.status: {conditions: [{type: DiskPressure, status: "False"}, {type: Ready, status: "True"}]}
    silent: true
  - about: the condition is the cause of the taint, so it is the one that is named
    question: newPod
    given:
      first: {podlaw: {presence: new}}
      node.spec: {taints: [{key: node.kubernetes.io/disk-pressure, effect: NoSchedule}]}
      node.status: {conditions: [{type: DiskPressure, status: "True"}]}
    concludes: {obstacle: {reason: "The node had condition: [DiskPressure]", by: kubelet, cause: DiskPressure}}
  - about: other taints are left to closed-nodes.yaml
    question: newPod
    given: {first: {podlaw: {presence: new}}, node.spec: {taints: [{key: gpu, effect: NoSchedule}]}}
    silent: true

  node under pressure:
  - about: the message of the scheduler
    question: newPod
    given: {first: {podlaw: {presence: new}}, node.spec: {taints: [{key: node.kubernetes.io/pid-pressure, effect: NoSchedule}]}}
    warns: [node(s) had untolerated taint(s)]
