# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: node-eligibility
version: 0.4.1
about: Which nodes a Pod may use, so that room on other nodes is not offered to it.

rules:
- name: eligible
  source: nodeaffinity.Filter, tainttoleration.Filter, nodeunschedulable.Filter
  conclude:
    isEligibleNode: >-
      isSelected and barringTaints is empty
  examples:
  - given:
      waitingPod: {spec: {nodeSelector: {disk: ssd}}}
      candidateNode: {metadata: {name: a, labels: {size: "5", disk: ssd}}}
    concludes: {isEligibleNode: true}

- name: selected
  source: nodeaffinity.Filter
  conclude:
    isSelectedNode: matchesAffinity and (every key in unmatchedLabels where isLeftOut(key))
  examples:
  - about: a cordon plays no part
    given: {waitingPod: {spec: {nodeSelector: {disk: ssd}}}, candidateNode: {metadata: {labels: {disk: ssd}}, spec: {unschedulable: true}}}
    concludes: {isSelectedNode: true}
  - given: {waitingPod: {spec: {nodeSelector: {disk: ssd}}}, candidateNode: {metadata: {labels: {disk: hdd}}}}
    concludes: {isSelectedNode: false}
  - given: {waitingPod: {spec: {nodeSelector: {disk: ssd, kubernetes.io/os: linux}}}, candidateNode: {metadata: {name: a}}}
    concludes: {isSelectedNode: false}
  - given: {waitingPod: {spec: {nodeSelector: {kubernetes.io/os: linux, kubernetes.io/arch: arm64}}}, candidateNode: {metadata: {name: a}}}
    concludes: {isSelectedNode: true}
  - given: {waitingPod: {spec: {nodeSelector: {kubernetes.io/os: linux}}}, candidateNode: {metadata: {labels: {kubernetes.io/os: windows}}}}
    concludes: {isSelectedNode: false}

- name: node of a DaemonSet
  about: The controller adds tolerations for a cordon, and for some taints that Kubernetes sets.
  source: daemon.NodeShouldRunDaemonPod, util.AddOrUpdateDaemonPodTolerations
  conclude:
    isDaemonNode: matchesNode and (every taint in candidateNode.taints where not taint.barsPod or taint.sparesDaemons)
  examples:
  - given: {waitingPod: {spec: {}}, candidateNode: {spec: {unschedulable: true, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule}]}}}
    concludes: {isDaemonNode: true}
  - given: {waitingPod: {spec: {}}, candidateNode: {spec: {taints: [{key: pool, effect: NoSchedule}]}}}
    concludes: {isDaemonNode: false}
  - given: {waitingPod: {spec: {}}, candidateNode: {spec: {taints: [{key: node.kubernetes.io/disk-pressure, effect: NoSchedule}]}}}
    concludes: {isDaemonNode: true}
  - given: {waitingPod: {spec: {}}, candidateNode: {spec: {taints: [{key: node.kubernetes.io/not-ready, effect: NoExecute}]}}}
    concludes: {isDaemonNode: true}
  - given: {waitingPod: {spec: {}}, candidateNode: {spec: {taints: [{key: node.kubernetes.io/not-ready, effect: NoSchedule}]}}}
    concludes: {isDaemonNode: false}
  - given: {waitingPod: {spec: {}}, candidateNode: {spec: {taints: [{key: node.kubernetes.io/out-of-service, effect: NoExecute}]}}}
    concludes: {isDaemonNode: false}
  - given: {waitingPod: {spec: {}}, candidateNode: {spec: {taints: [{key: node.kubernetes.io/network-unavailable, effect: NoSchedule}]}}}
    concludes: {isDaemonNode: false}
  - given: {waitingPod: {spec: {hostNetwork: true}}, candidateNode: {spec: {taints: [{key: node.kubernetes.io/network-unavailable, effect: NoSchedule}]}}}
    concludes: {isDaemonNode: true}

- name: pressure
  source: nodelifecycle.doNoScheduleTaintingPass
  let:
    taint: item(barringTaints, 0) otherwise ""
  when: isSelected and barringTaints is not empty and (every key in barringTaints where pressures[key] is present)
  conclude:
    pressureAdvice: >-
      message "Node {candidateNode.name} has the taint {taint}: it is {pressures[taint] otherwise taint}"
  examples:
  - given: {waitingPod: {spec: {}}, candidateNode: {metadata: {name: a}, spec: {taints: [{key: node.kubernetes.io/memory-pressure, effect: NoSchedule}]}}}
    concludes:
      pressureAdvice: >-
        Node a has the taint node.kubernetes.io/memory-pressure: it is low on memory, and takes this Pod only after some is freed.
  - given: {waitingPod: {spec: {}}, candidateNode: {spec: {taints: [{key: node.kubernetes.io/disk-pressure, effect: NoSchedule}, {key: pool, effect: NoSchedule}]}}}
    silent: true

