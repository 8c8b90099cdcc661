# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: remarks
version: 0.2.0
about: >-
  Remarks on where a node differs from what the spec of a Pod suggests: during a resize, after one, and because the kernel counts
  memory in pages, which are taken to have 4Ki.

rules:
- name: resize that waits
  source: allocation.updatePodFromAllocation
  when: pod.waitingAmounts is not empty
  conclude:
    remarks: >-
      Remark(kind: "pendingResize", part: "the Pod", bytes: absent,
      text: "its resize has not finished, so the kubelet uses " + join(pod.waitingAmounts, "; "))
  keep: each
  examples:
  - given:
      container: {requests: {memory: 16Mi}, limits: {cpu: 1}}
      pod.spec.containers.0.podlaw: {requests: {memory: 4Gi}, limits: {cpu: 2}}
      podLevel: {requests: {cpu: 1}, limits: {memory: 1Gi}, podlaw: {requests: {cpu: 2}, limits: {memory: 5Gi}}}
    concludes:
      remarks:
      - kind: pendingResize
        part: the Pod
        text: >-
          its resize has not finished, so the kubelet uses a memory request of 16Mi for app, not 4Gi; a cpu limit of 1 for app, not 2;
          a cpu request of 1 for the Pod, not 2; a memory limit of 1Gi for the Pod, not 5Gi
  - {given: {container: {}, podLevel: {}}, silent: true}
  - about: an amount that the resize adds is 0 until then
    given: {container: {}, pod.spec.containers.0.podlaw: {requests: {cpu: 1}}}
    concludes:
      remarks:
      - {kind: pendingResize, part: the Pod, text: "its resize has not finished, so the kubelet uses a cpu request of 0 for app, not 1"}

- name: score after a resize
  about: The runtime sets the score when it starts a container. Nothing in a Pod tells its earlier request.
  source: kuberuntime.generateLinuxContainerResources, updateContainerResources
  when: pod.mayBeResized and pod.class = "Burstable" and not pod.isNodeCritical
  conclude:
    remarks: >-
      Remark(kind: "keptAfterResize", part: "the Pod", bytes: absent,
      text: "if a resize changed a memory request, containers keep their old OOM score until they restart")
  keep: each
  examples:
  - given: {container: {requests: {memory: 1Mi}}, pod.metadata: {generation: 2}, pod.status: {phase: Running}}
    concludes:
      remarks:
      - kind: keptAfterResize
        part: the Pod
        text: "if a resize changed a memory request, containers keep their old OOM score until they restart"
  - about: of two changes, one has finished
    given:
      container: {requests: {memory: 1Mi}}
      pod.spec.containers.0.podlaw: {requests: {cpu: 1}}
      pod.metadata: {generation: 3}
      pod.status: {phase: Running}
    concludes:
      remarks:
      - {kind: pendingResize, part: the Pod, text: "its resize has not finished, so the kubelet uses a cpu request of 0 for app, not 1"}
      - kind: keptAfterResize
        part: the Pod
        text: "if a resize changed a memory request, containers keep their old OOM score until they restart"
  - about: its only change still waits
    given:
      container: {requests: {memory: 1Mi}}
      pod.spec.containers.0.podlaw: {requests: {cpu: 1}}
      pod.metadata: {generation: 2}
      pod.status: {phase: Running}
    silent: true
  - {given: {container: {requests: {memory: 1Mi}}, pod.metadata: {generation: 1}, pod.status: {phase: Running}}, silent: true}
  - {given: {container: {requests: {memory: 1Mi}}, pod.metadata: {generation: 2}, pod.status: {phase: Pending}}, silent: true}
  - {given: {container: {}, pod.metadata: {generation: 2}, pod.status: {phase: Running}}, silent: true}
  - given:
      container: {requests: {memory: 1Mi}}
      pod.spec.priority: 2000001000
      pod.spec.priorityClassName: system-node-critical
      pod.metadata: {generation: 2}
      pod.status: {phase: Running}
    silent: true

- name: volume after a resize
  about: From 1.38, the kubelet resizes the volume too.
  source: emptydir.calculateEmptyDirMemorySize, kuberuntime.computeVolumeResizeAction
  until: "1.38"
  for each: {volume: 'pod.volumes where (volume.emptyDir.medium otherwise "") = "Memory"'}
  when: pod.mayBeResized and pod.memoryCap is present
  conclude:
    remarks: >-
      Remark(kind: "keptAfterResize", part: "volume " + volume.name, bytes: absent,
      text: message "if a resize changed the memory limit, volume {volume.name} keeps its old size until the Pod is replaced")
  keep: each
  examples:
  - given:
      container: {requests: {cpu: 1, memory: 1Mi}, limits: {cpu: 1, memory: 1Mi}}
      pod.spec.volumes: [{name: ram, emptyDir: {medium: Memory}}, {name: disk, emptyDir: {}}]
      pod.metadata: {generation: 2}
      pod.status: {phase: Running}
    concludes:
      remarks:
      - kind: keptAfterResize
        part: volume ram
        text: "if a resize changed the memory limit, volume ram keeps its old size until the Pod is replaced"
  - kubernetes: "1.38"
    given:
      container: {requests: {cpu: 1, memory: 1Mi}, limits: {cpu: 1, memory: 1Mi}}
      pod.spec.volumes: [{name: ram, emptyDir: {medium: Memory}}]
      pod.metadata: {generation: 2}
      pod.status: {phase: Running}
    silent: true
  - given:
      container: {}
      pod.spec.volumes: [{name: ram, emptyDir: {medium: Memory}}]
      pod.metadata: {generation: 2}
      pod.status: {phase: Running}
    silent: true
  - {given: {container: {limits: {memory: 1Mi}}, pod.spec.volumes: [{name: ram, emptyDir: {medium: Memory}}]}, silent: true}

