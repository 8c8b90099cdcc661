# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: enforced-limits
version: 0.1.0
about: The limits that the kubelet enforces, for house rules. Each is absent if there is none, and a limit of 0 is none.

internal: true
define:
  enforcedLimit:
    internal: false
    about: >-
      The limit of a container for a resource, or else the pod-level limit. Absent if both are missing or 0.
      For a device or huge pages it is 0 instead, because such a container gets none.
    given: {pod: Pod, container: Container, resource: text}
    let:
      own: container.limits[resource]
      ofPod: pod.podLevelLimits[resource]
    is: >-
      if isOnlyGivenOnRequest(resource) then own otherwise ofPod otherwise 0
      else unlessZero(own) otherwise unlessZero(ofPod)
  enforcedPodLimit:
    internal: false
    about: >-
      The limit of a whole Pod for a resource, with overhead. Absent if it is missing or 0, and for cpu and memory also if
      the Pod has an unlimited container and no pod-level limit. For a device or huge pages it is 0 instead.
      Up to 1.36, an init container counts as limited if a sidecar before it has a limit.
    given: {pod: Pod, resource: text}
    let:
      total: pod.totalLimits[resource]
    # The kubelet evicts a Pod above its total of ephemeral storage, even if only one container has a limit.
    is: >-
      if isOnlyGivenOnRequest(resource) then total otherwise 0
      else if resource = "ephemeral-storage" or isCapped(pod, resource) then unlessZero(total)
      else absent
  enforcedSizeLimit:
    internal: false
    about: The `sizeLimit` of an emptyDir. Absent if it is missing or 0, and for any other volume.
    given: {volume: Volume}
    is: unlessZero(volume.sizeLimit)
  unlessZero:
    about: A limit, if it is above 0.
    given: {limit: optional quantity}
    is: if limit is present and limit > 0 then limit else absent
  isOnlyGivenOnRequest:
    about: Whether a container gets none of a resource unless it has a limit, as for a device or huge pages.
    given: {resource: text}
    is: contains(resource, "/") or startsWith(resource, "hugepages-")
