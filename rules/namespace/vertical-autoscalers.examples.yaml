examples of:
  above maximum:
  - about: the lowest maximum for containers bounds the limit
    given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      limitRanges.0.spec:
        limits: [{type: Container, max: {memory: 8Gi}}, {type: Container, max: {memory: 4Gi}}, {type: Pod, max: {memory: 3Gi}}]
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: []}
    concludes:
      largestPods:
      - {object: 0, template: 0, scaler: second, amounts: [{container: app, resource: memory, request: 2Gi, limit: 4Gi}]}
  - about: the policy wins against the LimitRange
    given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      limitRanges.0.spec: {limits: [{type: Container, max: {memory: 4Gi}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: app, minAllowed: {memory: 3Gi}, maxAllowed: {memory: 5Gi}}]}
    concludes:
      largestPods:
      - {object: 0, template: 0, scaler: second, amounts: [{container: app, resource: memory, request: 3Gi, limit: 6Gi}]}
  - about: a limit that stays bounds the request
    given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: app, controlledValues: RequestsOnly}]}
    concludes:
      largestPods:
      - {object: 0, template: 0, scaler: second, amounts: [{container: app, resource: memory, request: 2Gi, limit: 2Gi}]}
  - about: cpu counts in thousandths
    given:
      podSpec: {containers: [{name: app, resources: {requests: {cpu: 100m}, limits: {cpu: 150m}}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: app, maxAllowed: {cpu: 300m}}]}
    concludes:
      largestPods:
      - {object: 0, template: 0, scaler: second, amounts: [{container: app, resource: cpu, request: 300m, limit: 450m}]}
  - about: no bound, and 0 is none
    given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: app, minAllowed: {memory: 3Gi}, maxAllowed: {memory: 0}}]}
    silent: true
  - about: without a limit, a maximum bounds no request
    given:
      podSpec: {containers: [{name: app}]}
      limitRanges.0.spec: {limits: [{type: Container, max: {cpu: 2}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
    silent: true
  - about: it only recommends
    given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: app, maxAllowed: {memory: 3Gi}}]}
        updatePolicy: {updateMode: "Off"}
    silent: true
  - about: a rejected Pod is never resized
    given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      objects.0.templates.0.rejection: limit-range/maximum
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: app, maxAllowed: {memory: 3Gi}}]}
    silent: true

  below minimum:
  - about: the highest minimum for containers, and the policy
    given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      limitRanges.0.spec: {limits: [{type: Container, min: {cpu: 50m}}, {type: Container, min: {cpu: 40m}}, {type: Pod, min: {cpu: 1}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: app, minAllowed: {memory: 512Mi}, controlledValues: RequestsOnly}]}
    concludes:
      smallestPods:
      - object: 0
        template: 0
        scaler: second
        amounts: [{container: app, resource: cpu, request: 50m}, {container: app, resource: memory, request: 512Mi, limit: 2Gi}]
  - about: the policy wins against the LimitRange
    given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      limitRanges.0.spec: {limits: [{type: Container, min: {memory: 1Gi}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: app, maxAllowed: {memory: 512Mi}, controlledResources: [memory]}]}
    concludes:
      smallestPods:
      - {object: 0, template: 0, scaler: second, amounts: [{container: app, resource: memory, request: 512Mi, limit: 1Gi}]}
  - about: no LimitRange
    given:
      podSpec: {containers: [{name: app}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
    concludes:
      smallestPods:
      - object: 0
        template: 0
        scaler: second
        amounts: [{container: app, resource: cpu, request: 25m}, {container: app, resource: memory, request: 250Mi}]
  - about: no container is resized
    given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: "*", mode: "Off"}]}
    silent: true
