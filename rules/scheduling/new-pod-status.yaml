# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: new-pod-status
version: 0.1.0
about: What the author of a new Pod writes into its status never reaches the node.

rules:
- name: reset
  about: >-
    A Pod is new if it has no UID, and does not run on the node already (`twinRuns`). Its status is reset; placement.yaml then
    writes the QoS class again. No annotation makes a new Pod static: the kubelet overwrites the source, and never runs a mirror
    Pod that lacks its static Pod.
  source: pod.podStrategy.PrepareForCreate, rest.WipeObjectMetaSystemFields, config.podStorage.merge, kubelet.HandlePodAdditions
  when: pod.uid is empty and not twinRuns
  conclude: {resetFields: writtenByServer}
  examples:
  - about: a new Pod
    question: placement
    given: {container: {}, pod.status: {phase: Succeeded}}
    concludes:
      resetFields:
      - status
      - metadata.deletionTimestamp
      - metadata.annotations.kubernetes.io/config.source
      - metadata.annotations.kubernetes.io/config.mirror
  - about: a stored Pod keeps its status
    question: placement
    given: {container: {}, pod.metadata: {uid: u}}
    silent: true
  - about: so does one that is on the node
    question: placement
    given: {container: {}, nodePods: [{metadata: {name: web, uid: u}}]}
    silent: true
  - about: a manifest among the Pods of the node is still new
    question: placement
    given: {container: {}, nodePods: [{metadata: {name: web}}]}
    concludes:
      resetFields:
      - status
      - metadata.deletionTimestamp
      - metadata.annotations.kubernetes.io/config.source
      - metadata.annotations.kubernetes.io/config.mirror

- name: Pod that never had a node
  about: A UID does not show that a Pod has run. One that is not bound to a node is reset, too.
  source: podlaw
  # The loop over `[node]` limits the rule to requests with a Node, so that others can share a cached answer.
  for each: {target: "[node]"}
  when: pod.uid is not empty and pod.boundNode is empty and not twinRuns
  conclude: {resetFields: writtenByServer}
  keep: first
  examples:
  - about: a stored Pod that is not bound
    question: placement
    given: {container: {}, pod.metadata: {uid: u}, node: {}}
    concludes:
      resetFields:
      - status
      - metadata.deletionTimestamp
      - metadata.annotations.kubernetes.io/config.source
      - metadata.annotations.kubernetes.io/config.mirror
  - about: a bound Pod keeps its status
    question: placement
    given: {container: {}, pod.metadata: {uid: u}, pod.spec: {nodeName: a}, node: {}}
    silent: true
  - about: so does one that the node lists
    question: placement
    given: {container: {}, pod.metadata: {uid: u}, nodePods: [{metadata: {uid: u}}], node: {}}
    silent: true
  - {about: the rule above covers a new Pod, question: placement, given: {container: {}, node: {}}, silent: true}

internal: true
define:
  writtenByServer:
    about: The fields that the author of a Pod cannot set.
    is: >-
      ["status", "metadata.deletionTimestamp", "metadata.annotations.kubernetes.io/config.source",
      "metadata.annotations.kubernetes.io/config.mirror"]
