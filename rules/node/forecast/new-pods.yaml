# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: new-pods
version: 0.3.2
about: >-
  Whether a node under pressure keeps a new Pod away. The kubelet rejects the Pod, or the scheduler avoids the taint of the
  condition. A condition counts if the Node reports it, or the summary causes it.

# `reportedConditions` are those in the status of the Node, and `nodeConditions` those that follow from the summary and the assumed
# usage. `conditionsSeen` are those that earlier cycles of the kubelet found. `isAdmittedUnder` is the kubelet's own check of a Pod.
rules:
- name: conditions of the Node
  about: An empty list means that the Node has no pressure, so it needs all three conditions to be False.
  source: nodestatus.MemoryPressureCondition, DiskPressureCondition, PIDPressureCondition
  let:
    listed: node.conditions otherwise []
    areAllFalse: every name in conditionNames where any condition in listed where condition.type = name and condition.status = "False"
  when: reportedConditions is not empty or areAllFalse
  conclude: {conditionsOfNode: reportedConditions}
  examples:
  - about: a healthy Node
    question: newPod
    given:
      first: {}
      node.status:
        conditions: [{type: MemoryPressure, status: "False"}, {type: DiskPressure, status: "False"}, {type: PIDPressure, status: "False"}]
    concludes: {conditionsOfNode: []}
  - about: PIDPressure is not listed
    question: newPod
    given: {first: {}, node.status: {conditions: [{type: MemoryPressure, status: "False"}, {type: DiskPressure, status: "False"}]}}
    silent: true
  - about: one condition that is True is enough
    question: newPod
    given: {first: {}, node.status: {conditions: [{type: DiskPressure, status: "True"}]}}
    concludes: {conditionsOfNode: [DiskPressure]}
  - {about: the Node has no status, question: newPod, given: {first: {}, node: {}}, silent: true}

- name: Pod that runs
  about: The summary shows that the kubelet has admitted it, even if it is not listed among the Pods of the node.
  source: podlaw
  for each: {pod: 'nodePods where pod.presence = "new"'}
  when: pod.summaryEntry is present
  choose: pod.name
  into: alreadyAdmitted
  examples:
  - about: the Pod has statistics, so the pressure is no obstacle
    question: newPod
    given: {first: {podlaw: {presence: new}}, statistics: {}, node.status: {conditions: [{type: DiskPressure, status: "True"}]}}
    concludes: {obstacle: null}
  - about: only another Pod has statistics
    question: newPod
    given: {first: {podlaw: {presence: new}}, second: {}, summary: {pods: [{podRef: {uid: api}}]}, node: {}}
    silent: true

- name: condition that the Pod would cause
  about: A condition that only the assumed usage causes does not keep the Pod away, because the Pod has not started yet.
  source: eviction.Admit
  for each: {name: nodeConditions}
  when: >-
    assumedPod is present
    and (no seen in conditionsSeen where seen.condition = name)
    and (no threshold in inForce where conditionOf[resourceOf[threshold.signal]] = name and threshold.isCrossedAnyway)
  choose: name
  into: conditionsToCome
  examples:
  - about: the node is at its threshold, not below it
    question: outlook
    given:
      at: 0s
      settings: {evictionHard: {pid.available: "3", memory.available: "9"}, evictionMinimumReclaim: {pid.available: "1"}}
      measured: {rlimit: {maxpid: 20, curproc: 17}}
      first: {podlaw: {presence: new}}
      assumedUsage: {pids: "1"}
    concludes: {nodeConditions: [PIDPressure], obstacle: null}

- name: obstacle
  about: Only the plugin PodTolerationRestriction, which is off by default, lets all but BestEffort Pods tolerate memory pressure.
  source: eviction.Admit, tainttoleration.Filter
  for each: {pod: 'nodePods where pod.presence = "new" and pod.phase in ["", "Pending"]'}
  let:
    measuredConditions: list of name for name in nodeConditions where name not in conditionsToCome
    conditions: sorted(distinct(measuredConditions + reportedConditions))
    taint: first key in pressureTaints where not tolerates(pod, key)
  when: alreadyAdmitted is empty
  first:
  - when: not isAdmittedUnder(pod, conditions)
    conclude:
      obstacle: >-
        Obstacle(reason: "The node had condition: [" + join(conditions, " ") + "]", by: "kubelet", cause: join(conditions, " and "))
    keep: first
  - when: taint is present and pod.boundNode is empty
    conclude:
      obstacle: 'Obstacle(reason: "node(s) had untolerated taint(s)", by: "scheduler", cause: taint)'
    keep: first
  examples:
  - about: a BestEffort Pod under memory pressure
    question: newPod
    given: {first: {podlaw: {presence: new}}, node.status: {conditions: [{type: MemoryPressure, status: "True"}]}}
    concludes: {obstacle: {reason: "The node had condition: [MemoryPressure]", by: kubelet, cause: MemoryPressure}}
  - about: a Pod that names its node does not pass the scheduler
    question: newPod
    given:
      first: {podlaw: {presence: new}, spec: {nodeName: a}}
      node.spec: {taints: [{key: node.kubernetes.io/disk-pressure, effect: NoSchedule}]}
    silent: true

- name: node under pressure
  source: eviction.Admit, tainttoleration.Filter
  for each: {pod: 'nodePods where pod.presence = "new"'}
  when: obstacle is present
  warn: "{obstacle.reason}"
  explain:
    summary: >-
      (if obstacle.by = "kubelet" then message "the kubelet rejects the Pod while the node has {obstacle.cause}"
      else message "the scheduler avoids the node while it has the taint {obstacle.cause}")
      + ": end the pressure" + (if pod.isDaemon then "" else ", or use another node")
    subject: pod.name
  examples:
  - question: newPod
    given: {first: {podlaw: {presence: new}}, second: {}, node.status: {conditions: [{type: MemoryPressure, status: "True"}]}}
    warns: ["The node had condition: [MemoryPressure]"]
  - {question: newPod, given: {first: {podlaw: {presence: new}}, node: {}}, silent: true}

internal: true
tables:
  taintOf:
    about: The taint that the control plane sets for a condition.
    by: [condition]
    gives: text
    rows:
      DiskPressure: node.kubernetes.io/disk-pressure
      MemoryPressure: node.kubernetes.io/memory-pressure
      PIDPressure: node.kubernetes.io/pid-pressure
    otherwise: ""

define:
  isCrossedAnyway:
    about: Whether a threshold is crossed without the assumed usage.
    given: {threshold: Threshold}
    is: any seen in observationsIn(summary) where seen.signal = threshold.signal and amount(needed(threshold, seen)) > seen.leavesAsItIs
  pressureTaints:
    about: The taints of the Node that stand for a condition of pressure.
    is: >-
      list of taintOf[name] for name in conditionNames
      where node is present and (any taint in node.taints where taint.key = taintOf[name] and taint.effect = "NoSchedule")
