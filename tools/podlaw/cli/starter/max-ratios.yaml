ruleset: house-max-ratios
version: 3.1.0
about: A container's limit is at most `maxRatios` times its request.
stage: houseRules
"on": [CREATE, UPDATE/resize]
rules:
- name: exceeded
  source: https://github.com/open-policy-agent/gatekeeper-library/tree/master/library/general/containerresourceratios
  for each:
    container: pod.allContainers
    resource: keys of parameters[teamOf(pod.metadata.namespace)].maxRatios
  let:
    ratio: parameters[teamOf(pod.metadata.namespace)].maxRatios[resource]
    limit: container.resources.limits[resource]
    request: container.resources.requests[resource] otherwise 0
  when: limit is present and amount(limit) > amount(request) * amount(ratio) and not isExempt(pod.metadata.namespace, container.image)
  deny: 'the {resource} limit of container {container.name} is {limit}, more than {amount(ratio)} times its request of {request}'
  explain:
    subject: container.name
    resource: resource
    at: entry(container.path + ".resources.requests", resource)
    atLeast: milliQuantity(int64(ceiling(float64(milliValue(limit)) * 1000 / float64(milliValue(ratio)))))     # the smallest request that passes
  example tables: {parameters: {otherwise: {maxRatios: {memory: 2}}}}
  examples:
  - about: Just above the ratio.
    given: {container: {requests: {memory: 1Gi}, limits: {memory: 2049Mi}}}
    denies: ["the memory limit of container app is 2049Mi, more than 2 times its request of 1Gi"]
  - about: The ratio itself is allowed.
    given: {container: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}
    silent: true
  - about: Without a limit there is no ratio; `requiredLimits` asks for one.
    given: {container: {requests: {memory: 1Gi}}}
    silent: true
- name: exceeded by the Pod
  source: https://kubernetes.io/docs/tasks/configure-pod-container/assign-pod-level-resources/
  for each: {resource: "keys of parameters[teamOf(pod.metadata.namespace)].maxRatios"}
  let:
    ratio: parameters[teamOf(pod.metadata.namespace)].maxRatios[resource]
    limit: pod.podLevelLimits[resource]
    request: pod.podLevelRequests[resource] otherwise 0
    affected: >-
      list of container for container in pod.allContainers
      where (container.resources.limits[resource] otherwise 0) = 0 and not isExempt(pod.metadata.namespace, container.image)
  # The containers are counted, so that an update which adds one makes the violation worse.
  when: limit is present and amount(limit) > amount(request) * amount(ratio) and size(affected) > 0
  deny: 'the pod-level {resource} limit is {limit}, more than {amount(ratio)} times the request of {request}'
  explain:
    resource: resource
    at: entry("spec.resources.requests", resource)
    atLeast: milliQuantity(int64(ceiling(float64(milliValue(limit)) * 1000 / float64(milliValue(ratio)))))
  example tables: {parameters: {otherwise: {maxRatios: {memory: 2}}}}
  examples:
  - about: A container without a limit can use all of the pod-level limit.
    given: {container: {requests: {memory: 1Gi}}, podLevel: {limits: {memory: 2049Mi}}}
    denies: ["the pod-level memory limit is 2049Mi, more than 2 times the request of 1Gi"]
  - about: The ratio itself is allowed.
    given: {container: {}, podLevel: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}
    silent: true
  - about: No container can reach the pod-level limit.
    given: {container: {limits: {memory: 1Gi}}, podLevel: {limits: {memory: 8Gi}}}
    silent: true
