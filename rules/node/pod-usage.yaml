# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: pod-usage
version: 0.2.0
about: The measured usage of each Pod. An absent value counts as 0.

rules:
- name: usage of a Pod
  source: eviction.podDiskUsage, memoryUsage, processUsage
  for each: {pod: activePods where pod.statistics is present}
  conclude:
    usage: >-
      PodUsage(pod: pod.nameOnNode, amounts: map of name: usedBy(pod, name) for name in ["memory", "ephemeral-storage", "pids"])
  keep: each
  examples:
  - question: usage
    given:
      first: {}
      second: {}
      statistics: {memory: {workingSetBytes: 1048576}, ephemeral-storage: {usedBytes: 2048}, process_stats: {process_count: 3}}
    concludes: {usage: [{pod: web, amounts: {memory: 1Mi, ephemeral-storage: 2Ki, pids: "3"}}]}
  - about: an assumed usage replaces all statistics of the Pod of the request
    question: usage
    given:
      first: {podlaw: {presence: running}}
      second: {}
      statistics: {memory: {workingSetBytes: 9}}
      secondStatistics: {memory: {workingSetBytes: 9}}
      assumedUsage: {ephemeral-storage: 2Ki, pids: "3"}
    concludes:
      usage:
      - {pod: web, amounts: {memory: "0", ephemeral-storage: 2Ki, pids: "3"}}
      - {pod: api, amounts: {memory: "9", ephemeral-storage: "0", pids: "0"}}
  - question: usage
    given: {first: {podlaw: {presence: new}}, summary: {}, assumedUsage: {memory: 1Mi}}
    concludes: {usage: [{pod: web, amounts: {memory: 1Mi, ephemeral-storage: "0", pids: "0"}}]}

internal: true
define:
  usedBy:
    about: The usage of a resource.
    given: {pod: Pod, name: text}
    is: >-
      if name = "memory" then binaryQuantity(memoryOf(pod.statistics))
      else if name = "pids" then decimalQuantity(pod.statistics.processes otherwise 0)
      else binaryQuantity(storageOf(pod.statistics))
