# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: node-fit
version: 0.6.0
about: >-
  Whether a node has room for a Pod. Only resources count, not taints, ports, affinity or device claims. Every missing
  resource is reported.
on: [CREATE, UPDATE, UPDATE/resize, UPDATE/status]

rules:
- name: room for a waiting resize
  about: >-
    The scheduler keeps room for what other Pods wait for. It has no say about a Pod that is bound, or about its resize:
    the kubelet decides, and counts only what it has allocated. The loop over the node limits this rule and the next to
    requests with a node, so that other requests can share a cached answer whatever their spec.nodeName is.
  source: resource.PodRequests, allocation.canAdmitPod
  for each: {target: "[node]", other: nodePods, container: other.allContainers, resource: keys of container.wantedRequests}
  when: pod.boundNode is empty
  overwrite: container.requests[resource]
  with: container.wantedRequests[resource]
  examples:
  - given: {container: {}, allocatable: {}, other: {requests: {cpu: 250m}}, nodePods.0.spec.containers.0.podlaw: {requests: {cpu: 900m}}}
    fills: {other.requests.cpu: 900m}
  - given: {container: {}, pod.spec.nodeName: node, allocatable: {}, nodePods.0.spec.containers.0.podlaw: {requests: {cpu: 900m}}}
    silent: true

- name: room for a waiting pod-level resize
  source: resource.PodRequests, allocation.canAdmitPod
  for each: {target: "[node]", other: nodePods, resource: "keys of (other.resources.wantedRequests otherwise {})"}
  when: pod.boundNode is empty and other.resources is present and other.resources.wantedRequests[resource] is present
  overwrite: other.resources.requests[resource]
  with: other.resources.wantedRequests[resource]
  examples:
  - given: {container: {}, allocatable: {}, otherPodLevel: {requests: {cpu: 250m}, podlaw: {requests: {cpu: 900m}}}}
    fills: {otherPodLevel.requests.cpu: 900m}
  - given: {container: {}, pod.spec.nodeName: node, allocatable: {}, otherPodLevel: {podlaw: {requests: {cpu: 900m}}}}
    silent: true

- name: too many Pods
  source: noderesources.fitsRequest
  when: size(countedPods) + 1 > inNumbers(room, "pods")
  choose: shortageOf("pods")
  into: lacking
  examples:
  - given: {container: {}, nodePods: [{metadata: {name: a}}, {metadata: {name: b}}], allocatable: {pods: 2}}
    concludes: {fits: false, fitReasons: [Too many pods]}
  - given: {container: {}, nodePods: [{metadata: {name: a}}], allocatable: {pods: 2}}
    silent: true
  - about: a finished Pod does not count
    given: {container: {}, nodePods: [{metadata: {name: a}, status: {phase: Succeeded}}, {metadata: {name: b}, status: {phase: Failed}}], allocatable: {pods: 1}}
    silent: true
  - about: a node without a limit for Pods accepts none
    given: {container: {}, allocatable: {cpu: 1}}
    concludes: {fits: false, fitReasons: [Too many pods]}

