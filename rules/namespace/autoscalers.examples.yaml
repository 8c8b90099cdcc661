examples of:
  maximum:
  - about: two autoscalers share the quota
    given:
      hard: {cpu: 3}
      template: {}
      autoscaler: {maxReplicas: 2}
      third: {kind: StatefulSet, templates: [{copies: 1, quotaUsage: {q/cpu: 1}}]}
      objects.3:
        kind: HorizontalPodAutoscaler
        metadata: {name: db}
        spec: {scaleTargetRef: {kind: StatefulSet, name: third}, maxReplicas: 3}
    warns:
    - >-
      HorizontalPodAutoscaler second scales to 2 replicas, but ResourceQuota q does not allow that if the other autoscalers scale
      up, too. Raise cpu of quota q to 6 (with updates and scaling)
    - >-
      HorizontalPodAutoscaler db scales to 3 replicas, but ResourceQuota q allows only 2. Raise cpu of quota q to 6 (with updates and
      scaling)
  - about: the second quota has less left
    given:
      hard: {cpu: 3}
      resourceQuotas.1: {metadata: {name: small}, spec: {hard: {cpu: 2}}}
      template: {quotaUsage: {q/cpu: 1, small/cpu: 1}}
      autoscaler: {maxReplicas: 4}
    warns:
    - >-
      HorizontalPodAutoscaler second scales to 4 replicas, but ResourceQuota small allows only 2. Raise cpu of quota q to 5 and
      cpu of quota small to 5 (with updates and scaling)

  update at full scale:
  - given: {hard: {cpu: 4}, template: {}, autoscaler: {maxReplicas: 3}, rollingUpdate: {maxSurge: 2}}
    warns:
    - >-
      with the autoscalers at their maximum, a rolling update will be slow: it needs 5 cpu, but ResourceQuota q allows 4. Raise cpu
      of quota q to 5, or lower the maximum to 2
  - about: the rule `maximum` warns instead
    given: {hard: {cpu: 3}, template: {}, autoscaler: {maxReplicas: 4}}
    silent: true
  - about: the update lacks room even at rest
    given: {hard: {cpu: 1}, template: {}}
    silent: true
  - about: no lower maximum leaves room to scale
    given: {hard: {cpu: 4}, template: {copies: 3}, autoscaler: {maxReplicas: 4}}
    warns:
    - >-
      with the autoscalers at their maximum, a rolling update will be slow: it needs 5 cpu, but ResourceQuota q allows 4. Raise cpu
      of quota q to 5
  - about: another workload takes what is left
    given:
      hard: {cpu: 3}
      template: {}
      autoscaler: {scaleTargetRef: {kind: StatefulSet, name: third}, maxReplicas: 2}
      third: {kind: StatefulSet, templates: [{copies: 1, quotaUsage: {q/cpu: 1}}]}
    warns:
    - >-
      with the autoscalers at their maximum, a rolling update will be stuck: it needs 4 cpu, but ResourceQuota q allows 3. Raise
      cpu of quota q to 4

  not checked:
  - about: the quota does not count its Pods
    given: {hard: {secrets: 5}, object: {kind: RayCluster, byKind: {RayCluster: {spec: {enableInTreeAutoscaling: true}}}}, template: {}}
    silent: true

  missing request:
  - given:
      podSpec: {containers: [{name: app}]}
      second:
        kind: ScaledObject
        byKind:
          ScaledObject: {spec: {scaleTargetRef: {name: web}, triggers: [{type: cpu, metadata: {type: Utilization}}, {type: memory}]}}
    warns: ["ScaledObject second cannot scale on cpu utilization: container app has no cpu request. Set one"]
  - about: without metrics, the target is a share of the cpu request
    given: {podSpec: {containers: [{name: app}]}, autoscaler: {}}
    warns: ["HorizontalPodAutoscaler second cannot scale on cpu utilization: container app has no cpu request. Set one"]
  - about: a sidecar is measured, another init container is not
    given:
      podSpec: {initContainers: [{name: init}, {name: proxy, restartPolicy: Always}]}
      autoscaler: {metrics: [{resource: {name: memory, target: {averageUtilization: 70}}}]}
    warns: ["HorizontalPodAutoscaler second cannot scale on memory utilization: container proxy has no memory request. Set one"]
  - given: {podSpec: {resources: {requests: {memory: 1Gi}}}, autoscaler: {}}
    warns: ["HorizontalPodAutoscaler second cannot scale on cpu utilization: the Pod has no cpu request. Set one"]
  - given:
      podSpec: {containers: [{name: app}]}
      autoscaler: {metrics: [{containerResource: {name: cpu, container: main, target: {averageUtilization: 70}}}]}
    warns: ["HorizontalPodAutoscaler second cannot scale on cpu utilization: the Pod has no container main"]
  - about: a pod-level request is enough
    given:
      template: {podRequests: {cpu: 1}}
      podSpec: {resources: {requests: {cpu: 1}}, containers: [{name: app}]}
      autoscaler: {}
    silent: true
  - about: an absolute target needs no request
    given: {podSpec: {containers: [{name: app}]}, autoscaler: {metrics: [{resource: {name: cpu, target: {averageValue: 1}}}]}}
    silent: true
