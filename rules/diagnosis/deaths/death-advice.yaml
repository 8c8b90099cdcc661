# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: death-advice
version: 0.1.0
about: Whether the advice about a dead Pod applies to the current template, and what all ways to die share.

rules:
- name: raised since
  about: A failed Pod stays after its template is mended. Advice from its amounts could lower those of the template.
  source: podgc.gcTerminated
  let:
    raised: >-
      list of message "{proposal.field} of {proposal.holder} to {orZero(proposal.current)}" for proposal in proposals
      where orZero(proposal.current) > capped(orZero(proposal.old), proposal.new)
  # Only a Pod has a class, so its own amounts never count as a newer template.
  when: raised is not empty and death.template.class is empty
  conclude:
    outdated: >-
      "The template has since raised " + join(raised, ", and ") + ". If the new Pods stay up, delete this one."
  examples:
  - given:
      message: 'Container app exceeded its local ephemeral storage limit "5Mi". '
      resources: {limits: {ephemeral-storage: 5Mi}}
      template: {containers: [{name: app, resources: {limits: {ephemeral-storage: 6Mi}}}]}
    concludes:
      outdated: The template has since raised limits.ephemeral-storage of container app to 6Mi. If the new Pods stay up, delete this one.
  - given:
      message: 'The node was low on resource: memory. Container app was using 100Mi, request is 16Mi, has larger consumption of memory. '
      resources: {requests: {memory: 4Gi}}
      template: {containers: [{name: app, resources: {requests: {memory: 1Gi}}}]}
    concludes:
      outdated: The template has since raised requests.memory of container app to 1Gi. If the new Pods stay up, delete this one.
  - given:
      message: 'Container app exceeded its local ephemeral storage limit "5Mi". '
      resources: {limits: {ephemeral-storage: 5Mi}}
      template: {containers: [{name: app, resources: {limits: {ephemeral-storage: 5Mi}}}]}
    silent: true
  - given: {message: 'Container app exceeded its local ephemeral storage limit "5Mi". ', app: {}, template: {containers: [{name: app}]}}
    silent: true
  - given:
      message: 'Container app exceeded its local ephemeral storage limit "5Mi". '
      resources: {limits: {ephemeral-storage: 5Mi}}
      template: {containers: [{name: app, resources: {limits: {ephemeral-storage: 6Mi}}}]}
      death.template.status: {qosClass: Burstable}
    silent: true

- name: raised since the event
  about: StatefulSets and DaemonSets delete an evicted Pod. Then only the message has the limit that it ran with.
  source: statefulset.processReplica
  let:
    isBudget: contains(death.words, "limit of containers ")
    reported: if isBudget then figure("limit of containers ") else quantity(upTo(after(death.words, " limit \""), "\""))
    now: if isBudget then death.budget else item(proposals, 0).old
  when: reported is present and now is present and now > reported
  conclude:
    outdated: message "That limit has since been raised to {now}. The event is about an earlier Pod, and will expire."
  examples:
  - given: {message: 'Pod ephemeral local storage usage exceeds the total limit of containers 6Mi. ', death.storage: {budget: 7Mi}}
    concludes: {outdated: "That limit has since been raised to 7Mi. The event is about an earlier Pod, and will expire."}
  - given: {message: 'Container app exceeded its local ephemeral storage limit "5Mi". ', resources: {limits: {ephemeral-storage: 6Mi}}}
    concludes: {outdated: "That limit has since been raised to 6Mi. The event is about an earlier Pod, and will expire."}
  - given: {message: 'Container app exceeded its local ephemeral storage limit "5Mi". ', resources: {limits: {ephemeral-storage: 5Mi}}}
    silent: true

- name: not in the template
  source: Kubernetes documentation, Dynamic Admission Control
  let:
    missing: distinct(list of proposal.holder for proposal in proposals where proposal.at is empty)
  when: missing is not empty
  conclude:
    obstacle: >-
      "The template has no " + join(missing, " and no ") + ". If a webhook adds it, make the change in the settings of that webhook."
  examples:
  - given: {message: 'Container app exceeded its local ephemeral storage limit "5Mi". ', app: {}, template: {containers: [{name: other}]}}
    concludes:
      obstacle: The template has no container app. If a webhook adds it, make the change in the settings of that webhook.
  - given: {message: 'Container app exceeded its local ephemeral storage limit "5Mi". ', app: {}, template: {containers: [{name: app}]}}
    silent: true

