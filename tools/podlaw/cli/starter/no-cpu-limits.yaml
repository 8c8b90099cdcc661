ruleset: house-no-cpu-limits
version: 2.0.0
about: Removes cpu limits. A Guaranteed Pod becomes Burstable; a maximum or quota for cpu limits rejects the Pod.
stage: houseDefaults
rules:
- name: removed
  source: https://github.com/open-policy-agent/gatekeeper/issues/1386
  for each: {container: pod.allContainers}
  when: not isExempt(pod.metadata.namespace, container.image)
  remove: container.resources.limits["cpu"]                 # a request that Kubernetes copied from the limit stays
  examples:
  - given: {container: {requests: {cpu: 100m}, limits: {cpu: 1, memory: 1Gi}}}
    removes: [container.limits.cpu]
  - given: {container: {requests: {cpu: 100m}, limits: {memory: 1Gi}}}
    silent: true
- name: kept as the request of the Pod
  about: From 1.37, Kubernetes copies a pod-level limit to a missing request only after the webhooks.
  source: https://kubernetes.io/docs/tasks/configure-pod-container/assign-pod-level-resources/
  since: "1.37"
  let:
    limit: pod.podLevelLimits["cpu"]
  when: >-
    limit is present and pod.effectiveRequests["cpu"] is absent
    and any container in pod.allContainers where not isExempt(pod.metadata.namespace, container.image)
  fill: pod.spec.resources.requests["cpu"]
  with: limit
  examples:
  - given: {container: {}, podLevel: {limits: {cpu: 1}}}
    fills: {podLevel.requests.cpu: 1}
  - given: {container: {requests: {cpu: 100m}}, podLevel: {limits: {cpu: 1}}}
    silent: true
- name: removed from the Pod
  source: https://kubernetes.io/docs/tasks/configure-pod-container/assign-pod-level-resources/
  when: pod.spec.resources is present and any container in pod.allContainers where not isExempt(pod.metadata.namespace, container.image)
  remove: pod.spec.resources.limits["cpu"]
  examples:
  - given: {container: {}, podLevel: {requests: {cpu: 100m}, limits: {cpu: 1}}}
    removes: [pod.resources.limits.cpu]
  - given: {container: {}, podLevel: {limits: {memory: 1Gi}}}
    silent: true
