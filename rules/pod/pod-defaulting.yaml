# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: pod-defaulting
version: 0.3.0
about: >-
  When the API server decodes a Pod, it copies each limit without a request to the request. This happens before
  LimitRanger.
on: [CREATE, UPDATE, UPDATE/resize, UPDATE/status]

rules:
- name: limit becomes request
  source: v1.SetDefaults_Pod
  for each:
    container: pod.allContainers
    resource: keys of container.limits where not isLimitOnly(resource)  # from 1.38, swap and pids get no request
  when: container.requests[resource] is absent
  copy: container.limits[resource]
  to: container.requests[resource]
  examples:
  - given: {container: {limits: {cpu: 600m}}}
    fills: {container.requests.cpu: 600m}
  - about: a request of 0 is present
    given: {container: {limits: {cpu: 600m}, requests: {cpu: 0}}}
    silent: true
  - about: so a default request of a LimitRange has no effect
    given: {container: {limits: {cpu: 600m}}, limitRange: {defaultRequest: {cpu: 100m}}}
    fills: {container.requests.cpu: 600m}
  - {until: "1.38", given: {container: {limits: {swap: 1Gi}}}, fills: {container.requests.swap: 1Gi}}
  - {since: "1.38", given: {container: {limits: {swap: 1Gi, pids: 1024}}}, silent: true}
