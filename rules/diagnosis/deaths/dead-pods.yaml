# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: dead-pods
version: 0.1.0
about: The containers, volumes and node of a Pod that was evicted or had a container killed.

internal: true
define:
  # Containers
  containers:
    about: All containers of a Pod.
    given: {pod: DeadPod}
    is: pod.appContainers + pod.initContainers
  running:
    about: The containers and sidecars of the dead Pod.
    is: death.pod.appContainers + (list of other for other in death.pod.initContainers where other.restartPolicy = "Always")
  inTemplate:
    about: The container of the same name in the template, as a list that is empty if there is none.
    given: {container: DeadContainer}
    is: list of other for other in death.template.containers where other.name = container.name
  isAmong:
    about: Whether a list has a container.
    given: {container: DeadContainer, others: list of DeadContainer}
    is: any other in others where other.name = container.name
  declared:
    about: A request or limit of a container. The side is "requests" or "limits".
    given: {container: DeadContainer, side: text, resource: text}
    is: if side = "limits" then container.limits[resource] else container.requests[resource]
  memoryRequest:
    about: The memory request of a container; 0 if it has none.
    given: {container: DeadContainer}
    is: orZero(container.requests["memory"])
  orZero:
    about: An amount, or 0 if it is absent.
    given: {size: optional quantity}
    is: size otherwise 0

  # Volumes
  diskVolumes:
    about: The emptyDirs on the disk of the node that a container can write to.
    is: >-
      list of volume for volume in death.pod.volumes
      where volume.emptyDir is present and volume.emptyDir.medium is empty and volume.writers is not empty
  isInMemory:
    about: Whether a volume is an emptyDir in memory.
    given: {volume: PodVolume}
    is: (volume.emptyDir.medium otherwise "") = "Memory"
  isSized:
    about: Whether a volume has a sizeLimit.
    given: {volume: PodVolume}
    is: value(volume.sizeOrZero) != 0
  sizeOrZero:
    about: The sizeLimit of a volume; 0 means none.
    given: {volume: PodVolume}
    is: orZero(volume.emptyDir.sizeLimit)
  writers:
    about: The containers that can write to a volume.
    given: {volume: PodVolume}
    is: list of container for container in death.pod.containers where folderOf(container, volume) is not empty
  folderOf:
    about: Where a container can write to a volume. Empty if it cannot.
    given: {container: DeadContainer, volume: PodVolume}
    let:
      folders: list of mount.folder for mount in container.mounts where mount.name = volume.name and not mount.isReadOnly
    is: item(folders, 0) otherwise ""
  named:
    about: Volumes with their sizeLimits, for a sentence.
    given: {volumes: list of PodVolume}
    is: join(list of "emptyDir " + volume.name + volume.sizeNote for volume in volumes, ", ")
  sizeNote:
    about: The sizeLimit of a volume, in parentheses.
    given: {volume: PodVolume}
    is: if volume.isSized then message " (sizeLimit {volume.sizeOrZero})" else " (no sizeLimit)"
  diskProbes:
    about: How to measure volumes, from each container that keeps running and mounts one.
    given: {volumes: list of PodVolume}
    is: >-
      list of Probe(container: container.name, command: ["du", "-sh", mount.folder])
      for volume in volumes for container in running for mount in container.mounts where mount.name = volume.name

  # Where and when it died
  theNode:
    about: The node, for the start of a sentence.
    is: if death.node is empty then "Its node" else "Node " + death.node
  isNear:
    about: Whether two times are known, and at most some seconds apart.
    given: {one: text, other: text, seconds: int64}
    is: >-
      time(one) is present and time(other) is present
      and larger(time(one), time(other)) - smaller(time(one), time(other)) <= exact(seconds)
