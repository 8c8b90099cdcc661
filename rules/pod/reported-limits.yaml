# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: reported-limits
version: 0.1.0
about: >-
  From 1.38, a Pod has no total limit of cpu or memory if one container is unlimited. The answer follows Kubernetes, but only after
  all other rules have run, so that a cap on `podLimits` still sees what the other containers declare.
on: [CREATE, UPDATE, UPDATE/resize, UPDATE/status]

rules:
- name: partial sum
  source: resource.PodLimits
  since: "1.38"
  let:
    enforced: asEnforced(podLimits, pod)
    partial: without(podLimits, list of name for name in keys of enforced)
  when: partial is not empty
  conclude: {partialLimits: partial, podLimits: enforced}
  keep: last
  examples:
  - given: {container: {limits: {cpu: 1, memory: 1Gi}}, sidecar: {limits: {cpu: 1}}}
    concludes: {podLimits: {cpu: 2}, partialLimits: {memory: 1Gi}}
  - about: a limit of 0 is none
    given: {container: {limits: {cpu: 1}}, sidecar: {limits: {cpu: 0}}}
    concludes: {podLimits: {}}
  - about: a pod-level limit covers all containers
    given: {container: {limits: {cpu: 1}}, sidecar: {}, podLevel: {limits: {cpu: 2}}}
    silent: true
  - about: a pod-level request does not
    given: {container: {limits: {cpu: 1}}, sidecar: {}, podLevel: {requests: {cpu: 2}}}
    concludes: {podLimits: {}}
