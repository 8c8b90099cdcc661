# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: closed-nodes
version: 0.5.0
about: >-
  A node with room may still not take a new Pod: it may be cordoned, tainted or not ready. The fit is then unknown, not refused,
  because admission plugins and webhooks can add tolerations that podlaw does not see.
for each: {pod: 'nodePods where pod.presence = "new" and pod.phase in ["", "Pending"]'}

rules:
- name: doubts
  about: A condition that the Node does not list reports no pressure. One that it lists as Unknown needs measurements.
  source: nodeunschedulable.Filter, tainttoleration.Filter, lifecycle.predicateAdmitHandler, eviction.Admit
  let:
    possiblePressure: >-
      list of condition.type for condition in node.conditions otherwise []
      where condition.type in conditionNames and condition.status != "False"
      and not isAdmittedUnder(pod, [condition.type]) and not isRuledOutByUsage(condition.type)
    reason: '"does not rule out " + join(possiblePressure, ", ") + "; add the kubelet''s summary"'
    conditionDoubts: 'if possiblePressure is empty then [] else [Unknown(part: "fit", input: "node.status", reason: reason)]'
    doubts: pod.closures + conditionDoubts
  # new-pods.yaml has already found out whether the Pod is certainly kept away (`obstacle`), or runs on the node.
  when: node is present and obstacle is absent and alreadyAdmitted is empty and doubts is not empty
  conclude: {fitDoubts: doubts}
  keep: first
  examples:
  - about: the Node does not know about its disk; memory pressure would not keep this Pod away
    question: newPod
    given:
      first: {podlaw: {presence: new}, status: {qosClass: Burstable}}
      node.status:
        conditions: [{type: DiskPressure, status: Unknown}, {type: MemoryPressure, status: Unknown}, {type: Other, status: Unknown}]
    concludes: {fitDoubts: [{part: fit, input: node.status, reason: "does not rule out DiskPressure; add the kubelet's summary"}]}
  - about: the Pod runs there
    question: newPod
    given: {first: {podlaw: {presence: running}}, node.spec: {unschedulable: true}}
    silent: true

internal: true
define:
  isRuledOutByUsage:
    about: Whether measurements settle a condition such as DiskPressure, because each of its signals with a threshold has a figure.
    given: {name: text}
    let:
      isNodeMeasured: keys of observations is not empty
    is: isNodeMeasured and (no signal in unobservedSignals where conditionOf[resourceOf[signal]] = name)
  closures:
    about: What may keep a Pod off a node, apart from room and pressure. The scheduler has no say about a Pod that is bound.
    given: {pod: Pod}
    let:
      badSettings: >-
        if refusals is empty then []
        else [Unknown(part: "fit", input: "kubeletConfig", reason: "keeps the kubelet from starting: " + join(refusals, "; "))]
      unready: >-
        if notReady is absent then []
        else [Unknown(part: "fit", input: "node.status.conditions[Ready]", reason: "is not True; repair the node, or use another one")]
      isStoppedByCordon: >-
        pod.boundNode is empty and (node.isCordoned otherwise false) and not tolerates(pod, "node.kubernetes.io/unschedulable")
      cordonReason: '"is true; use another node, or uncordon this one once its maintenance is over"'
      cordon: 'if isStoppedByCordon then [Unknown(part: "fit", input: "node.spec.unschedulable", reason: cordonReason)] else []'
      taints: >-
        list of Unknown(part: "fit", input: "node.spec.taints",
        reason: message "has {taint.key}:{taint.effect}, which the Pod does not tolerate; use another node")
        for taint in node.taints otherwise [] where mustTolerate(pod, taint) and not toleratesTaint(pod, taint)
    is: badSettings + unready + cordon + taints
  mustTolerate:
    about: Whether a taint applies to a Pod. Only the scheduler looks at NoSchedule.
    given: {pod: Pod, taint: Taint}
    is: taint.effect = "NoExecute" or (taint.effect = "NoSchedule" and pod.boundNode is empty)
  toleratesTaint:
    about: Whether a Pod tolerates a taint.
    given: {pod: Pod, taint: Taint}
    is: >-
      (pod.isDaemon and sparesDaemon(taint, pod))
      or (any toleration in pod.tolerations + pod.classTolerations where coversTaint(toleration, taint))
  coversTaint:
    about: Whether a toleration matches a taint. An empty effect or key matches all, and the default operator is Equal.
    given: {toleration: Toleration, taint: Taint}
    let:
      matchesEffect: toleration.effect in ["", taint.effect]
      matchesKey: toleration.key in ["", taint.key]
      matchesValue: toleration.operator = "Exists" or (toleration.operator in ["", "Equal"] and toleration.value = taint.value)
    is: matchesEffect and matchesKey and matchesValue
  sparesDaemon:
    about: Whether the controller of DaemonSets adds a toleration for a taint (util.AddOrUpdateDaemonPodTolerations).
    given: {taint: Taint, pod: Pod}
    let:
      withoutNetwork: if pod.hostNetworkText = "True" then ["network-unavailable"] else []
      tolerated: >-
        if taint.effect = "NoExecute" then ["not-ready", "unreachable"]
        else ["memory-pressure", "disk-pressure", "pid-pressure", "unschedulable"] + withoutNetwork
    is: any name in tolerated where taint.key = "node.kubernetes.io/" + name
