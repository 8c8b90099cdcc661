# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: cgroups
version: 0.3.4
about: >-
  The cgroup values of a Pod and of its containers. Shares and weights divide the CPU between containers. Quotas and
  memory.max are limits; the Pod has them only if all of its containers are limited.

rules:
- name: cgroup of the Pod
  source: cm.ResourceConfigForPod
  let:
    cpuRequest: milliValue(pod.requestsOfPod["cpu"] otherwise 0)
    cpuLimit: milliValue(asEnforced(pod.limitsOfPod, pod)["cpu"] otherwise 0)
    shares: 'if pod.class in ["Guaranteed", "Burstable"] then sharesOf(cpuRequest) else 2'
    isCpuLimited: pod.class = "Guaranteed" or (pod.class = "Burstable" and isCapped(pod, "cpu"))
  conclude:
    podCgroup: >-
      PodCgroup(cpuShares: shares, cpuWeight: linearWeight(shares), cpuWeightQuadratic: runtimeWeight(shares),
      cpuQuota: if not isCpuLimited then absent
      else if enforcesCpu then quotaOf(cpuLimit, usedPeriod)
      else -1,
      cpuPeriod: if isCpuLimited then setPeriod else absent,
      memoryMax: pod.memoryCap,
      memoryMin: if pod.memoryRequest > 0 and reservedAsMin(pod) then pod.memoryRequest else absent,
      memoryLow: if pod.memoryRequest > 0 and reservedAsLow(pod) then pod.memoryRequest else absent,
      memoryHigh: pod.slowsDownAbove,
      hugepageLimits: if pod.hugePages is empty then absent else pod.hugePages)
  examples:
  - about: requests equal to limits - Guaranteed
    given: {container: {requests: {cpu: 1, memory: 1Gi}, limits: {cpu: 1, memory: 1Gi}}, node.status: {capacity: {memory: 16Gi}}}
    kubernetes: "1.35"
    concludes:
      podCgroup: {cpuShares: 1024, cpuWeight: 39, cpuWeightQuadratic: 100, cpuQuota: 100000, cpuPeriod: 100000, memoryMax: 1073741824}

- name: cgroup of a container
  source: kuberuntime.generateLinuxContainerResources
  for each: {container: pod.allContainers}
  let:
    cpuLimit: limitFor(pod, container, "cpu") otherwise 0
    shares: sharesOf(milliValue(container.requests["cpu"] otherwise cpuLimit))
    memoryLimit: value(limitFor(pod, container, "memory") otherwise 0)
  conclude:
    containerCgroups[container.name]: >-
      ContainerCgroup(cpuShares: shares, cpuWeight: runtimeWeight(shares), cpuWeightLinear: linearWeight(shares),
      cpuQuota: if enforcesCpu then quotaOf(milliValue(cpuLimit), usedPeriod) else absent,
      cpuPeriod: if enforcesCpu then usedPeriod else absent,
      memoryMax: if memoryLimit = 0 then absent else memoryLimit,
      memoryMin: minFor(pod, container.memoryRequested), memoryLow: lowFor(pod, container.memoryRequested),
      memoryHigh: highFor(pod, container),
      unlimitedHigh: noHigh,
      memoryOomGroup: if kubeletConfig.singleProcessOom otherwise false then absent else 1)
  keep: last
  examples:
  - about: requests equal to limits
    kubernetes: "1.35"
    given: {container: {requests: {cpu: 1, memory: 1Gi}, limits: {cpu: 1, memory: 1Gi}}, node.status: {capacity: {memory: 16Gi}}}
    concludes:
      containerCgroups:
        app:
          cpuShares: 1024
          cpuWeight: 100
          cpuWeightLinear: 39
          cpuQuota: 100000
          cpuPeriod: 100000
          memoryMax: 1073741824
          memoryOomGroup: 1

- name: node without memory
  source: qos.GetContainerOOMScoreAdjust
  when: node is present and value(node.capacity["memory"] otherwise 0) = 0
  refuse: {field: node.status.capacity.memory, detail: "is missing or 0: add it to get OOM scores and cgroup values"}
  examples:
  - given: {container: {}, node: {}}
    refuses: ["node.status.capacity.memory: is missing or 0: add it to get OOM scores and cgroup values"]
  - given: {container: {}, node.status: {capacity: {memory: 1m}}}
    silent: true

