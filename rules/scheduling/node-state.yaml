# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: node-state
version: 0.4.0
about: >-
  Whether the labels of a node keep a Pod away. The scheduler checks the Pod's node selector and required node affinity, and the
  kubelet checks them again before it starts the Pod.
on: [CREATE, UPDATE, UPDATE/resize, UPDATE/status]

rules:
- name: exclusion
  about: The Pod does not fit on a node that it excludes.
  source: nodeaffinity.Filter, lifecycle.generalFilter
  when: mustSelectNode and excludingSetting is not empty
  choose: notSelected
  into: lacking
  examples:
  - given: {container: {}, waitingPod.spec.nodeSelector: {pool: gpu}, candidateNode.metadata.labels: {pool: web}, allocatable: {pods: 9}}
    concludes: {fits: false, fitReasons: ["node(s) didn't match Pod's node affinity/selector"]}
  - given: {container: {}, waitingPod.spec.nodeSelector: {pool: gpu}, candidateNode.metadata.labels: {pool: gpu}, allocatable: {pods: 9}}
    silent: true
  - about: a Node without labels was written by hand
    given: {container: {}, waitingPod.spec.nodeSelector: {pool: gpu}, candidateNode: {}, allocatable: {pods: 9}}
    silent: true
  - about: a Pod stays on its node if the labels change
    given:
      container: {}
      pod: {metadata: {uid: u}, spec: {nodeName: node}}
      node: {}
      waitingPod.spec.nodeSelector: {pool: gpu}
      candidateNode.metadata.labels: {pool: web}
    silent: true

- name: not selected
  about: The Pod's `nodeSelector` or required node affinity excludes the Node, so the Pod does not fit there.
  source: nodeaffinity.Filter, lifecycle.generalFilter
  when: mustSelectNode and excludingSetting is not empty
  warn: "{notSelected}"
  explain:
    summary: >-
      "the Pod's " + excludingSetting + " excludes " + (if node.nodeName is empty then "the node" else "node " + node.nodeName)
      + ", so it cannot run there; correct it, or check a Node that it selects"
  examples:
  - given: {container: {}, waitingPod.spec.nodeSelector: {pool: gpu}, node: {}, candidateNode.metadata.labels: {pool: web}}
    warns: ["node(s) didn't match Pod's node affinity/selector"]
  - given: {container: {}, waitingPod.spec.nodeSelector: {pool: gpu}, node: {}, candidateNode.metadata.labels: {pool: gpu}}
    silent: true

- name: unknown selection
  about: The request does not show all that the Pod requires of the labels.
  source: podlaw
  first:
  - when: mustSelectNode and waitingPod.unreadAffinity is not empty
    conclude:
      missingForFit: '"pod.spec.affinity.nodeAffinity"'
      whyMissingForFit: '"cannot be read from a typed Pod: send the Pod as text"'
  - when: mustSelectNode and selectsByVariable
    conclude:
      missingForFit: '"pod.spec"'
      whyMissingForFit: '"has a variable in its node selector or affinity: replace it"'
  - when: mustSelectNode and awaitsSelector
    conclude:
      missingForFit: '"runtimeClass"'
      whyMissingForFit: '"is missing"'
  examples:
  - given: {container: {}, waitingPod.spec.nodeSelector: {pool: $POOL}, candidateNode.metadata.labels: {pool: web}, allocatable: {pods: 9}}
    concludes: {missingForFit: pod.spec}
  - given:
      container: {}
      pod.spec: {runtimeClassName: kata, overhead: {cpu: 1m}}
      waitingPod: {}
      candidateNode.metadata.labels: {pool: web}
      allocatable: {pods: 9}
    concludes: {missingForFit: runtimeClass}
  - given: {container: {}, waitingPod.spec.affinity: {podlaw unknown: 0a00}, candidateNode.metadata.labels: {pool: web}, allocatable: {pods: 9}}
    concludes: {missingForFit: pod.spec.affinity.nodeAffinity}
  - given: {container: {}, waitingPod.spec.affinity: {podAffinity: {}}, node: {}, candidateNode.metadata.labels: {pool: web}}
    silent: true

