# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: assumed-limits
version: 0.3.0
about: >-
  Warns if a Pod cannot reach the usage that the request assumes for it (`assumedUsage`), because its memory limit or the size
  of the node stops it first.

# `configured` has the kubelet's eviction thresholds. `plain` drops the unit of a number, so that it can be compared with an assumed amount.
rules:
- name: memory
  source: cm.ResourceConfigForPod, kuberuntime.generateLinuxContainerResources
  let:
    assumed: assumedAmount("memory") otherwise 0
    ofPod: pod.enforcedMemoryLimit
    ofContainers: pod.runningMemoryLimit otherwise 0
  when: pod.unreachableMemory > 0
  first:
  - when: ofPod is present and assumed > plain(ofPod)
    warn: >-
      the assumed memory usage of {binaryQuantity(assumed)} is above the Pod's limit of {binaryQuantity(ofPod)}:
      the kernel kills a container first (OOMKilled). Raise the limit, or assume less
  - warn: >-
      the assumed memory usage of {binaryQuantity(assumed)} is above the limit of {binaryQuantity(ofContainers)} for the running containers:
      the kernel kills one first (OOMKilled), unless an init container or a volume in memory takes the rest. Raise the limit, or assume less
  examples:
  - about: one byte above the limit
    question: assumedUsage
    given: {container: {limits: {memory: 1Ki}}, assumedUsage: {memory: "1025"}}
    warns:
    - >-
      the assumed memory usage of 1025 is above the Pod's limit of 1Ki: the kernel kills a container first (OOMKilled). Raise the limit,
      or assume less
  - {about: at the limit, question: assumedUsage, given: {container: {limits: {memory: 1Ki}}, assumedUsage: {memory: 1Ki}}, silent: true}
  - about: no memory is assumed
    question: assumedUsage
    given: {container: {limits: {memory: 1Ki}}, assumedUsage: {pids: 2Ki}}
    silent: true
  - about: one container has no limit, so the Pod has none
    question: assumedUsage
    given: {container: {limits: {memory: 1Ki}}, secondContainer: {}, assumedUsage: {memory: 1Gi}}
    silent: true
  - about: an init container without a limit does not lift that of the app
    question: assumedUsage
    given: {container: {limits: {memory: 1Ki}}, pod.spec.initContainers: [{name: wait}], assumedUsage: {memory: "1025"}}
    warns:
    - >-
      the assumed memory usage of 1025 is above the limit of 1Ki for the running containers: the kernel kills one first (OOMKilled),
      unless an init container or a volume in memory takes the rest. Raise the limit, or assume less
  - about: the init container can leave the rest in a volume
    question: assumedUsage
    given:
      container: {limits: {memory: 1Ki}}
      pod.spec.initContainers: [{name: load, volumeMounts: [{name: ram}]}]
      pod.spec.volumes: [{name: ram, emptyDir: {medium: Memory, sizeLimit: 1Ki}}]
      assumedUsage: {memory: 2Ki}
    silent: true
  - about: a Pod that counts as Guaranteed, but has no limit
    question: assumedUsage
    given: {container: {}, pod.status: {qosClass: Guaranteed}, assumedUsage: {memory: 1Gi}}
    silent: true

- name: more than the node has
  about: >-
    Notes the excess for the two rules below. A memory limit that the node can hold stops the Pod first, and the rule above
    warns about that.
  source: eviction.synchronize
  for each: {name: '["memory", "ephemeral-storage"]'}
  let:
    capacity: plain(value(node.capacity[name]))
    assumed: assumedAmount(name)
    limit: pod.reachableMemory
    isStoppedByLimit: name = "memory" and capacity is present and limit is present and limit <= capacity
    threshold: first threshold in configured where resourceOf[threshold.signal] = name
  when: capacity is present and assumed is present and assumed > capacity and not isStoppedByLimit
  note:
    excesses:
      resource: name
      signal: if pod.isProtected then absent else threshold.signal
      text: message "the assumed {name} usage of {assumed as bytes} is more than the {capacity as bytes} that the node has"
  examples:
  - about: one byte too much
    question: assumedUsage
    given: {container: {}, fillIn: true, node.status: {capacity: {memory: 10}}, assumedUsage: {memory: "11"}}
    concludes:
      certainEviction:
        resource: memory
        signal: memory.available
        message: the assumed memory usage of 11 bytes is more than the 10 bytes that the node has
  - about: all of it
    question: assumedUsage
    given: {container: {}, node.status: {capacity: {memory: 10}}, assumedUsage: {memory: "10"}}
    silent: true
  - about: the limit comes first
    question: assumedUsage
    given: {container: {limits: {memory: 1Ki}}, node.status: {capacity: {memory: 1Ki}}, assumedUsage: {memory: "1025"}}
    silent: true
  - about: a limit that the node cannot hold
    question: assumedUsage
    given: {container: {limits: {memory: 2Ki}}, fillIn: true, node.status: {capacity: {memory: 1Ki}}, assumedUsage: {memory: 2Ki}}
    concludes:
      certainEviction:
        resource: memory
        signal: memory.available
        message: the assumed memory usage of 2Ki is more than the 1Ki that the node has

