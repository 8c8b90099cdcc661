examples of:
  need:
  - about: any pod-level amount frees the containers
    until: "1.38"
    given:
      object: {kind: Pod}
      template: {quotaUsage: {}, podLimits: {cpu: 2, memory: 1Gi}}
      podSpec: {resources: {limits: {cpu: 2}}, containers: [{resources: {limits: {memory: 1Gi}}}, {}]}
    concludes:
      quotaNeeds:
      - {quota: "", resource: limits.cpu, atRest: 2, duringUpdates: 2, atFullScale: 2, peak: 2, raiseTo: 2}
      - {quota: "", resource: limits.memory, atRest: 1Gi, duringUpdates: 1Gi, atFullScale: 1Gi, peak: 1Gi, raiseTo: 1Gi}
      - {quota: "", resource: pods, atRest: 1, duringUpdates: 1, atFullScale: 1, peak: 1, raiseTo: 1}
  - about: pod-level cpu does not stand in for memory
    since: "1.38"
    given:
      object: {kind: Pod}
      template: {quotaUsage: {}, podLimits: {cpu: 2, memory: 1Gi}}
      podSpec: {resources: {limits: {cpu: 2}}, containers: [{resources: {limits: {memory: 1Gi}}}, {}]}
    concludes:
      quotaNeeds:
      - {quota: "", resource: limits.cpu, atRest: 2, duringUpdates: 2, atFullScale: 2, peak: 2, raiseTo: 2}
      - {quota: "", resource: limits.memory, atRest: 1Gi, duringUpdates: 1Gi, atFullScale: 1Gi, peak: 1Gi, unsetIn: Pod web}
      - {quota: "", resource: pods, atRest: 1, duringUpdates: 1, atFullScale: 1, peak: 1, raiseTo: 1}
