# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: assumed-limits
version: 0.2.1
about: A usage that the kernel or the node does not let the Pod reach.
rules:
- name: memory
  source: cm.ResourceConfigForPod
  when: pod.memoryCap is present and assumedAmount("memory") is present and assumedAmount("memory") > plain(pod.memoryCap)
  warn: >-
    the assumed memory usage of {binaryQuantity(assumedAmount("memory"))} is above the Pod's limit of {binaryQuantity(pod.memoryCap)}:
    the kernel kills a container first (OOMKilled). Raise the limit, or assume less
  examples:
  - question: assumedUsage
    given: {container: {limits: {memory: 1Ki}}, assumedUsage: {memory: "1025"}}
    warns: ["the assumed memory usage of 1025 is above the Pod's limit of 1Ki: the kernel kills a container first (OOMKilled). Raise the limit, or assume less"]
  - {question: assumedUsage, given: {container: {limits: {memory: 1Ki}}, assumedUsage: {memory: 1Ki}}, silent: true}
  - {question: assumedUsage, given: {container: {limits: {memory: 1Ki}}, assumedUsage: {pids: 2Ki}}, silent: true}
  - {question: assumedUsage, given: {container: {limits: {memory: 1Ki}}, secondContainer: {}, assumedUsage: {memory: 1Gi}}, silent: true}

- name: more than the node has
  about: This needs no summary. A memory limit that the node can hold stops the Pod first; the rule above says so.
  source: eviction.synchronize
  for each: {name: '["memory", "ephemeral-storage"]'}
  let:
    most: value(node.capacity[name])
    used: assumedAmount(name)
    threshold: first one in configured where resourceOf[one.signal] = name
    isStoppedByLimit: name = "memory" and most is present and pod.memoryCap is present and plain(pod.memoryCap) <= plain(most)
  when: most is present and used is present and used > plain(most) and not isStoppedByLimit
  note:
    excesses: {resource: name, signal: if pod.isProtected then absent else threshold.signal,
      text: 'message "the assumed {name} usage of {used as bytes} is more than the {plain(most) as bytes} that the node has"'}
  examples:
  - {about: one byte too much, question: assumedUsage, given: {container: {}, node.status: {capacity: {memory: 1Ki}}, assumedUsage: {memory: "1025"}}, concludes: {}}
  - {about: all of it, question: assumedUsage, given: {container: {}, node.status: {capacity: {memory: 1Ki}}, assumedUsage: {memory: "1024"}}, silent: true}
  - about: the limit comes first
    question: assumedUsage
    given: {container: {limits: {memory: 1Ki}}, node.status: {capacity: {memory: 1Ki}}, assumedUsage: {memory: "1025"}}
    silent: true
  - about: a limit that the node cannot hold
    question: assumedUsage
    given: {container: {limits: {memory: 2Ki}}, node.status: {capacity: {memory: 1Ki}}, assumedUsage: {memory: "1025"}}
    concludes: {}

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
  about: Evicting the other Pods cannot end this pressure.
  source: eviction.synchronize
  let: {excess: first one in excesses where one.signal is present}
  when: excess is present and not isWindows and not pod.maySwap
  conclude: {certainEviction: excess}
  examples:
  - about: the kubelet has a threshold for it
    question: assumedUsage
    given: {container: {}, fillIn: true, node.status: {capacity: {ephemeral-storage: 1Ki}}, settings: {evictionHard: {memory.available: 1Ki, nodefs.available: 1Ki}}, assumedUsage: {ephemeral-storage: 2Ki}}
    concludes: {certainEviction: {resource: ephemeral-storage, signal: nodefs.available, message: the assumed ephemeral-storage usage of 2Ki is more than the 1Ki that the node has}}
  - {about: it has none, question: assumedUsage, given: {container: {}, node.status: {capacity: {memory: 1Ki}}, assumedUsage: {memory: 2Ki}}, silent: true}
  - about: it never evicts a critical Pod
    question: assumedUsage
    given: {container: {}, pod.spec: {priority: 2000000000}, fillIn: true, node.status: {capacity: {memory: 1Ki}}, assumedUsage: {memory: 2Ki}}
    silent: true
  - about: it may swap
    question: assumedUsage
    given: {container: {requests: {memory: 1}}, fillIn: true, node.status: {capacity: {memory: 1Ki}}, settings: {memorySwap: {swapBehavior: LimitedSwap}}, assumedUsage: {memory: 2Ki}}
    silent: true
  - about: Windows pages memory out
    question: assumedUsage
    given: {container: {}, fillIn: true, node.status: {capacity: {memory: 1Ki}, nodeInfo: {operatingSystem: windows}}, assumedUsage: {memory: 2Ki}}
    silent: true