- name: capacity
  source: eviction.synchronize
  for each: {excess: excesses}
  warn: "{excess.text}. Assume less, or use a larger node"
  examples:
  - about: a memory limit says nothing about the disk
    question: assumedUsage
    given: {container: {limits: {memory: 1}}, node.status: {capacity: {ephemeral-storage: 1Ki}}, assumedUsage: {ephemeral-storage: 2Ki}}
    warns: ["the assumed ephemeral-storage usage of 2Ki is more than the 1Ki that the node has. Assume less, or use a larger node"]

- name: evicted in any case
  about: If the kubelet has a threshold for the resource, it evicts the Pod, because evicting the others cannot end this pressure.
  source: eviction.synchronize
  let:
    excess: first excess in excesses where excess.signal is present
  when: excess is present and not isWindows and not pod.maySwap
  conclude: {certainEviction: excess}
  examples:
  - about: the kubelet has a threshold for it
    question: assumedUsage
    given:
      container: {}
      fillIn: true
      node.status: {capacity: {ephemeral-storage: 1Ki}}
      settings: {evictionHard: {memory.available: 1Ki, nodefs.available: 1Ki}}
      assumedUsage: {ephemeral-storage: 2Ki}
    concludes:
      certainEviction:
        resource: ephemeral-storage
        signal: nodefs.available
        message: the assumed ephemeral-storage usage of 2Ki is more than the 1Ki that the node has
  - about: it has none
    question: assumedUsage
    given: {container: {}, node.status: {capacity: {memory: 1Ki}}, assumedUsage: {memory: 2Ki}}
    silent: true
  - about: it never evicts a critical Pod
    question: assumedUsage
    given:
      container: {}
      pod.spec: {priority: 2000000000}
      fillIn: true
      node.status: {capacity: {memory: 1Ki}}
      assumedUsage: {memory: 2Ki}
    silent: true
  - about: it may swap
    question: assumedUsage
    given:
      container: {requests: {memory: 1}}
      fillIn: true
      node.status: {capacity: {memory: 1Ki}}
      settings: {memorySwap: {swapBehavior: LimitedSwap}}
      assumedUsage: {memory: 2Ki}
    silent: true
  - about: Windows pages memory out
    question: assumedUsage
    given:
      container: {}
      fillIn: true
      node.status: {capacity: {memory: 1Ki}, nodeInfo: {operatingSystem: windows}}
      assumedUsage: {memory: 2Ki}
    silent: true

internal: true
define:
  enforcedMemoryLimit:
    about: >-
      The memory limit of the whole Pod in bytes, if it has one. If a Pod counts as Guaranteed without having limits, the kubelet
      computes 0, which leaves its cgroup unlimited.
    given: {pod: Pod}
    is: if isLimit(pod.memoryCap) then pod.memoryCap else absent
  runningMemoryLimit:
    about: The sum of the memory limits of the regular containers and sidecars. Absent if one of them has none.
    given: {pod: Pod}
    let:
      running: pod.containers + pod.sidecars
      total: sum of container.memoryLimited for container in running
    is: if isLimit(total) and (every container in running where isLimit(container.memoryLimited)) then total else absent
  preloadedMemory:
    about: The sizeLimits of the volumes in memory that init containers can fill. Such files count against no running container.
    given: {pod: Pod}
    let:
      writable: >-
        list of mount.name for container in pod.initContainers for mount in container.mounts
        where container.restartPolicy != "Always" and not mount.isReadOnly
    is: >-
      sum of value(volume.emptyDir.sizeLimit otherwise 0) for volume in pod.volumes
      where (volume.emptyDir.medium otherwise "") = "Memory" and volume.name in writable
  reachableMemory:
    about: >-
      The memory usage above which the kernel is expected to kill a container. An init container can raise or remove the limit of the
      whole Pod, but the containers that run after it keep their own.
    given: {pod: Pod}
    let:
      ofPod: plain(pod.enforcedMemoryLimit)
      afterStart: plain(pod.runningMemoryLimit) + plain(pod.preloadedMemory) + plain(value(pod.overhead["memory"] otherwise 0))
    is: smaller(ofPod, afterStart) otherwise ofPod otherwise afterStart
  unreachableMemory:
    about: How far the assumed memory usage is above that. 0 if it is not.
    given: {pod: Pod}
    is: larger(0, (assumedAmount("memory") - pod.reachableMemory) otherwise 0)
