# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/tests.schema.json
tests: two LimitRanges reject
cases:
- name: only the first one is reported for a Pod
  given:
    container: {limits: {cpu: 3}}
    limitRange: {max: {cpu: 1}}
    secondLimitRange: {max: {cpu: 2}}
  expect:
    allowed: false
    denies: ["maximum cpu usage per Container is 1, but limit is 3"]
- name: only the first one is reported for a claim
  given:
    claim: {requests: {storage: 3Gi}}
    limitRange: {type: PersistentVolumeClaim, max: {storage: 1Gi}}
    secondLimitRange: {type: PersistentVolumeClaim, max: {storage: 2Gi}}
  expect:
    allowed: false
    denies: ["maximum storage usage per PersistentVolumeClaim is 1Gi, but request is 3Gi"]
