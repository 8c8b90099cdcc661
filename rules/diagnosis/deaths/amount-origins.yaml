# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: amount-origins
version: 0.1.0
about: Who set a request or limit of a dead Pod, so that the reader knows where to change it.

internal: true
define:
  stated:
    about: A request or limit with its origin, such as "64Mi (set in its spec)".
    given: {container: DeadContainer, side: text, resource: text}
    is: message "{orZero(declared(container, side, resource))} ({origin(container, side, resource)})"
  origin:
    about: Where a request or limit comes from. The annotation of LimitRanger outlives a resize.
    given: {container: DeadContainer, side: text, resource: text}
    let:
      isResizable: resource != "ephemeral-storage"
      wasDefaulted: container.name + "/" + side + "/" + resource in death.defaults
      rangesWithThisDefault: defaulting(container, side, resource)
      hasSpecChanged: death.pod.generation is present and death.pod.generation > 1
      originOfDefault: >-
        if rangesWithThisDefault is not empty then "the default of LimitRange " + join(rangesWithThisDefault, " or ")
        else if isResizable and resizedAt is not empty then "set by a resize"
        else if isResizable and hasSpecChanged then "set by a resize, or an earlier default of a LimitRange"
        else "an earlier default of a LimitRange"
      templateHasOnlyLimit: any other in container.inTemplate where other.requests[resource] is absent and other.limits[resource] is present
    is: >-
      if autoscaler is not empty and isResizable then "set by VerticalPodAutoscaler " + autoscaler
      else if wasDefaulted then originOfDefault
      else if side = "requests" and templateHasOnlyLimit then "copied from its limit"
      else "set in its spec"
  defaulting:
    about: The LimitRanges whose default is the amount that a container has.
    given: {container: DeadContainer, side: text, resource: text}
    let:
      actual: orZero(declared(container, side, resource))
    is: >-
      list of range.name for range in death.ranges
      where any entry in range.items
      where orZero(if side = "limits" then entry.default[resource] else entry.defaultRequest[resource]) = actual
  autoscaler:
    about: The VerticalPodAutoscaler that set the amounts of the Pod. Empty if none did.
    is: upTo(after(death.pod.annotations["vpaUpdates"] otherwise "", "updated by "), ":")
  resizedAt:
    about: When the Pod was last resized. Empty if it never was.
    let:
      moments: sorted(list of write.at for write in death.pod.writes where write.subresource = "resize")
    is: (last moment in moments where moment is not empty) otherwise ""
