# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: quality-of-service
version: 0.5.0
about: Containers that cost the Pod its class.
on: [CREATE]

rules:
- name: guaranteed class lost
  about: One container that is not Guaranteed, such as a sidecar, is enough to make the Pod Burstable.
  source: qos.ComputePodQOS
  for each: {container: pod.allContainers}
  let:
    different: first name in classResources where not hasEqualAmounts(container, name)
    cause: >-
      (message "is {container.ownClass}: " + replacedIn(pod.computedClass)) otherwise
      ("does not have equal requests and limits of " + join(list of name for name in classResources where not hasEqualAmounts(container, name), " and "))
  when: >-
    pod.resources is absent and pod.computedClass = "Burstable" and container.ownClass != "Guaranteed"
    and different is present and pod.isMeantToBeGuaranteed
    and (no name in changedRuleSets where name in ["qos-class/*", "qos-class/class"])
  warn: the pod is Burstable instead of Guaranteed, because container {container.name} {cause}
  explain:
    subject: container.name
    resource: different
    observed: container.requests[different]
    bound: container.limits[different]
    shownAs: '"minor"'
    at: entry(container.path + ".resources.limits", different)
  examples:
  - given: {container: {requests: {cpu: 1, memory: 1Gi}, limits: {cpu: 1, memory: 1Gi}}, sidecar: {requests: {cpu: 100m}}}
    warns:
    - the pod is Burstable instead of Guaranteed, because container proxy does not have equal requests and limits of cpu and memory
  - given: {container: {requests: {cpu: 1, memory: 1Gi}, limits: {cpu: 1, memory: 1Gi}}, sidecar: {limits: {cpu: 1, memory: 1Gi}}}
    silent: true

internal: true
define:
  isMeantToBeGuaranteed:
    about: >-
      Whether the author gave the first container equal requests and limits of cpu and memory, and no regular container
      a request of these that differs from its limit. Who only sets limits asks for a cap, not for a class.
    given: {pod: Pod}
    is: >-
      every container in pod.containers where
      (every name in classResources where
      (if container.writtenLimits[name] is present then hasEqualAmounts(container, name)
      and (container.position != 0 or container.writtenRequests[name] is present)
      else container.position != 0 and container.writtenRequests[name] is absent))
  hasEqualAmounts:
    about: Whether a container has a limit of a resource, and the same request.
    given: {container: Container, name: text}
    is: >-
      container.requests[name] is present and container.limits[name] is present
      and container.requests[name] = container.limits[name]
