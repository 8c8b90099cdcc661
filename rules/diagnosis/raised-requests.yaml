# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: raised-requests
version: 0.1.0
about: Whether the update that follows a patch with a higher request may have no room, and what to do then.

rules:
- name: room for the update
  about: >-
    An old Pod is smaller than a new one, so it keeps at most one new Pod off its node. An update therefore finishes if the nodes hold
    all replicas with the higher request, and one more if it needs an extra Pod.
  source: deployment.reconcileOldReplicaSets, statefulset.updateStatefulSet, daemon.rollingUpdate
  let:
    capacity: plannedUpdate.capacity  # how many new Pods the nodes hold once the old ones are gone
    hasExtraPod: needsExtraPod otherwise false
    makeRoom: if plannedUpdate.kind = "DaemonSet" then "move other Pods off the full nodes" else "add a node"
    stoppedPod: if plannedUpdate.replicas = 1 then "the only Pod" else "one Pod"
    stopFirst: >-
      if not hasExtraPod then ""
      else ", or set maxUnavailable: 1, which stops " + stoppedPod + " first"
  when: plannedUpdate.kind in ["Deployment", "StatefulSet", "DaemonSet"]
  first:
  - when: capacity is absent
    conclude:
      roomWarning: >-
        message "The update may have no room: the nodes were not checked. If a new Pod stays Pending, {makeRoom}{stopFirst}."
  - when: capacity < plannedUpdate.replicas
    conclude:
      roomWarning: >-
        "The update may get stuck: with the higher request, the nodes have no room for " + plural(plannedUpdate.replicas - capacity, "Pod")
        + message " of {plannedUpdate.replicas}. Before you apply it, {makeRoom}."
  - when: capacity = plannedUpdate.replicas and hasExtraPod
    conclude:
      roomWarning: >-
        message "The update may have no room, because old Pods keep theirs until new ones are ready.
        If a new Pod stays Pending, {makeRoom}{stopFirst}."
  examples:
  - about: no room for the extra Pod
    given: {plannedUpdate: {replicas: 1, capacity: 1, workload: {kind: Deployment}}}
    concludes:
      roomWarning: >-
        The update may have no room, because old Pods keep theirs until new ones are ready. If a new Pod stays Pending, add a node, or set
        maxUnavailable: 1, which stops the only Pod first.
  - about: room for the extra Pod
    given: {plannedUpdate: {replicas: 1, capacity: 2, workload: {kind: Deployment}}}
    silent: true
  - about: a StatefulSet needs no extra Pod
    given: {plannedUpdate: {replicas: 2, capacity: 2, workload: {kind: StatefulSet}}}
    silent: true
  - about: stopping a Pod first does not help if the replicas do not fit
    given: {plannedUpdate: {replicas: 3, capacity: 2, workload: {kind: Deployment}}}
    concludes:
      roomWarning: >-
        The update may get stuck: with the higher request, the nodes have no room for 1 Pod of 3. Before you apply it, add a node.
  - about: the Pods of a DaemonSet cannot use a new node
    given: {plannedUpdate: {replicas: 3, capacity: 1, workload: {kind: DaemonSet}}}
    concludes:
      roomWarning: >-
        The update may get stuck: with the higher request, the nodes have no room for 2 Pods of 3. Before you apply it, move other Pods
        off the full nodes.
  - about: the nodes cannot be read
    given: {plannedUpdate: {replicas: 2, workload: {kind: Deployment}}}
    concludes:
      roomWarning: >-
        The update may have no room: the nodes were not checked. If a new Pod stays Pending, add a node, or set maxUnavailable: 1, which
        stops one Pod first.
  - about: the same without an extra Pod
    given: {plannedUpdate: {replicas: 2, workload: {kind: StatefulSet}}}
    concludes:
      roomWarning: 'The update may have no room: the nodes were not checked. If a new Pod stays Pending, add a node.'
  - about: a Job has no update
    given: {plannedUpdate: {replicas: 2, capacity: 1, workload: {kind: Job}}}
    silent: true
