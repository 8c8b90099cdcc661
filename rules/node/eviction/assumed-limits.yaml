# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: assumed-limits
version: 0.1.0
about: A usage that the kernel does not let the Pod reach.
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
