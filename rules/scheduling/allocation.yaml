# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: allocation
version: 0.1.1
about: >-
  Which requests and limits count for a Pod on the node while its resize has not finished. The kubelet works with those that it
  has allocated, which the status reports. An amount that a resize adds is 0 until then.

for each:
  other: nodePods where other.isResizing
  container: other.allContainers
  resource: '["cpu", "memory"]'

rules:
# First, each amount of the spec that still waits is set aside, in `wantedRequests` or `wantedLimits`.
- name: request that waits
  source: allocation.updatePodFromAllocation
  when: container.requests[resource] is present and isWaiting(container.requests[resource], grantedRequest(other, container, resource))
  fill: container.wantedRequests[resource]
  with: container.requests[resource]
  examples:
  - question: placement
    given: {other: {requests: {cpu: 1, memory: 4Gi}}, otherContainerStatus: {allocatedResources: {cpu: 1, memory: 16Mi}, resources: {}}}
    fills: {nodePods.0.spec.containers.0.podlaw.requests.memory: 4Gi}

- name: limit that waits
  about: The status has no allocated limits, only those in force. Without a resize, a runtime may report them rounded.
  source: allocation.updatePodFromAllocation, kubelet.convertToAPIContainerStatuses
  when: container.limits[resource] is present and isWaiting(container.limits[resource], grantedLimit(other, container, resource))
  fill: container.wantedLimits[resource]
  with: container.limits[resource]
  examples:
  - question: placement
    given:
      other: {limits: {memory: 40Mi}}
      otherContainerStatus: {resources: {requests: {memory: 40Mi}, limits: {cpu: 1, memory: 64Mi}}}
      nodePods.0.status.conditions: [{type: PodResizeInProgress}]
    fills: {nodePods.0.spec.containers.0.podlaw.limits.memory: 40Mi}
  - about: a limit that the runtime has rounded is no resize
    question: placement
    given: {other: {limits: {memory: 300M}}, otherContainerStatus: {resources: {requests: {memory: 300M}, limits: {memory: 299999232}}}}
    silent: true

- name: pod-level request that waits
  source: allocation.updatePodFromAllocation
  since: "1.35"
  for each: {other: nodePods where other.isResizing, resource: keys of other.podLevelRequests}
  when: other.resources is present and isWaiting(other.resources.requests[resource], withoutOverhead(other, other.allocated, resource))
  fill: other.resources.wantedRequests[resource]
  with: other.podLevelRequests[resource]
  examples:
  - question: placement
    given:
      other: {}
      otherPodLevel: {requests: {cpu: 1, memory: 4Gi}}
      nodePods.0.spec.overhead: {cpu: 1}
      nodePods.0.status: {allocatedResources: {cpu: 2, memory: 1Gi}, conditions: [{type: PodResizePending}]}
    fills: {nodePods.0.spec.resources.podlaw.requests.memory: 4Gi}

- name: pod-level limit that waits
  source: allocation.updatePodFromAllocation, kubelet.convertToAPIPodLevelResourcesStatus
  since: "1.35"
  for each: {other: nodePods where other.isResizing, resource: keys of other.podLevelLimits}
  when: >-
    other.resources is present
    and isWaiting(other.resources.limits[resource], withoutOverhead(other, other.inForce.limits otherwise {}, resource))
  fill: other.resources.wantedLimits[resource]
  with: other.podLevelLimits[resource]
  examples:
  - question: placement
    given:
      other: {}
      otherPodLevel: {limits: {cpu: 1, memory: 4Gi}}
      nodePods.0.status: {resources: {limits: {cpu: 1, memory: 1Gi}}, conditions: [{type: PodResizePending}]}
    fills: {nodePods.0.spec.resources.podlaw.limits.memory: 4Gi}

# Then the amount from the status takes its place in the spec.
- name: allocated request
  source: allocation.updatePodFromAllocation
  for each: {other: nodePods where other.isResizing, container: other.allContainers, resource: keys of container.wantedRequests}
  let: {granted: "grantedRequest(other, container, resource)"}
  when: granted is present
  overwrite: container.requests[resource]
  with: granted
  examples:
  - question: placement
    given:
      other: {requests: {cpu: 1, memory: 4Gi}}
      otherContainerStatus: {allocatedResources: {memory: 16Mi}, resources: {requests: {memory: 8Mi}}}
    fills: {other.requests.memory: 16Mi, other.requests.cpu: 0}

