ruleset: house-request-equals-limit
version: 3.1.0
about: A container's request equals its limit for the resources in `requestEqualsLimit`.
stage: houseRules
"on": [CREATE, UPDATE/resize]
rules:
- name: different
  source: https://github.com/kyverno/policies/tree/main/other/memory-requests-equal-limits
  for each:
    container: pod.allContainers
    resource: parameters[teamOf(pod.metadata.namespace)].requestEqualsLimit
  let:
    request: container.resources.requests[resource]
    limit: container.resources.limits[resource]
  when: request is present and not isExempt(pod.metadata.namespace, container.image)
  explain: {subject: container.name, resource: resource, at: 'entry(container.path + ".resources.requests", resource)'}
  first:
  - when: limit is absent
    deny: 'container {container.name} needs a {resource} limit equal to its request of {request}'
  - when: request != limit
    deny: 'the {resource} request of container {container.name} is {request}, but must equal its limit of {limit}'
    explain: {atLeast: limit}
  example tables: {parameters: {otherwise: {requestEqualsLimit: [memory]}}}
  examples:
  - about: The request is lower.
    given: {container: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}
    denies: ["the memory request of container app is 1Gi, but must equal its limit of 2Gi"]
  - about: A request without a limit.
    given: {container: {requests: {memory: 1Gi}}}
    denies: [container app needs a memory limit equal to its request of 1Gi]
  - about: The notation does not matter, nor do other resources.
    given: {container: {requests: {memory: 1024Mi, cpu: 1}, limits: {memory: 1Gi}}}
    silent: true
  - about: A container may have neither; `requiredLimits` asks for one.
    given: {container: {}}
    silent: true
- name: different for the Pod
  source: https://kubernetes.io/docs/tasks/configure-pod-container/assign-pod-level-resources/
  for each: {resource: "parameters[teamOf(pod.metadata.namespace)].requestEqualsLimit"}
  let:
    request: pod.podLevelRequests[resource]
    limit: pod.podLevelLimits[resource]
    # The pod-level amounts are those of each container that has none of its own.
    affected: >-
      list of container for container in pod.allContainers
      where container.resources.requests[resource] = 0 and not isExempt(pod.metadata.namespace, container.image)
  # The containers are counted, so that an update which adds one makes the violation worse.
  when: request is present and size(affected) > 0
  explain: {resource: resource, at: 'entry("spec.resources.requests", resource)'}
  first:
  - when: limit is absent
    deny: 'the Pod needs a pod-level {resource} limit equal to its request of {request}'
  - when: request != limit
    deny: 'the pod-level {resource} request is {request}, but must equal the limit of {limit}'
    explain: {atLeast: limit}
  example tables: {parameters: {otherwise: {requestEqualsLimit: [memory]}}}
  examples:
  - about: The request is lower.
    given: {container: {}, podLevel: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}
    denies: ["the pod-level memory request is 1Gi, but must equal the limit of 2Gi"]
  - about: A request without a limit.
    given: {container: {}, podLevel: {requests: {memory: 1Gi}}}
    denies: [the Pod needs a pod-level memory limit equal to its request of 1Gi]
  - about: Kubernetes copies the limit to a missing request.
    given: {container: {}, podLevel: {limits: {memory: 1Gi}}}
    silent: true
  - about: No container can reach the pod-level limit.
    given: {container: {limits: {memory: 1Gi}}, podLevel: {limits: {memory: 2Gi}}}
    silent: true
