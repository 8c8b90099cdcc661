# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: cgroup-files
version: 0.1.0
about: The cgroup values under the names of their files. A quota of 0 or -1 and a memory limit of 0 mean no limit.
rules:
- name: files of the Pod
  source: cm.ResourceConfigForPod
  when: podCgroup is present
  conclude:
    podCgroupFiles: >-
      cgroupFiles(podCgroup.cpuShares, podCgroup.cpuWeight, podCgroup.cpuQuota otherwise 0, podCgroup.cpuPeriod otherwise 0,
      podCgroup.memoryMax otherwise 0, podCgroup.memoryMin, podCgroup.memoryLow, podCgroup.memoryHigh)
  examples:
  - given: {container: {}}
    concludes: {podCgroupFiles: {cpuMax: no limit, memoryMax: no limit, cpuShares: 2, cpuWeight: 1}}
  - given: {container: {limits: {cpu: 1, memory: 1}}, settings: {cpuCFSQuota: false}}
    concludes: {podCgroupFiles: {cpuMax: no limit, memoryMax: 1, memoryMaxBytes: 1, cpuShares: 2, cpuWeight: 1}}

- name: files of a container
  source: kuberuntime.generateLinuxContainerResources
  for each: {container: pod.allContainers}
  let: {cgroup: "containerCgroups[container.name]"}
  when: cgroup is present
  conclude:
    containerCgroupFiles[container.name]: >-
      cgroupFiles(cgroup.cpuShares, cgroup.cpuWeight, cgroup.cpuQuota otherwise 0, cgroup.cpuPeriod otherwise 0,
      cgroup.memoryMax otherwise 0, cgroup.memoryMin, cgroup.memoryLow, cgroup.memoryHigh)
  keep: last
  examples:
  - kubernetes: "1.35"
    given: {container: {limits: {cpu: 500m, memory: 1Gi}}, secondContainer: {}}
    concludes:
      containerCgroupFiles:
        app: {cpuMax: 50000 100000, memoryMax: 1Gi, cpuQuota: 50000, cpuPeriod: 100000, memoryMaxBytes: 1073741824, cpuShares: 512, cpuWeight: 59}
        log: {cpuMax: no limit, memoryMax: no limit, cpuShares: 2, cpuWeight: 1}

define:
  cgroupFiles:
    about: The files of a cgroup with these values.
    given: {shares: int64, weight: int64, quota: int64, period: int64, memory: int64, reserved: optional int64, low: optional int64, high: optional int64}
    is: >-
      CgroupFiles(cpuMax: if quota > 0 then message "{quota} {period}" else "no limit",
      memoryMax: if memory > 0 then text(binaryQuantity(memory)) else "no limit", cpuShares: shares, cpuWeight: weight,
      cpuQuota: if quota > 0 then quota else absent, cpuPeriod: if quota > 0 then period else absent,
      memoryMaxBytes: if memory > 0 then memory else absent, memoryMinBytes: reserved, memoryLowBytes: low, memoryHighBytes: high)
