# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: quality-of-service
version: 0.5.1
about: Warns if a Pod was meant to be Guaranteed, but one of its containers makes it Burstable.
on: [CREATE]

rules:
- name: guaranteed class lost
  about: One container that is not Guaranteed, such as a sidecar, is enough to make the Pod Burstable.
  source: qos.ComputePodQOS
  for each: {container: pod.allContainers}
  let:
    # `classResources` are cpu and memory, and `ownClass` is the class that the container would have by itself.
    different: first name in classResources where not hasEqualAmounts(container, name)
    allDifferent: list of name for name in classResources where not hasEqualAmounts(container, name)
    # If your own rules replace how the class is computed, `replacedIn` quotes their reason. Otherwise it is absent, and so is this text.
    replacedCause: 'message "is {container.ownClass}: " + replacedIn(pod.computedClass)'
    cause: replacedCause otherwise ("does not have equal requests and limits of " + join(allDifferent, " and "))
  # The last line keeps the warning quiet if a folder changes the rule that concludes the class, because it could then be false.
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
    is: every container in pod.containers where (every name in classResources where isWrittenForGuaranteed(container, name))
  isWrittenForGuaranteed:
    about: >-
      Whether what the author wrote for one resource fits that wish. The first container needs an equal request and limit.
      Another one may also have only a limit, or nothing.
    given: {container: Container, name: text}
    let:
      isHelper: container.position != 0
      request: container.writtenRequests[name]
    is: >-
      if container.writtenLimits[name] is present then hasEqualAmounts(container, name) and (isHelper or request is present)
      else isHelper and request is absent
  hasEqualAmounts:
    about: Whether a container has a limit of a resource, and the same request.
    given: {container: Container, name: text}
    is: >-
      container.requests[name] is present and container.limits[name] is present
      and container.requests[name] = container.limits[name]
