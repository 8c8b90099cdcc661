examples of:
  size of a file system in memory:
  - about: a node without status
    given: {container: {}, volume: {emptyDir: {medium: Memory, sizeLimit: 1Gi}}, node: {}}
    concludes: {emptyDirMemorySize: {scratch: "0"}}
  - about: a volume on disk
    given: {container: {}, volume: {emptyDir: {sizeLimit: 1Gi}}, allocatable: {memory: 15Gi}}
    concludes: {emptyDirMemorySize: {scratch: ""}}
  - about: its own size limit as written, if it is the smallest
    given: {container: {}, volume: {emptyDir: {medium: Memory, sizeLimit: 15Gi}}, allocatable: {memory: 16106127360}}
    concludes: {emptyDirMemorySize: {scratch: 15Gi}}
  - about: a sizeLimit above the allocatable memory has no effect
    given: {container: {}, volume: {emptyDir: {medium: Memory, sizeLimit: 16Gi}}, allocatable: {memory: 15Gi}}
    concludes: {emptyDirMemorySize: {scratch: 15Gi}}
  - about: a size of 0 counts as none
    given: {container: {}, volume: {emptyDir: {medium: Memory, sizeLimit: 0}}, allocatable: {memory: 15Gi}}
    concludes: {emptyDirMemorySize: {scratch: 15Gi}}
  - about: the limit of the Pod, if every container has one
    given: {container: {limits: {memory: 3Gi}}, volume: {emptyDir: {medium: Memory}}, allocatable: {memory: 15Gi}}
    concludes: {emptyDirMemorySize: {scratch: 3Gi}}
  - about: if one container has no limit, the Pod has none
    given:
      container: {limits: {memory: 3Gi}}
      "pod.spec.containers.1": {name: b, image: b}
      volume: {emptyDir: {medium: Memory}}
      allocatable: {memory: 15Gi}
    concludes: {emptyDirMemorySize: {scratch: 15Gi}}
  - about: a pod-level limit counts for all containers
    given: {container: {}, podLevel: {limits: {memory: 2Gi}}, volume: {emptyDir: {medium: Memory}}, allocatable: {memory: 15Gi}}
    concludes: {emptyDirMemorySize: {scratch: 2Gi}}
  - about: up to 1.36, an init container after a sidecar with a limit needs none
    kubernetes: "1.36"
    given:
      container: {limits: {memory: 1Gi}}
      sidecar: {limits: {memory: 1Gi}}
      "pod.spec.initContainers.1": {name: setup, image: setup}
      volume: {emptyDir: {medium: Memory}}
      allocatable: {memory: 15Gi}
    concludes: {emptyDirMemorySize: {scratch: 2Gi}}
  - about: from 1.37, an init container after a sidecar needs a limit of its own
    since: "1.37"
    given:
      container: {limits: {memory: 1Gi}}
      sidecar: {limits: {memory: 1Gi}}
      "pod.spec.initContainers.1": {name: setup, image: setup}
      volume: {emptyDir: {medium: Memory}}
      allocatable: {memory: 15Gi}
    concludes: {emptyDirMemorySize: {scratch: 15Gi}}
  - about: an unknown class has no limit; from 1.37, the status of a new Pod is ignored
    kubernetes: "1.36"
    given:
      container: {limits: {memory: 3Gi}}
      pod.status: {qosClass: Best}
      volume: {emptyDir: {medium: Memory}}
      allocatable: {memory: 15Gi}
    concludes: {emptyDirMemorySize: {scratch: 15Gi}}
  - about: from 1.37, the class in the status is ignored
    since: "1.37"
    given:
      container: {limits: {memory: 3Gi}}
      pod.status: {qosClass: Best}
      volume: {emptyDir: {medium: Memory}}
      allocatable: {memory: 15Gi}
    concludes: {emptyDirMemorySize: {scratch: 3Gi}}
  - about: the memory limit of the Pod, if it is not above the allocatable memory; a request is not a limit
    given:
      container: {requests: {memory: 1Gi}, limits: {memory: 15Gi}}
      volume: {emptyDir: {medium: Memory}}
      allocatable: {memory: 16106127360}
    concludes: {emptyDirMemorySize: {scratch: 15Gi}}
  - about: a limit of 0 counts as none
    given: {container: {}, pod.status: {qosClass: Guaranteed}, volume: {emptyDir: {medium: Memory}}, allocatable: {memory: 15Gi}}
    kubernetes: "1.36"
    concludes: {emptyDirMemorySize: {scratch: 15Gi}}
  - about: a sidecar with only a request does not help the containers after it
    given:
      container: {limits: {memory: 1Gi}}
      sidecar: {requests: {memory: 1Gi}}
      "pod.spec.initContainers.1": {name: setup, image: setup}
      volume: {emptyDir: {medium: Memory}}
      allocatable: {memory: 15Gi}
    concludes: {emptyDirMemorySize: {scratch: 15Gi}}
  - about: neither does a pod-level request, nor a request of the containers
    given:
      container: {requests: {memory: 1Gi}}
      podLevel: {requests: {memory: 1Gi, cpu: 1}}
      volume: {emptyDir: {medium: Memory}}
      allocatable: {memory: 15Gi}
    concludes: {emptyDirMemorySize: {scratch: 15Gi}}
  - about: requests alone limit nothing
    given:
      container: {limits: {memory: 1Gi}}
      "pod.spec.containers.1": {name: b, image: b, resources: {requests: {memory: 1Gi}}}
      volume: {emptyDir: {medium: Memory}}
      allocatable: {memory: 15Gi}
    concludes: {emptyDirMemorySize: {scratch: 15Gi}}
  - about: one container without a limit leaves the Pod unlimited
    given:
      container: {limits: {memory: 1Gi}}
      "pod.spec.containers.1": {name: b, image: b}
      podLevel: {requests: {memory: 2Gi}}
      volume: {emptyDir: {medium: Memory}}
      allocatable: {memory: 15Gi}
    concludes: {emptyDirMemorySize: {scratch: 15Gi}}
  - about: a limit of one byte
    given: {container: {limits: {memory: 1}}, volume: {emptyDir: {medium: Memory}}, allocatable: {memory: 15Gi}}
    concludes: {emptyDirMemorySize: {scratch: "1"}}
  - about: a sidecar without a limit leaves the Pod unlimited
    given:
      container: {limits: {memory: 1Gi}}
      sidecar: {requests: {memory: 1Gi}}
      volume: {emptyDir: {medium: Memory}}
      allocatable: {memory: 15Gi}
    concludes: {emptyDirMemorySize: {scratch: 15Gi}}
  - about: up to 1.36, a sidecar's limit of one byte covers the init container after it
    kubernetes: "1.36"
    given:
      container: {limits: {memory: 1Gi}}
      sidecar: {requests: {memory: 0}, limits: {memory: 1}}
      "pod.spec.initContainers.1": {name: setup, image: setup}
      volume: {emptyDir: {medium: Memory}}
      allocatable: {memory: 15Gi}
    concludes: {emptyDirMemorySize: {scratch: "1073741825"}}
  - about: without allocatable, the capacity of the node counts
    given: {container: {}, volume: {emptyDir: {medium: Memory}}, node.status: {capacity: {memory: 16Gi}}}
    concludes: {emptyDirMemorySize: {scratch: 16Gi}}
