examples of:
  memory that slows containers down:
  - about: up to 1.36, there is always a throttling factor if the feature is on
    kubernetes: "1.36"
    given: {container: {}, kubeletConfig: {featureGates: {MemoryQoS: true}}}
    refuses: ["node: is required where memoryThrottlingFactor is in use and a container has no memory limit"]
  - about: from 1.37, there is no default factor
    kubernetes: "1.37"
    given: {container: {}}
    silent: true

  cgroup of the Pod:
  - about: no requests and no limits - BestEffort, without cgroup limits
    given: {container: {}}
    concludes: {podCgroup: {cpuShares: 2, cpuWeight: 1, cpuWeightQuadratic: 1}}
  - about: requests without limits - Burstable
    given: {container: {requests: {cpu: 500m, memory: 256Mi}}, node.status: {capacity: {memory: 16Gi}}}
    kubernetes: "1.35"
    concludes: {podCgroup: {cpuShares: 512, cpuWeight: 20, cpuWeightQuadratic: 59}}
  - about: shares are rounded down; a quota is at least 1000 microseconds
    given: {container: {requests: {cpu: 1m, memory: 1}, limits: {cpu: 1m, memory: 1}}, node.status: {capacity: {memory: 16Gi}}}
    concludes: {podCgroup: {cpuShares: 2, cpuWeight: 1, cpuWeightQuadratic: 1, cpuQuota: 1000, cpuPeriod: 100000, memoryMax: 1}}
  - about: 262144 shares are the maximum
    given: {container: {requests: {cpu: 300}}, node.status: {capacity: {memory: 16Gi}}}
    concludes: {podCgroup: {cpuShares: 262144, cpuWeight: 10000, cpuWeightQuadratic: 10000}}
  - about: without enforced CPU limits, the quota is -1
    given:
      container: {requests: {cpu: 150m, memory: 1Gi}, limits: {cpu: 150m, memory: 1Gi}}
      kubeletConfig: {cpuCFSQuota: false}
      node.status: {capacity: {memory: 16Gi}}
    kubernetes: "1.35"
    concludes: {podCgroup: {cpuShares: 153, cpuWeight: 6, cpuWeightQuadratic: 24, cpuQuota: -1, cpuPeriod: 100000, memoryMax: 1073741824}}
  - about: up to 1.35, the configured period is shown, but only applies with its feature gate
    kubernetes: "1.35"
    given:
      container: {requests: {cpu: 150m, memory: 1Gi}, limits: {cpu: 150m, memory: 1Gi}}
      kubeletConfig: {cpuCFSQuotaPeriod: 50ms}
      node.status: {capacity: {memory: 16Gi}}
    concludes: {podCgroup: {cpuShares: 153, cpuWeight: 6, cpuWeightQuadratic: 24, cpuQuota: 15000, cpuPeriod: 50000, memoryMax: 1073741824}}
  - about: from 1.36, it applies by default
    kubernetes: "1.36"
    given:
      container: {requests: {cpu: 150m, memory: 1Gi}, limits: {cpu: 150m, memory: 1Gi}}
      kubeletConfig: {cpuCFSQuotaPeriod: 50ms}
      node.status: {capacity: {memory: 16Gi}}
    concludes: {podCgroup: {cpuShares: 153, cpuWeight: 6, cpuWeightQuadratic: 24, cpuQuota: 7500, cpuPeriod: 50000, memoryMax: 1073741824}}
  - about: if one container has no limit, the Pod has none
    given: {container: {limits: {cpu: 1, memory: 1Gi}}, secondContainer: {requests: {cpu: 1}}, node.status: {capacity: {memory: 16Gi}}}
    kubernetes: "1.35"
    concludes: {podCgroup: {cpuShares: 1024, cpuWeight: 39, cpuWeightQuadratic: 100}}
  - about: up to 1.36, an init container after a sidecar with a limit needs none
    kubernetes: "1.36"
    given:
      container: {limits: {memory: 1Gi}}
      sidecar: {limits: {memory: 1Gi}}
      "pod.spec.initContainers.1": {name: setup}
      node.status: {capacity: {memory: 16Gi}}
    concludes: {podCgroup: {cpuShares: 2, cpuWeight: 1, cpuWeightQuadratic: 1, memoryMax: 2147483648}}
  - about: from 1.37, it needs one too
    kubernetes: "1.37"
    given:
      container: {limits: {memory: 1Gi}}
      sidecar: {limits: {memory: 1Gi}}
      "pod.spec.initContainers.1": {name: setup}
      node.status: {capacity: {memory: 16Gi}}
    concludes: {podCgroup: {cpuShares: 2, cpuWeight: 1, cpuWeightQuadratic: 1}}
  - about: different spellings of one page size are added
    given: {container: {requests: {hugepages-1Mi: 1Mi, hugepages-1024Ki: 2Mi, hugepages-2Mi: 4Mi}}, node.status: {capacity: {memory: 16Gi}}}
    concludes: {podCgroup: {cpuShares: 2, cpuWeight: 1, cpuWeightQuadratic: 1, hugepageLimits: {"1048576": 3145728, "2097152": 4194304}}}
  - about: with the feature on, 1.35 protects all requested memory
    kubernetes: "1.35"
    given: {container: {requests: {memory: 1Gi}}, kubeletConfig: {featureGates: {MemoryQoS: true}}, node.status: {capacity: {memory: 16Gi}}}
    concludes: {podCgroup: {cpuShares: 2, cpuWeight: 1, cpuWeightQuadratic: 1, memoryMin: 1073741824}}
  - about: from 1.36, only with tiered reservation
    kubernetes: "1.36"
    given: {container: {requests: {memory: 1Gi}}, kubeletConfig: {featureGates: {MemoryQoS: true}}, node.status: {capacity: {memory: 16Gi}}}
    concludes: {podCgroup: {cpuShares: 2, cpuWeight: 1, cpuWeightQuadratic: 1}}
  - about: which gives a Burstable Pod memory.low
    kubernetes: "1.36"
    given:
      container: {requests: {memory: 1Gi}}
      kubeletConfig: {featureGates: {MemoryQoS: true}, memoryReservationPolicy: TieredReservation}
      node.status: {capacity: {memory: 16Gi}}
    concludes: {podCgroup: {cpuShares: 2, cpuWeight: 1, cpuWeightQuadratic: 1, memoryLow: 1073741824}}
  - about: and a Guaranteed one memory.min
    kubernetes: "1.37"
    given:
      container: {requests: {cpu: 1, memory: 1Gi}, limits: {cpu: 1, memory: 1Gi}}
      kubeletConfig: {memoryReservationPolicy: TieredReservation}
      node.status: {capacity: {memory: 16Gi}}
    concludes:
      podCgroup:
        cpuShares: 1024
        cpuWeight: 39
        cpuWeightQuadratic: 100
        cpuQuota: 100000
        cpuPeriod: 100000
        memoryMax: 1073741824
        memoryMin: 1073741824
  - about: from 1.37, a Pod with pod-level resources has memory.high if a factor is set
    kubernetes: "1.37"
    given:
      container: {}
      podLevel: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}
      kubeletConfig: {memoryThrottlingFactor: 0.9}
      node.status: {capacity: {memory: 16Gi}}
    concludes: {podCgroup: {cpuShares: 2, cpuWeight: 1, cpuWeightQuadratic: 1, memoryMax: 2147483648, memoryHigh: 2040107008}}
  - about: but not without pod-level resources
    kubernetes: "1.37"
    given:
      container: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}
      kubeletConfig: {memoryThrottlingFactor: 0.9}
      node.status: {capacity: {memory: 16Gi}}
    concludes: {podCgroup: {cpuShares: 2, cpuWeight: 1, cpuWeightQuadratic: 1, memoryMax: 2147483648}}
  - about: nor if request and limit are equal
    kubernetes: "1.37"
    given:
      container: {}
      podLevel: {requests: {memory: 2Gi}, limits: {memory: 2Gi}}
      kubeletConfig: {memoryThrottlingFactor: 0.9}
      node.status: {capacity: {memory: 16Gi}}
    concludes: {podCgroup: {cpuShares: 2, cpuWeight: 1, cpuWeightQuadratic: 1, memoryMax: 2147483648}}
  - about: a Pod with the class Guaranteed in its status is limited, even to 0
    given: {container: {}, pod.status: {qosClass: Guaranteed}, node.status: {capacity: {memory: 16Gi}}}
    concludes: {podCgroup: {cpuShares: 2, cpuWeight: 1, cpuWeightQuadratic: 1, cpuQuota: 0, cpuPeriod: 100000, memoryMax: 0}}
  - about: 1.35 has no tiered reservation
    kubernetes: "1.35"
    given:
      container: {requests: {memory: 1Gi}}
      kubeletConfig: {featureGates: {MemoryQoS: true}, memoryReservationPolicy: TieredReservation}
      node.status: {capacity: {memory: 16Gi}}
    concludes: {podCgroup: {cpuShares: 2, cpuWeight: 1, cpuWeightQuadratic: 1, memoryMin: 1073741824}}
  - about: without a request, nothing is protected
    kubernetes: "1.37"
    given:
      container: {requests: {cpu: 1}}
      kubeletConfig: {memoryReservationPolicy: TieredReservation}
      node.status: {capacity: {memory: 16Gi}}
    concludes: {podCgroup: {cpuShares: 1024, cpuWeight: 39, cpuWeightQuadratic: 100}}
  - about: a request of one byte is protected
    kubernetes: "1.37"
    given:
      container: {requests: {memory: 1}}
      kubeletConfig: {memoryReservationPolicy: TieredReservation}
      node.status: {capacity: {memory: 16Gi}}
    concludes: {podCgroup: {cpuShares: 2, cpuWeight: 1, cpuWeightQuadratic: 1, memoryLow: 1}}
  - about: a sidecar without a limit does not help the init containers after it
    given:
      container: {limits: {memory: 1Gi}}
      sidecar: {requests: {memory: 1Gi}}
      "pod.spec.initContainers.1": {name: setup, limits: {memory: 1Gi}}
      node.status: {capacity: {memory: 16Gi}}
    concludes: {podCgroup: {cpuShares: 2, cpuWeight: 1, cpuWeightQuadratic: 1}}
  - about: from 1.37, not if there is only a pod-level request and containers without limits
    kubernetes: "1.37"
    given:
      container: {requests: {memory: 1Gi}}
      podLevel: {requests: {memory: 2Gi}}
      kubeletConfig: {memoryThrottlingFactor: 0.9}
      node.status: {capacity: {memory: 16Gi}}
    concludes: {podCgroup: {cpuShares: 2, cpuWeight: 1, cpuWeightQuadratic: 1}}
  - about: a pod-level request for cpu is enough for memory.high
    kubernetes: "1.37"
    given:
      container: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}
      podLevel: {requests: {cpu: 1}}
      kubeletConfig: {memoryThrottlingFactor: 0.9}
      node.status: {capacity: {memory: 16Gi}}
    concludes: {podCgroup: {cpuShares: 1024, cpuWeight: 39, cpuWeightQuadratic: 100, memoryMax: 2147483648, memoryHigh: 2040107008}}
  - about: in 1.34, both weights follow the linear formula
    kubernetes: "1.34"
    given: {container: {requests: {cpu: 1}}}
    concludes: {podCgroup: {cpuShares: 1024, cpuWeight: 39, cpuWeightQuadratic: 39}}
  - about: one weight is rounded down, the other up
    given: {container: {requests: {cpu: 3664m}}, node.status: {capacity: {memory: 16Gi}}}
    kubernetes: "1.35"
    concludes: {podCgroup: {cpuShares: 3751, cpuWeight: 143, cpuWeightQuadratic: 282}}
  - about: without a memory request, a factor of one half gives half of the limit
    kubernetes: "1.37"
    given:
      container: {}
      podLevel: {requests: {cpu: 1}, limits: {memory: 8192}}
      kubeletConfig: {memoryThrottlingFactor: 0.5}
      node.status: {capacity: {memory: 16Gi}}
    concludes: {podCgroup: {cpuShares: 1024, cpuWeight: 39, cpuWeightQuadratic: 100, memoryMax: 8192, memoryHigh: 4096}}

  cgroup of a container:
  - about: no requests and no limits
    kubernetes: "1.35"
    given: {container: {}, node.status: {capacity: {memory: 16Gi}}}
    concludes:
      containerCgroups: {app: {cpuShares: 2, cpuWeight: 1, cpuWeightLinear: 1, cpuQuota: 0, cpuPeriod: 100000, memoryOomGroup: 1}}
  - about: requests without limits
    kubernetes: "1.35"
    given: {container: {requests: {cpu: 500m, memory: 256Mi}}, node.status: {capacity: {memory: 16Gi}}}
    concludes:
      containerCgroups: {app: {cpuShares: 512, cpuWeight: 59, cpuWeightLinear: 20, cpuQuota: 0, cpuPeriod: 100000, memoryOomGroup: 1}}
  - about: without a request, the limit determines the shares; a request of 0 counts as a request
    kubernetes: "1.35"
    given:
      container: {limits: {cpu: 1}}
      secondContainer: {requests: {cpu: 0}, limits: {cpu: 1}}
      kubeletConfig: {cpuCFSQuota: false, singleProcessOOMKill: true}
      node.status: {capacity: {memory: 16Gi}}
    concludes:
      containerCgroups: {app: {cpuShares: 1024, cpuWeight: 100, cpuWeightLinear: 39}, log: {cpuShares: 2, cpuWeight: 1, cpuWeightLinear: 1}}
  - about: a container without a limit gets the pod-level one
    kubernetes: "1.35"
    given:
      container: {}
      secondContainer: {limits: {cpu: 0, memory: 1Gi}}
      podLevel: {limits: {cpu: 2, memory: 2Gi}}
      node.status: {capacity: {memory: 16Gi}}
    concludes:
      containerCgroups:
        app:
          cpuShares: 2048
          cpuWeight: 174
          cpuWeightLinear: 79
          cpuQuota: 200000
          cpuPeriod: 100000
          memoryMax: 2147483648
          memoryOomGroup: 1
        log:
          cpuShares: 2048
          cpuWeight: 174
          cpuWeightLinear: 79
          cpuQuota: 200000
          cpuPeriod: 100000
          memoryMax: 1073741824
          memoryOomGroup: 1
  - about: the configured period applies if its feature gate is on
    kubernetes: "1.35"
    given:
      container: {limits: {cpu: 1}}
      kubeletConfig: {cpuCFSQuotaPeriod: 50ms, featureGates: {CustomCPUCFSQuotaPeriod: true}}
      node.status: {capacity: {memory: 16Gi}}
    concludes:
      containerCgroups: {app: {cpuShares: 1024, cpuWeight: 100, cpuWeightLinear: 39, cpuQuota: 50000, cpuPeriod: 50000, memoryOomGroup: 1}}
  - about: up to 1.35, a configured period does not apply without its feature gate
    kubernetes: "1.35"
    given: {container: {limits: {cpu: 1}}, kubeletConfig: {cpuCFSQuotaPeriod: 50ms}, node.status: {capacity: {memory: 16Gi}}}
    concludes:
      containerCgroups:
        app: {cpuShares: 1024, cpuWeight: 100, cpuWeightLinear: 39, cpuQuota: 100000, cpuPeriod: 100000, memoryOomGroup: 1}
  - about: up to 1.36, memory.high is at nine tenths between request and limit by default
    kubernetes: "1.35"
    given:
      container: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}
      kubeletConfig: {featureGates: {MemoryQoS: true}}
      node.status: {capacity: {memory: 16Gi}}
    concludes:
      containerCgroups:
        app:
          cpuShares: 2
          cpuWeight: 1
          cpuWeightLinear: 1
          cpuQuota: 0
          cpuPeriod: 100000
          memoryMax: 2147483648
          memoryMin: 1073741824
          memoryHigh: 2040107008
          memoryOomGroup: 1
  - about: a configured factor puts memory.high halfway between request and limit
    kubernetes: "1.36"
    given:
      container: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}
      kubeletConfig: {memoryThrottlingFactor: 0.5, featureGates: {MemoryQoS: true}}
      node.status: {capacity: {memory: 16Gi}}
    concludes:
      containerCgroups:
        app:
          cpuShares: 2
          cpuWeight: 1
          cpuWeightLinear: 1
          cpuQuota: 0
          cpuPeriod: 100000
          memoryMax: 2147483648
          memoryMin: 0
          memoryLow: 0
          memoryHigh: 1610612736
          memoryOomGroup: 1
  - about: without a limit, it is between the request and the allocatable memory of the node
    kubernetes: "1.35"
    given:
      container: {requests: {memory: 1Gi}}
      kubeletConfig: {featureGates: {MemoryQoS: true}}
      node.status: {capacity: {memory: 16Gi}, allocatable: {memory: 2Gi}}
    concludes:
      containerCgroups:
        app:
          cpuShares: 2
          cpuWeight: 1
          cpuWeightLinear: 1
          cpuQuota: 0
          cpuPeriod: 100000
          memoryMin: 1073741824
          memoryHigh: 2040107008
          memoryOomGroup: 1
  - about: request and limit are equal
    kubernetes: "1.35"
    given:
      container: {requests: {memory: 1Gi}, limits: {memory: 1Gi}}
      kubeletConfig: {featureGates: {MemoryQoS: true}}
      node.status: {capacity: {memory: 16Gi}}
    concludes:
      containerCgroups:
        app:
          cpuShares: 2
          cpuWeight: 1
          cpuWeightLinear: 1
          cpuQuota: 0
          cpuPeriod: 100000
          memoryMax: 1073741824
          memoryMin: 1073741824
          memoryOomGroup: 1
  - about: from 1.37, only if a factor is set, but then also without a request
    kubernetes: "1.37"
    given: {container: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}, node.status: {capacity: {memory: 16Gi}}}
    concludes:
      containerCgroups:
        app:
          cpuShares: 2
          cpuWeight: 1
          cpuWeightLinear: 1
          cpuQuota: 0
          cpuPeriod: 100000
          memoryMax: 2147483648
          memoryMin: 0
          memoryLow: 0
          memoryOomGroup: 1
  - about: without a limit, memory.high depends on the allocatable memory
    kubernetes: "1.37"
    given:
      container: {}
      kubeletConfig: {memoryThrottlingFactor: 0.5}
      node.status: {capacity: {memory: 16Gi}, allocatable: {memory: 2Gi}}
    concludes:
      containerCgroups:
        app:
          cpuShares: 2
          cpuWeight: 1
          cpuWeightLinear: 1
          cpuQuota: 0
          cpuPeriod: 100000
          memoryMin: 0
          memoryLow: 0
          memoryHigh: 1073741824
          memoryOomGroup: 1
  - about: not if only the Pod has a limit
    kubernetes: "1.37"
    given:
      container: {}
      podLevel: {limits: {memory: 2Gi}}
      kubeletConfig: {memoryThrottlingFactor: 0.5}
      node.status: {capacity: {memory: 16Gi}, allocatable: {memory: 2Gi}}
    concludes:
      containerCgroups:
        app:
          cpuShares: 2
          cpuWeight: 1
          cpuWeightLinear: 1
          cpuQuota: 0
          cpuPeriod: 100000
          memoryMax: 2147483648
          memoryMin: 0
          memoryLow: 0
          memoryOomGroup: 1
  - about: with tiered reservation, requests of Guaranteed Pods are never reclaimed, others last
    kubernetes: "1.37"
    given:
      container: {requests: {cpu: 1, memory: 1Gi}, limits: {cpu: 1, memory: 1Gi}}
      kubeletConfig: {memoryReservationPolicy: TieredReservation}
      node.status: {capacity: {memory: 16Gi}}
    concludes:
      containerCgroups:
        app:
          cpuShares: 1024
          cpuWeight: 100
          cpuWeightLinear: 39
          cpuQuota: 100000
          cpuPeriod: 100000
          memoryMax: 1073741824
          memoryMin: 1073741824
          memoryOomGroup: 1
  - about: with tiered reservation, a Burstable container gets memory.low
    kubernetes: "1.37"
    given:
      container: {requests: {memory: 1Gi}}
      kubeletConfig: {memoryReservationPolicy: TieredReservation}
      node.status: {capacity: {memory: 16Gi}}
    concludes:
      containerCgroups:
        app: {cpuShares: 2, cpuWeight: 1, cpuWeightLinear: 1, cpuQuota: 0, cpuPeriod: 100000, memoryLow: 1073741824, memoryOomGroup: 1}
  - about: from 1.37, the kubelet resets the value of an earlier kubelet if the feature is off
    kubernetes: "1.37"
    given: {container: {}, kubeletConfig: {featureGates: {MemoryQoS: false}}, node.status: {capacity: {memory: 16Gi}}}
    concludes:
      containerCgroups:
        app: {cpuShares: 2, cpuWeight: 1, cpuWeightLinear: 1, cpuQuota: 0, cpuPeriod: 100000, memoryHigh: max, memoryOomGroup: 1}
  - about: not if it is less than a page above the request
    kubernetes: "1.35"
    given:
      container: {requests: {memory: 1Gi}, limits: {memory: 1073742824}}
      kubeletConfig: {featureGates: {MemoryQoS: true}}
      node.status: {capacity: {memory: 16Gi}}
    concludes:
      containerCgroups:
        app:
          cpuShares: 2
          cpuWeight: 1
          cpuWeightLinear: 1
          cpuQuota: 0
          cpuPeriod: 100000
          memoryMax: 1073742824
          memoryMin: 1073741824
          memoryOomGroup: 1
  - about: with tiered reservation, a container without a request gets no protection
    kubernetes: "1.37"
    given:
      container: {requests: {memory: 1}}
      secondContainer: {}
      kubeletConfig: {memoryReservationPolicy: TieredReservation}
      node.status: {capacity: {memory: 16Gi}}
    concludes:
      containerCgroups:
        app: {cpuShares: 2, cpuWeight: 1, cpuWeightLinear: 1, cpuQuota: 0, cpuPeriod: 100000, memoryLow: 1, memoryOomGroup: 1}
        log: {cpuShares: 2, cpuWeight: 1, cpuWeightLinear: 1, cpuQuota: 0, cpuPeriod: 100000, memoryMin: 0, memoryLow: 0, memoryOomGroup: 1}
  - about: in a Guaranteed Pod, a request of one byte gets memory.min
    kubernetes: "1.37"
    given:
      container: {requests: {memory: 1}}
      secondContainer: {}
      pod.status: {qosClass: Guaranteed}
      kubeletConfig: {memoryReservationPolicy: TieredReservation}
      node.status: {capacity: {memory: 16Gi}}
    concludes:
      containerCgroups:
        app: {cpuShares: 2, cpuWeight: 1, cpuWeightLinear: 1, cpuQuota: 0, cpuPeriod: 100000, memoryMin: 1, memoryOomGroup: 1}
        log: {cpuShares: 2, cpuWeight: 1, cpuWeightLinear: 1, cpuQuota: 0, cpuPeriod: 100000, memoryMin: 0, memoryLow: 0, memoryOomGroup: 1}
  - about: up to 1.36, the feature is off by default and writes nothing
    kubernetes: "1.36"
    given: {container: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}, node.status: {capacity: {memory: 16Gi}}}
    concludes:
      containerCgroups:
        app: {cpuShares: 2, cpuWeight: 1, cpuWeightLinear: 1, cpuQuota: 0, cpuPeriod: 100000, memoryMax: 2147483648, memoryOomGroup: 1}