internal: true
tables:
  pressures:
    about: What the taints of a node under pressure mean. A request adds no toleration, unless the plugin PodTolerationRestriction is on.
    by: [key]
    gives: text
    rows:
      node.kubernetes.io/memory-pressure: low on memory, and takes this Pod only after some is freed.
      node.kubernetes.io/disk-pressure: low on disk space or inodes, and takes no Pod until some are freed.
      node.kubernetes.io/pid-pressure: low on process IDs, and takes no Pod until some are freed.

define:
  isSelected:
    about: Whether the Pod may use the node, apart from its taints.
    is: matchesNode and (not candidateNode.isCordoned or isTolerated("node.kubernetes.io/unschedulable", "", "NoSchedule"))
  matchesNode:
    about: Whether the node selector and the required node affinity match the node.
    is: unmatchedLabels is empty and matchesAffinity
  unmatchedLabels:
    about: The keys of the node selector that the node lacks, or has with a different value.
    is: list of key for key in keys of waitingPod.nodeSelector where not (waitingPod.nodeSelector[key] in labelValues(key))
  matchesAffinity:
    about: Whether the required node affinity matches the node.
    is: waitingPod.terms is empty or (any term in waitingPod.terms where term.selectsNode)
  isLeftOut:
    about: Whether the node lacks a label that every kubelet sets. It was written by hand then, and could have any value.
    given: {key: text}
    is: key in ["kubernetes.io/os", "kubernetes.io/arch"] and labelValues(key) is empty
  barringTaints:
    about: The keys of the taints that keep the Pod away.
    is: list of taint.key for taint in candidateNode.taints where taint.barsPod
  barsPod:
    about: Whether a taint keeps the Pod away.
    given: {taint: Taint}
    is: taint.effect != "PreferNoSchedule" and not isTolerated(taint.key, taint.value, taint.effect)
  sparesDaemons:
    about: Whether the controller of DaemonSets adds a toleration for a taint.
    given: {taint: Taint}
    is: >-
      if taint.effect = "NoExecute" then taint.key in ["node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"]
      else if taint.key = "node.kubernetes.io/network-unavailable" then waitingPod.usesHostNetwork
      else taint.key = "node.kubernetes.io/unschedulable" or pressures[taint.key] is present
  labelValues:
    about: The value of a label of the node; none if it lacks the label.
    given: {key: text}
    is: list of candidateNode.labels[name] for name in keys of candidateNode.labels where name = key
  selectsNode:
    about: Whether a term matches the node. An empty one matches none.
    given: {term: NodeSelectorTerm}
    is: >-
      (term.matchExpressions + term.matchFields) is not empty
      and (every requirement in term.matchExpressions where holds(requirement, labelValues(requirement.key)))
      and (every requirement in term.matchFields where holds(requirement, [candidateNode.name]))
  holds:
    about: Whether a requirement holds for the value of its label or field.
    given: {requirement: Requirement, actual: list of text}
    is: >-
      if requirement.operator = "In" then (any label in actual where label in requirement.values)
      else if requirement.operator = "NotIn" then (no label in actual where label in requirement.values)
      else if requirement.operator = "Exists" then actual is not empty
      else if requirement.operator = "DoesNotExist" then actual is empty
      else if requirement.operator = "Gt" then isBelow(join(requirement.values, ""), join(actual, ""))
      else isBelow(join(actual, ""), join(requirement.values, ""))
  isBelow:
    about: Whether two texts are whole numbers, and the first is smaller.
    given: {low: text, high: text}
    is: >-
      (every number in [low, high] where matches(number, "[0-9]+"))
      and quantity(low) is present and quantity(high) is present and quantity(low) < quantity(high)
  isTolerated:
    about: Whether the Pod tolerates a taint.
    given: {key: text, taintValue: text, effect: text}
    is: >-
      any toleration in waitingPod.tolerations where toleration.key in ["", key] and toleration.effect in ["", effect]
      and (toleration.operator = "Exists" or toleration.value = taintValue)