internal: true
define:
  notSelected:
    about: The scheduler's words for a node that the Pod excludes.
    is: '"node(s) didn''t match Pod''s node affinity/selector"'
  mustSelectNode:
    about: Whether the labels of the node count. A Node without any was written by hand, and a Pod that is there already stays.
    is: candidateNode.labels is not empty and not hasArrived
  hasArrived:
    about: Whether the Pod of the request is on the node already. The kubelet has yet to admit a pending one without statuses.
    let:
      sentAs: podOperation otherwise operation
      isListedAsRunning: any other in nodePods where other.presence = "running"  # placement.yaml marks only the Pod of the request
      exists: if sentAs = "CREATE" then pod.uid is not empty or isListedAsRunning else sentAs != "BIND"
      awaitsKubelet: pod.phase = "Pending" and pod.containerStatuses + pod.initContainerStatuses is empty
    is: exists and not awaitsKubelet and pod.boundNode is not empty and pod.boundNode = node.nodeName
  excludingSetting:
    about: The setting of the Pod that excludes the node. Empty if there is none.
    let:
      ofRuntimeClass: if pod.getsClassSelector and pod.usesRuntimeClass then (runtimeClass.addedSelector otherwise {}) else {}
      # The kubelet sets these labels from the same values as `nodeInfo`.
      ofKubelet: >-
        map of key: (if key = "kubernetes.io/os" then candidateNode.system else candidateNode.architecture)
        for key in ["kubernetes.io/os", "kubernetes.io/arch"]
      labels: >-
        map of key: (candidateNode.labels[key] otherwise ofKubelet[key] otherwise "") for key in keys of candidateNode.labels, ofKubelet
        where key in candidateNode.labels or (ofKubelet[key] otherwise "") is not empty
    is: >-
      if not matchesSelector(waitingPod.nodeSelector, labels) then "nodeSelector"
      else if not matchesTerms(waitingPod.terms, labels, node.nodeName) then "required node affinity"
      else if not matchesSelector(ofRuntimeClass, labels) then "RuntimeClass"
      else ""
  selectsByVariable:
    about: Whether the node selector or the required node affinity has a variable of a manifest.
    is: >-
      (any key in keys of waitingPod.nodeSelector where hasVariable([key, waitingPod.nodeSelector[key]]))
      or (any term in waitingPod.terms where (any one in term.matchExpressions where hasVariable([one.key] + one.values)))

  # The subpolicy `diagnosis` shares the following definitions.
  matchesSelector:
    about: Whether a node selector can match.
    given: {selector: map of text, labels: map of text}
    is: every key in unmatchedKeys(selector, labels) where isOpenLabel(labels, key, valuesOfLabel(selector, key))
  isOpenLabel:
    about: Whether a requirement on a label may hold or not. A node that was written by hand can lack the labels of every kubelet.
    given: {labels: map of text, key: text, wanted: list of text}
    is: hasVariable([key] + wanted) or (key in ["kubernetes.io/os", "kubernetes.io/arch"] and key not in labels)
  hasVariable:
    about: Whether a key or value has a variable, such as $POOL. No label can have these characters.
    given: {texts: list of text}
    is: any one in texts where contains(one, "$") or contains(one, "{")
  unmatchedKeys:
    about: The keys of a node selector that a node lacks, or has with a different value.
    given: {selector: map of text, labels: map of text}
    is: list of key for key in keys of selector where not (selector[key] in valuesOfLabel(labels, key))
  valuesOfLabel:
    about: The value of a label, as a list that is empty if there is no such label.
    given: {labels: map of text, key: text}
    is: list of labels[name] for name in keys of labels where name = key
  matchesTerms:
    about: Whether a required node affinity matches a node.
    given: {terms: list of NodeTerm, labels: map of text, name: text}
    is: terms is empty or (any term in terms where matchesTerm(term, labels, name))
  matchesTerm:
    about: Whether a term matches a node. An empty one matches none. Without a name, the node has no fields to compare.
    given: {term: NodeTerm, labels: map of text, name: text}
    is: >-
      (term.matchExpressions + term.matchFields) is not empty
      and (every requirement in term.matchExpressions
      where meetsRequirement(requirement, valuesOfLabel(labels, requirement.key)) or isOpenLabel(labels, requirement.key, requirement.values))
      and (name is empty or (every requirement in term.matchFields where meetsRequirement(requirement, [name])))
  meetsRequirement:
    about: Whether a requirement holds for the value of its label or field.
    given: {requirement: NodeRequirement, actual: list of text}
    let:
      operator: requirement.operator
      # Gt and Lt compare two single values, which `join` takes out of their lists.
      actualNumber: join(actual, "")
      bound: join(requirement.values, "")
    is: >-
      if operator = "In" then (any label in actual where label in requirement.values)
      else if operator = "NotIn" then (no label in actual where label in requirement.values)
      else if operator = "Exists" then actual is not empty
      else if operator = "DoesNotExist" then actual is empty
      else if operator = "Gt" then isSmallerNumber(bound, actualNumber)
      else isSmallerNumber(actualNumber, bound)
  isSmallerNumber:
    about: Whether two texts are whole numbers, and the first is smaller.
    given: {low: text, high: text}
    is: >-
      (every number in [low, high] where matches(number, "[0-9]+"))
      and quantity(low) is present and quantity(high) is present and quantity(low) < quantity(high)
