# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: pod-level-defaulting
version: 0.3.2
about: >-
  Up to 1.36, the API server sets missing pod-level requests and limits when it decodes the Pod, before LimitRanger.
  From 1.37, this happens later (rule set pod-level-preparation).
on: [CREATE, UPDATE, UPDATE/resize, UPDATE/status]

rules:
- name: pod-level huge page limit
  source: v1.defaultHugePagePodLimits
  until: "1.37"
  for each: {resource: keys of pod.writtenEffectiveLimits}
  when: >-
    pod.resources is present and startsWith(resource, "hugepages-")
    and pod.resources.requests[resource] is absent and pod.resources.limits[resource] is absent
  fill: pod.resources.limits[resource]
  with: rounded(pod.writtenEffectiveLimits[resource])
  examples:
  - given: {container: {limits: {hugepages-2Mi: 64Mi, cpu: 1}}, podLevel: {limits: {cpu: 1}}}
    fills: {podLevel.limits.hugepages-2Mi: 64Mi}
  - given: {container: {limits: {hugepages-2Mi: 64Mi, cpu: 1}}, podLevel: {requests: {hugepages-2Mi: 64Mi}}}
    silent: true
  - about: a plain init container runs together with the sidecars before it
    given:
      container: {limits: {cpu: 1}}
      pod.spec.initContainers:
      - name: proxy
        image: a
        restartPolicy: Always
        resources: {requests: {hugepages-2Mi: 32Mi}, limits: {hugepages-2Mi: 64Mi}}
      - {name: setup, image: a, resources: {limits: {hugepages-2Mi: 64Mi}}}
      podLevel: {limits: {cpu: 1}}
    fills: {podLevel.limits.hugepages-2Mi: 128Mi}
  - given: {container: {limits: {hugepages-2Mi: 64Mi, cpu: 1}}, podLevel: {limits: {hugepages-2Mi: 128Mi, cpu: 1}}}
    silent: true
  - about: a field that Kubernetes does not know plays no part
    given:
      container: {limits: {hugepages-2Mi: 64Mi, cpu: 1}}
      podLevel: {limits: {cpu: 1}, podlaw: {requests: {hugepages-2Mi: 2Mi}}}
    fills: {podLevel.limits.hugepages-2Mi: 64Mi}

- name: pod-level request from the containers
  source: v1.defaultPodRequests
  until: "1.37"
  for each: {resource: keys of pod.writtenEffectiveRequests}
  when: >-
    pod.resources is present and pod.resources.limits is not empty and resource in ["cpu", "memory"]
    and pod.resources.requests[resource] is absent
  fill: pod.resources.requests[resource]
  with: rounded(pod.writtenEffectiveRequests[resource])
  examples:
  - given: {container: {requests: {cpu: 100m}}, podLevel: {limits: {cpu: 1}}}
    fills: {podLevel.requests.cpu: 100m}
  - about: without pod-level limits, there are no defaults
    given: {container: {requests: {cpu: 100m}}, podLevel: {requests: {memory: 1Gi}}}
    silent: true
  - about: amounts are added before rounding
    given:
      container: {limits: {cpu: 500u}}
      pod.spec.containers.1: {name: other, image: a, resources: {limits: {cpu: 500u}}}
      podLevel: {limits: {cpu: 1}}
    fills: {podLevel.requests.cpu: 1m}

- name: pod-level limit becomes request
  source: v1.defaultPodRequests
  until: "1.37"
  for each: {resource: keys of pod.podLevelLimits}
  when: pod.resources is present and pod.resources.limits[resource] is present and pod.resources.requests[resource] is absent
  copy: pod.resources.limits[resource]
  to: pod.resources.requests[resource]
  examples:
  - given: {container: {}, podLevel: {limits: {cpu: 1}}}
    fills: {podLevel.requests.cpu: 1}

internal: true
define:
  hasOwnResources:
    internal: false
    about: Whether the Pod has any pod-level request or limit.
    given: {pod: Pod}
    is: pod.resources is present and (pod.resources.requests is not empty or pod.resources.limits is not empty)
  writtenRequestsWithLimits:
    about: The requests of a container before rounding, including those copied from limits.
    given: {container: Container}
    is: replaced(container.writtenLimits, container.writtenRequests)
  writtenEffectiveRequests:
    about: The effective requests before rounding. Empty if the Pod has no pod-level resources.
    given: {pod: Pod}
    let:
      regular: sum of container.writtenRequestsWithLimits for container in pod.containers
      steps: >-
        list of InitStep(amounts: container.writtenRequestsWithLimits, isSidecar: container.sidecar) for container in pod.initContainers
    is: if pod.hasOwnResources then withSidecars(regular, steps) else {}
  writtenEffectiveLimits:
    about: The effective limits before rounding. Empty if the Pod has no pod-level resources.
    given: {pod: Pod}
    let:
      regular: sum of container.writtenLimits for container in pod.containers
      steps: >-
        list of InitStep(amounts: container.writtenLimits, isSidecar: container.sidecar) for container in pod.initContainers
    is: if pod.hasOwnResources then withSidecars(regular, steps) else {}
