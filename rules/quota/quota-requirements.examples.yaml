examples of:
  required amounts:
  - about: a pod-level request is not a limit
    since: "1.38"
    given: {container: {}, podLevel: {requests: {cpu: 1}}, quota: {hard: {limits.cpu: 4}, used: {limits.cpu: 0}}}
    denies: ["failed quota: compute: must specify limits.cpu for: app"]
  - about: but it stands in for the requests of the containers
    given: {container: {}, podLevel: {requests: {cpu: 1}}, quota: {hard: {requests.cpu: 4}, used: {requests.cpu: 0}}}
    silent: true
  - about: a request needs no limit
    given: {container: {requests: {cpu: 1}}, quota: {hard: {cpu: 4}, used: {cpu: 0}}}
    silent: true
  - given: {container: {limits: {cpu: 1}}, quota: {hard: {limits.cpu: 4}, used: {limits.cpu: 0}}}
    silent: true
  unknown usage:
  - given: {claim: {requests: {storage: 1Gi}}, quota: {hard: {requests.storage: 4Gi}}}
    denies: ["status unknown for quota: compute, resources: requests.storage"]
