# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: eviction-messages
version: 0.2.0
about: >-
  What the message of an eviction under pressure says. It lists only the containers above their request. It leaves out the
  volumes on the disk, and the files in memory that an init container has left.

internal: true
define:
  podUsage:
    about: The usage of the whole Pod. The message has it only with pod-level amounts.
    is: usageOf("Pod " + death.pod.name)
  lowResource:
    about: What the node was low on. Empty for other messages.
    is: lowOn(death.words)
  isCounted:
    about: Whether what ran short is a number rather than bytes.
    is: lowResource in ["inodes", "pids"] or contains(death.words, "[PIDPressure]")
  figure:
    about: The amount after some words of the message.
    given: {words: text}
    is: figureIn(death.words, words)
  thresholdIn:
    about: What had to stay free. Older kubelets do not say.
    given: {words: text}
    is: 'orZero(figureIn(words, "Threshold quantity: "))'
  usedByPod:
    about: The usage that the message lists.
    is: totalAfter(death.words, " was using ")
  requestedByPod:
    about: The request of the whole Pod.
    is: value(death.pod.requests[lowResource] otherwise (sum of container.decisiveRequest for container in running))
  usageOf:
    about: The usage of `Container NAME` or `Pod NAME` in the message.
    given: {subject: text}
    is: figure(subject + " was using ")
  usage:
    about: What the message says that a container used.
    given: {container: DeadContainer}
    is: orZero(usageOf("Container " + container.name))
  decisiveRequest:
    about: The request in the message, else in the spec; they differ during a resize. Kubelets before 1.27 wrote "exceeds its request of".
    given: {container: DeadContainer}
    is: >-
      figureIn(after(after(death.words, "Container " + container.name + " was using "), " request "), " ") otherwise orZero(container.requests[lowResource])
  unlistedVolumes:
    about: The volumes that count for the rank, although the message leaves them out.
    is: if lowResource = "ephemeral-storage" then diskVolumes else loadedVolumes
  filesInMemory:
    about: The volumes in memory that may hold much without a running container being charged for it.
    is: >-
      list of volume for volume in death.pod.volumes where lowResource = "memory" and podUsage is absent and volume.isInMemory
      and (any writer in volume.writers where volume.isSized or not isAmong(writer, running))
  loadedVolumes:
    about: Those that an init container can fill, and whose sizeLimit the requests cannot have covered.
    is: >-
      list of volume for volume in filesInMemory where death.pod.requests["memory"] is absent
      and (usedByPod != 0 or requestedByPod < value(volume.sizeOrZero))
      and (any writer in volume.writers where not isAmong(writer, running) and orZero(writer.requests["memory"]) < volume.sizeOrZero)
  shortfall:
    about: How much the node was short. Older kubelets do not say, and then it is 0.
    is: 'thresholdIn(death.words) - orZero(figure("available: "))'
  usableOn:
    about: What Pods can use of what ran short. If a node reserves nothing for its system, a fifth is taken off for that.
    given: {host: NodeSize, words: text}
    is: >-
      if orZero(host.allocatable[lowOn(words)]) + thresholdIn(words) = orZero(host.capacity[lowOn(words)])
      then value(host.allocatable[lowOn(words)]) * 4 div 5 else value(host.allocatable[lowOn(words)])
