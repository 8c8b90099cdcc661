# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: eviction-messages
version: 0.2.1
about: >-
  Reads the kubelet's message about an eviction under pressure. The message lists only the containers above their request. It leaves out
  the volumes on the disk, and the files in memory that an init container has left.

# An example of such a message:
#   The node was low on resource: memory. Threshold quantity: 100Mi, available: 90Mi. Container app was using 650Mi, request is 64Mi, ...

internal: true
define:
  # The node
  lowResource:
    about: What the node was low on. Empty for other messages.
    is: lowOn(death.words)
  isCounted:
    about: Whether what ran short is a number rather than bytes.
    is: lowResource in ["inodes", "pids"] or contains(death.words, "[PIDPressure]")
  shortfall:
    about: How much the node was short. Older kubelets do not say, and then it is 0.
    is: 'thresholdIn(death.words) - orZero(figure("available: "))'
  thresholdIn:
    about: What had to stay free. Older kubelets do not say.
    given: {words: text}
    is: 'orZero(figureIn(words, "Threshold quantity: "))'
  usableOn:
    about: What Pods can use of what ran short. If a node reserves nothing for its system, a fifth is taken off for that.
    given: {host: NodeSize, words: text}
    let:
      resource: lowOn(words)
      allocatable: host.allocatable[resource]
      reservesNothing: orZero(allocatable) + thresholdIn(words) = orZero(host.capacity[resource])
    is: if reservesNothing then value(allocatable) * 4 div 5 else value(allocatable)

  # The Pod and its containers
  usedByPod:
    about: The usage that the message lists.
    is: totalAfter(death.words, " was using ")
  podUsage:
    about: The usage of the whole Pod. The message has it only with pod-level amounts.
    is: usageOf("Pod " + death.pod.name)
  usage:
    about: What the message says that a container used.
    given: {container: DeadContainer}
    is: orZero(usageOf("Container " + container.name))
  requestedByPod:
    about: The request of the whole Pod.
    is: value(death.pod.requests[lowResource] otherwise (sum of container.decisiveRequest for container in running))
  decisiveRequest:
    about: The request in the message, else in the spec; they differ during a resize. Kubelets before 1.27 wrote "exceeds its request of".
    given: {container: DeadContainer}
    let:
      fromItsUsage: after(death.words, "Container " + container.name + " was using ")
      # What follows " request " is "is 64Mi" or "of 64Mi", so the amount comes after the next space.
      inMessage: figureIn(after(fromItsUsage, " request "), " ")
    is: inMessage otherwise orZero(container.requests[lowResource])

  # What the message leaves out
  unlistedVolumes:
    about: The volumes that count for the rank, although the message leaves them out.
    is: if lowResource = "ephemeral-storage" then diskVolumes else loadedVolumes
  filesInMemory:
    about: The volumes in memory that may hold much without a running container being charged for it.
    is: >-
      list of volume for volume in death.pod.volumes
      where lowResource = "memory" and podUsage is absent and volume.isInMemory
      and (any writer in volume.writers where volume.isSized or not isAmong(writer, running))
  loadedVolumes:
    about: The volumes in memory that an init container can fill, and whose sizeLimit the requests cannot have covered.
    is: >-
      list of volume for volume in filesInMemory
      where death.pod.requests["memory"] is absent
      and (usedByPod != 0 or requestedByPod < value(volume.sizeOrZero))
      and volume.exceedsRequestOfInitWriter
  exceedsRequestOfInitWriter:
    about: Whether an init container that runs to completion writes to a volume, and requests less memory than its sizeLimit.
    given: {volume: PodVolume}
    is: any writer in volume.writers where not isAmong(writer, running) and orZero(writer.requests["memory"]) < volume.sizeOrZero

  # Finding an amount in the message
  usageOf:
    about: The usage of `Container NAME` or `Pod NAME` in the message.
    given: {subject: text}
    is: figure(subject + " was using ")
  figure:
    about: The amount after some words of the message.
    given: {words: text}
    is: figureIn(death.words, words)
