examples of:
  unchanged in a resize:
  - about: only the request changes
    given:
      container: {requests: {cpu: 2}, limits: {cpu: 2}}
      oldContainer: {requests: {cpu: 1}, limits: {cpu: 2}}
      limitRange: {max: {cpu: 1}}
    silent: true
  - about: only the limit changes
    given:
      container: {requests: {cpu: 1}, limits: {cpu: 1}}
      oldContainer: {requests: {cpu: 1}, limits: {cpu: 2}}
      limitRange: {max: {cpu: 1}}
    silent: true
  - about: a limit is added
    given: {container: {requests: {cpu: 1}, limits: {cpu: 2}}, oldContainer: {requests: {cpu: 1}}, limitRange: {max: {cpu: 1}}}
    silent: true
  - about: a limit is removed
    given: {container: {requests: {cpu: 1}}, oldContainer: {requests: {cpu: 1}, limits: {cpu: 2}}, limitRange: {max: {cpu: 1}}}
    silent: true
  - about: a min counts as a bound
    given:
      container: {requests: {cpu: 1}, limits: {cpu: 2}}
      oldContainer: {requests: {cpu: 1}, limits: {cpu: 2}}
      limitRange: {type: Pod, min: {cpu: 3}}
    concludes: {}
  - about: so does a ratio
    given:
      container: {requests: {cpu: 1}, limits: {cpu: 2}}
      oldContainer: {requests: {cpu: 1}, limits: {cpu: 2}}
      limitRange: {maxLimitRequestRatio: {cpu: 1}}
    concludes: {}
  - about: amounts that stay missing are unchanged
    given: {container: {}, oldContainer: {}, limitRange: {type: Pod, max: {cpu: 1}}}
    concludes: {}
  - about: a container is not compared with the stored total
    given:
      container: {requests: {cpu: 2}, limits: {cpu: 2}}
      oldContainer: {requests: {cpu: 1}, limits: {cpu: 1}}
      limitRange: {max: {cpu: 1}}
      sidecar: {requests: {cpu: 3}, limits: {cpu: 3}}
      oldSidecar: {requests: {cpu: 1}, limits: {cpu: 1}}
    silent: true
  - kubernetes: "1.37"
    given:
      container: {requests: {cpu: 1}, limits: {cpu: 2}}
      oldContainer: {requests: {cpu: 1}, limits: {cpu: 2}}
      limitRange: {max: {cpu: 1}}
    silent: true

  unchanged in a claim:
  - kubernetes: "1.37"
    given: {oldClaim: {requests: {storage: 2Gi}}, claim: {requests: {storage: 2Gi}}}
    silent: true
