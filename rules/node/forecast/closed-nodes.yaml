# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: closed-nodes
version: 0.3.2
about: >-
  A node with room may still not take a new Pod. Admission plugins and webhooks add tolerations that podlaw does not see,
  so the fit is then unknown.
for each: {pod: 'nodePods where pod.presence = "new" and pod.phase in ["", "Pending"]'}

rules:
- name: doubts
  about: A condition that the Node does not list reports no pressure. One that it lists as Unknown needs measurements.
  source: nodeunschedulable.Filter, tainttoleration.Filter, lifecycle.predicateAdmitHandler, eviction.Admit
  let:
    undecided: >-
      list of one.type for one in node.conditions otherwise []
      where one.type in conditionNames and one.status != "False" and not isAdmittedUnder(pod, [one.type]) and not isRuledOutByUsage(one.type)
    doubts: >-
      pod.closures + (if undecided is empty then []
      else [Unknown(part: "fit", input: "node.status", reason: "does not rule out " + join(undecided, ", ") + "; add the kubelet's summary")])
  when: node is present and obstacle is absent and alreadyAdmitted is empty and doubts is not empty
  conclude: {fitDoubts: doubts}
  keep: first
  examples:
  - about: the Node does not know about its disk; memory pressure would not keep this Pod away
    question: newPod
    given: {first: {podlaw: {presence: new}, status: {qosClass: Burstable}}, node.status: {conditions: [{type: DiskPressure, status: Unknown}, {type: MemoryPressure, status: Unknown}, {type: Other, status: Unknown}]}}
    concludes: {fitDoubts: [{part: fit, input: node.status, reason: "does not rule out DiskPressure; add the kubelet's summary"}]}
  - {about: the Pod runs there, question: newPod, given: {first: {podlaw: {presence: running}}, node.spec: {unschedulable: true}}, silent: true}

internal: true
define:
  isRuledOutByUsage:
    about: Whether the node is measured, with all signals of a condition that have a threshold.
    given: {name: text}
    is: keys of observations is not empty and (no signal in unobservedSignals where conditionOf[resourceOf[signal]] = name)
  closures:
    about: What may keep a Pod off a node, apart from room and pressure. The scheduler has no say about a Pod that is bound.
    given: {pod: Pod}
    is: >-
      settingsClosure + readinessClosure + pod.cordonClosure + pod.taintClosures
  settingsClosure:
    about: The doubt about a node whose kubelet rejects its settings.
    is: >-
      if refusals is empty then []
      else [Unknown(part: "fit", input: "kubeletConfig", reason: "keeps the kubelet from starting: " + join(refusals, "; "))]
  readinessClosure:
    about: The doubt about a Node that is not ready.
    is: >-
      if notReady is absent then []
      else [Unknown(part: "fit", input: "node.status.conditions[Ready]", reason: "is not True; repair the node, or use another one")]
  cordonClosure:
    about: The doubt about a cordoned Node, for a Pod that the scheduler has yet to place.
    given: {pod: Pod}
    is: >-
      if pod.boundNode is empty and (node.isCordoned otherwise false) and not tolerates(pod, "node.kubernetes.io/unschedulable")
      then [Unknown(part: "fit", input: "node.spec.unschedulable", reason: "is true; use another node, or uncordon this one once its maintenance is over")]
      else []
  taintClosures:
    about: A doubt for each taint that keeps a Pod away.
    given: {pod: Pod}
    is: >-
      list of Unknown(part: "fit", input: "node.spec.taints", reason: message "has {taint.key}:{taint.effect}, which the Pod does not tolerate; use another node")
      for taint in node.taints otherwise [] where mustTolerate(pod, taint) and not toleratesTaint(pod, taint)
  mustTolerate:
    about: Whether a taint applies to a Pod. Only the scheduler looks at NoSchedule.
    given: {pod: Pod, taint: Taint}
    is: taint.effect = "NoExecute" or (taint.effect = "NoSchedule" and pod.boundNode is empty)
  toleratesTaint:
    about: Whether a Pod tolerates a taint.
    given: {pod: Pod, taint: Taint}
    is: >-
      (pod.isDaemon and taint.sparesDaemons) or (any toleration in pod.tolerations where coversTaint(toleration, taint))
  coversTaint:
    about: Whether a toleration matches a taint. An empty effect or key matches all.
    given: {toleration: Toleration, taint: Taint}
    is: toleration.effect in ["", taint.effect] and toleration.key in ["", taint.key] and coversValue(toleration, taint)
  coversValue:
    about: Whether a toleration matches the value of a taint. The default operator is Equal.
    given: {toleration: Toleration, taint: Taint}
    is: toleration.operator = "Exists" or (toleration.operator in ["", "Equal"] and toleration.value = taint.value)
  sparesDaemons:
    about: >-
      Whether the controller of DaemonSets adds a toleration for a taint. That for the network needs `hostNetwork`,
      which is assumed, because a typed Pod cannot carry it.
    given: {taint: Taint}
    is: >-
      any name in (if taint.effect = "NoExecute" then ["not-ready", "unreachable"]
      else ["memory-pressure", "disk-pressure", "pid-pressure", "unschedulable", "network-unavailable"])
      where taint.key = "node.kubernetes.io/" + name
