# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/tests.schema.json
tests: only max is given
cases:
- name: max becomes the limit and the request of a container that declares nothing
  given:
    container: {}
    limitRange: {max: {memory: 768Mi}}
  expect:
    allowed: true
    values: {container.limits.memory: 768Mi, container.requests.memory: 768Mi}
    concludes: {qosClass: Burstable, podRequests: {memory: 768Mi}}
- name: a request above the default limit fails validation, not LimitRanger
  given:
    container: {requests: {cpu: 350m}}
    limitRange: {default: {cpu: 300m}, max: {cpu: 1500m}}
  expect:
    allowed: false
    stage: validation
    denies: [must be less than or equal to cpu limit of 300m]
