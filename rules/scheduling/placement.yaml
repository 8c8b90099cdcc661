# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: placement
version: 0.5.1
about: >-
  Which Pods count as being on the node, each once, with the QoS class and the priority that the API server stores. A request may
  list Pods of other nodes, duplicates, or the Pod that it asks about.

# For example, a request asks about the Pod web on node a, and lists four Pods in `nodePods`:
#
#   0   web, running on a   is the twin, and is marked "replaced"; the Pod of the request takes its place as "running"
#   1   api, on a           counts as it is
#   2   api, on a           is marked "duplicate", with a warning; entry 1 is its original
#   3   db, on b            is marked "elsewhere", with a warning
#
# Terms:
#   Placement    what to change in a Pod before later rules see it; a field that is `absent` changes nothing
#   arrival      the Placement of the Pod of the request; `placements` has those of the listed Pods
#   twin         the listed Pod that is the Pod of the request, by its UID or as its namesake
#   original     the earlier entry of a Pod that is listed twice
#   namesakes    two unfinished Pods with the same namespace and name
#   presence     the mark that tells later rules how a Pod counts; it is empty for an ordinary Pod on the node
#
#   presence     meaning                                                          set by
#   new          the Pod of the request, which is not on the node yet             the rule "the Pod of the request"
#   running      the Pod of the request, whose twin is on the node already        the same rule
#   replaced     the twin, whose requests must not be counted a second time       the rule "the Pod needs room once"
#   duplicate    a further entry for the same Pod                                 the rule "a Pod on the node"
#   elsewhere    a Pod of another node, or one that waits for the scheduler       the same rule
#   unbound      a Pod that names no node, and counts only if it has statistics   podlaw, before these rules run

rules:
# Step 1: find the Pods of other nodes. This comes first, because none of them can be the twin.
- name: Pod of another node
  source: podlaw
  for each: {other: nodePods}
  when: other.isElsewhere
  choose: other.position
  into: elsewhere
  examples:
  - about: it is no twin of the Pod of the request
    question: placement
    given: {container: {}, node.metadata: {name: a}, nodePods: [{metadata: {name: web}, spec: {nodeName: b}}]}
    concludes:
      arrival: {patch: {podlaw: {presence: new}, status: {qosClass: BestEffort}}}
      placements: [{index: 0, patch: {podlaw: {presence: elsewhere}}}]
  - about: a Pod without a node may be on this one
    question: placement
    given: {node.metadata: {name: a}, nodePods: [{spec: {nodeName: a}}, {}]}
    silent: true

- name: bound elsewhere
  source: podlaw
  for each: {other: nodePods}
  # Only the first of these Pods gets the warning, which counts them all.
  when: other.isElsewhere and (no earlier in before(nodePods, other) where earlier.position in elsewhere)
  warn: 'Pods of other nodes do not count: {size(elsewhere)}, such as {other.name} on {other.chosenNode}'
  explain: {at: 'message "nodePods[{other.position}].spec.nodeName"'}
  examples:
  - about: the Pods of a whole cluster get one warning
    question: placement
    given: {node.metadata: {name: a}, nodePods: [{}, {metadata: {name: api}, spec: {nodeName: b}}, {spec: {nodeName: c}}]}
    warns: ["Pods of other nodes do not count: 2, such as api on b"]

# Step 2: put the Pod of the request on the node, in the place of its twin if it has one
- name: the Pod of the request
  about: >-
    If the node has this Pod already, it takes that place, and the identity that its author could not write. A manifest alone does
    not show that it runs.
  source: pod.podStrategy.PrepareForCreate, priority.admitPod, runtimeclass.setScheduling
  let:
    presence: if twinRuns and (twin.presence otherwise "") is empty then "running" else "new"
    uid: if pod.uid is empty then twin.uid else absent
    mirror: if not twinRuns or (twin.mirrorAnnotation otherwise "") is empty then absent else twin.mirrorAnnotation
    priority: pod.priority otherwise (if pod.priorityClassName is empty then twin.writtenPriority else pod.priorityOfClass)
    isDaemon: if (owner.ownKind otherwise "") = "DaemonSet" then true else absent
    ofClass: if pod.getsClassSelector and pod.usesRuntimeClass then runtimeClass.addedTolerations otherwise [] else []
  conclude:
    arrival: >-
      Placement(index: twin.position, presence: presence, uid: uid, mirror: mirror, priority: priority,
      qosClass: qosClass, isDaemon: isDaemon, addedTolerations: if ofClass is empty then absent else ofClass)
  examples:
  - question: placement
    given: {container: {}}
    concludes: {arrival: {patch: {podlaw: {presence: new}, status: {qosClass: BestEffort}}}}

