# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: not-modelled
version: 0.1.1
about: >-
  The nodes that podlaw does not model: Windows, exclusive CPUs, NUMA alignment and swap. The parts of an answer that they affect
  are reported as unknown.

rules:
- name: nodes
  source: >-
    eviction.makeMemoryAvailableSignalObservation, cpumanager.guaranteedCPUs, memorymanager.Allocate, topologymanager.Admit,
    kuberuntime.GetContainerSwapBehavior
  let: {gaps: pod.partsNotModelled}
  when: gaps is not empty and not pod.isFinished
  conclude: {notModelled: gaps}
  examples:
  - about: Windows has no cgroups and no OOM scores, and its kubelet watches committed memory
    given: {container: {}, node.status: {capacity: {memory: 1Gi}, nodeInfo: {operatingSystem: windows}}}
    concludes:
      notModelled:
      - {part: oomScoreAdj, input: node.status.nodeInfo.operatingSystem, reason: "is windows, which podlaw does not model"}
      - {part: cgroup, input: node.status.nodeInfo.operatingSystem, reason: "is windows, which podlaw does not model"}
      - {part: memoryVolumes, input: node.status.nodeInfo.operatingSystem, reason: "is windows, which podlaw does not model"}
      - {part: nodePressure, input: node.status.nodeInfo.operatingSystem, reason: "is windows, which podlaw does not model"}
  - about: a finished Pod has nothing there
    given: {container: {}, pod.status: {phase: Failed}, node.status: {capacity: {memory: 1Gi}, nodeInfo: {operatingSystem: windows}}}
    silent: true

- name: not checked
  about: Other gaps leave out values, but change neither the fit nor the eviction.
  source: podlaw
  let: {gap: 'first one in notModelled where one.part in ["nodePressure", "eviction"] or (one.part = "fit" and pod.phase != "Running")'}
  when: gap is present
  warn: '{if gap.part = "fit" then "whether the Pod fits" else "eviction"} is not checked: {gap.input} {gap.reason}'
  explain: {subject: pod.name}
  examples:
  - about: Windows
    given: {container: {}, node.status: {capacity: {memory: 1Gi}, nodeInfo: {operatingSystem: windows}}}
    warns: ["eviction is not checked: node.status.nodeInfo.operatingSystem is windows, which podlaw does not model"]
  - about: a running Pod has passed the alignment, and swap alone decides nothing
    given:
      container: {requests: {a.io/gpu: 1, memory: 1Gi}}
      pod.status: {phase: Running}
      settings: {topologyManagerPolicy: restricted, memorySwap: {swapBehavior: LimitedSwap}}
    silent: true

internal: true
define:
  partsNotModelled:
    about: The parts of the answer about a Pod that are unknown, each with the setting that causes it.
    given: {pod: Pod}
    let:
      isGuaranteed: pod.class = "Guaranteed"
      requestsWholeCpus: >-
        any container in pod.allContainers
        where container.requests["cpu"] is present and milliValue(container.requests["cpu"]) mod 1000 = 0
      hasOwnCpus: (kubeletConfig.cpuPolicy otherwise "") = "static" and isGuaranteed and requestsWholeCpus
      hasDevices: any name in keys of pod.effectiveRequests where matches(name, ".*/.*")  # such as nvidia.com/gpu
      topologyPolicy: kubeletConfig.topologyPolicy otherwise ""
      partsOnWindows: '["oomScoreAdj", "cgroup", "memoryVolumes"] + (if pod.isProtected then [] else ["nodePressure"])'
      partsWithSwap: '["swap"] + (if assumedUsage["memory"] is present then ["eviction"] else [])'
      byWindows: if isWindows then unknownParts(partsOnWindows, "node.status.nodeInfo.operatingSystem", "windows") else []
      byCpuManager: if hasOwnCpus then unknownParts(["cgroup"], "kubeletConfig.cpuManagerPolicy", "static") else []
      byWholeCores: >-
        if hasOwnCpus and (kubeletConfig.wholeCores otherwise "") = "true"
        then unknownParts(["fit"], "kubeletConfig.cpuManagerPolicyOptions[full-pcpus-only]", "true") else []
      byMemoryManager: >-
        if isGuaranteed and (kubeletConfig.memoryPolicy otherwise "") = "Static"
        then unknownParts(["fit"], "kubeletConfig.memoryManagerPolicy", "Static") else []
      byTopologyManager: >-
        if (hasOwnCpus or hasDevices) and topologyPolicy in ["restricted", "single-numa-node"]
        then unknownParts(["fit"], "kubeletConfig.topologyManagerPolicy", topologyPolicy) else []
      bySwap: if pod.maySwap then unknownParts(partsWithSwap, "kubeletConfig.memorySwap.swapBehavior", "LimitedSwap") else []
    is: byWindows + byCpuManager + byWholeCores + byMemoryManager + byTopologyManager + bySwap
  isWindows:
    about: Whether the node runs Windows.
    is: (node.system otherwise "") = "windows" or (node.systemLabel otherwise "") = "windows"
  maySwap:
    about: Whether the kubelet lets containers of a Pod swap.
    given: {pod: Pod}
    is: (kubeletConfig.swapBehavior otherwise "") = "LimitedSwap" and pod.class = "Burstable" and not pod.isProtected
  unknownParts:
    about: The parts of an answer that a setting changes.
    given: {parts: list of text, setting: text, value: text}
    is: 'list of Unknown(part: part, input: setting, reason: message "is {value}, which podlaw does not model") for part in parts'