- name: memory that slows containers down
  about: >-
    For a container without a limit, memory.high depends on the allocatable memory of the node, so a node is
    required.
  source: kuberuntime.generateLinuxContainerResources
  when: >-
    node is absent and slowsDown and (any container in pod.allContainers where container.memoryLimited = 0)
  refuse: {field: node, detail: is required where memoryThrottlingFactor is in use and a container has no memory limit}
  examples:
  - kubernetes: "1.37"
    given: {container: {}, kubeletConfig: {memoryThrottlingFactor: 0.5}}
    refuses: ["node: is required where memoryThrottlingFactor is in use and a container has no memory limit"]
  - kubernetes: "1.37"
    given: {container: {limits: {memory: 1Gi}}, kubeletConfig: {memoryThrottlingFactor: 0.5}}
    silent: true

internal: true
define:
  sharesOf:
    about: CPU shares for thousandths of a CPU, from 2 to 262144.
    given: {milli: int64}
    is: smaller(larger(milli * 1024 div 1000, 2), 262144)
  quotaOf:
    about: The CPU quota in microseconds per period. 0 means no quota.
    given: {milli: int64, period: int64}
    is: if milli = 0 then 0 else larger(milli * period div 1000, 1000)
  linearWeight:
    about: The CPU weight by the formula of the kubelet.
    given: {shares: int64}
    is: 1 + (shares - 2) * 9999 div 262142
  runtimeWeight:
    about: The CPU weight by the formula of container runtimes. 1024 shares give 100; in the library that 1.34 uses, 39.
    given: {shares: int64}
    versions:
    - {until: "1.34", is: quadraticWeight(shares)}
    - {since: "1.34", until: "1.35", is: linearWeight(shares)}
    - {since: "1.35", is: quadraticWeight(shares)}
  quadraticWeight:
    about: The CPU weight by the newer formula of container runtimes. 2 shares give 1, 1024 give 100, and 262144 give 10000.
    given: {shares: int64}
    let:
      logarithm: log2(float64(shares)) otherwise float64(0)
      weight: power(float64(10), weightExponent(logarithm)) otherwise float64(0)
    is: int64(ceiling(weight))
  weightExponent:
    about: The exponent in that formula, for the logarithm of the shares.
    given: {logarithm: float64}
    is: (logarithm * logarithm + float64(125) * logarithm) / float64(612) - float64(7) / float64(34)
  memoryCap:
    about: The memory limit of the Pod. Absent if it is not limited.
    given: {pod: Pod}
    let:
      isLimited: pod.class = "Guaranteed" or (pod.class = "Burstable" and isCapped(pod, "memory"))
    is: if isLimited then value(asEnforced(pod.limitsOfPod, pod)["memory"] otherwise 0) else absent
  hugePages:
    about: Bytes of huge pages by page size, from the requests. Different spellings of one size are added.
    given: {pod: Pod}
    let:
      pageSizes: distinct(list of pageBytes(name) for name in keys of pod.requestsOfPod where pageBytes(name) is not empty)
    is: >-
      map of size: (sum of value(pod.requestsOfPod[name]) for name in keys of pod.requestsOfPod where pageBytes(name) = size)
      for size in pageSizes
  pageBytes:
    about: The page size in the name of a huge page resource. Empty for other resources.
    given: {name: text}
    let:
      pageSize: quantity(after(name, "hugepages-"))
    is: if startsWith(name, "hugepages-") and pageSize is present then text(value(pageSize)) else ""
  reservedAsMin:
    about: >-
      Whether the memory request is protected by memory.min. From 1.36, only for Guaranteed Pods with tiered
      reservation.
    given: {pod: Pod}
    versions:
    - {until: "1.36", is: hasMemoryQos}
    - {since: "1.36", is: hasMemoryQos and reservesInTiers and pod.class = "Guaranteed"}
  reservedAsLow:
    about: Whether the memory request is protected by memory.low.
    given: {pod: Pod}
    versions:
    - {until: "1.36", is: "false"}
    - {since: "1.36", is: hasMemoryQos and reservesInTiers and pod.class != "Guaranteed"}
  minFor:
    about: The memory.min of a container with this request.
    given: {pod: Pod, memory: int64}
    versions:
    - {until: "1.36", is: if reservedAsMin(pod) and memory != 0 then memory else absent}
    - since: "1.36"
      is: >-
        if not hasMemoryQos or (memory != 0 and reservedAsLow(pod)) then absent
        else if reservedAsMin(pod) then memory
        else 0
  lowFor:
    about: The memory.low of a container with this request.
    given: {pod: Pod, memory: int64}
    versions:
    - {until: "1.36", is: if reservedAsLow(pod) then memory else absent}
    - since: "1.36"
      is: >-
        if not hasMemoryQos or (memory != 0 and reservedAsMin(pod)) then absent
        else if reservedAsLow(pod) then memory
        else 0
  limitFor:
    about: The limit of a container, its own or the one at pod level.
    given: {pod: Pod, container: Container, name: text}
    is: if (container.limits[name] otherwise 0) != 0 then container.limits[name] else pod.podLevelLimits[name]
  throttlingFactor:
    about: The position of memory.high between request and limit. From 1.37, there is no default.
    versions:
    - {until: "1.37", is: kubeletConfig.throttlingFactor otherwise 0.9}
    - {since: "1.37", is: kubeletConfig.throttlingFactor}
  slowsDown:
    about: Whether memory.high is set, which slows containers down before they reach their limit.
    versions:
    - {until: "1.37", is: hasMemoryQos}
    - {since: "1.37", is: hasMemoryQos and kubeletConfig.throttlingFactor is present}
  noHigh:
    about: The value that resets memory.high. From 1.37, the kubelet writes it if MemoryQoS is off, to undo what an earlier kubelet set.
    versions:
    - {until: "1.37", is: absent}
    - {since: "1.37", is: 'if hasMemoryQos then absent else "max"'}
  between:
    about: The memory.high between a request and a limit, in whole pages. Absent if it is not above the request.
    given: {request: int64, limit: int64, factor: optional float64}
    is: >-
      if factor is present and pagesBetween(request, limit, factor) > request
      then pagesBetween(request, limit, factor) else absent
  pagesBetween:
    about: The point between a request and a limit that the factor gives, rounded down to whole pages.
    given: {request: int64, limit: int64, factor: float64}
    let:
      point: float64(request) + (float64(limit) - float64(request)) * factor
    is: int64(floor(point) / float64(4096)) * 4096
  slowsDownAbove:
    about: The memory.high of the Pod, from 1.37.
    given: {pod: Pod}
    versions:
    - {until: "1.37", is: absent}
    - since: "1.37"
      let:
        usesPodLevel: pod.podLevelRequests is not empty or pod.podLevelLimits is not empty
      is: >-
        if hasMemoryQos and usesPodLevel and isCapped(pod, "memory")
        then between(pod.memoryRequest, pod.memoryLimit, throttlingFactor)
        else absent
  memoryRequest:
    about: The memory request of the Pod in bytes.
    given: {pod: Pod}
    is: value(pod.requestsOfPod["memory"] otherwise 0)
  memoryLimit:
    about: The memory limit of the Pod in bytes.
    given: {pod: Pod}
    is: value(asEnforced(pod.limitsOfPod, pod)["memory"] otherwise 0)
  highFor:
    about: The memory.high of a container.
    given: {pod: Pod, container: Container}
    versions:
    - until: "1.37"
      is: if hasMemoryQos and container.memoryRequested != container.memoryLimited then container.highest else absent
    - since: "1.37"
      let:
        hasOnlyPodLevelLimit: container.memoryLimited = 0 and (pod.podLevelLimits["memory"] otherwise 0) != 0
        canBurst: container.memoryRequested != container.memoryLimited or container.memoryRequested = 0
      is: if hasMemoryQos and not hasOnlyPodLevelLimit and canBurst then container.highest else absent
  highest:
    about: >-
      The memory.high between the container's own request and limit. Without a limit, the allocatable memory of
      the node counts.
    given: {container: Container}
    is: >-
      if container.memoryLimited != 0 then between(container.memoryRequested, container.memoryLimited, throttlingFactor)
      else between(container.memoryRequested, value(memoryForPods), throttlingFactor)
  memoryRequested:
    about: The memory request of a container in bytes.
    given: {container: Container}
    is: value(container.requests["memory"] otherwise 0)
  memoryLimited:
    about: The container's own memory limit in bytes. 0 means none.
    given: {container: Container}
    is: value(container.limits["memory"] otherwise 0)
