# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/tests.schema.json
tests: of several ResourceQuotas, one is reported
cases:
- name: only the first that is exceeded
  given:
    container: {requests: {cpu: 2}}
    quota: {hard: {requests.cpu: 1}, used: {requests.cpu: 0}}
    secondQuota: {hard: {pods: 1}, used: {pods: 1}}
  expect: {denies: ["exceeded quota: compute, requested: requests.cpu=2, used: requests.cpu=0, limited: requests.cpu=1"]}
- name: a missing amount before one that is exceeded
  given:
    container: {requests: {cpu: 2}}
    quota: {hard: {requests.cpu: 1}, used: {requests.cpu: 0}}
    secondQuota: {hard: {limits.cpu: 1}, used: {limits.cpu: 0}}
  expect: {denies: ["failed quota: more-compute: must specify limits.cpu for: app"]}
- name: only the first with a missing amount
  given:
    container: {requests: {cpu: 2}}
    quota: {hard: {limits.cpu: 1}, used: {limits.cpu: 0}}
    secondQuota: {hard: {limits.memory: 1Gi}, used: {limits.memory: 0}}
  expect: {denies: ["failed quota: compute: must specify limits.cpu for: app"]}
- name: an unknown usage before a missing amount
  given:
    container: {requests: {cpu: 2}}
    quota: {hard: {pods: 1}}
    secondQuota: {hard: {limits.cpu: 1}, used: {limits.cpu: 0}}
  expect: {denies: ["status unknown for quota: compute, resources: pods"]}
