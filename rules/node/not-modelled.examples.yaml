examples of:
  nodes:
  - about: a critical Pod stays there, too
    given:
      container: {}
      pod.spec: {priority: 2000000000}
      node: {metadata: {labels: {kubernetes.io/os: windows}}, status: {capacity: {memory: 1Gi}}}
    concludes:
      notModelled:
      - {part: oomScoreAdj, input: node.status.nodeInfo.operatingSystem, reason: "is windows, which podlaw does not model"}
      - {part: cgroup, input: node.status.nodeInfo.operatingSystem, reason: "is windows, which podlaw does not model"}
      - {part: memoryVolumes, input: node.status.nodeInfo.operatingSystem, reason: "is windows, which podlaw does not model"}
  - about: the defaults change nothing
    given:
      container: {requests: {cpu: 1, a.io/gpu: 1}}
      pod.status: {qosClass: Guaranteed}
      node.status: {capacity: {memory: 1Gi}, nodeInfo: {operatingSystem: linux}}
    silent: true
  - about: CPUs of its own have no quota
    given:
      container: {requests: {cpu: 1}}
      secondContainer: {requests: {cpu: 500m}}
      pod.status: {qosClass: Guaranteed}
      settings: {cpuManagerPolicy: static}
    concludes: {notModelled: [{part: cgroup, input: kubeletConfig.cpuManagerPolicy, reason: "is static, which podlaw does not model"}]}
  - about: the kubelet can reject a Pod whose CPUs or memory it cannot align
    given:
      container: {requests: {cpu: 1}}
      pod.status: {qosClass: Guaranteed}
      settings:
        cpuManagerPolicy: static
        cpuManagerPolicyOptions: {full-pcpus-only: "true"}
        memoryManagerPolicy: Static
        topologyManagerPolicy: restricted
    concludes:
      notModelled:
      - {part: cgroup, input: kubeletConfig.cpuManagerPolicy, reason: "is static, which podlaw does not model"}
      - {part: fit, input: "kubeletConfig.cpuManagerPolicyOptions[full-pcpus-only]", reason: "is true, which podlaw does not model"}
      - {part: fit, input: kubeletConfig.memoryManagerPolicy, reason: "is Static, which podlaw does not model"}
      - {part: fit, input: kubeletConfig.topologyManagerPolicy, reason: "is restricted, which podlaw does not model"}
  - about: devices are aligned in any class
    given: {container: {requests: {cpu: 1, a.io/gpu: 1}}, settings: {topologyManagerPolicy: single-numa-node}}
    concludes:
      notModelled: [{part: fit, input: kubeletConfig.topologyManagerPolicy, reason: "is single-numa-node, which podlaw does not model"}]
  - about: other classes share the CPUs and the memory
    given:
      container: {requests: {cpu: 1}}
      settings:
        cpuManagerPolicy: static
        cpuManagerPolicyOptions: {full-pcpus-only: "true"}
        memoryManagerPolicy: Static
        topologyManagerPolicy: restricted
    silent: true
  - about: so does a part of a CPU; and only Burstable Pods swap
    given:
      container: {requests: {cpu: 1500m}}
      secondContainer: {}
      pod.status: {qosClass: Guaranteed}
      settings: {cpuManagerPolicy: static, memorySwap: {swapBehavior: LimitedSwap}}
    silent: true
  - about: the kubelet evicts by the memory that is measured, whatever is swapped out
    given: {container: {requests: {memory: 1Gi}}, settings: {memorySwap: {swapBehavior: LimitedSwap}}}
    concludes:
      notModelled: [{part: swap, input: kubeletConfig.memorySwap.swapBehavior, reason: "is LimitedSwap, which podlaw does not model"}]
  - about: an assumed usage may be swapped out
    given: {container: {requests: {memory: 1Gi}}, settings: {memorySwap: {swapBehavior: LimitedSwap}}, assumedUsage: {memory: 2Gi}}
    concludes:
      notModelled:
      - {part: swap, input: kubeletConfig.memorySwap.swapBehavior, reason: "is LimitedSwap, which podlaw does not model"}
      - {part: eviction, input: kubeletConfig.memorySwap.swapBehavior, reason: "is LimitedSwap, which podlaw does not model"}
  - about: critical Pods do not swap
    given: {container: {requests: {memory: 1Gi}}, pod.spec: {priority: 2000000000}, settings: {memorySwap: {swapBehavior: LimitedSwap}}}
    silent: true

  not checked:
  - about: swap with an assumed usage
    given: {container: {requests: {memory: 1Gi}}, settings: {memorySwap: {swapBehavior: LimitedSwap}}, assumedUsage: {memory: 2Gi}}
    warns: ["eviction is not checked: kubeletConfig.memorySwap.swapBehavior is LimitedSwap, which podlaw does not model"]
  - about: a new Pod needs alignment
    given: {container: {requests: {a.io/gpu: 1}}, settings: {topologyManagerPolicy: restricted}}
    warns: ["whether the Pod fits is not checked: kubeletConfig.topologyManagerPolicy is restricted, which podlaw does not model"]
