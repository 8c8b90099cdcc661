# yaml-language-server: $schema=../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: retired-admission
version: 0.1.1
about: Definitions that a release offered, and that no shipped rule needs any more.
retired: true

internal: true
define:
  classOfLists:
    about: The former name of `qosClassOf`.
    given: {requests: quantities, limits: quantities}
    is: qosClassOf(requests, limits)
  positive:
    about: The amounts of cpu and memory above zero.
    given: {amounts: quantities}
    is: 'map of name: amounts[name] for name in ["cpu", "memory"] where amounts[name] is present and amounts[name] > 0'
  classRequests:
    about: The requests that determine the class.
    given: {pod: Pod}
    is: >-
      if pod.isClassedAsAWhole then positive(pod.podLevelRequests)
      else sum of positive(container.requests) for container in pod.allContainers
  classLimits:
    about: The limits that determine the class.
    given: {pod: Pod}
    is: >-
      if pod.isClassedAsAWhole then positive(pod.podLevelLimits)
      else sum of positive(container.limits) for container in pod.allContainers
  isLimitedThroughout:
    about: Whether all relevant lists have limits of both cpu and memory.
    given: {pod: Pod}
    is: >-
      if pod.podLevelBlock is present then pod.podLevelBlock.limits is empty or size(keys of positive(pod.podLevelBlock.limits)) = 2
      else every container in pod.allContainers where size(keys of positive(container.limits)) = 2
  hasDefaultLimit:
    about: Whether LimitRanger set the limit of a container.
    given: {container: Container, resource: text}
    is: >-
      any one in injections where one.container = container and one.resource = resource and one.side = "limit"
