# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: vertical-autoscalers
version: 0.1.0
about: A VerticalPodAutoscaler keeps within the LimitRanges, unless its own policy contradicts them. Then its policy wins.
for each:
  object: objects
  scaler: objects where scaler.resized.kind = object.kind and scaler.resized.name = object.name and scaler.updateMode != "Off"
  pod: object.templates
  range: limitRanges
  bounds: range.items
  resource: keys of (bounds.least + bounds.most)

rules:
- name: above maximum
  source: vertical-pod-autoscaler, "Limits control"
  let:
    most: bounds.most[resource]
    raised: first container in pod.containers where most is present and lowestLimit(scaler, container, resource) > most
    total: sum of lowestLimit(scaler, container, resource) for container in pod.containers
    advice: >-
      message "LimitRange {range.name} allows at most {most otherwise total}, and will reject the new Pods. "
      + "Lower minAllowed, or set controlledValues: RequestsOnly"
  first:
  - when: bounds.type = "Container" and raised is present
    warn: >-
      VerticalPodAutoscaler {scaler.name} will raise the {resource} limit of container {raised.name} to at least
      {lowestLimit(scaler, raised, resource)}, but {advice}
  - when: bounds.type = "Pod" and most is present and total > most
    warn: VerticalPodAutoscaler {scaler.name} will raise the {resource} limit of the Pod to at least {total}, but {advice}
  examples:
  - given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      limitRanges.0.spec: {limits: [{type: Container, max: {memory: 4Gi}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: "*", minAllowed: {memory: 3Gi}}]}
    warns:
    - >-
      VerticalPodAutoscaler second will raise the memory limit of container app to at least 6Gi,
      but LimitRange bounds allows at most 4Gi, and will reject the new Pods. Lower minAllowed, or set controlledValues: RequestsOnly
  - given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 1Gi}}}, {resources: {requests: {memory: 1Gi}, limits: {memory: 1Gi}}}]}
      limitRanges.0.spec: {limits: [{type: Pod, max: {memory: 4Gi}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: "*", minAllowed: {memory: 3Gi}}]}
    warns:
    - >-
      VerticalPodAutoscaler second will raise the memory limit of the Pod to at least 6Gi,
      but LimitRange bounds allows at most 4Gi, and will reject the new Pods. Lower minAllowed, or set controlledValues: RequestsOnly
  - given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      limitRanges.0.spec: {limits: [{type: Container, max: {memory: 4Gi}}, {type: Pod, max: {memory: 4Gi}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: app, minAllowed: {memory: 2Gi}}, {containerName: "*", minAllowed: {memory: 3Gi}}]}
    silent: true
  - given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      limitRanges.0.spec: {limits: [{type: PersistentVolumeClaim, max: {memory: 4Gi}}, {type: Pod, min: {memory: 1Gi}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: "*", minAllowed: {memory: 3Gi}}]}
    silent: true
  - given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      limitRanges.0.spec: {limits: [{type: Container, max: {memory: 4Gi}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: "*", minAllowed: {memory: 3Gi}}]}
        updatePolicy: {updateMode: "Off"}
    silent: true
  - given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      limitRanges.0.spec: {limits: [{type: Container, max: {memory: 4Gi}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: other}
        resourcePolicy: {containerPolicies: [{containerName: "*", minAllowed: {memory: 3Gi}}]}
    silent: true
  - given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      limitRanges.0.spec: {limits: [{type: Container, max: {memory: 4Gi}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: StatefulSet, name: web}
        resourcePolicy: {containerPolicies: [{containerName: "*", minAllowed: {memory: 3Gi}}]}
    silent: true
  - given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      limitRanges.0.spec: {limits: [{type: Container, max: {memory: 4Gi}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: "*", minAllowed: {memory: 3Gi}, mode: "Off"}]}
    silent: true
  - given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      limitRanges.0.spec: {limits: [{type: Container, max: {memory: 4Gi}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: "*", minAllowed: {memory: 3Gi}, controlledValues: RequestsOnly}]}
    silent: true
  - given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      limitRanges.0.spec: {limits: [{type: Container, max: {memory: 4Gi}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: "*", minAllowed: {memory: 3Gi}, controlledResources: [cpu]}]}
    silent: true
  - given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      limitRanges.0.spec: {limits: [{type: Container, max: {memory: 4Gi}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: other, minAllowed: {memory: 3Gi}}]}
    silent: true
  - about: cpu counts in thousandths
    given:
      podSpec: {containers: [{name: app, resources: {requests: {cpu: 100m}, limits: {cpu: 150m}}}, {name: log}]}
      limitRanges.0.spec: {limits: [{type: Pod, max: {cpu: 400m}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: app, minAllowed: {cpu: 300m}}]}
    warns:
    - >-
      VerticalPodAutoscaler second will raise the cpu limit of the Pod to at least 450m,
      but LimitRange bounds allows at most 400m, and will reject the new Pods. Lower minAllowed, or set controlledValues: RequestsOnly
  - about: a limit that stays adds nothing
    given:
      podSpec: {containers: [{name: app, resources: {requests: {cpu: 100m}, limits: {cpu: 150m}}}, {name: log}]}
      limitRanges.0.spec: {limits: [{type: Pod, max: {cpu: 400m}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: app, minAllowed: {cpu: 300m}}, {containerName: log, controlledValues: RequestsOnly}]}
    warns:
    - >-
      VerticalPodAutoscaler second will raise the cpu limit of the Pod to at least 450m,
      but LimitRange bounds allows at most 400m, and will reject the new Pods. Lower minAllowed, or set controlledValues: RequestsOnly

- name: below minimum
  source: vertical-pod-autoscaler, "Limits control"
  let:
    least: bounds.least[resource]
    lowered: >-
      first container in pod.containers where least is present and (policyFor(scaler, container, resource).most[resource] otherwise least) < least
  when: bounds.type = "Container" and least is present and lowered is present
  warn: >-
    VerticalPodAutoscaler {scaler.name} will lower the {resource} request of container {lowered.name} below {least}, the minimum of
    LimitRange {range.name}, which will reject the new Pods. Raise maxAllowed
  examples:
  - given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      limitRanges.0.spec: {limits: [{type: Container, min: {memory: 1Gi}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: app, maxAllowed: {memory: 512Mi}}]}
    warns:
    - >-
      VerticalPodAutoscaler second will lower the memory request of container app below 1Gi, the minimum of LimitRange bounds,
      which will reject the new Pods. Raise maxAllowed
  - given:
      podSpec: {containers: [{name: app, resources: {requests: {memory: 1Gi}, limits: {memory: 2Gi}}}]}
      limitRanges.0.spec: {limits: [{type: Container, min: {memory: 1Gi}}, {type: Pod, min: {memory: 2Gi}}]}
      objects.1.byKind.VerticalPodAutoscaler.spec:
        targetRef: {kind: Deployment, name: web}
        resourcePolicy: {containerPolicies: [{containerName: app, maxAllowed: {memory: 1Gi}}]}
    silent: true

internal: true
define:
  chosenPolicy:
    about: The policy for a container, else that for all.
    given: {scaler: Object, container: Container}
    is: >-
      (first policy in scaler.containerPolicies where policy.container = container.name)
      otherwise (first policy in scaler.containerPolicies where policy.container = "*")
  policyFor:
    about: The same, if it lets the autoscaler change a resource.
    given: {scaler: Object, container: Container, resource: text}
    is: >-
      first policy in scaler.containerPolicies where chosenPolicy(scaler, container) is present and policy = chosenPolicy(scaler, container)
      and policy.mode != "Off" and resource in (policy.resources otherwise ["cpu", "memory"])
  lowestLimit:
    about: The limit that follows from minAllowed, at the ratio that the container has. 0 if the limit stays.
    given: {scaler: Object, container: Container, resource: text}
    is: >-
      if (policyFor(scaler, container, resource).values otherwise "") = "RequestsOnly" then 0
      else scaledBy(policyFor(scaler, container, resource).least[resource], container.resources.limits[resource],
      container.resources.requests[resource], resource) otherwise 0
  scaledBy:
    about: An amount times the ratio of a limit to a request.
    given: {least: optional quantity, limit: optional quantity, request: optional quantity, resource: text}
    is: >-
      if resource = "cpu" then milliQuantity(int64(float64(milliValue(least)) * float64(milliValue(limit)) / float64(milliValue(request))))
      else binaryQuantity(int64(float64(value(least)) * float64(value(limit)) / float64(value(request))))
