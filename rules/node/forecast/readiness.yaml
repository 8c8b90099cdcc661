# yaml-language-server: $schema=../../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: readiness
version: 0.1.1
about: Points out a Node that is not ready. What it reports about pressure and Pods may be as old as its last heartbeat.

rules:
- name: not ready
  source: nodelifecycle.tryUpdateNodeHealth, nodestatus.ReadyCondition
  let:
    unready: first condition in node.conditions otherwise [] where condition.type = "Ready" and condition.status != "True"
  when: node is present and unready is present
  conclude:
    notReady: >-
      message "Node {node.name} is not Ready"
      + (if unready.since is empty then "" else message " since {unready.since}")
      + (if unready.words is empty then "." else ": " + withoutEnd(unready.words, ".") + ".")
      + (if unready.status = "Unknown" then " Its kubelet does not report, so what follows may be old." else "")
      + message " See `kubectl describe node {node.name}` for its events, and the kubelet's log on the node."
  examples:
  - about: the node is lost
    question: newPod
    given:
      first: {}
      node:
        metadata: {name: n1}
        status:
          conditions:
          - {type: Ready, status: Unknown, message: Kubelet stopped posting node status., lastTransitionTime: '2027-01-01T00:00:00Z'}
    concludes:
      notReady: >-
        Node n1 is not Ready since 2027-01-01T00:00:00Z: Kubelet stopped posting node status. Its kubelet does not report, so what follows
        may be old. See `kubectl describe node n1` for its events, and the kubelet's log on the node.
  - about: the kubelet reports a problem
    question: newPod
    given: {first: {}, node: {metadata: {name: n1}, status: {conditions: [{type: Ready, status: "False"}]}}}
    concludes:
      notReady: Node n1 is not Ready. See `kubectl describe node n1` for its events, and the kubelet's log on the node.
  - about: it is ready
    question: newPod
    given: {first: {}, node.status: {conditions: [{type: DiskPressure, status: "False"}, {type: Ready, status: "True"}]}}
    silent: true
