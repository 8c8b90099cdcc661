# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: new-pod-status
version: 0.1.0
about: What the author of a new Pod writes into its status never reaches the node.

rules:
- name: reset
  about: >-
    The QoS class is the exception. The placement writes it again. No annotation makes a new Pod static: the kubelet
    overwrites the source, and never runs a mirror Pod that lacks its static Pod.
  source: pod.podStrategy.PrepareForCreate, rest.WipeObjectMetaSystemFields, config.podStorage.merge, kubelet.HandlePodAdditions
  when: (pod.uid is empty or (node.nodeName is not empty and pod.boundNode is empty)) and not twinRuns
  conclude:
    resetFields: >-
      ["status", "metadata.deletionTimestamp", "metadata.annotations.kubernetes.io/config.source",
      "metadata.annotations.kubernetes.io/config.mirror"]
  examples:
  - about: a new Pod
    question: placement
    given: {container: {}, pod.status: {phase: Succeeded}}
    concludes: {resetFields: [status, metadata.deletionTimestamp, metadata.annotations.kubernetes.io/config.source, metadata.annotations.kubernetes.io/config.mirror]}
  - about: a stored Pod keeps its status
    question: placement
    given: {container: {}, pod.metadata: {uid: u}}
    silent: true
  - about: on a node, only if it is bound; otherwise it cannot have run
    question: placement
    given: {container: {}, pod.metadata: {uid: u}, node.metadata: {name: a}}
    concludes: {resetFields: [status, metadata.deletionTimestamp, metadata.annotations.kubernetes.io/config.source, metadata.annotations.kubernetes.io/config.mirror]}
  - {about: it is bound, question: placement, given: {container: {}, pod.metadata: {uid: u}, pod.spec: {nodeName: a}, node.metadata: {name: a}}, silent: true}
  - about: one that is on the node keeps it, too
    question: placement
    given: {container: {}, nodePods: [{metadata: {name: web, uid: u}}]}
    silent: true
  - about: a manifest among the Pods of the node is still new
    question: placement
    given: {container: {}, nodePods: [{metadata: {name: web}}]}
    concludes: {resetFields: [status, metadata.deletionTimestamp, metadata.annotations.kubernetes.io/config.source, metadata.annotations.kubernetes.io/config.mirror]}
