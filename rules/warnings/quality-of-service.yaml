# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: quality-of-service
version: 0.1.1
about: Containers that cost the Pod its class.
on: [CREATE]

rules:
- name: guaranteed class lost
  about: A Pod is Guaranteed only if all containers, including sidecars, have equal requests and limits of cpu and memory.
  source: qos.ComputePodQOS
  for each: {container: pod.allContainers}
  let:
    different: first name in ["cpu", "memory"] where not hasEqualAmounts(container, name)
  when: >-
    pod.resources is absent and pod.computedClass = "Burstable" and different is present
    and (any other in pod.allContainers where classOfLists(other.requests, other.limits) = "Guaranteed")
  warn: >-
    the pod is Burstable instead of Guaranteed, because container {container.name} does not have equal requests and
    limits of {different}
  explain:
    subject: container.name
    resource: different
    observed: container.requests[different]
    bound: container.limits[different]
    at: entry(container.path + ".resources.limits", different)
  examples:
  - given: {container: {limits: {cpu: 1, memory: 1Gi}}, sidecar: {requests: {cpu: 100m}}}
    warns:
    - the pod is Burstable instead of Guaranteed, because container proxy does not have equal requests and limits of cpu
  - given: {container: {limits: {cpu: 1, memory: 1Gi}}, sidecar: {limits: {cpu: 1, memory: 1Gi}}}
    silent: true
  - about: the request of the sidecar is lower than its limit
    given: {container: {limits: {cpu: 1, memory: 1Gi}}, sidecar: {requests: {cpu: 100m}, limits: {cpu: 1, memory: 1Gi}}}
    warns:
    - the pod is Burstable instead of Guaranteed, because container proxy does not have equal requests and limits of cpu
  - about: no container has equal requests and limits
    given: {container: {requests: {cpu: 100m}, limits: {cpu: 1, memory: 1Gi}}, sidecar: {requests: {cpu: 1, memory: 1Gi}}}
    silent: true
  - about: nobody asked for the class
    given: {container: {requests: {cpu: 1}}, sidecar: {}}
    silent: true

define:
  hasEqualAmounts:
    about: Whether a container has a limit of a resource, and the same request.
    given: {container: Container, name: text}
    is: >-
      container.requests[name] is present and container.limits[name] is present
      and container.requests[name] = container.limits[name]