- name: limit in force
  source: allocation.updatePodFromAllocation
  for each: {other: nodePods, container: other.allContainers, resource: keys of container.wantedLimits}
  let: {granted: "grantedLimit(other, container, resource)"}
  when: granted is present
  overwrite: container.limits[resource]
  with: granted
  examples:
  - question: placement
    given: {other: {limits: {cpu: 1, memory: 4Gi}}, otherContainerStatus: {resources: {limits: {memory: 300M}}}}
    fills: {other.limits.memory: 300M, other.limits.cpu: 0}

- name: allocated pod-level request
  source: allocation.updatePodFromAllocation
  since: "1.35"
  for each: {other: nodePods, resource: "keys of (other.resources.wantedRequests otherwise {})"}
  let: {granted: "withoutOverhead(other, other.allocated, resource)"}
  when: other.resources is present and granted is present
  overwrite: other.resources.requests[resource]
  with: granted
  examples:
  - question: placement
    given:
      other: {}
      otherPodLevel: {requests: {memory: 4Gi}}
      nodePods.0.spec.overhead: {memory: 1Gi}
      nodePods.0.status: {allocatedResources: {memory: 3Gi}, conditions: [{type: PodResizePending}]}
    fills: {otherPodLevel.requests.memory: 2Gi}

- name: pod-level limit in force
  source: allocation.updatePodFromAllocation
  since: "1.35"
  for each: {other: nodePods, resource: "keys of (other.resources.wantedLimits otherwise {})"}
  let: {granted: "withoutOverhead(other, other.inForce.limits otherwise {}, resource)"}
  when: other.resources is present and granted is present
  overwrite: other.resources.limits[resource]
  with: granted
  examples:
  - question: placement
    given:
      other: {}
      otherPodLevel: {limits: {memory: 4Gi}}
      nodePods.0.status: {resources: {limits: {memory: 1Gi}}, conditions: [{type: PodResizePending}]}
    fills: {otherPodLevel.limits.memory: 1Gi}

internal: true
define:
  isResizing:
    about: >-
      Whether a resize of a Pod has not finished. A kubelet that has just restarted reports no condition for it, so a request that
      differs from the status is enough. That does not hold for the Pod of the request, whose spec may be an experiment.
    given: {listed: Pod}
    let:
      reportsResize: any condition in listed.conditions where condition.type in ["PodResizePending", "PodResizeInProgress"]
      isPodOfRequest: listed.presence in ["new", "running"]
      hasWaitingRequest: >-
        any container in listed.allContainers where any name in ["cpu", "memory"]
        where isWaiting(container.requests[name], grantedRequest(listed, container, name))
    is: not listed.isFinished and (reportsResize or (not isPodOfRequest and hasWaitingRequest))
  isWaiting:
    about: >-
      Whether the node reports another amount than the spec has. A resize removes none, so one that only the status has
      comes from the pod level.
    given: {wanted: optional quantity, granted: optional quantity}
    is: granted is present and wanted is present and granted != wanted
  grantedRequest:
    about: The request that the node allocated to a container. Absent if the node reports no resources for it.
    given: {listed: Pod, container: Container, name: text}
    let:
      status: lastStatus(listed, container)
    is: >-
      if status.resources is present
      then (if status.allocated is empty then status.requests[name] else status.allocated[name]) otherwise 0
      else absent
  grantedLimit:
    about: The limit in force for a container. Absent if the node reports no resources for it.
    given: {listed: Pod, container: Container, name: text}
    let:
      status: lastStatus(listed, container)
    is: if status.resources is present then status.limits[name] otherwise 0 else absent
  withoutOverhead:
    about: A pod-level amount of the status, minus the overhead that it includes.
    given: {listed: Pod, amounts: quantities, name: text}
    is: amounts[name] - (listed.overhead[name] otherwise 0)
