# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: memory-volumes-on-node
version: 0.3.0
about: >-
  The size of an emptyDir in memory. It is limited by the node's allocatable memory, by the memory limit of the Pod,
  and by its own sizeLimit.

rules:
- name: size of a file system in memory
  source: emptydir.calculateEmptyDirMemorySize
  for each: {volume: 'pod.volumes where volume.emptyDir is present and volume.emptyDir.medium = "Memory"'}
  let:
    size: volume.emptyDir.sizeLimit
    largest: largestMemoryVolume(pod.memoryCap otherwise 0)  # the Pod's memory limit, or at most what is allocatable
  when: node is present
  first:
  - when: size is present and size > 0 and size <= largest
    conclude: {"emptyDirMemorySize[volume.name]": text(size)}
    keep: last
  - conclude: {"emptyDirMemorySize[volume.name]": text(largest)}
    keep: last
  examples:
  - about: without limits, the allocatable memory of the node; volumes on disk are not listed
    given:
      container: {}
      pod.spec.volumes: [{name: scratch, emptyDir: {medium: Memory}}, {name: disk, emptyDir: {}}]
      node.status: {capacity: {memory: 16Gi}, allocatable: {memory: 15Gi}}
    concludes: {emptyDirMemorySize: {scratch: 15Gi}}
  - about: the memory limit of the Pod, if it is not above the allocatable memory
    given:
      container: {limits: {memory: 15Gi}}
      pod.spec.volumes: [{name: scratch, emptyDir: {medium: Memory}}]
      node.status: {capacity: {memory: 16Gi}, allocatable: {memory: 16106127360}}
    concludes: {emptyDirMemorySize: {scratch: 15Gi}}
  - about: a larger limit is cut to the allocatable memory
    given:
      container: {limits: {memory: 16Gi}}
      pod.spec.volumes: [{name: scratch, emptyDir: {medium: Memory}}]
      node.status: {capacity: {memory: 16Gi}, allocatable: {memory: 15Gi}}
    concludes: {emptyDirMemorySize: {scratch: 15Gi}}
  - about: a limit of 0 counts as none
    given:
      container: {}
      podLevel: {limits: {cpu: 1}}
      pod.status: {qosClass: Guaranteed}
      pod.spec.volumes: [{name: scratch, emptyDir: {medium: Memory}}]
      node.status: {capacity: {memory: 16Gi}, allocatable: {memory: 15Gi}}
    concludes: {emptyDirMemorySize: {scratch: 15Gi}}
  - about: its own size limit, if it is not 0 and not above the allocatable memory
    given:
      container: {}
      pod.spec.volumes:
      - {name: equal, emptyDir: {medium: Memory, sizeLimit: 15Gi}}
      - {name: zero, emptyDir: {medium: Memory, sizeLimit: 0}}
      - {name: one, emptyDir: {medium: Memory, sizeLimit: 1}}
      - {name: large, emptyDir: {medium: Memory, sizeLimit: 17Gi}}
      node.status: {capacity: {memory: 16Gi}, allocatable: {memory: 16106127360}}
    concludes: {emptyDirMemorySize: {equal: 15Gi, zero: "16106127360", one: "1", large: "16106127360"}}
  - about: a limit of one byte
    given:
      container: {limits: {memory: 1}}
      pod.spec.volumes: [{name: scratch, emptyDir: {medium: Memory}}]
      node.status: {capacity: {memory: 16Gi}, allocatable: {memory: 15Gi}}
    concludes: {emptyDirMemorySize: {scratch: "1"}}
  - about: without allocatable, the capacity of the node counts
    given: {container: {}, pod.spec.volumes: [{name: scratch, emptyDir: {medium: Memory}}], node.status: {capacity: {memory: 16Gi}}}
    concludes: {emptyDirMemorySize: {scratch: 16Gi}}
  - about: an allocatable list without memory counts as 0
    given:
      container: {}
      pod.spec.volumes: [{name: scratch, emptyDir: {medium: Memory}}]
      node.status: {capacity: {memory: 16Gi}, allocatable: {cpu: 1}}
    concludes: {emptyDirMemorySize: {scratch: "0"}}

- name: size without a node
  source: emptydir.calculateEmptyDirMemorySize
  when: node is absent and (any volume in pod.volumes where (volume.emptyDir.medium otherwise "") = "Memory")
  conclude: {unknown: '[Unknown(part: "memoryVolumes", input: "node.status.capacity.memory", reason: "is missing")]'}
  examples:
  - given: {container: {}, pod.spec.volumes: [{name: scratch, emptyDir: {medium: Memory}}]}
    concludes: {unknown: [{part: memoryVolumes, input: node.status.capacity.memory, reason: is missing}]}
  - {given: {container: {}, pod.spec.volumes: [{name: scratch, emptyDir: {}}]}, silent: true}
