# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: closed-nodes
version: 0.1.0
about: >-
  A node with room may still not take a new Pod. Admission plugins and webhooks add tolerations that podlaw does not see,
  so the fit is then unknown.
for each: {pod: 'nodePods where pod.presence = "new" and pod.phase in ["", "Pending"]'}

rules:
- name: doubts
  about: A condition of pressure is ruled out by what the Node reports, or by measurements.
  source: nodeunschedulable.Filter, tainttoleration.Filter, lifecycle.predicateAdmitHandler, eviction.Admit
  let:
    unreported: >-
      list of name for name in conditionNames
      where not isAdmittedUnder(pod, [name]) and (no one in node.conditions otherwise [] where one.type = name and one.status = "False")
    doubts: >-
      pod.closures + (if unreported is empty or keys of observations is not empty then []
      else [Unknown(part: "fit", input: "node.status.conditions", reason: "does not rule out " + join(unreported, ", "))])
  when: node is present and obstacle is absent and alreadyAdmitted is empty and doubts is not empty
  conclude: {fitDoubts: doubts}
  keep: first
  examples:
  - about: the Node says nothing about its disk and its processes; memory pressure would not keep this Pod away
    question: newPod
    given: {first: {podlaw: {presence: new}, status: {qosClass: Burstable}}, node.status: {conditions: [{type: DiskPressure, status: Unknown}, {type: Other, status: "False"}]}}
    concludes: {fitDoubts: [{part: fit, input: node.status.conditions, reason: "does not rule out DiskPressure, PIDPressure"}]}
  - about: it does
    question: newPod
    given: {first: {podlaw: {presence: new}, status: {qosClass: Burstable}}, node.status: {conditions: [{type: DiskPressure, status: "False"}, {type: PIDPressure, status: "False"}]}}
    silent: true
  - about: the node is measured
    question: outlook
    given: {at: 0s, first: {podlaw: {presence: new}}, node: {}, measured: {memory: {availableBytes: 1, workingSetBytes: 1}}}
    silent: true
  - about: the Pod is kept away anyway
    question: newPod
    given: {first: {podlaw: {presence: new}}, node.status: {conditions: [{type: DiskPressure, status: "True"}]}}
    silent: true
  - {about: the Pod runs there, question: newPod, given: {first: {podlaw: {presence: running}}, node: {}}, silent: true}
  - {about: the Pod has run, question: newPod, given: {first: {podlaw: {presence: new}, status: {phase: Failed}}, node: {}}, silent: true}
  - {about: the summary shows that it runs, question: newPod, given: {first: {podlaw: {presence: new}}, statistics: {}, node: {}}, silent: true}
  - {about: there is no Node, question: outlook, given: {first: {podlaw: {presence: new}}, summary: {}}, silent: true}

- name: not checked
  source: nodeunschedulable.Filter, tainttoleration.Filter, lifecycle.predicateAdmitHandler
  let: {closure: 'item(pod.closures, 0)'}
  when: fitDoubts is not empty and closure is present
  warn: "the Pod may not get onto the node: {closure.input} {closure.reason}"
  explain: {subject: pod.name}
  examples:
  - about: a cordon stops the scheduler
    question: newPod
    given: {first: {podlaw: {presence: new}}, node.spec: {unschedulable: true}}
    warns: ["the Pod may not get onto the node: node.spec.unschedulable is true, so the node is cordoned"]
  - about: but not a Pod that is bound, and neither does a taint for the scheduler
    question: newPod
    given: {first: {podlaw: {presence: new}, spec: {nodeName: a}}, node.spec: {unschedulable: true, taints: [{key: gpu, effect: NoSchedule}]}}
    silent: true
  - about: a DaemonSet tolerates a cordon and the other taints of Kubernetes, but no custom one
    question: newPod
    given:
      first: {podlaw: {presence: new, isDaemon: true}}
      node.spec: {unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule}, {key: soft, effect: PreferNoSchedule}, {key: gpu, effect: NoSchedule}]}
    warns: ["the Pod may not get onto the node: node.spec.taints has gpu:NoSchedule, which the Pod does not tolerate"]
  - about: the kubelet checks NoExecute; key, value and effect must all match
    question: newPod
    given:
      first: {podlaw: {presence: new}, spec: {nodeName: a, tolerations: [{key: gpu, value: b}, {key: cpu, operator: Exists}, {operator: Exists, effect: NoSchedule}, {key: gpu, operator: Gt, value: a}]}}
      node.spec: {taints: [{key: gpu, value: a, effect: NoExecute}]}
    warns: ["the Pod may not get onto the node: node.spec.taints has gpu:NoExecute, which the Pod does not tolerate"]
  - about: all taints are tolerated
    question: newPod
    given:
      first: {podlaw: {presence: new}, spec: {tolerations: [{key: gpu, value: a}, {key: cpu, operator: Equal}, {operator: Exists, effect: NoSchedule}]}}
      node.spec: {taints: [{key: gpu, value: a, effect: NoExecute}, {key: cpu, effect: NoExecute}, {key: any, value: x, effect: NoSchedule}]}
    silent: true
  - about: a Node that is not ready starts nothing
    question: newPod
    given: {first: {podlaw: {presence: new}, spec: {nodeName: a}}, node.status: {conditions: [{type: Ready, status: Unknown}]}}
    warns: ["the Pod may not get onto the node: node.status.conditions[Ready] is not True"]
  - about: pressure keeps the Pod away for certain
    question: newPod
    given: {first: {podlaw: {presence: new}}, node.spec: {taints: [{key: node.kubernetes.io/disk-pressure, effect: NoSchedule}]}}
    silent: true

internal: true
define:
  closures:
    about: What may keep a Pod off a node, apart from room and pressure. The scheduler has no say about a Pod that is bound.
    given: {pod: Pod}
    is: >-
      (if notReady is present then [Unknown(part: "fit", input: "node.status.conditions[Ready]", reason: "is not True")] else [])
      + (if pod.boundNode is empty and (node.isCordoned otherwise false) and not tolerates(pod, "node.kubernetes.io/unschedulable")
      then [Unknown(part: "fit", input: "node.spec.unschedulable", reason: "is true, so the node is cordoned")] else [])
      + (list of Unknown(part: "fit", input: "node.spec.taints", reason: message "has {taint.key}:{taint.effect}, which the Pod does not tolerate")
      for taint in node.taints otherwise []
      where (taint.effect = "NoExecute" or (taint.effect = "NoSchedule" and pod.boundNode is empty)) and not toleratesTaint(pod, taint))
  toleratesTaint:
    about: Whether a Pod tolerates a taint. The controller of a DaemonSet adds tolerations for those that Kubernetes sets.
    given: {pod: Pod, taint: Taint}
    is: >-
      (pod.isDaemon and startsWith(taint.key, "node.kubernetes.io/"))
      or (any one in pod.tolerations where one.effect in ["", taint.effect] and one.key in ["", taint.key]
      and (one.operator = "Exists" or (one.operator in ["", "Equal"] and one.value = taint.value)))
