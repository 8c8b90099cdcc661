ruleset: house-request-share
version: 1.0.0
about: A container that has a limit but no request requests half of the limit, not all of it.
stage: houseDefaults
when: not isExempt(pod.metadata.namespace, container.image)
rules:
- name: half of the limit
  source: https://github.com/kyverno/kyverno/issues/2695
  for each:
    container: pod.allContainers
    resource: '["cpu", "memory"]'
  let:
    limit: container.writtenLimits[resource]      # as the author wrote it, before any default
  when: limit is present and container.writtenRequests[resource] is absent
  overwrite: container.resources.requests[resource]         # not `fill`: Kubernetes has already copied the limit
  with: limit / 2
  examples:
  - given: {container: {limits: {cpu: 1, memory: 1Gi}}}
    fills: {container.requests.cpu: 500m, container.requests.memory: 512Mi}
  - given: {container: {limits: {cpu: 1}, requests: {cpu: 1}}}
    silent: true
  - given: {container: {}, limitRange: {default: {cpu: 1}}}
    silent: true
