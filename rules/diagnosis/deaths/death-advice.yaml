# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: death-advice
version: 0.5.0
about: Whether a death still matters, whether its advice applies to the current template, and what all ways to die share.

rules:
- name: cut short
  about: The kubelet keeps the reason of an eviction only if the phase stays Failed.
  source: kubelet.generateAPIPodStatus
  when: death.reason in ["Evicted", "Preempting"] and death.pod.phase = "Succeeded"
  conclude:
    remarks: >-
      ["Its program exited with 0 when it was told to stop. So the Pod counts as Succeeded, and a Job as complete, although it was cut short."]
  examples:
  - about: an eviction
    given: {status: {phase: Succeeded}}
    concludes:
      remarks:
      - >-
        Its program exited with 0 when it was told to stop. So the Pod counts as Succeeded, and a Job as complete, although it was cut
        short.
  - {about: the status tells the truth, given: {status: {phase: Failed}}, silent: true}

- name: aftermath
  about: The scheduler sends replacements to the node until it sees the taint, and the condition outlasts the pressure by five minutes.
  source: eviction.managerImpl.Admit, nodelifecycle.doNoScheduleTaintingPass
  when: (causeOfDeath otherwise "") = "node-condition" and (any victim in death.earlier where isNear(victim.at, death.lastAt, 600))
  conclude: {isAftermath: 'true'}
  examples:
  - about: ten minutes after an eviction
    given: {message: 'The node had condition: [DiskPressure]. ', death: {lastTime: '2027-01-01T00:10:00Z', earlier: [{time: '2027-01-01T00:00:00Z'}, {}]}}
    concludes: {isAftermath: true}
  - about: Pods keep arriving
    given: {message: 'The node had condition: [DiskPressure]. ', death: {lastTime: '2027-01-01T00:10:01Z', earlier: [{time: '2027-01-01T00:00:00Z'}]}}
    silent: true

- name: long ago
  about: A status keeps its last kill for ever, and a failed Pod stays until there are thousands.
  source: podgc.gcTerminated
  when: death.isOver and not death.hasEvent and time(death.lastAt) is present and time(death.now) is present and time(death.now) - time(death.lastAt) > 86400
  conclude: {history: '"That is more than a day ago, and has not happened since."'}
  examples:
  - about: a day and a second
    given: {death: {isOver: true, lastTime: '2027-01-01T00:00:00Z', now: '2027-01-02T00:00:01Z'}}
    concludes:
      history: That is more than a day ago, and has not happened since.
  - {about: a day, given: {death: {isOver: true, lastTime: '2027-01-01T00:00:00Z', now: '2027-01-02T00:00:00Z'}}, silent: true}

- name: changed since
  about: >-
    A failed Pod stays after its template is mended. Advice from its amounts could undo that. If the step has no amount, a higher
    memory request counts only if it covers what the replicas use now, with their files in memory.
  source: podgc.gcTerminated
  let:
    changed: >-
      (list of message "{proposal.field} of {proposal.holder} is {orZero(proposal.current)}" for proposal in proposals where proposal.isInPlace)
      + (list of message "requests.memory of container {old.name} is {request}" for old in running for new in old.inTemplate
      for request in [orZero(new.requests["memory"])] where checkSteps is not empty and lowResource = "memory"
      and request > orZero(old.requests["memory"]) and old.inReplicas is present and old.inReplicas <= value(request)
      and (filesInMemory is empty or (every replica in death.replicaUsage
      where replica.used <= requestedByPod + value(request - old.decisiveRequest))))
  when: changed is not empty and not death.isCurrent and autoscaler is empty
  conclude:
    outdated: '"The fix is in place: in the template, " + join(changed, ", and ") + " now."'
  examples:
  - about: any higher limit is a trial
    given: {death: {reason: OOMKilled, container: app}, resources: {limits: {memory: 64Mi}}, template: {containers: [{name: app, resources: {limits: {memory: 65Mi}}}]}}
    concludes:
      outdated: 'The fix is in place: in the template, limits.memory of container app is 65Mi now.'
  - {about: the same limit, given: {death: {reason: OOMKilled, container: app}, resources: {limits: {memory: 64Mi}}, template: {containers: [{name: app, resources: {limits: {memory: 64Mi}}}]}}, silent: true}

