# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: cgroup-files
version: 0.1.2
about: >-
  The values of cgroups.yaml as they appear in the files of a cgroup, such as cpu.max and memory.max. A quota of 0 or -1 and a
  memory limit of 0 mean no limit.

rules:
- name: files of the Pod
  source: cm.ResourceConfigForPod
  when: podCgroup is present
  conclude:
    podCgroupFiles: >-
      cgroupFiles(podCgroup.cpuShares, podCgroup.cpuWeight, podCgroup.cpuQuota, podCgroup.cpuPeriod,
      podCgroup.memoryMax, podCgroup.memoryMin, podCgroup.memoryLow, podCgroup.memoryHigh)
  examples:
  - given: {container: {}}
    concludes: {podCgroupFiles: {cpuMax: no limit, memoryMax: no limit, cpuShares: 2, cpuWeight: 1}}
  - given: {container: {limits: {cpu: 1, memory: 1}}, settings: {cpuCFSQuota: false}}
    concludes: {podCgroupFiles: {cpuMax: no limit, memoryMax: 1, memoryMaxBytes: 1, cpuShares: 2, cpuWeight: 1}}
  - given: {container: {}, pod.status: {qosClass: Guaranteed}}
    concludes: {podCgroupFiles: {cpuMax: no limit, memoryMax: no limit, cpuShares: 2, cpuWeight: 1}}
  - kubernetes: "1.37"
    given:
      container: {requests: {cpu: 500m, memory: 1Gi}, limits: {cpu: 500m, memory: 2Gi}}
      podLevel: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}
      settings: {memoryThrottlingFactor: 0.9, memoryReservationPolicy: TieredReservation}
    concludes:
      podCgroupFiles:
        {cpuMax: 50000 100000, memoryMax: 2Gi, cpuQuota: 50000, cpuPeriod: 100000, cpuShares: 512, cpuWeight: 20,
         memoryMaxBytes: 2147483648, memoryLowBytes: 1073741824, memoryHighBytes: 2040107008}

- name: files of a container
  source: kuberuntime.generateLinuxContainerResources
  for each: {container: pod.allContainers}
  let: {cgroup: "containerCgroups[container.name]"}
  when: cgroup is present
  conclude:
    containerCgroupFiles[container.name]: >-
      cgroupFiles(cgroup.cpuShares, cgroup.cpuWeight, cgroup.cpuQuota, cgroup.cpuPeriod,
      cgroup.memoryMax, cgroup.memoryMin, cgroup.memoryLow, cgroup.memoryHigh)
  examples:
  - kubernetes: "1.35"
    given: {container: {limits: {cpu: 500m, memory: 1Gi}}, secondContainer: {}}
    concludes:
      containerCgroupFiles:
        app:
          cpuMax: 50000 100000
          memoryMax: 1Gi
          cpuQuota: 50000
          cpuPeriod: 100000
          memoryMaxBytes: 1073741824
          cpuShares: 512
          cpuWeight: 59
        log: {cpuMax: no limit, memoryMax: no limit, cpuShares: 2, cpuWeight: 1}
  - kubernetes: "1.37"
    given:
      container: {requests: {cpu: 500m, memory: 1Gi}, limits: {cpu: 500m, memory: 2Gi}}
      podLevel: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}
      settings: {memoryThrottlingFactor: 0.9, memoryReservationPolicy: TieredReservation}
    concludes:
      containerCgroupFiles:
        app: {cpuMax: 50000 100000, memoryMax: 2Gi, cpuQuota: 50000, cpuPeriod: 100000, cpuShares: 512, cpuWeight: 59,
         memoryMaxBytes: 2147483648, memoryLowBytes: 1073741824, memoryHighBytes: 2040107008}

internal: true
define:
  cgroupFiles:
    about: The files of a cgroup with these values.
    given:
      shares: int64
      weight: int64
      quota: optional int64
      period: optional int64
      memory: optional int64
      reserved: optional int64
      low: optional int64
      high: optional int64
    let:
      cpuMax: if quota is present and period is present and isLimit(quota) then message "{quota} {period}" else "no limit"
      memoryMax: if memory is present and isLimit(memory) then text(binaryQuantity(memory)) else "no limit"
    is: >-
      CgroupFiles(cpuMax: cpuMax, memoryMax: memoryMax, cpuShares: shares, cpuWeight: weight,
      cpuQuota: if isLimit(quota) then quota else absent,
      cpuPeriod: if isLimit(quota) then period else absent,
      memoryMaxBytes: if isLimit(memory) then memory else absent,
      memoryMinBytes: reserved, memoryLowBytes: low, memoryHighBytes: high)
  isLimit:
    about: Whether a value limits anything.
    given: {number: optional int64}
    is: number is present and number > 0
