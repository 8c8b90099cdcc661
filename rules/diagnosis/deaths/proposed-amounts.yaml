# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: proposed-amounts
version: 0.2.0
about: >-
  The changes that podlaw proposes after an eviction or a kill. The purpose of each is "need" if the evidence gives the amount, "trial"
  for a higher limit to try, or "cap" for a limit that protects other Pods.

internal: true
define:
  # Proposals. The template has the container or volume once or not at all, so `paths` has at most one element.
  propose:
    about: The proposal to change a request or limit of a container.
    given: {purpose: text, container: DeadContainer, side: text, resource: text, new: quantity}
    let:
      paths: list of message "{other.path}.resources.{side}[{resource}]" for other in container.inTemplate
      templateAmounts: >-
        list of declared(other, side, resource) for other in container.inTemplate where declared(other, side, resource) is present
    is: >-
      Proposal(purpose: purpose, holder: "container " + container.name, field: side + "." + resource,
      at: join(paths, ""),
      old: declared(container, side, resource),
      new: if side = "limits" then wholeAbove(new) else new,
      current: item(templateAmounts, 0))
  proposeForPod:
    about: The proposal to change a pod-level request or limit.
    given: {purpose: text, side: text, resource: text, new: quantity}
    is: >-
      Proposal(purpose: purpose, holder: "the Pod", field: side + "." + resource,
      at: message "{death.template.path}.spec.resources.{side}[{resource}]",
      new: new,
      old: if side = "limits" then death.pod.limits[resource] else death.pod.requests[resource],
      current: if side = "limits" then death.template.limits[resource] else death.template.requests[resource])
  proposeSize:
    about: The proposal to raise the sizeLimit of a volume.
    given: {purpose: text, volume: PodVolume, new: quantity}
    let:
      paths: list of other.path + ".emptyDir.sizeLimit" for other in death.template.volumes where other.name = volume.name
      templateSizes: list of other.sizeOrZero for other in death.template.volumes where other.name = volume.name and other.isSized
    is: >-
      Proposal(purpose: purpose, holder: "volume " + volume.name, field: "sizeLimit",
      old: volume.emptyDir.sizeLimit,
      new: wholeAbove(new),
      at: join(paths, ""),
      current: item(templateSizes, 0))
  resourceName:
    about: The resource that a proposal is about, such as memory for limits.memory. Empty for a sizeLimit.
    given: {proposal: Proposal}
    is: after(proposal.field, ".")

  # What the cluster allows
  largestNode:
    about: The most that a node has of a resource for Pods. Absent if no node is known.
    given: {resource: text}
    is: max of node.allocatable[resource] for node in death.nodes where node.allocatable[resource] is present
  withinRanges:
    about: An amount, or the lowest maximum that the LimitRanges have for a Container or Pod.
    given: {wanted: quantity, resource: text, type: text}
    is: capped(wanted, lowestMaximum(resource, type))
  lowestMaximum:
    about: The lowest maximum that the LimitRanges have for a Container or Pod. Absent if they have none.
    given: {resource: text, type: text}
    is: >-
      min of entry.max[resource] for range in death.ranges for entry in range.items
      where entry.type = type and entry.max[resource] is present

  # Rounding
  roundAmount:
    about: A usage, rounded up to an amount for a manifest.
    given: {used: int64}
    is: binaryQuantity(roundedUp(used, if used > value(1Gi) then 256Mi else 16Mi))
  capped:
    about: An amount, or the limit if that is lower, in whole bytes.
    given: {wanted: quantity, limit: optional quantity}
    is: smaller(wholeAbove(wanted), wholeBelow(limit otherwise wholeAbove(wanted)))
  wholeAbove:
    about: A size for a manifest. Kubernetes warns about a fraction of a byte, as in 1.1Gi, so that is rounded up to whole Mi.
    given: {size: quantity}
    is: if isWhole(size) then size else binaryQuantity(roundedUp(value(size), 1Mi))
  wholeAmount:
    about: An amount of cpu as it is, or one of memory in whole bytes.
    given: {wanted: quantity, resource: text}
    is: if resource = "memory" then wholeAbove(wanted) else wanted
  wholeBelow:
    about: A size for a manifest. One with a fraction of a byte is rounded down to whole Mi.
    given: {size: quantity}
    is: if isWhole(size) then size else wholeAbove(size) - 1Mi
  roundedUp:
    about: The next multiple of a step.
    given: {number: int64, step: quantity}
    let:
      stepCount: (number + value(step) - 1) div value(step) otherwise number  # `otherwise` is only for a step of 0
    is: stepCount * value(step)
