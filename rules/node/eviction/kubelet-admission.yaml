# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: kubelet-admission
version: 0.4.0
about: >-
  Which Pods the kubelet admits while the node is under pressure. MemoryPressure keeps out BestEffort Pods that do not tolerate
  it, and any other condition keeps out all Pods. Static and critical Pods are always admitted.

for each: {pod: activePods}

rules:
- name: admission under pressure
  about: >-
    `at` is the time of the kubelet's check. `refusals` are errors in its eviction settings, with which it does not start.
  source: eviction.Admit
  when: at is present and refusals is empty
  conclude:
    admit[pod.nameOnNode]: isAdmittedUnder(pod, nodeConditions)
  keep: last
  examples:
  - about: no condition
    given:
      at: 0s
      settings: {evictionHard: {memory.available: 1Gi}, enforceNodeAllocatable: []}
      measured: {}
      first: {spec: {containers: [{name: app}]}}
    concludes: {admit: {web: true}}
  - about: the kubelet does not start with a threshold of 0
    given: {settings: {evictionHard: {pid.available: "0"}}, at: 0s, measured: {}, first: {spec: {}}}
    silent: true

internal: true
define:
  isAdmittedUnder:
    about: Whether the kubelet admits a Pod while the node has these conditions.
    given: {pod: Pod, conditions: list of text}
    let:
      onlyMemoryIsShort: every condition in conditions where condition = "MemoryPressure"
      passesMemoryPressure: pod.class != "BestEffort" or pod.toleratesMemoryPressure
    is: conditions is empty or pod.isProtected or (onlyMemoryIsShort and passesMemoryPressure)
  toleratesMemoryPressure:
    about: Whether a Pod tolerates the taint of a node with MemoryPressure.
    given: {pod: Pod}
    is: tolerates(pod, taintOf["MemoryPressure"])
  tolerates:
    about: Whether a Pod tolerates the taint of a condition. The controller of a DaemonSet adds such tolerations.
    given: {pod: Pod, key: text}
    let:
      # An empty effect or key matches every taint. The taint of a condition has no value.
      hasToleration: >-
        any toleration in pod.tolerations + pod.classTolerations
        where toleration.effect in ["", "NoSchedule"]
        and toleration.key in ["", key]
        and (toleration.operator = "Exists" or (toleration.operator in ["", "Equal"] and toleration.value = ""))
    is: pod.isDaemon or hasToleration
