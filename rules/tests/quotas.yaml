# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/tests.schema.json
tests: of several ResourceQuotas, one is reported
cases:
- name: of two exceeded quotas, only the first is reported
  given:
    container: {requests: {cpu: 2}}
    quota: {hard: {requests.cpu: 1}, used: {requests.cpu: 0}}
    secondQuota: {hard: {pods: 1}, used: {pods: 1}}
  expect: {denies: ["exceeded quota: compute, requested: requests.cpu=2, used: requests.cpu=0, limited: requests.cpu=1"]}
- name: a missing amount is reported before an exceeded quota
  given:
    container: {requests: {cpu: 2}}
    quota: {hard: {requests.cpu: 1}, used: {requests.cpu: 0}}
    secondQuota: {hard: {limits.cpu: 1}, used: {limits.cpu: 0}}
  expect: {denies: ["failed quota: more-compute: must specify limits.cpu for: app"]}
- name: of two quotas that miss an amount, only the first is reported
  given:
    container: {requests: {cpu: 2}}
    quota: {hard: {limits.cpu: 1}, used: {limits.cpu: 0}}
    secondQuota: {hard: {limits.memory: 1Gi}, used: {limits.memory: 0}}
  expect: {denies: ["failed quota: compute: must specify limits.cpu for: app"]}
- name: an unknown usage in the first quota hides a missing amount in the second
  given:
    container: {requests: {cpu: 2}}
    quota: {hard: {pods: 1}}
    secondQuota: {hard: {limits.cpu: 1}, used: {limits.cpu: 0}}
  expect: {denies: ["status unknown for quota: compute, resources: pods"]}