define:
  containers:
    about: All containers of a Pod.
    given: {pod: DeadPod}
    is: pod.appContainers + pod.initContainers
  running:
    about: The containers and sidecars of the dead Pod.
    is: death.pod.appContainers + (list of other for other in death.pod.initContainers where other.restartPolicy = "Always")
  orZero:
    about: An amount, or 0 if it is absent.
    given: {size: optional quantity}
    is: size otherwise 0
  isAmong:
    about: Whether a list has a container.
    given: {container: DeadContainer, others: list of DeadContainer}
    is: any other in others where other.name = container.name
  declared:
    about: A request or limit of a container.
    given: {container: DeadContainer, side: text, resource: text}
    is: if side = "limits" then container.limits[resource] else container.requests[resource]
  inTemplate:
    about: The container of the same name in the template, if there is one.
    given: {container: DeadContainer}
    is: list of other for other in death.template.containers where other.name = container.name
  raise:
    about: The proposal to raise a request or limit of a container.
    given: {container: DeadContainer, side: text, resource: text, new: optional quantity}
    is: >-
      Proposal(holder: "container " + container.name, field: side + "." + resource,
      at: join(list of message "{other.path}.resources.{side}[{resource}]" for other in container.inTemplate, ""),
      old: declared(container, side, resource), new: new,
      current: item(list of declared(other, side, resource) for other in container.inTemplate
      where declared(other, side, resource) is present, 0))
  raiseOfPod:
    about: The proposal to raise the pod-level memory request or limit.
    given: {side: text, new: optional quantity}
    is: >-
      Proposal(holder: "the Pod", field: side + ".memory", at: message "{death.template.path}.spec.resources.{side}[memory]", new: new,
      old: if side = "limits" then death.pod.limits["memory"] else death.pod.requests["memory"],
      current: if side = "limits" then death.template.limits["memory"] else death.template.requests["memory"])
  raiseSize:
    about: The proposal to raise the sizeLimit of a volume.
    given: {volume: PodVolume, new: optional quantity}
    is: >-
      Proposal(holder: "volume " + volume.name, field: "sizeLimit", old: volume.emptyDir.sizeLimit, new: new,
      at: join(list of other.path + ".emptyDir.sizeLimit" for other in death.template.volumes where other.name = volume.name, ""),
      current: item(list of other.sizeOrZero for other in death.template.volumes where other.name = volume.name and other.isSized, 0))

  resizedAt:
    about: When the Pod was last resized. Empty if it never was.
    is: (last moment in sorted(list of write.at for write in death.pod.writes where write.subresource = "resize") where moment is not empty) otherwise ""
  origin:
    about: Where a request or limit comes from. The annotation of LimitRanger outlives a resize.
    given: {container: DeadContainer, side: text, resource: text}
    is: >-
      if container.name + "/" + side + "/" + resource in death.defaults then
      (if defaulting(container, side, resource) is not empty then "the default of LimitRange " + join(defaulting(container, side, resource), " or ")
      else if resource != "ephemeral-storage" and resizedAt is not empty then "set by a resize"
      else if resource != "ephemeral-storage" and death.pod.generation is present and death.pod.generation > 1
      then "set by a resize, or an earlier default of a LimitRange"
      else "an earlier default of a LimitRange")
      else if side = "requests" and (any other in container.inTemplate where other.requests[resource] is absent and other.limits[resource] is present)
      then "copied from its limit" else "set in its spec"
  defaulting:
    about: The LimitRanges whose default is the amount that a container has.
    given: {container: DeadContainer, side: text, resource: text}
    is: >-
      list of range.name for range in death.ranges where any entry in range.items
      where orZero(if side = "limits" then entry.default[resource] else entry.defaultRequest[resource])
      = orZero(declared(container, side, resource))
  stated:
    about: A request or limit with its origin.
    given: {container: DeadContainer, side: text, resource: text}
    is: message "{orZero(declared(container, side, resource))} ({origin(container, side, resource)})"
  bounds:
    about: What the namespace allows, for an amount that the reader has to choose.
    given: {resource: text}
    is: >-
      (list of message "LimitRange {range.name} allows {allowed(range, resource)}." for range in death.ranges where allowed(range, resource) is not empty)
      + (list of message "ResourceQuota {quota.name} counts {resource}: check the changed manifest with `why -f`."
      for quota in death.quotas where any key in keys of quota.hard where key in [resource, "requests." + resource, "limits." + resource])
  allowed:
    about: The maxima and ratios of a LimitRange for a resource.
    given: {range: Range, resource: text}
    is: >-
      join((list of message "at most {entry.max[resource]} per {entry.type}" for entry in range.items where entry.max[resource] is present)
      + (list of message "a limit-to-request ratio of at most {entry.ratio[resource]}" for entry in range.items
      where entry.ratio[resource] is present), ", and ")

  sizeOrZero:
    about: The sizeLimit of a volume; 0 means none.
    given: {volume: PodVolume}
    is: orZero(volume.emptyDir.sizeLimit)
  isSized:
    about: Whether a volume has a sizeLimit.
    given: {volume: PodVolume}
    is: value(volume.sizeOrZero) != 0
  isInMemory:
    about: Whether a volume is an emptyDir in memory.
    given: {volume: PodVolume}
    is: (volume.emptyDir.medium otherwise "") = "Memory"
  diskVolumes:
    about: The emptyDirs on the disk of the node that a container can write to.
    is: >-
      list of volume for volume in death.pod.volumes
      where volume.emptyDir is present and volume.emptyDir.medium is empty and volume.writers is not empty
  writers:
    about: The containers that can write to a volume.
    given: {volume: PodVolume}
    is: list of container for container in death.pod.containers where folderOf(container, volume) is not empty
  folderOf:
    about: Where a container can write to a volume. Empty if it cannot.
    given: {container: DeadContainer, volume: PodVolume}
    is: item(list of mount.folder for mount in container.mounts where mount.name = volume.name and not mount.isReadOnly, 0) otherwise ""
  named:
    about: Volumes with their sizeLimits, for a sentence.
    given: {volumes: list of PodVolume}
    is: >-
      join(list of "emptyDir " + volume.name + (if volume.isSized then message " (sizeLimit {volume.sizeOrZero})" else " (no sizeLimit)")
      for volume in volumes, ", ")
  diskProbes:
    about: How to measure volumes, each from its first writer.
    given: {volumes: list of PodVolume}
    is: >-
      list of Probe(container: item(volume.writers, 0).name otherwise "",
      command: ["du", "-sh", item(list of folderOf(container, volume) for container in volume.writers, 0) otherwise ""])
      for volume in volumes where volume.writers is not empty
  theNode:
    about: The node, for the start of a sentence.
    is: if death.node is empty then "Its node" else "Node " + death.node
  isNear:
    about: Whether two times are known, and at most some seconds apart.
    given: {one: text, other: text, seconds: int64}
    is: >-
      time(one) is present and time(other) is present
      and larger(time(one), time(other)) - smaller(time(one), time(other)) <= exact(seconds)

  roundedUp:
    about: The next multiple of a step.
    given: {number: int64, step: quantity}
    is: steps(number, step, true) * value(step)
  inWords:
    about: Bytes in the unit that people would choose. Usage is rounded up and what is left down, so comparisons still read right.
    given: {size: quantity, isRoundedUp: boolean}
    is: >-
      if size >= 1Gi then tenths(steps(value(size) * 10, 1Gi, isRoundedUp)) + "Gi"
      else if size >= 1Mi then message "{steps(value(size), 1Mi, isRoundedUp)}Mi"
      else message "{steps(value(size), 1Ki, isRoundedUp)}Ki"
  steps:
    about: How many steps a number has.
    given: {number: int64, step: quantity, isRoundedUp: boolean}
    is: (if isRoundedUp then number + value(step) - 1 else number) div value(step) otherwise number
  tenths:
    about: Tenths as a decimal number.
    given: {number: int64}
    is: withoutEnd(message "{number div 10}.{number mod 10}", ".0")