- name: the Pod needs room once
  source: podlaw
  for each: {other: nodePods}
  when: twin is present and twin.position = other.position and other.presence is empty
  conclude:
    placements: >-
      Placement(index: other.position, presence: "replaced",
      uid: absent, mirror: absent, priority: absent, qosClass: absent, isDaemon: absent, addedTolerations: absent)
  keep: each
  examples:
  - question: placement
    given: {container: {}, nodePods: [{metadata: {name: api}}, {metadata: {name: web}}]}
    concludes: {placements: [{index: 1, patch: {podlaw: {presence: replaced}}}]}
  - {question: placement, given: {container: {}, nodePods: [{metadata: {name: web}, status: {phase: Failed}}]}, silent: true}

# Step 3: mark the listed Pods that do not count, warn about them, and fill in missing priorities
- name: not scheduled
  source: podlaw
  let:
    waiting: >-
      list of other for other in nodePods
      where other.isUnscheduled and other.presence is empty and (arrival.index is absent or other.position != arrival.index)
    example: item(waiting, 0)
  when: example is present
  warn: 'Pods that the scheduler has not placed do not count: {size(waiting)}, such as {example.name}; set spec.nodeName to count one'
  explain: {at: '"nodePods"'}
  examples:
  - question: placement
    given: {nodePods: [{metadata: {name: web}}, {metadata: {name: api}, status: {conditions: [{type: PodScheduled, status: "False"}]}}]}
    warns: ["Pods that the scheduler has not placed do not count: 1, such as api; set spec.nodeName to count one"]
  - about: nobody has listed a Pod of the manifests as being on the node
    question: placement
    given: {nodePods: [{podlaw: {presence: unbound}, status: {conditions: [{type: PodScheduled, status: "False"}]}}]}
    silent: true
  - about: the Pod of the request counts, also while it waits
    question: placement
    given: {container: {}, nodePods: [{metadata: {name: web}, status: {conditions: [{type: PodScheduled, status: "False"}]}}]}
    silent: true

- name: a Pod on the node
  about: A Pod is marked if it does not count, and gets the priority of its class if it states none.
  source: priority.admitPod
  for each: {other: nodePods}
  let: {isAway: other.position in elsewhere or other.isUnscheduled}
  when: isAway or other.original is present or (other.writtenPriority is absent and other.priorityOfClass is present)
  conclude:
    placements: >-
      Placement(index: other.position,
      presence: if isAway then "elsewhere"
      else if other.original is present then "duplicate"
      else absent,
      uid: absent, mirror: absent, priority: other.priorityOfClass, qosClass: absent, isDaemon: absent, addedTolerations: absent)
  keep: each
  examples:
  - question: placement
    given:
      nodePods:
      - {metadata: {name: a}, spec: {priorityClassName: system-node-critical}}
      - {metadata: {name: a}}
      - {spec: {priorityClassName: system-cluster-critical}}
      - {spec: {priorityClassName: high}}
      - {spec: {priorityClassName: high, priority: 7}}
    concludes:
      placements:
      - {index: 0, patch: {spec: {priority: 2000001000}}}
      - {index: 1, patch: {podlaw: {presence: duplicate}}}
      - {index: 2, patch: {spec: {priority: 2000000000}}}
      - {index: 3, patch: {spec: {priority: 7}}}
  - about: only a Pod that says so waits for the scheduler
    question: placement
    given:
      nodePods:
      - {status: {conditions: [{type: Ready, status: "False"}, {type: PodScheduled, status: "False"}]}}
      - {status: {conditions: [{type: Ready, status: "False"}, {type: PodScheduled, status: "True"}]}}
      - {spec: {nodeName: a}, status: {conditions: [{type: PodScheduled, status: "False"}]}}
    concludes: {placements: [{index: 0, patch: {podlaw: {presence: elsewhere}}}]}
  - about: a nominated Pod counts on its node
    question: placement
    given:
      node: {metadata: {name: a}}
      nodePods:
      - {status: {nominatedNodeName: a, conditions: [{type: PodScheduled, status: "False"}]}}
      - {status: {nominatedNodeName: b, conditions: [{type: PodScheduled, status: "False"}]}}
    concludes: {placements: [{index: 1, patch: {podlaw: {presence: elsewhere}}}]}
  - about: without a Node, this may be that node
    question: placement
    given: {nodePods: [{status: {nominatedNodeName: a, conditions: [{type: PodScheduled, status: "False"}]}}]}
    silent: true
  - about: a copy of such a Pod that is on the node is no duplicate
    question: placement
    given:
      nodePods:
      - {metadata: {name: a, uid: u}, status: {conditions: [{type: PodScheduled, status: "False"}]}}
      - {metadata: {name: a, uid: u}, spec: {nodeName: a}}
    concludes: {placements: [{index: 0, patch: {podlaw: {presence: elsewhere}}}]}

