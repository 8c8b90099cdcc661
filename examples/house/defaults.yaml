ruleset: house-defaults
version: 1.0.0
stage: houseDefaults
rules:
- name: memory request
  for each: {container: pod.containers}
  when: pod.spec.resources is absent
  fill: container.requests["memory"]
  with: 'if (owner.kind otherwise "") in ["Job", "CronJob"] then 512Mi else 128Mi'
  examples:
  - {given: {container: {}, owner: {kind: Job}}, fills: {container.requests.memory: 512Mi}}
  - {given: {container: {}, owner: {kind: Deployment}}, fills: {container.requests.memory: 128Mi}}
