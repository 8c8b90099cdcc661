examples of:
  totals:
  - given: {container: {requests: {cpu: 1}, limits: {cpu: 2}}}
    concludes: {podRequests: {cpu: 1}, podLimits: {cpu: 2}}
  - about: the limits are added up even if one container has none
    until: "1.38"
    given: {container: {limits: {memory: 1Gi}}, sidecar: {}}
    concludes: {podLimits: {memory: 1Gi}}
  - about: swap is no part of the total
    since: "1.38"
    given: {container: {limits: {cpu: 1, swap: 1Gi}}}
    concludes: {podLimits: {cpu: 1}}
  - {since: "1.38", given: {container: {requests: {cpu: 1, swap: 1Gi}}}, concludes: {podRequests: {cpu: 1}}}
  - {until: "1.38", given: {container: {requests: {cpu: 1, swap: 1Gi}}}, concludes: {podRequests: {cpu: 1, swap: 1Gi}}}
  - about: LimitRanger takes each pod-level amount from its own list
    given: {container: {}, podLevel: {requests: {cpu: 1}, limits: {cpu: 2}}}
    concludes: {limitRangerPodRequests: {cpu: 1}, limitRangerPodLimits: {cpu: 2}}
