# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: reported-limits-on-node
version: 0.1.0
about: The total limits in the answer about a stored Pod. As in ../pod/reported-limits.yaml, all other rules read the declared ones.

rules:
- name: partial sum
  source: resource.PodLimits
  since: "1.38"
  conclude: {podLimits: "asEnforced(podLimits, pod)"}
  keep: last
  examples:
  - given: {container: {limits: {cpu: 1, memory: 1Gi}}, secondContainer: {limits: {cpu: 1}}}
    concludes: {podLimits: {cpu: 2}}
  - about: a limit of 0 is none, even with overhead
    given: {container: {limits: {cpu: 0}}, pod.spec: {overhead: {cpu: 1}}}
    concludes: {podLimits: {}}
  - {kubernetes: "1.37", given: {container: {limits: {cpu: 1}}, secondContainer: {}}, silent: true}