- name: duplicate Pod
  source: podlaw
  for each: {other: nodePods}
  when: other.original is present and other.presence is empty
  warn: Pod {other.name} is listed twice on the node; only the first counts
  explain: {at: 'message "nodePods[{other.position}].metadata"'}
  examples:
  - question: placement
    given: {nodePods: [{metadata: {name: a, uid: u}}, {metadata: {name: b, uid: u}}]}
    warns: [Pod b is listed twice on the node; only the first counts]
  - {question: placement, given: {nodePods: [{metadata: {name: a}}, {metadata: {name: a, namespace: shop}}, {}, {}]}, silent: true}

internal: true
define:
  # Whether the Pod of the request is listed
  twin:
    about: The Pod on the node that has the UID of the Pod of the request, or else its namespace and name.
    let:
      byUid: first other in nodePods where other.uid = pod.uid and other.position not in elsewhere
      byName: first other in nodePods where other.name = pod.name and areNamesakes(other, pod) and other.position not in elsewhere
    is: (if pod.uid is empty then absent else byUid) otherwise byName
  twinRuns:
    about: >-
      Whether the Pod of the request is on the node already: it runs, or it is stored and no longer waits for a node.
    is: >-
      twin is present
      and (twin.phase = "Running" or (twin.uid is not empty and (twin.phase != "Pending" or twin.boundNode is not empty)))

  # Whether a Pod is listed twice
  original:
    about: The earlier Pod on the node of which a Pod is a duplicate.
    given: {listed: Pod}
    let:
      byUid: first other in before(nodePods, listed) where other.uid = listed.uid and not other.isUnscheduled
      byName: >-
        first other in before(nodePods, listed)
        where other.name = listed.name and areNamesakes(other, listed) and not other.isUnscheduled
    is: >-
      (if nodeRepeatsUids and listed.uid is not empty then byUid else absent)
      otherwise (if nodeRepeatsNames then byName else absent)
  nodeRepeatsUids:
    about: Whether two Pods on the node have the same UID.
    is: size(distinct(list of other.uid for other in nodePods)) != size(nodePods)
  nodeRepeatsNames:
    about: Whether two Pods on the node have the same name. On most nodes, this saves a search for each Pod.
    is: size(distinct(list of other.name for other in nodePods)) != size(nodePods)

  # Which node a Pod is on
  isElsewhere:
    about: Whether a Pod belongs to another node. Rules that use this run only with a Node, so other requests can share a cached answer.
    given: {listed: Pod}
    is: node.nodeName is not empty and listed.chosenNode is not empty and listed.chosenNode != node.nodeName
  isUnscheduled:
    about: Whether a Pod waits for the scheduler. One without a node and without that condition was written by hand, and counts.
    given: {listed: Pod}
    is: listed.chosenNode is empty and (any one in listed.conditions where one.type = "PodScheduled" and one.status = "False")
  chosenNode:
    about: The node that a Pod is bound to, or else the one on which the scheduler keeps room for it.
    given: {listed: Pod}
    is: if listed.boundNode is empty then listed.nominatedNode else listed.boundNode

  # Comparing names
  areNamesakes:
    about: Whether two unfinished Pods have the same namespace and name.
    given: {left: Pod, right: Pod}
    is: >-
      left.name is not empty and left.name = right.name and not left.isFinished and not right.isFinished
      and namespaceOrDefault(left.namespace) = namespaceOrDefault(right.namespace)
  namespaceOrDefault:
    internal: false
    about: The namespace of an object that may name none.
    given: {name: text}
    is: if name is empty then "default" else name

  # Priorities
  priorityOfClass:
    about: The priority that the class of a Pod stands for. Absent if neither the request nor a Pod on the node tells it.
    given: {listed: Pod}
    let:
      podOfSameClass: >-
        first other in nodePods where other.priorityClassName = listed.priorityClassName and other.writtenPriority is present
    is: >-
      if listed.priorityClassName is empty then absent
      else if priorityClass is present and priorityClass.name = listed.priorityClassName then priorityClass.value
      else if listed.priorityClassName = "system-node-critical" then 2000001000
      else if listed.priorityClassName = "system-cluster-critical" then 2000000000
      else podOfSameClass.writtenPriority