- name: insufficient
  about: The Pod requests more than is free.
  source: noderesources.fitsRequest
  for each: {resource: askedResources}
  when: inNumbers(pod.totalRequests, resource) > inNumbers(room, resource) - usedOf(resource)
  choose: shortageOf(resource)
  into: lacking
  examples:
  - given: {container: {requests: {cpu: 500m}}, other: {requests: {cpu: 501m}}, allocatable: {pods: 9, cpu: 1}}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: a request equal to the free amount fits
    given: {container: {requests: {cpu: 500m}}, other: {requests: {cpu: 500m}}, allocatable: {pods: 9, cpu: 1}}
    silent: true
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
  - given: {container: {requests: {example.com/gpu: 2}}, other: {requests: {example.com/gpu: 1}}, allocatable: {pods: 9, example.com/gpu: 2}}
    concludes: {fits: false, fitReasons: [Insufficient example.com/gpu]}
  - given: {container: {requests: {hugepages-2Mi: 4Mi}}, allocatable: {pods: 9, hugepages-2Mi: 2Mi}}
    concludes: {fits: false, fitReasons: [Insufficient hugepages-2Mi]}
  - given: {container: {requests: {kubernetes.io/batch: 1, attachable-volumes-x: 1}}, allocatable: {pods: 9}}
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
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 500m}}}, {name: b, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {containerStatuses: [{name: a, resources: {requests: {cpu: 100m}}, allocatedResources: {cpu: 100m}}, {name: b, resources: {requests: {cpu: 800m}}, allocatedResources: {cpu: 800m}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: from 1.37, the largest total counts, here 600m or 900m
    kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 500m}}}, {name: b, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {containerStatuses: [{name: a, resources: {requests: {cpu: 100m}}, allocatedResources: {cpu: 100m}}, {name: b, resources: {requests: {cpu: 800m}}, allocatedResources: {cpu: 800m}}]}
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
  - kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {containerStatuses: [{name: a, resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 400m}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - kubernetes: "1.37"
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
      nodePods.0.status: {containerStatuses: [{name: a, resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 1}}, {name: a, resources: {requests: {cpu: 200m}}, allocatedResources: {cpu: 200m}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {containerStatuses: [{name: a, resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 1}}, {name: a, resources: {requests: {cpu: 200m}}, allocatedResources: {cpu: 200m}}]}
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
      nodePods.0.spec.initContainers: [{name: s, image: a, resources: {requests: {cpu: 100m}}, restartPolicy: Always}, {name: i, image: a, resources: {requests: {cpu: 500m}}}]
      nodePods.0.status: {initContainerStatuses: [{name: s, resources: {requests: {cpu: 500m}}, allocatedResources: {cpu: 50m}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: or with their allocated resources
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.spec.initContainers: [{name: s, image: a, resources: {requests: {cpu: 100m}}, restartPolicy: Always}, {name: i, image: a, resources: {requests: {cpu: 500m}}}]
      nodePods.0.status: {initContainerStatuses: [{name: s, resources: {requests: {cpu: 50m}}, allocatedResources: {cpu: 500m}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: from 1.37, the status of a plain init container counts too
    kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.spec.initContainers: [{name: i, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {initContainerStatuses: [{name: i, resources: {requests: {cpu: 50m}}, allocatedResources: {cpu: 1}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.spec.initContainers: [{name: i, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {initContainerStatuses: [{name: i, resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 50m}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - kubernetes: "1.36"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.spec.initContainers: [{name: i, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {initContainerStatuses: [{name: i, resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 1}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: from 1.37, pod-level resources in the status replace those of the containers
    kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 200m}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {resources: {requests: {cpu: 200m}}, allocatedResources: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: but only if the status has both lists
    kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {resources: {limits: {cpu: 1}}, allocatedResources: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: an infeasible resize and containers without a status are left out of all totals
    kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 1}}}, {name: b, image: a, resources: {requests: {cpu: 1}}}]
      nodePods.0.status: {containerStatuses: [{name: a, resources: {requests: {cpu: 200m}}, allocatedResources: {cpu: 200m}}], conditions: [{type: PodResizePending, reason: Infeasible}]}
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
  - kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 500m}}
      nodePods.0.status: {resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 200m}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - kubernetes: "1.36"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 500m}}
      nodePods.0.status: {resources: {requests: {cpu: 200m}}, allocatedResources: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - kubernetes: "1.35"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 500m}}
      nodePods.0.status: {resources: {requests: {cpu: 1}}, allocatedResources: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: but not the allocated resources alone
    kubernetes: "1.36"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 500m}}
      nodePods.0.status: {allocatedResources: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 500m}}
      nodePods.0.status: {allocatedResources: {cpu: 1}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: in 1.36, only for resources with a pod-level request; from 1.37, for all
    kubernetes: "1.36"
    given:
      container: {requests: {memory: 1536Mi}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m, memory: 256Mi}}}]
      otherPodLevel: {requests: {cpu: 500m}}
      nodePods.0.status: {resources: {requests: {cpu: 500m, memory: 1Gi}}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - kubernetes: "1.37"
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
  - kubernetes: "1.37"
    given:
      container: {requests: {memory: 2Gi}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {memory: 256Mi}}}]
      otherPodLevel: {requests: {cpu: 500m, memory: 1Gi}}
      nodePods.0.status: {resources: {requests: {cpu: 100m}}, conditions: [{type: PodResizePending, reason: Infeasible}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: the allocated resources if the status has them, otherwise the requests
    kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}, {name: b, image: a, resources: {requests: {cpu: 500m}}}]
      nodePods.0.status: {containerStatuses: [{name: a, resources: {requests: {cpu: 100m}}, allocatedResources: {cpu: 500m}}, {name: b, resources: {requests: {cpu: 100m}}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: the actual resources if the status has them, otherwise the allocated ones
    kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}, {name: b, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {containerStatuses: [{name: a, allocatedResources: {cpu: 500m}}, {name: b, resources: {requests: {cpu: 600m}}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - about: the allocated resources of an init container, even if it does not run
    kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.spec.initContainers: [{name: i, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.status: {initContainerStatuses: [{name: i, allocatedResources: {cpu: 1}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    concludes: {fits: false, fitReasons: [Insufficient cpu]}
  - kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      nodePods.0.spec.initContainers: [{name: s, image: a, resources: {requests: {cpu: 100m}}, restartPolicy: Always}, {name: i, image: a, resources: {requests: {cpu: 500m}}}]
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
  - kubernetes: "1.36"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 100m}, limits: {cpu: 1}}
      nodePods.0.status: {resources: {requests: {cpu: 100m}}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 100m}, limits: {cpu: 1}}
      nodePods.0.status: {}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 100m}}}]
      otherPodLevel: {requests: {cpu: 100m}, limits: {cpu: 1}}
      nodePods.0.status: {resources: {requests: {cpu: 100m}}}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - about: from 1.37, actual pod-level huge pages count even without a request
    kubernetes: "1.37"
    given:
      container: {requests: {hugepages-2Mi: 4Mi}}
      nodePods.0.spec.containers: [{name: a, image: a}]
      otherPodLevel: {requests: {cpu: 500m}}
      nodePods.0.status: {resources: {requests: {cpu: 500m, hugepages-2Mi: 4Mi}}}
      allocatable: {pods: 9, cpu: 1200m, hugepages-2Mi: 6Mi}
    concludes: {fits: false, fitReasons: [Insufficient hugepages-2Mi]}
  - kubernetes: "1.36"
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
    kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 50m}}}]
      nodePods.0.spec.initContainers: [{name: s, image: a, resources: {requests: {cpu: 50m}}, restartPolicy: Always}, {name: i, image: a, resources: {requests: {cpu: 50m}}}]
      nodePods.0.status: {initContainerStatuses: [{name: s, resources: {requests: {cpu: 500m}}, allocatedResources: {cpu: 100m}}, {name: i, resources: {requests: {cpu: 50m}}, allocatedResources: {cpu: 600m}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true
  - kubernetes: "1.37"
    given:
      container: {requests: {cpu: 300m}}
      nodePods.0.spec.containers: [{name: a, image: a, resources: {requests: {cpu: 50m}}}]
      nodePods.0.spec.initContainers: [{name: s, image: a, resources: {requests: {cpu: 50m}}, restartPolicy: Always}, {name: i, image: a, resources: {requests: {cpu: 50m}}}]
      nodePods.0.status: {initContainerStatuses: [{name: s, resources: {requests: {cpu: 50m}}, allocatedResources: {cpu: 600m}}, {name: i, resources: {requests: {cpu: 500m}}, allocatedResources: {cpu: 100m}}]}
      allocatable: {pods: 9, cpu: 1200m, memory: 2Gi}
    silent: true

- name: what the node has room for
  source: noderesources.fitsRequest
  conclude:
    fits: lacking is empty
    fitReasons: lacking
    fitResources: 'list of roomOf(name) for name in ["pods"] + askedResources'
  examples:
  - given: {container: {requests: {cpu: 500m, memory: 1Gi}}, other: {requests: {cpu: 300m}}, allocatable: {pods: 9, cpu: 1, memory: 4Gi}}
    concludes: {fits: true, fitReasons: []}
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

- name: does not fit
  source: noderesources.fitsRequest
  when: shortResources is not empty and (not pod.isFinished or pod.uid is empty or pod.boundNode is empty)
  warn: '{join(certainReasons, ", ")}'
  explain:
    topic: '"fit"'
    summary: >-
      "the Pod does not fit on " + (if node.nodeName is empty then "the node" else "node " + node.nodeName) + ": "
      + join(list of (if name = "pods" then message "the node allows {roomOf(name).allocatable} Pods and has {roomOf(name).used}"
      else message "it requests {roomOf(name).requested} of {name}, but {larger(roomOf(name).free, 0)} of {roomOf(name).allocatable} is free")
      for name in shortResources, "; ")
  examples:
  - {given: {container: {requests: {cpu: 2}}, allocatable: {pods: 9, cpu: 1}}, warns: [Insufficient cpu]}
  - about: a stored Pod that waits
    given: {container: {requests: {cpu: 2}}, pod.metadata: {uid: u}, pod.spec: {nodeName: a}, allocatable: {pods: 9, cpu: 1}}
    warns: [Insufficient cpu]
  - about: the API server resets the status of a new Pod
    given: {container: {requests: {cpu: 2}}, pod.spec: {nodeName: a}, pod.status: {phase: Succeeded}, allocatable: {pods: 9, cpu: 1}}
    warns: [Insufficient cpu]
  - {given: {container: {requests: {cpu: 2}}, allocatable: {pods: 0}}, warns: ["Too many pods, Insufficient cpu"]}
  - {given: {container: {requests: {cpu: 2}}, allocatable: {cpu: 1}}, warns: [Insufficient cpu]}
  - {given: {container: {requests: {cpu: 1}}, allocatable: {pods: 1, cpu: 1}}, silent: true}
  - {given: {container: {}, pod.metadata: {uid: u}, pod.spec: {nodeName: a}, pod.status: {phase: Failed}, allocatable: {pods: 0}}, silent: true}
  - about: a Pod that never had a node has not run
    given: {container: {}, pod.metadata: {uid: u}, pod.status: {phase: Failed}, allocatable: {pods: 0}}
    warns: [Too many pods]
  - {given: {container: {requests: {cpu: 1}}, node: {}}, silent: true}

- name: incomplete Node
  about: Every real Node says how many Pods it allows. If it does not, only the resources that it lists can be compared.
  source: podlaw
  when: '"pods" not in room'
  conclude:
    knownFitReasons: certainReasons
    missingForFit: >-
      if room is empty and node.allocatableList is absent then "node.status.capacity"
      else if node.allocatableList is absent then "node.status.capacity.pods" else "node.status.allocatable.pods"
  examples:
  - {given: {container: {}, node: {}}, concludes: {missingForFit: node.status.capacity, knownFitReasons: []}}
  - {given: {container: {}, node.status: {capacity: {cpu: 1}}}, concludes: {missingForFit: node.status.capacity.pods}}
  - {given: {container: {requests: {cpu: 2}}, allocatable: {cpu: 1}}, concludes: {missingForFit: node.status.allocatable.pods, knownFitReasons: [Insufficient cpu]}}
  - {given: {container: {}, allocatable: {pods: 0}}, silent: true}

- name: unknown overhead
  about: The RuntimeClass of a new Pod may add overhead, which needs room.
  source: podlaw
  when: >-
    "pods" in room and pod.runtimeClassName is present and runtimeClass is absent and pod.overheadList is absent
    and pod.uid is empty
  conclude:
    missingForFit: '"runtimeClass"'
    whyMissingForFit: 'message "is missing: RuntimeClass {pod.runtimeClassName} was not found, and its overhead needs room"'
  examples:
  - {given: {container: {}, pod.spec: {runtimeClassName: kata}, allocatable: {pods: 9}}, concludes: {missingForFit: runtimeClass, whyMissingForFit: "is missing: RuntimeClass kata was not found, and its overhead needs room"}}
  - {given: {container: {}, allocatable: {pods: 9}}, silent: true}
  - {given: {container: {}, pod.spec: {runtimeClassName: kata}, node: {}}, silent: true}
  - {given: {container: {}, pod.spec: {runtimeClassName: kata, overhead: {cpu: 1}}, allocatable: {pods: 9}}, silent: true}
  - {given: {container: {}, pod.spec: {runtimeClassName: kata}, pod.metadata: {uid: u}, allocatable: {pods: 9}}, silent: true}
  - {given: {container: {}, pod.spec: {runtimeClassName: kata}, runtimeClass: {metadata: {name: kata}}, allocatable: {pods: 9}}, silent: true}

- name: empty node
  about: A request cannot tell a node without Pods from one whose Pods were not sent.
  source: podlaw
  for each: {target: "[node]"}
  when: countedPods is empty
  conclude: {isNodeEmpty: "true"}
  keep: first
  examples:
  - {about: no other Pod, given: {container: {}, node: {}}, concludes: {isNodeEmpty: true}}
  - {about: one is enough, given: {container: {}, other: {}, node: {}}, silent: true}

- name: bound elsewhere
  about: The request names the node, so the Pod of one node can be tried on another.
  source: podlaw
  when: node.nodeName is not empty and pod.boundNode is not empty and pod.boundNode != node.nodeName
  warn: Pod {pod.name} has spec.nodeName {pod.boundNode}, but is tried on node {node.nodeName}
  examples:
  - about: another node
    given: {container: {}, node.metadata: {name: a}, pod.spec: {nodeName: b}}
    warns: ["Pod web has spec.nodeName b, but is tried on node a"]
  - {about: its own node, given: {container: {}, node.metadata: {name: a}, pod.spec: {nodeName: a}}, silent: true}
  - {about: no node yet, given: {container: {}, node.metadata: {name: a}}, silent: true}
  - {about: a Node without a name may be any, given: {container: {}, node.metadata: {name: ""}, pod.spec: {nodeName: b}}, silent: true}

internal: true
define:
  shortResources:
    about: The resources of which the node is known to have too little.
    is: list of name for name in ["pods"] + askedResources where shortageOf(name) in lacking and ("pods" in room or name in room)
  certainReasons:
    about: The same in the scheduler's words.
    is: list of shortageOf(name) for name in shortResources
  shortageOf:
    about: The scheduler's words for a lack of a resource.
    given: {name: text}
    is: if name = "pods" then "Too many pods" else message "Insufficient {name}"
  room:
    about: The allocatable resources of the node.
    is: if node.allocatableList is present then node.allocatable else node.capacity
  isCounted:
    about: Whether the scheduler counts a resource in whole units.
    given: {name: text}
    is: >-
      name in ["memory", "ephemeral-storage", "pods"] or isExtended(name) or startsWith(name, "hugepages-")
      or contains(name, "kubernetes.io/") or startsWith(name, "attachable-volumes-")
  inNumbers:
    about: An amount as the scheduler counts it - thousandths of cpu, and whole units of other resources.
    given: {amounts: quantities, name: text}
    is: >-
      if name = "cpu" then milliValue(amounts[name] otherwise 0) else if isCounted(name) then value(amounts[name] otherwise 0)
      else 0
  askedResources:
    about: The resources that the Pod requests, in the order of the scheduler's messages.
    is: >-
      list of name for name in ["cpu", "memory", "ephemeral-storage"] + (list of other for other in keys of pod.totalRequests
      where other not in ["cpu", "memory", "ephemeral-storage", "pods"])
      where inNumbers(pod.totalRequests, name) > 0
  countedPods:
    about: The other Pods on the node that have not finished, each once.
    is: list of other for other in nodePods where not other.isFinished and other.presence is empty
  usedOf:
    about: The total request of all Pods on the node for a resource. It can overflow int64.
    given: {resource: text}
    is: sum of inNumbers(other.requestsOnNode, resource) for other in countedPods
  requestsOnNode:
    about: >-
      The request of a Pod on the node. During a resize, the largest of desired, allocated and actual resources
      counts.
    given: {pod: Pod}
    is: replaced(pod.containersOnNode, pod.podLevelOnNode) + pod.overhead
  containersOnNode:
    about: >-
      The total of the containers. Up to 1.36, the largest value counts for each container; from 1.37, the largest
      of three totals.
    given: {pod: Pod}
    versions:
    - until: "1.37"
      is: >-
        withSidecars(sum of onNode(pod, container) for container in pod.containers,
        list of InitStep(amounts: if container.sidecar then onNode(pod, container) else container.requests, isSidecar: container.sidecar)
        for container in pod.initContainers)
    - since: "1.37"
      is: >-
        larger(larger(if pod.isInfeasible then {} else pod.effectiveRequests,
        if pod.toldAsAWhole then pod.allocated else pod.sumAllocated),
        if pod.toldAsAWhole then pod.inForce.requests otherwise {} else pod.sumInForce)
  onNode:
    about: The request of a running container, up to 1.36.
    given: {pod: Pod, container: Container}
    is: >-
      if lastStatus(pod, container).resources is present
      then larger(larger(if pod.isInfeasible then {} else container.requests, lastStatus(pod, container).requests),
      lastStatus(pod, container).allocated)
      else container.requests
  lastStatus:
    about: The status of a container. Of several entries with its name, the last counts.
    given: {pod: Pod, container: Container}
    is: last one in pod.containerStatuses + pod.initContainerStatuses where one.name = container.name
  firstStatus:
    about: The status of a container. Of several entries with its name, the first counts.
    given: {pod: Pod, container: Container}
    is: first one in pod.containerStatuses + pod.initContainerStatuses where one.name = container.name
  isInfeasible:
    about: Whether the node can never provide the desired resources.
    given: {pod: Pod}
    is: '((first one in pod.conditions where one.type = "PodResizePending").reason otherwise "") = "Infeasible"'
  toldAsAWhole:
    about: Whether the status contains the allocated and the actual pod-level resources.
    given: {pod: Pod}
    is: pod.allocated is not empty and (pod.inForce.requests otherwise {}) is not empty
  allocatedTo:
    about: The allocated resources of a container, or its requests if the status has none.
    given: {pod: Pod, container: Container}
    is: >-
      if (firstStatus(pod, container).allocated otherwise {}) is not empty then firstStatus(pod, container).allocated otherwise {}
      else if pod.isInfeasible then {} else container.requests
  inForceFor:
    about: The actual resources of a container, or the allocated ones if the status has none.
    given: {pod: Pod, container: Container}
    is: >-
      if (firstStatus(pod, container).requests otherwise {}) is not empty then firstStatus(pod, container).requests otherwise {}
      else allocatedTo(pod, container)
  sumAllocated:
    about: The effective total of the allocated resources.
    given: {pod: Pod}
    is: >-
      withSidecars(sum of allocatedTo(pod, container) for container in pod.containers,
      list of InitStep(amounts: allocatedTo(pod, container), isSidecar: container.sidecar) for container in pod.initContainers)
  sumInForce:
    about: The effective total of the actual resources.
    given: {pod: Pod}
    is: >-
      withSidecars(sum of inForceFor(pod, container) for container in pod.containers,
      list of InitStep(amounts: inForceFor(pod, container), isSidecar: container.sidecar) for container in pod.initContainers)
  podLevelOnNode:
    about: The pod-level values that replace the totals. From 1.36, those in the status count too.
    given: {pod: Pod}
    versions:
    - {until: "1.36", is: pod.podLevelRequests}
    - since: "1.36"
      until: "1.37"
      is: >-
        if pod.inForce is present
        then (map of name: (pod.largestPodLevel[name] otherwise 0) for name in keys of pod.podLevelRequests)
        else pod.podLevelRequests
    - since: "1.37"
      is: >-
        if pod.inForce is present and pod.podLevelRequests is not empty
        then only(pod.largestPodLevel, list of name for name in keys of pod.largestPodLevel where isPodLevelName(name))
        else pod.podLevelRequests
  largestPodLevel:
    about: The largest of the desired, actual and allocated pod-level resources.
    given: {pod: Pod}
    is: >-
      larger(larger(if pod.isInfeasible then {} else pod.podLevelRequests, pod.inForce.requests otherwise {}), pod.allocated)
  roomOf:
    about: The compared numbers.
    given: {name: text}
    is: >-
      if name = "pods" then Room(resource: name, requested: decimalQuantity(1), used: decimalQuantity(size(countedPods)),
      allocatable: decimalQuantity(inNumbers(room, name)), free: decimalQuantity(inNumbers(room, name) - size(countedPods)))
      else Room(resource: name, requested: inUnits(name, inNumbers(pod.totalRequests, name)), used: inUnits(name, usedOf(name)),
      allocatable: inUnits(name, inNumbers(room, name)), free: inUnits(name, inNumbers(room, name) - usedOf(name)))
  inUnits:
    about: A number of the scheduler as a quantity.
    given: {name: text, number: int64}
    is: >-
      if name = "cpu" then milliQuantity(number)
      else if name in ["memory", "ephemeral-storage"] or startsWith(name, "hugepages-") then binaryQuantity(number)
      else decimalQuantity(number)
  isFinished:
    internal: false
    about: Whether the Pod has finished. It then needs no room, and the kubelet neither ranks nor evicts it.
    given: {pod: Pod}
    is: pod.phase in ["Succeeded", "Failed"]
