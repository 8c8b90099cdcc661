examples of:
  request that waits:
  - about: the node reports no resources
    question: placement
    given: {other: {requests: {memory: 4Gi}}, otherContainerStatus: {}}
    silent: true
  - about: a finished Pod has none
    question: placement
    given: {other: {requests: {memory: 4Gi}}, otherContainerStatus: {resources: {}}, nodePods.0.status.phase: Failed}
    silent: true
  - about: the Pod of the request may differ from its status because its author tries other amounts
    question: placement
    given: {other: {requests: {memory: 4Gi}}, otherContainerStatus: {resources: {}}, nodePods.0.podlaw: {presence: running}}
    silent: true
  - about: the Pod of the request is resizing if it has the condition
    question: placement
    given:
      other: {requests: {cpu: 2}}
      otherContainerStatus: {resources: {requests: {cpu: 1}}}
      nodePods.0.podlaw: {presence: running}
      nodePods.0.status.conditions: [{type: PodResizePending}]
    fills: {nodePods.0.spec.containers.0.podlaw.requests.cpu: 2}
  - about: the runtime reports a request that it derived from the pod-level limit
    question: placement
    given:
      other: {requests: {memory: 1Mi}}
      otherContainerStatus: {allocatedResources: {memory: 1Mi}, resources: {requests: {cpu: 1, memory: 1Mi}}}
    silent: true
  - about: only the limit changes
    question: placement
    given:
      other: {requests: {cpu: 1}, limits: {cpu: 3}}
      otherContainerStatus: {resources: {requests: {cpu: 1}, limits: {cpu: 2}}}
      nodePods.0.status.conditions: [{type: PodResizePending}]
    silent: true

  limit that waits:
  - about: only the request changes
    question: placement
    given: {other: {requests: {cpu: 2}, limits: {cpu: 3}}, otherContainerStatus: {resources: {requests: {cpu: 1}, limits: {cpu: 3}}}}
    silent: true

  pod-level request that waits:
  - about: in 1.34, pod-level requests cannot be resized
    question: placement
    kubernetes: "1.34"
    given:
      other: {}
      otherPodLevel: {requests: {memory: 4Gi}}
      nodePods.0.status: {allocatedResources: {memory: 1Gi}, conditions: [{type: PodResizePending}]}
    silent: true

  pod-level limit that waits:
  - about: only the request changes
    question: placement
    given:
      other: {}
      otherPodLevel: {requests: {memory: 1Gi}, limits: {memory: 4Gi}}
      nodePods.0.status: {resources: {limits: {memory: 4Gi}}, conditions: [{type: PodResizePending}]}
    silent: true
  - about: in 1.34, pod-level limits cannot be resized
    question: placement
    kubernetes: "1.34"
    given:
      other: {}
      otherPodLevel: {limits: {memory: 4Gi}}
      nodePods.0.status: {resources: {limits: {memory: 1Gi}}, conditions: [{type: PodResizePending}]}
    silent: true

  limit in force:
  - about: only the limit waits
    question: placement
    given:
      other: {requests: {cpu: 1}, limits: {cpu: 3}}
      otherContainerStatus: {resources: {requests: {cpu: 1}, limits: {cpu: 2}}}
      nodePods.0.status.conditions: [{type: PodResizePending}]
    fills: {other.limits.cpu: 2}
