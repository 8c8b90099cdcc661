tests: house
cases:
- name: a Job without a limit, where none is needed
  given: {container: {}, owner: {kind: Job}, namespace: {metadata: {labels: {memory-limits: optional}}}}
  expect: {allowed: true, values: {container.requests.memory: 512Mi}}
