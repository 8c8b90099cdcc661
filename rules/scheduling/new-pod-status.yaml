# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: new-pod-status
version: 0.1.0
about: What the author of a new Pod writes into its status never reaches the node.

rules:
- name: reset
  about: The QoS class is the exception. The placement writes it again.
  source: pod.podStrategy.PrepareForCreate, rest.WipeObjectMetaSystemFields
  when: pod.uid is empty and twin is absent
  conclude: {resetFields: '["status", "metadata.deletionTimestamp"]'}
  examples:
  - about: a new Pod
    question: placement
    given: {container: {}, pod.status: {phase: Succeeded}}
    concludes: {resetFields: [status, metadata.deletionTimestamp]}
  - about: a stored Pod keeps its status
    question: placement
    given: {container: {}, pod.metadata: {uid: u}}
    silent: true
  - about: so does one that is on the node
    question: placement
    given: {container: {}, nodePods: [{metadata: {name: web}}]}
    silent: true
