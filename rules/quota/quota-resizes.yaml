# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: quota-resizes
version: 0.1.0
about: Which requests and limits a ResourceQuota counts for a Pod that is being resized. quota-usage.yaml uses these definitions.

# During a resize, a container has up to three amounts:
#   desired     in the spec. It does not count if the node has called the resize infeasible (`isInfeasible`)
#   allocated   in the status: the request that the kubelet has set aside
#   actual      in the status: what the container runs with. `pod.inForce` is the same for the whole Pod
#
# The largest counts. The versions differ in what they compare:
#
#                           up to 1.36           1.37           from 1.38
#   amounts of containers   for each container   their totals   their totals; the status of the whole Pod wins if it has them
#   pod-level amounts       only the spec        only the spec  the spec and the status
#
# For example, one container goes from 1 cpu to 2, and another from 2 to 1. Up to 1.36, that counts as 2 + 2 = 4. From 1.37, the
# desired total and the actual total are both 3, so it counts as 3.
#
# From 1.38, requests count as they do for the scheduler. That is `requestsOnNode` in scheduling/node-fit.yaml, which also has the
# other totals of requests that are used here. `withSidecars` totals the containers, with init containers and sidecars.

internal: true
define:
  # Requests
  containersInResize:
    about: The requests of all containers together.
    given: {pod: Pod}
    versions:
    - since: "1.37"
      let:
        desired: if pod.isInfeasible then {} else pod.effectiveRequests
        allocated: pod.sumAllocated
        actual: pod.sumInForce
      is: larger(larger(desired, allocated), actual)
    - {until: "1.37", is: pod.containersOnNode}      # the total of each container's largest request

  # Limits
  limitsInResize:
    about: The limits of all containers together.
    given: {pod: Pod}
    let:
      desired: if pod.isInfeasible then {} else pod.effectiveLimits
    versions:
    - since: "1.38"
      let:
        # The limits in the status of the whole Pod include the overhead, which is added again later.
        actual: >-
          if pod.inForce is present and pod.inForce.limits is not empty then beforeOverhead(pod, pod.inForce.limits)
          else pod.totalOfActualLimits
      is: larger(desired, actual)
    - {since: "1.37", until: "1.38", is: "larger(desired, pod.totalOfActualLimits)"}
    - until: "1.37"
      # Like `totalOfActualLimits`, with one difference: an init container that is no sidecar counts with its spec, not its status.
      let:
        regular: sum of limitsOnNode(pod, container) for container in pod.containers
        steps: >-
          list of InitStep(
            amounts: if container.sidecar then limitsOnNode(pod, container) else container.limits, isSidecar: container.sidecar)
          for container in pod.initContainers
      is: withSidecars(regular, steps)
  totalOfActualLimits:
    about: The total of the limits that the containers run with. It is used from 1.37.
    given: {pod: Pod}
    let:
      regular: sum of limitsOnNode(pod, container) for container in pod.containers
      steps: 'list of InitStep(amounts: limitsOnNode(pod, container), isSidecar: container.sidecar) for container in pod.initContainers'
    is: withSidecars(regular, steps)
  limitsOnNode:
    about: The limits of one container. Up to 1.36, the larger of desired and actual; from 1.37, the actual ones if it has any.
    given: {pod: Pod, container: Container}
    let:
      desired: if pod.isInfeasible then {} else container.limits
    versions:
    - since: "1.37"
      let:
        actual: firstStatus(pod, container).limits otherwise {}
      is: if actual is not empty then actual else desired
    - until: "1.37"
      let:
        status: lastStatus(pod, container)
      is: if status.resources is present then larger(desired, status.limits) else container.limits
  podLevelLimitsInResize:
    about: The pod-level limits. From 1.38, those in the status count too.
    given: {pod: Pod}
    versions:
    - since: "1.38"
      let:
        desired: if pod.isInfeasible then {} else pod.podLevelLimits
      is: >-
        if pod.inForce is present and pod.hasPodLevelAmounts
        then atPodLevel(larger(desired, beforeOverhead(pod, pod.inForce.limits)))
        else pod.podLevelLimits
    - {until: "1.38", is: pod.podLevelLimits}