- name: limit of a container in pages
  source: Linux, page_counter_memparse
  for each: {container: pod.allContainers}
  let: {written: "containerCgroupFiles[container.name].memoryMaxBytes"}
  when: written is present and pastPage(written) != 0
  conclude: {remarks: 'inWholePages("container " + container.name, written)'}
  keep: each
  examples:
  - given: {container: {limits: {memory: 300M}}, secondContainer: {}}
    concludes:
      remarks:
      - kind: pageRounding
        part: container app
        bytes: 299999232
        text: "the kernel rounds memory.max of container app down to whole pages: 299999232 bytes"
  - {given: {container: {limits: {memory: 4Ki}}}, silent: true}

- name: limit of the Pod in pages
  source: Linux, page_counter_memparse
  let: {written: podCgroupFiles.memoryMaxBytes}
  when: written is present and pastPage(written) != 0
  conclude: {remarks: 'inWholePages("the Pod", written)'}
  keep: each
  examples:
  - given: {container: {limits: {memory: 8Ki}}, pod.spec.overhead: {memory: 1}}
    concludes:
      remarks:
      - {kind: pageRounding, part: the Pod, bytes: 8192, text: "the kernel rounds memory.max of the Pod down to whole pages: 8192 bytes"}
  - {given: {container: {limits: {memory: 4Ki}}}, silent: true}

- name: size of a volume in pages
  source: Linux, shmem_parse_one
  for each: {name: keys of emptyDirMemorySize}
  let:
    written: value(quantity(emptyDirMemorySize[name]))
  when: written is present and pastPage(written) != 0
  conclude: {remarks: 'volumeInWholePages(name, written)'}
  keep: each
  examples:
  - given:
      container: {}
      pod.spec.volumes: [{name: ram, emptyDir: {medium: Memory, sizeLimit: 10M}}]
      node.status: {capacity: {memory: 1Gi}}
    concludes:
      remarks:
      - kind: pageRounding
        part: volume ram
        bytes: 10002432
        text: "the kernel rounds the size of volume ram up to whole pages: 10002432 bytes"
  - given: {container: {}, pod.spec.volumes: [{name: ram, emptyDir: {medium: Memory}}], node.status: {capacity: {memory: 1Gi}}}
    silent: true

internal: true
define:
  waitingAmounts:
    about: The amounts of a Pod that a resize has not changed yet, in words.
    given: {pod: Pod}
    let:
      ofContainers: >-
        list of words for container in pod.allContainers
        for words in notYet(container.name, "request", container.requests, container.wantedRequests)
        + notYet(container.name, "limit", container.limits, container.wantedLimits)
      ofPod: >-
        if pod.resources is present
        then notYet("the Pod", "request", pod.resources.requests, pod.resources.wantedRequests)
        + notYet("the Pod", "limit", pod.resources.limits, pod.resources.wantedLimits)
        else []
    is: ofContainers + ofPod
  notYet:
    about: The same for one list of requests or limits.
    given: {holder: text, side: text, current: quantities, future: quantities}
    is: >-
      list of message "a {name} {side} of {current[name] otherwise 0} for {holder}, not {future[name]}" for name in keys of future
  mayBeResized:
    about: Whether the spec of a running Pod has changed, apart from a resize of requests that waits.
    given: {pod: Pod}
    let:
      # The generation of a Pod is 1 at first, and rises with each change of its spec.
      hasChanged: pod.generation > 1
      hasChangedAgain: pod.generation > 2
      noRequestWaits: no container in pod.allContainers where container.wantedRequests is not empty
    is: hasChanged and pod.phase = "Running" and (hasChangedAgain or noRequestWaits)
  kernelPageSize:
    about: The bytes of a memory page.
    is: value(4Ki)
  pastPage:
    about: The bytes beyond the last whole page.
    given: {size: int64}
    is: size mod kernelPageSize otherwise 0
  inWholePages:
    about: The remark about a memory limit that is not a whole number of pages.
    given: {part: text, written: int64}
    let:
      size: written - pastPage(written)
    is: >-
      Remark(kind: "pageRounding", part: part, bytes: size,
      text: message "the kernel rounds memory.max of {part} down to whole pages: {size} bytes")
  volumeInWholePages:
    about: The remark about a volume whose size is not a whole number of pages.
    given: {name: text, written: int64}
    let:
      size: written - pastPage(written) + kernelPageSize
    is: >-
      Remark(kind: "pageRounding", part: "volume " + name, bytes: size,
      text: message "the kernel rounds the size of volume {name} up to whole pages: {size} bytes")