- name: raised since the message
  about: If the Pod is gone, only the message has the limit that it ran with. A budget can be raised in any container.
  source: statefulset.processReplica
  let:
    isBudget: contains(death.words, "limit of containers ")
    reported: if isBudget then figure("limit of containers ") else quantity(upTo(after(death.words, " limit \""), "\""))
    now: if isBudget then death.newBudget else item(proposals, 0).current
  when: reported is present and now is present and now > reported and not death.isCurrent
  conclude:
    outdated: >-
      message "The fix is in place: that limit was {reported}, and is {now} in the template now."
  examples:
  - about: a budget
    given: {message: 'Pod ephemeral local storage usage exceeds the total limit of containers 6Mi. ', death.templateStorage: {budget: 7Mi}}
    concludes:
      outdated: 'The fix is in place: that limit was 6Mi, and is 7Mi in the template now.'
  - about: the same limit
    given: {message: 'Container app exceeded its local ephemeral storage limit "5Mi". ', app: {}, template: {containers: [{name: app, resources: {limits: {ephemeral-storage: 5Mi}}}]}}
    silent: true

- name: stopped by its cap
  about: A higher limit would undo the cap of a Pod that filled its node, and have its neighbours evicted again.
  source: eviction.evictionMessage
  let:
    resource: if killed is present then "memory" else "ephemeral-storage"
    limits: >-
      if (killCause otherwise "") in ["limit", "podLimit"] then [orZero(limitInEffect), orZero(sharedLimit)]
      else list of orZero(proposal.old) for proposal in proposals where proposal.purpose = "trial"
    filled: >-
      first victim in death.earlier where lowOn(victim.words) = resource and usableOn(victim.host, victim.words) is present
      and fillsNode(victim.usedThen, totalAfter(victim.words, " request is "), usableOn(victim.host, victim.words))
      and (any limit in limits where value(limit) <= victim.usedThen and victim.usedThen < 2 * value(limit))
  when: filled is present
  conclude:
    otherStep: >-
      message "keep this limit, and make it use less or find its leak: Pod {filled.name} filled its node with {filled.usedThen as bytes rounded up}.
      If it needs that much, it needs a larger node before a higher limit."
  examples:
  - about: the trial would allow what filled the node
    given:
      death: {reason: OOMKilled, container: app, earlier: [{pod: a/web-1, host: {allocatable: {memory: 200Mi}}, message: 'The node was low on resource: memory. Threshold quantity: 100Mi, available: 90Mi. Container app was using 100Mi, request is 0. '}]}
      resources: {limits: {memory: 100Mi}}
    concludes:
      otherStep: >-
        keep this limit, and make it use less or find its leak: Pod a/web-1 filled its node with 100Mi. If it needs that much, it needs a
        larger node before a higher limit.

- name: too large
  source: noderesources.fitsRequest
  let:
    excessive: >-
      first proposal in proposals where proposal.new > (largestNode(after(proposal.field, ".")) otherwise proposal.new)
      or (death.isTooLarge and (killed is absent or mayWait is absent))
  when: excessive is present
  conclude:
    otherStep: >-
      "make it use less, or " + (if death.isOfDaemonSet then "replace its node with a larger one. That node cannot" else "add a larger node. None can")
      + message " supply the {excessive.new} that {excessive.holder} would get."
  examples:
  - about: a limit above the largest node
    given: {message: 'Container app exceeded its local ephemeral storage limit "1Gi". ', app: {}, death.nodes: [{allocatable: {ephemeral-storage: 2047Mi}}]}
    concludes:
      otherStep: make it use less, or add a larger node. None can supply the 2Gi that container app would get.
  - about: one node is large enough
    given:
      message: 'Container app exceeded its local ephemeral storage limit "1Gi". '
      app: {}
      death.nodes: [{allocatable: {ephemeral-storage: 1Gi}}, {allocatable: {ephemeral-storage: 2Gi}}]
    silent: true

- name: set by an autoscaler
  source: the annotation of the VerticalPodAutoscaler's admission controller, patch.resourcesUpdatesPatchCalculator
  let:
    scaled: list of proposal for proposal in proposals where after(proposal.field, ".") in ["cpu", "memory"]
  when: autoscaler is not empty and scaled is not empty
  conclude:
    obstacle: >-
      message "VerticalPodAutoscaler {autoscaler} sets these amounts, whatever the template says. "
      + (if any proposal in scaled where proposal.purpose = "cap" then "Lower its maxAllowed, and give the template a limit"
      else "Raise its minAllowed") + ": it scales a limit with its request."
  examples:
  - about: a higher amount
    given: {death: {reason: OOMKilled, container: app}, resources: {limits: {memory: 64Mi}}, metadata: {annotations: {vpaUpdates: 'Pod resources updated by sizing: container 0: memory limit'}}}
    concludes:
      obstacle: >-
        VerticalPodAutoscaler sizing sets these amounts, whatever the template says. Raise its minAllowed: it scales a limit with its
        request.
  - about: it does not scale storage
    given: {message: 'Container app exceeded its local ephemeral storage limit "5Mi". ', app: {}, metadata: {annotations: {vpaUpdates: 'Pod resources updated by sizing: x'}}}
    silent: true

