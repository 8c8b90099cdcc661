ruleset: house-max-requests
version: 2.0.0
about: No container requests more than `maxRequests`, by itself or through its Pod.
stage: houseRules
"on": [CREATE, UPDATE/resize]
rules:
- name: exceeded
  source: https://github.com/open-policy-agent/gatekeeper-library/tree/master/library/general/containerrequests
  for each:
    container: pod.allContainers
    resource: keys of parameters[teamOf(pod.namespace)].maxRequests
  let:
    most: parameters[teamOf(pod.namespace)].maxRequests[resource]
    request: container.requests[resource]
  when: request is present and request > most and not isExempt(pod.namespace, container.image)
  deny: 'the {resource} request of container {container.name} is {request}, more than {most}'
  explain: {subject: container.name, resource: resource, at: 'entry(container.path + ".resources.requests", resource)', atMost: most}
  example tables: {parameters: {otherwise: {maxRequests: {cpu: 2}}}}
  examples:
  - about: Just above the maximum.
    given: {container: {requests: {cpu: 2001m}}}
    denies: ["the cpu request of container app is 2001m, more than 2"]
  - about: The maximum itself is allowed, whatever the limit is.
    given: {container: {requests: {cpu: 2}, limits: {cpu: 4}}}
    silent: true
  - about: An init container counts, too.
    given: {container: {}, plainInitContainer: {requests: {cpu: 3}}}
    denies: ["the cpu request of container setup is 3, more than 2"]
- name: exceeded by the Pod
  source: https://kubernetes.io/docs/tasks/configure-pod-container/assign-pod-level-resources/
  for each: {resource: "keys of parameters[teamOf(pod.namespace)].maxRequests"}
  let:
    most: parameters[teamOf(pod.namespace)].maxRequests[resource]
    request: pod.podLevelRequests[resource]
    # The containers that share the request. Other init containers have ended by then.
    sharing: list of container for container in pod.containers + pod.sidecars where not isExempt(pod.namespace, container.image)
    # A container without a request of its own can use all that the others leave.
    forSharing: >-
      if (every container in sharing where container.requests[resource] is present) then (sum of most for container in sharing)
      else most + (sum of (container.requests[resource] otherwise 0) for container in sharing)
    forExempt: >-
      sum of (container.requests[resource] otherwise 0) for container in pod.allContainers
      where isExempt(pod.namespace, container.image)
    allowed: forSharing + forExempt
  when: request is present and sharing is not empty and request > allowed
  deny: 'the pod-level {resource} request is {request}, more than the {allowed} that its containers may have'
  explain: {resource: resource, at: 'entry("spec.resources.requests", resource)', observed: request, bound: allowed, atMost: allowed}
  example tables: {parameters: {otherwise: {maxRequests: {cpu: 2}, exemptImages: ["mesh:1"]}}}
  examples:
  - about: The Pod reserves its own request, however small that of the container is.
    given: {container: {requests: {cpu: 100m}}, podLevel: {requests: {cpu: 2001m}}}
    denies: ["the pod-level cpu request is 2001m, more than the 2 that its containers may have"]
  - about: A sidecar may have the maximum, too.
    given: {container: {requests: {cpu: 1}}, sidecar: {requests: {cpu: 1}}, podLevel: {requests: {cpu: 4}}}
    silent: true
  - about: Another init container adds nothing.
    given: {container: {requests: {cpu: 1}}, plainInitContainer: {requests: {cpu: 1}}, podLevel: {requests: {cpu: 4}}}
    denies: ["the pod-level cpu request is 4, more than the 2 that its containers may have"]
  - about: A container without a request of its own can use all that the others leave.
    given: {container: {}, sidecar: {requests: {cpu: 1}}, podLevel: {requests: {cpu: 4}}}
    denies: ["the pod-level cpu request is 4, more than the 3 that its containers may have"]
  - about: An exempt container adds what it requests.
    given:
      container: {requests: {cpu: 1}}
      pod.spec.initContainers: [{name: proxy, image: "mesh:1", restartPolicy: Always, resources: {requests: {cpu: 5}}}]
      podLevel: {requests: {cpu: 8}}
    denies: ["the pod-level cpu request is 8, more than the 7 that its containers may have"]
