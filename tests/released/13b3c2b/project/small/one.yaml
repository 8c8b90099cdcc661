ruleset: one
version: 0.1.0

rules:
- name: bounded
  when: pod.name is empty and size(pod.steps) > 2
  deny: too many
  examples:
  - given: {pod: {spec: {steps: [a, b, c]}}}
    denies: [too many]
  - given: {pod: {metadata: {name: web}, spec: {steps: [a, b, c]}}}
    silent: true
