examples of:
  too many Pods:
  - about: a finished Pod does not count
    given:
      container: {}
      nodePods: [{metadata: {name: a}, status: {phase: Succeeded}}, {metadata: {name: b}, status: {phase: Failed}}]
      allocatable: {pods: 1}
    silent: true
  - about: a node without a limit for Pods accepts none
    given: {container: {}, allocatable: {cpu: 1}}
    concludes: {fits: false, fitReasons: [Too many pods]}

  insufficient:
  - about: a nominated Pod holds its room against the same priority
    given:
      container: {requests: {cpu: 1}}
      other: {requests: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1}
      nodePods.0.status: {nominatedNodeName: a}
      nodePods.0.spec.priority: 0
    concludes: {fits: false}
  - about: but not against a higher one
    given:
      container: {requests: {cpu: 1}}
      other: {requests: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1}
      nodePods.0.status: {nominatedNodeName: a}
      nodePods.0.spec.priority: -1
    silent: true
  - about: which may come from a class
    given:
      container: {requests: {cpu: 1}}
      other: {requests: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1}
      nodePods.0.status: {nominatedNodeName: a}
      nodePods.0.spec.priority: 100
      pod.spec.priorityClassName: system-node-critical
    silent: true
  - about: or from the default class
    given:
      container: {requests: {cpu: 1}}
      other: {requests: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1}
      nodePods.0.status: {nominatedNodeName: a}
      nodePods.0.spec.priority: 0
      priorityClass: {metadata: {name: usual}, value: 1, globalDefault: true}
    silent: true
  - about: it holds its room if its own priority is not known
    given:
      container: {requests: {cpu: 1}}
      other: {requests: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1}
      nodePods.0.status: {nominatedNodeName: a}
      nodePods.0.spec.priorityClassName: high
      pod.spec.priority: 1
    concludes: {fits: false}
  - about: or that of the new Pod
    given:
      container: {requests: {cpu: 1}}
      other: {requests: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1}
      nodePods.0.status: {nominatedNodeName: a}
      nodePods.0.spec.priority: -1
      pod.spec.priorityClassName: low
    concludes: {fits: false}
  - about: the kubelet knows no nominations
    given:
      container: {requests: {cpu: 1}}
      other: {requests: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1}
      nodePods.0.status: {nominatedNodeName: a}
      nodePods.0.spec.priority: 100
      pod.spec.nodeName: a
    silent: true
  - about: a bound Pod may still have its nomination
    given:
      container: {requests: {cpu: 1}}
      other: {requests: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1}
      nodePods.0.status: {nominatedNodeName: a}
      nodePods.0.spec.nodeName: a
      pod.spec.priority: 1
    concludes: {fits: false}
  - about: the kubelet ignores a device that its Node does not list
    given:
      container: {requests: {example.com/gpu: 1}}
      pod.metadata: {uid: u}
      pod.spec.nodeName: a
      node.metadata: {name: a}
      allocatable: {pods: 9}
    silent: true
  - about: but not one that it lists
    given:
      container: {requests: {example.com/gpu: 1}}
      pod.metadata: {uid: u}
      pod.spec.nodeName: a
      node.metadata: {name: a}
      allocatable: {pods: 9, example.com/gpu: 0}
    concludes: {fits: false}
  - about: nor a resource of Kubernetes
    given: {container: {requests: {cpu: 1}}, pod.metadata: {uid: u}, pod.spec.nodeName: a, node.metadata: {name: a}, allocatable: {pods: 9}}
    concludes: {fits: false}
  - about: no scheduler has found a device for a Pod that is not stored
    given: {container: {requests: {example.com/gpu: 1}}, pod.spec.nodeName: a, node.metadata: {name: a}, allocatable: {pods: 9}}
    concludes: {fits: false}
  - about: nor for one that waits
    given:
      container: {requests: {example.com/gpu: 1}}
      pod.metadata: {uid: u}
      pod.spec.nodeName: ""
      node.metadata: {name: ""}
      allocatable: {pods: 9}
    concludes: {fits: false}
  - about: the device of another node does not help
    given:
      container: {requests: {example.com/gpu: 1}}
      pod.metadata: {uid: u}
      pod.spec.nodeName: b
      node.metadata: {name: a}
      allocatable: {pods: 9}
    concludes: {fits: false}
  - about: without allocatable, the capacity counts
    given: {container: {requests: {cpu: 2}}, node.status: {capacity: {pods: 9, cpu: 1}}}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: an empty allocatable list is not replaced by the capacity
    given: {container: {requests: {cpu: 1}}, node.status: {allocatable: {}, capacity: {pods: 9, cpu: 1}}}
    concludes: {fits: false, fitReasons: [Too many pods, Insufficient cpu]}
  - about: fractions of bytes are rounded up
    given: {container: {requests: {memory: 1500m}}, allocatable: {pods: 9, memory: 1}}
    concludes: {fits: false, fitReasons: [Insufficient memory]}
  - about: a request of 0 needs nothing
    given: {container: {requests: {cpu: 0, example.com/gpu: 0}}, allocatable: {pods: 9}}
    silent: true
  - about: extended resources count
    given:
      container: {requests: {example.com/gpu: 2}}
      other: {requests: {example.com/gpu: 1}}
      allocatable: {pods: 9, example.com/gpu: 2}
    concludes: {fits: false, fitReasons: [Insufficient example.com/gpu]}
  - about: so do huge pages
    given: {container: {requests: {hugepages-2Mi: 4Mi}}, allocatable: {pods: 9, hugepages-2Mi: 2Mi}}
    concludes: {fits: false, fitReasons: [Insufficient hugepages-2Mi]}
  - about: so do resources of kubernetes.io and attachable volumes
    given: {container: {requests: {kubernetes.io/batch: 1, attachable-volumes-x: 1}}, allocatable: {pods: 9}}
    concludes: {fits: false, fitReasons: [Insufficient attachable-volumes-x, Insufficient kubernetes.io/batch]}
  - about: resources that the scheduler does not know are ignored
    given: {container: {requests: {storage: 1, pods: 5}}, allocatable: {pods: 9}}
    silent: true
  - about: overhead counts
    given: {container: {requests: {cpu: 1}}, pod.spec.overhead: {cpu: 1m}, allocatable: {pods: 9, cpu: 1}}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: actual resources count if they are above the requests; up to 1.36, the larger of each
    given:
      container: {requests: {cpu: 500m}}
      other: {requests: {cpu: 100m}}
      otherContainerStatus: {resources: {requests: {cpu: 400m}}, allocatedResources: {cpu: 600m}}
      allocatable: {pods: 9, cpu: 1}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: an infeasible resize does not count
    given:
      container: {requests: {cpu: 500m}}
      other: {requests: {cpu: 900m}}
      otherContainerStatus: {resources: {requests: {cpu: 400m}}, allocatedResources: {cpu: 400m}}
      nodePods.0.status.conditions: [{type: PodResizePending, reason: Infeasible}]
      allocatable: {pods: 9, cpu: 1}
    silent: true
  - about: a deferred resize counts
    given:
      container: {requests: {cpu: 500m}}
      other: {requests: {cpu: 900m}}
      otherContainerStatus: {resources: {requests: {cpu: 400m}}, allocatedResources: {cpu: 400m}}
      nodePods.0.status.conditions: [{type: PodResizePending, reason: Deferred}]
      allocatable: {pods: 9, cpu: 1}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: up to 1.36, the largest value of each container counts, here 500m and 800m
    kubernetes: "1.36"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers:
      - {name: a, image: a, resources: {requests: {cpu: 500m}}}
      - {name: b, image: a, resources: {requests: {cpu: 100m}}}
      nodePods.0.status:
        containerStatuses:
        - {name: a, resources: {requests: {cpu: 100m}}, allocatedResources: {cpu: 100m}}
        - {name: b, resources: {requests: {cpu: 800m}}, allocatedResources: {cpu: 800m}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: from 1.37, the largest total counts, here 600m or 900m
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers:
      - {name: a, image: a, resources: {requests: {cpu: 500m}}}
      - {name: b, image: a, resources: {requests: {cpu: 100m}}}
      nodePods.0.status:
        containerStatuses:
        - {name: a, resources: {requests: {cpu: 100m}}, allocatedResources: {cpu: 100m}}
        - {name: b, resources: {requests: {cpu: 800m}}, allocatedResources: {cpu: 800m}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: the actual resources, if they are the largest
    kubernetes: "1.36"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {containerStatuses: [{name: a, resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 400m}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: the allocated resources, if they are the largest
    kubernetes: "1.36"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}, limits: {cpu: 1}}}]
      nodePods.0.status: {containerStatuses: [{name: a, resources: {requests: {cpu: 400m}}, allocatedResources: {cpu: 1}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: from 1.37, the actual total counts if it is the largest
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {containerStatuses: [{name: a, resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 400m}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: from 1.37, the allocated total counts if it is the largest
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}, limits: {cpu: 1}}}]
      nodePods.0.status: {containerStatuses: [{name: a, resources: {requests: {cpu: 400m}}, allocatedResources: {cpu: 1}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: of several statuses with one name, the last counts up to 1.36, then the first
    kubernetes: "1.36"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status:
        containerStatuses:
        - {name: a, resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 1}}
        - {name: a, resources: {requests: {cpu: 200m}}, allocatedResources: {cpu: 200m}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: from 1.37, the first of two statuses with one name counts
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status:
        containerStatuses:
        - {name: a, resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 1}}
        - {name: a, resources: {requests: {cpu: 200m}}, allocatedResources: {cpu: 200m}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: without a status, the requests of a container count, not its limits
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}, limits: {cpu: 1}}}]
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: a plain init container runs with the actual resources of the sidecars before it
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.spec.initContainers:
      - {name: s, image: a, resources: {requests: {cpu: 100m}}, restartPolicy: Always}
      - {name: i, image: a, resources: {requests: {cpu: 500m}}}
      nodePods.0.status: {initContainerStatuses: [{name: s, resources: {requests: {cpu: 500m}}, allocatedResources: {cpu: 50m}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: or with their allocated resources
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.spec.initContainers:
      - {name: s, image: a, resources: {requests: {cpu: 100m}}, restartPolicy: Always}
      - {name: i, image: a, resources: {requests: {cpu: 500m}}}
      nodePods.0.status: {initContainerStatuses: [{name: s, resources: {requests: {cpu: 50m}}, allocatedResources: {cpu: 500m}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: from 1.37, the status of a plain init container counts too
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.spec.initContainers: [{name: i, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {initContainerStatuses: [{name: i, resources: {requests: {cpu: 50m}}, allocatedResources: {cpu: 1}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: from 1.37, the actual request of an init container counts
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.spec.initContainers: [{name: i, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {initContainerStatuses: [{name: i, resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 50m}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: in 1.36, the status of an init container is ignored
    kubernetes: "1.36"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.spec.initContainers: [{name: i, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {initContainerStatuses: [{name: i, resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 1}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: from 1.37, pod-level resources in the status replace those of the containers
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 200m}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: from 1.37, what is allocated to the whole Pod counts
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {resources: {requests: {cpu: 200m}}, allocatedResources: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: but only if the status has both lists
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {resources: {limits: {cpu: 1}}, allocatedResources: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: an infeasible resize and containers without a status are left out of all totals
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers:
      - {name: a, image: a, resources: {requests: {cpu: 1}}}
      - {name: b, image: a, resources: {requests: {cpu: 1}}}
      nodePods.0.status:
        containerStatuses: [{name: a, resources: {requests: {cpu: 200m}}, allocatedResources: {cpu: 200m}}]
        conditions: [{type: PodResizePending, reason: Infeasible}]
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: from 1.36, the pod-level status counts if it is above the pod-level requests
    kubernetes: "1.36"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 500m}}
      nodePods.0.status: {resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 200m}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: from 1.37, the actual pod-level request counts if it is the largest
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 500m}}
      nodePods.0.status: {resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 200m}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: in 1.36, the allocated pod-level request counts if it is the largest
    kubernetes: "1.36"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 500m}}
      nodePods.0.status: {resources: {requests: {cpu: 200m}}, allocatedResources: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: in 1.35, the pod-level status is ignored
    kubernetes: "1.35"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 500m}}
      nodePods.0.status: {resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: up to 1.35, the pod-level request in the spec counts
    kubernetes: "1.35"
    given:
      container: {requests: {cpu: 800m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 500m}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: in 1.36, the allocated resources alone do not count
    kubernetes: "1.36"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 500m}}
      nodePods.0.status: {allocatedResources: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: in 1.37, an allocated pod-level request counts only if the status has actual resources too
    kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 500m}}
      nodePods.0.status: {allocatedResources: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: from 1.38, they do
    since: "1.38"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 500m}}
      nodePods.0.status: {allocatedResources: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: in 1.36, only for resources with a pod-level request; from 1.37, for all
    kubernetes: "1.36"
    given:
      container: {requests: {memory: 1536Mi}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m, memory: 256Mi}}}]
      otherPodLevel: {requests: {cpu: 500m}}
      nodePods.0.status: {resources: {requests: {cpu: 500m, memory: 1Gi}}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: from 1.37, the pod-level status counts also for a resource without a pod-level request
    since: "1.37"
    given:
      container: {requests: {memory: 1536Mi}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m, memory: 256Mi}}}]
      otherPodLevel: {requests: {cpu: 500m}}
      nodePods.0.status: {resources: {requests: {cpu: 500m, memory: 1Gi}}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient memory]}
  - about: in 1.36, a resource missing in the status counts as 0 if the resize is infeasible
    kubernetes: "1.36"
    given:
      container: {requests: {memory: 2Gi}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {memory: 256Mi}}}]
      otherPodLevel: {requests: {cpu: 500m, memory: 1Gi}}
      nodePods.0.status: {resources: {requests: {cpu: 100m}}, conditions: [{type: PodResizePending, reason: Infeasible}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: from 1.37, too
    since: "1.37"
    given:
      container: {requests: {memory: 2Gi}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {memory: 256Mi}}}]
      otherPodLevel: {requests: {cpu: 500m, memory: 1Gi}}
      nodePods.0.status: {resources: {requests: {cpu: 100m}}, conditions: [{type: PodResizePending, reason: Infeasible}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: the allocated resources if the status has them, otherwise the requests
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers:
      - {name: a, image: a, resources: {requests: {cpu: 100m}}}
      - {name: b, image: a, resources: {requests: {cpu: 500m}}}
      nodePods.0.status:
        containerStatuses:
        - {name: a, resources: {requests: {cpu: 100m}}, allocatedResources: {cpu: 500m}}
        - {name: b, resources: {requests: {cpu: 100m}}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: the actual resources if the status has them, otherwise the allocated ones
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers:
      - {name: a, image: a, resources: {requests: {cpu: 100m}}}
      - {name: b, image: a, resources: {requests: {cpu: 100m}}}
      nodePods.0.status: {containerStatuses: [{name: a, allocatedResources: {cpu: 500m}}, {name: b, resources: {requests: {cpu: 600m}}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: the allocated resources of an init container, even if it does not run
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.spec.initContainers: [{name: i, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {initContainerStatuses: [{name: i, allocatedResources: {cpu: 1}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: a sidecar's allocated request adds to the init container after it
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.spec.initContainers:
      - {name: s, image: a, resources: {requests: {cpu: 100m}}, restartPolicy: Always}
      - {name: i, image: a, resources: {requests: {cpu: 500m}}}
      nodePods.0.status: {initContainerStatuses: [{name: s, allocatedResources: {cpu: 600m}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: the requests count, not the limits
    kubernetes: "1.36"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 100m}, limits: {cpu: 1}}
      nodePods.0.status: {}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: in 1.36, a pod-level limit takes no room
    kubernetes: "1.36"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 100m}, limits: {cpu: 1}}
      nodePods.0.status: {resources: {requests: {cpu: 100m}}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: nor does it from 1.37, with an empty status
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 100m}, limits: {cpu: 1}}
      nodePods.0.status: {}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: nor with the request in the status
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 100m}, limits: {cpu: 1}}
      nodePods.0.status: {resources: {requests: {cpu: 100m}}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: from 1.37, actual pod-level huge pages count even without a request
    since: "1.37"
    given:
      container: {requests: {hugepages-2Mi: 4Mi}}
      nodePods.0.spec.containers: [{name: a, image: a}]
      otherPodLevel: {requests: {cpu: 500m}}
      nodePods.0.status: {resources: {requests: {cpu: 500m, hugepages-2Mi: 4Mi}}}
      allocatable: {pods: 9, cpu: 1200m, hugepages-2Mi: 6Mi}
    concludes: {fits: false, fitReasons: [Insufficient hugepages-2Mi]}
  - about: in 1.36, the pod-level status counts only for resources with a pod-level request
    kubernetes: "1.36"
    given:
      container: {requests: {hugepages-2Mi: 4Mi}}
      nodePods.0.spec.containers: [{name: a, image: a}]
      otherPodLevel: {requests: {cpu: 500m}}
      nodePods.0.status: {resources: {requests: {cpu: 500m, hugepages-2Mi: 4Mi}}}
      allocatable: {pods: 9, cpu: 1200m, hugepages-2Mi: 6Mi}
    silent: true
  - about: as 0, and not less
    kubernetes: "1.36"
    given:
      container: {requests: {memory: 2147483649}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {memory: 256Mi}}}]
      otherPodLevel: {requests: {cpu: 500m, memory: 1Gi}}
      nodePods.0.status: {resources: {requests: {cpu: 100m}}, conditions: [{type: PodResizePending, reason: Infeasible}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient memory]}
  - about: allocated and actual resources of different containers are not mixed
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 50m}}}]
      nodePods.0.spec.initContainers:
      - {name: s, image: a, resources: {requests: {cpu: 50m}}, restartPolicy: Always}
      - {name: i, image: a, resources: {requests: {cpu: 50m}}}
      nodePods.0.status:
        initContainerStatuses:
        - {name: s, resources: {requests: {cpu: 500m}}, allocatedResources: {cpu: 100m}}
        - {name: i, resources: {requests: {cpu: 50m}}, allocatedResources: {cpu: 600m}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: nor the other way round
    since: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 50m}}}]
      nodePods.0.spec.initContainers:
      - {name: s, image: a, resources: {requests: {cpu: 50m}}, restartPolicy: Always}
      - {name: i, image: a, resources: {requests: {cpu: 50m}}}
      nodePods.0.status:
        initContainerStatuses:
        - {name: s, resources: {requests: {cpu: 50m}}, allocatedResources: {cpu: 600m}}
        - {name: i, resources: {requests: {cpu: 500m}}, allocatedResources: {cpu: 100m}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: the status includes the overhead, and 1.37 adds it again
    kubernetes: "1.37"
    given:
      container: {requests: {cpu: 450m}}
      nodePods.0.spec: {overhead: {cpu: 250m}, containers: [{name: a, image: a, resources: {requests: {cpu: 500m}}}]}
      nodePods.0.status: {resources: {requests: {cpu: 750m}}, allocatedResources: {cpu: 750m}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: from 1.38, it counts once
    since: "1.38"
    given:
      container: {requests: {cpu: 450m}}
      nodePods.0.spec: {overhead: {cpu: 250m}, containers: [{name: a, image: a, resources: {requests: {cpu: 500m}}}]}
      nodePods.0.status: {resources: {requests: {cpu: 750m}}, allocatedResources: {cpu: 750m}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: but it does count
    since: "1.38"
    given:
      container: {requests: {cpu: 451m}}
      nodePods.0.spec: {overhead: {cpu: 250m}, containers: [{name: a, image: a, resources: {requests: {cpu: 500m}}}]}
      nodePods.0.status: {resources: {requests: {cpu: 750m}}, allocatedResources: {cpu: 750m}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: a request beyond int64 does not overflow
    since: "1.38"
    given: {container: {requests: {memory: 100E}}, allocatable: {pods: 9, cpu: 1, memory: 2Gi}}
    concludes: {fits: false, fitReasons: [Insufficient memory]}
  - about: up to 1.37, it does
    until: "1.38"
    given: {container: {requests: {memory: 100E}}, allocatable: {pods: 9, cpu: 1, memory: 2Gi}}
    silent: true
  - about: so does the total of the other Pods
    until: "1.38"
    given:
      container: {requests: {memory: 1Gi}}
      other: {requests: {memory: 5E}}
      nodePods.1: {metadata: {name: second}, spec: {containers: [{name: a, image: a, resources: {requests: {memory: 5E}}}]}}
      allocatable: {pods: 9, cpu: 1, memory: 2Gi}
    silent: true
  - about: from 1.38, a total beyond int64 does not overflow
    since: "1.38"
    given:
      container: {requests: {memory: 1Gi}}
      other: {requests: {memory: 5E}}
      nodePods.1: {metadata: {name: second}, spec: {containers: [{name: a, image: a, resources: {requests: {memory: 5E}}}]}}
      allocatable: {pods: 9, cpu: 1, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient memory]}
  - about: a Pod without a cpu request frees nothing
    given: {container: {requests: {cpu: 1001m}}, other: {}, allocatable: {pods: 9, cpu: 1, memory: 2Gi}}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: only the overhead is subtracted from the status
    since: "1.38"
    given:
      container: {requests: {cpu: 251m}}
      nodePods.0.spec: {overhead: {cpu: 250m}, containers: [{name: a, image: a}]}
      nodePods.0.status: {resources: {requests: {cpu: 750m}}, allocatedResources: {cpu: 750m}}
      allocatable: {pods: 9, cpu: 1, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: a status below the overhead counts as 0
    since: "1.38"
    given:
      container: {requests: {cpu: 751m}}
      nodePods.0.spec: {overhead: {cpu: 250m}, containers: [{name: a, image: a}]}
      nodePods.0.status: {resources: {requests: {cpu: 100m}}, allocatedResources: {cpu: 100m}}
      allocatable: {pods: 9, cpu: 1, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}

  what the node has room for:
  - about: the compared numbers, without resources that the scheduler does not know
    given:
      container: {requests: {cpu: 500m, memory: 1Gi, example.com/gpu: 1, storage: 1}, limits: {cpu: 2}}
      other: {requests: {cpu: 300m, memory: 2Gi}}
      allocatable: {pods: 9, cpu: 1, memory: 4Gi, example.com/gpu: 2}
    concludes:
      fitResources:
      - {resource: pods, requested: "1", used: "1", allocatable: "9", free: "8"}
      - {resource: cpu, requested: 500m, used: 300m, allocatable: "1", free: 700m}
      - {resource: memory, requested: 1Gi, used: 2Gi, allocatable: 4Gi, free: 2Gi}
      - {resource: example.com/gpu, requested: "1", used: "0", allocatable: "2", free: "2"}

  does not fit:
  - about: a stored Pod that waits
    given: {container: {requests: {cpu: 2}}, pod.metadata: {uid: u}, pod.spec: {nodeName: a}, allocatable: {pods: 9, cpu: 1}}
    warns: [Insufficient cpu]
  - about: the API server resets the status of a new Pod
    given: {container: {requests: {cpu: 2}}, pod.spec: {nodeName: a}, pod.status: {phase: Succeeded}, allocatable: {pods: 9, cpu: 1}}
    warns: [Insufficient cpu]
  - about: every shortage is reported
    given: {container: {requests: {cpu: 2}}, allocatable: {pods: 0}}
    warns: ["Too many pods, Insufficient cpu"]
  - about: a Node that does not say how many Pods it allows is not called full
    given: {container: {requests: {cpu: 2}}, allocatable: {cpu: 1}}
    warns: [Insufficient cpu]
  - about: a Pod that has finished on its node needs no room
    given: {container: {}, pod.metadata: {uid: u}, pod.spec: {nodeName: a}, pod.status: {phase: Failed}, allocatable: {pods: 0}}
    silent: true
  - about: a Pod that never had a node has not run
    given: {container: {}, pod.metadata: {uid: u}, pod.status: {phase: Failed}, allocatable: {pods: 0}}
    warns: [Too many pods]
  - about: a Node without resources shows no shortage
    given: {container: {requests: {cpu: 1}}, node: {}}
    silent: true

  incomplete Node:
  - {given: {container: {}, node.status: {capacity: {cpu: 1}}}, concludes: {missingForFit: node.status.capacity.pods}}
  - given: {container: {requests: {cpu: 2}}, allocatable: {cpu: 1}}
    concludes: {missingForFit: node.status.allocatable.pods, knownFitReasons: [Insufficient cpu]}

  unknown overhead:
  - about: an incomplete Node is reported instead
    given: {container: {}, pod.spec: {runtimeClassName: kata}, node: {}}
    silent: true
  - about: the Pod states its overhead
    given: {container: {}, pod.spec: {runtimeClassName: kata, overhead: {cpu: 1}}, allocatable: {pods: 9}}
    silent: true
  - about: a stored Pod has its overhead already
    given: {container: {}, pod.spec: {runtimeClassName: kata}, pod.metadata: {uid: u}, allocatable: {pods: 9}}
    silent: true
  - about: the RuntimeClass is given
    given: {container: {}, pod.spec: {runtimeClassName: kata}, runtimeClass: {metadata: {name: kata}}, allocatable: {pods: 9}}
    silent: true

  bound elsewhere:
  - {about: no node yet, given: {container: {}, node.metadata: {name: a}}, silent: true}
  - {about: a Node without a name may be any, given: {container: {}, node.metadata: {name: ""}, pod.spec: {nodeName: b}}, silent: true}