- name: changed on creation
  source: Kubernetes documentation, Dynamic Admission Control
  when: death.isCurrent and (any proposal in proposals where proposal.isInPlace)
  conclude:
    obstacle: >-
      "The template has that already, but the Pod has other amounts. If a webhook changes them, make the change in its settings."
  examples:
  - about: a patch would lower the template
    given: {death: {reason: OOMKilled, container: app, isCurrent: true}, resources: {limits: {memory: 64Mi}}, template: {containers: [{name: app, resources: {limits: {memory: 1Gi}}}]}}
    concludes:
      obstacle: The template has that already, but the Pod has other amounts. If a webhook changes them, make the change in its settings.
  - about: the Pod is from an earlier template
    given: {death: {reason: OOMKilled, container: app}, resources: {limits: {memory: 64Mi}}, template: {containers: [{name: app, resources: {limits: {memory: 1Gi}}}]}}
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

internal: true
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
  propose:
    about: The proposal to change a request or limit of a container.
    given: {purpose: text, container: DeadContainer, side: text, resource: text, new: quantity}
    is: >-
      Proposal(purpose: purpose, holder: "container " + container.name, field: side + "." + resource,
      at: join(list of message "{other.path}.resources.{side}[{resource}]" for other in container.inTemplate, ""),
      old: declared(container, side, resource), new: if side = "limits" then wholeAbove(new) else new,
      current: item(list of declared(other, side, resource) for other in container.inTemplate
      where declared(other, side, resource) is present, 0))
  proposeForPod:
    about: The proposal to change the pod-level memory request or limit.
    given: {purpose: text, side: text, new: quantity}
    is: >-
      Proposal(purpose: purpose, holder: "the Pod", field: side + ".memory", at: message "{death.template.path}.spec.resources.{side}[memory]", new: new,
      old: if side = "limits" then death.pod.limits["memory"] else death.pod.requests["memory"],
      current: if side = "limits" then death.template.limits["memory"] else death.template.requests["memory"])
  proposeSize:
    about: The proposal to raise the sizeLimit of a volume.
    given: {purpose: text, volume: PodVolume, new: quantity}
    is: >-
      Proposal(purpose: purpose, holder: "volume " + volume.name, field: "sizeLimit", old: volume.emptyDir.sizeLimit, new: wholeAbove(new),
      at: join(list of other.path + ".emptyDir.sizeLimit" for other in death.template.volumes where other.name = volume.name, ""),
      current: item(list of other.sizeOrZero for other in death.template.volumes where other.name = volume.name and other.isSized, 0))
  isInPlace:
    about: Whether the template has what a proposal asks for.
    given: {proposal: Proposal}
    is: >-
      proposal.current is present and (if proposal.purpose = "cap" then proposal.current <= proposal.new
      else if proposal.purpose = "need" then proposal.current >= proposal.new else proposal.current > orZero(proposal.old))
  largestNode:
    about: The most that a node has of a resource for Pods. Absent if no node is known.
    given: {resource: text}
    is: max of node.allocatable[resource] for node in death.nodes where node.allocatable[resource] is present
  withinRanges:
    about: An amount, or the lowest maximum that the LimitRanges have for a Container or Pod.
    given: {wanted: quantity, resource: text, type: text}
    is: >-
      capped(wanted, min of entry.max[resource] otherwise wanted for range in death.ranges for entry in range.items where entry.type = type)

  usedThen:
    about: The usage in the message of an eviction.
    given: {victim: Victim}
    is: totalAfter(victim.words, " was using ")
  autoscaler:
    about: The VerticalPodAutoscaler that set the amounts of the Pod. Empty if none did.
    is: upTo(after(death.pod.annotations["vpaUpdates"] otherwise "", "updated by "), ":")
  resizedAt:
    about: When the Pod was last resized. Empty if it never was.
    is: (last moment in sorted(list of write.at for write in death.pod.writes where write.subresource = "resize") where moment is not empty) otherwise ""
  origin:
    about: Where a request or limit comes from. The annotation of LimitRanger outlives a resize.
    given: {container: DeadContainer, side: text, resource: text}
    is: >-
      if autoscaler is not empty and resource != "ephemeral-storage" then "set by VerticalPodAutoscaler " + autoscaler
      else if container.name + "/" + side + "/" + resource in death.defaults then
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
    about: How to measure volumes, from each container that keeps running and mounts one.
    given: {volumes: list of PodVolume}
    is: >-
      list of Probe(container: container.name, command: ["du", "-sh", mount.folder])
      for volume in volumes for container in running for mount in container.mounts where mount.name = volume.name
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
    is: ((number + value(step) - 1) div value(step) otherwise number) * value(step)
