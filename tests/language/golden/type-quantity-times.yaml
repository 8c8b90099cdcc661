ruleset: sample
version: 1.0.0

rules:
- name: bad
  for each:
    container: pod.containers
    resource: keys of container.limits
  when: container.limits[resource] * 2Gi > 1
  deny: no
  examples:
  - given: {pod: {metadata: {name: web}}}
    silent: true
