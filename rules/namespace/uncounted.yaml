# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: uncounted
version: 0.4.0
about: Limits of a ResourceQuota whose usage does not follow from the manifests.

rules:
- name: not checked
  for each: {quota: resourceQuotas where not quota.hasScopes, name: keys of quota.hard}
  let:
    isUnmatched: startsWith(name, "count/") and meantName(name) != name and (no object in objects where name in object.ownCountNames)
    cause: first object in objects where addsTo(object, name) or isUnmatched and not object.isBuiltIn and object.group = after(name, ".")
    key: quota.name + "/" + name
    scaler: first object in objects where growsWithoutBound(object, name)
    firstOutgrown: (first other in keys of quota.hard where any object in objects where growsWithoutBound(object, other)) otherwise ""
  first:
  - when: cause is present
    warn: "its limit on {name} was not checked: podlaw cannot count what {cause.kind} {cause.name} adds to it"
  - when: scaler is present and name = firstOutgrown
    warn: >-
      VerticalPodAutoscaler {scaler.name} can raise {name} beyond this quota, which then rejects the new Pods. Give it a
      maxAllowed that fits
  - when: key in exceededBy(releaseSecrets, restNeed + releaseSecrets)
    warn: "Helm may keep 10 Secrets for a release, which do not fit. {raiseQuota([key], restNeed + releaseSecrets)}"
  explain:
    subject: quota.name
    resource: name
    at: message "spec.hard[{name}]"
    shownAs: if cause is present or scaler is present and name = firstOutgrown then "open" else absent
  examples:
  - given: {hard: {count/endpoints: 5}, object: {kind: Service}}
    warns: ["its limit on count/endpoints was not checked: podlaw cannot count what Service web adds to it"]
  - given: {hard: {gpu.deviceclass.resource.k8s.io/devices: 1}, podSpec: {resourceClaims: [{name: gpu}]}}
    warns: ["its limit on gpu.deviceclass.resource.k8s.io/devices was not checked: podlaw cannot count what Deployment web adds to it"]
  - given:
      hard: {count/resourceclaims.resource.k8s.io: 1, gpu.deviceclass.resource.k8s.io/devices: 1, openshift.io/images: 1}
      object: {apiVersion: resource.k8s.io/v1, kind: ResourceClaim}
      second: {kind: ImageStream}
    warns:
    - "its limit on gpu.deviceclass.resource.k8s.io/devices was not checked: podlaw cannot count what ResourceClaim web adds to it"
    - "its limit on openshift.io/images was not checked: podlaw cannot count what ImageStream second adds to it"
  - given: {hard: {count/resourceclaims.resource.k8s.io: 1}, podSpec: {resourceClaims: [{name: gpu}]}}
    warns: ["its limit on count/resourceclaims.resource.k8s.io was not checked: podlaw cannot count what Deployment web adds to it"]
  - given: {hard: {gpu.deviceclass.resource.k8s.io/devices: 1, count/widgets: 1, secrets: 0}, podSpec: {}}
    silent: true
  - given: {hard: {count/endpoints: 5}, resourceQuotas.0.spec: {scopes: [PriorityClass]}, object: {kind: Service}}
    silent: true
  - given: {hard: {requests.example.com: 1, count/widgets.example.org: 1}, object: {apiVersion: example.com/v1, kind: Widget}}
    silent: true
  - given: {hard: {secrets: 1}, object: {metadata: {uid: a, labels: {app.kubernetes.io/managed-by: Helm}}}}
    silent: true
  - given:
      hard: {secrets: 1}
      object: {apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: tls, labels: {app.kubernetes.io/managed-by: Helm}}}
    warns: ["its limit on secrets was not checked: podlaw cannot count what Certificate tls adds to it"]
  - about: one warning for all keys
    given:
      hard: {count/pods: 9, limits.memory: 1Gi, requests.cpu: 1}
      template: {copies: 2, quotaUsage: {}}
      podSpec: {containers: [{name: app}]}
      second:
        kind: VerticalPodAutoscaler
        byKind:
          VerticalPodAutoscaler:
            spec:
              targetRef: {kind: Deployment, name: web}
    warns:
    - VerticalPodAutoscaler second can raise limits.memory beyond this quota, which then rejects the new Pods. Give it a maxAllowed that fits
  - given:
      hard: {cpu: 1}
      template: {copies: 2, quotaUsage: {}}
      podSpec: {containers: [{name: app}]}
      second:
        kind: VerticalPodAutoscaler
        byKind:
          VerticalPodAutoscaler:
            spec:
              targetRef: {kind: Deployment, name: web}
              updatePolicy: {updateMode: "Off"}
    silent: true
  - given:
      hard: {cpu: 1}
      template: {copies: 2, quotaUsage: {}}
      podSpec: {containers: [{name: app}]}
      second:
        kind: VerticalPodAutoscaler
        byKind:
          VerticalPodAutoscaler:
            spec:
              targetRef: {kind: Deployment, name: other}
    silent: true
  - given:
      hard: {cpu: 1}
      template: {copies: 2, quotaUsage: {}}
      podSpec: {containers: [{name: app}]}
      second:
        kind: VerticalPodAutoscaler
        byKind:
          VerticalPodAutoscaler:
            spec:
              targetRef: {kind: StatefulSet, name: web}
    silent: true
  - given:
      hard: {cpu: 4}
      template: {copies: 2, quotaUsage: {}}
      podSpec: {containers: [{name: app}]}
      second:
        kind: VerticalPodAutoscaler
        byKind:
          VerticalPodAutoscaler:
            spec:
              targetRef: {kind: Deployment, name: web}
              resourcePolicy: {containerPolicies: [{containerName: app, maxAllowed: {cpu: 2}}]}
    silent: true
  - given:
      hard: {cpu: 3}
      template: {copies: 2, quotaUsage: {}}
      podSpec: {containers: [{name: app}]}
      second:
        kind: VerticalPodAutoscaler
        byKind:
          VerticalPodAutoscaler:
            spec:
              targetRef: {kind: Deployment, name: web}
              resourcePolicy: {containerPolicies: [{containerName: app, mode: "Off"}]}
    silent: true
  - given:
      hard: {limits.cpu: 3, requests.cpu: 3}
      template: {copies: 2, quotaUsage: {}}
      podSpec: {containers: [{name: app}]}
      second:
        kind: VerticalPodAutoscaler
        byKind:
          VerticalPodAutoscaler:
            spec:
              targetRef: {kind: Deployment, name: web}
              resourcePolicy: {containerPolicies: [{containerName: app, controlledValues: RequestsOnly}]}
    warns:
    - VerticalPodAutoscaler second can raise requests.cpu beyond this quota, which then rejects the new Pods. Give it a maxAllowed that fits
  - about: the maximum of a LimitRange bounds the autoscaler
    given:
      hard: {cpu: 4}
      podSpec: {containers: [{name: app, resources: {requests: {cpu: 1}, limits: {cpu: 1}}}]}
      limitRanges.0.spec: {limits: [{type: Container, max: {cpu: 2}}]}
      second: {kind: VerticalPodAutoscaler, byKind: {VerticalPodAutoscaler: {spec: {targetRef: {kind: Deployment, name: web}}}}}
    silent: true
  - about: an irregular plural
    given: {hard: {count/redis.example.com: 1}, object: {apiVersion: example.com/v1, kind: Redis}}
    warns: ["its limit on count/redis.example.com was not checked: podlaw cannot count what Redis web adds to it"]
  - given: {hard: {count/widgets.example.com: 1, count/endpoints: 1}, object: {apiVersion: example.com/v1, kind: Widget}}
    silent: true
  - given: {hard: {count/ingresses.networking.k8s.io: 1}, object: {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy}}
    silent: true
  - given: {hard: {secrets: 9}, object: {metadata: {labels: {app.kubernetes.io/managed-by: Helm}}}}
    warns: ["Helm may keep 10 Secrets for a release, which do not fit. Raise secrets of quota q to 10"]
  - given: {hard: {secrets: 10}, object: {metadata: {labels: {app.kubernetes.io/managed-by: Helm}}}}
    silent: true

internal: true
tables:
  dependentsOf:
    by: [kind]
    gives: text
    rows:
      Service: endpoints endpointslices
      Certificate.cert-manager.io: secrets
      DeploymentConfig: replicationcontrollers
      DeploymentConfig.apps.openshift.io: replicationcontrollers
      ExternalSecret.external-secrets.io: secrets
      JobSet.jobset.x-k8s.io: jobs services
      RayCluster.ray.io: services
      Rollout.argoproj.io: replicasets
      ScaledJob.keda.sh: jobs
      ScaledObject.keda.sh: horizontalpodautoscalers
      SealedSecret.bitnami.com: secrets
      Service.serving.knative.dev: deployments replicasets services endpoints endpointslices
    otherwise: none

define:
  addsTo:
    about: Whether an object uses a resource in a way that the rules do not count, such as through what its controller creates.
    given: {object: Object, name: text}
    is: >-
      if contains(name, "deviceclass.resource.") or name = "count/resourceclaims.resource.k8s.io"
      then object.kind = "ResourceClaim" and not startsWith(name, "count/")
      or (any template in object.templates where template.deviceClaims is not empty)
      else if startsWith(name, "openshift.io/") then object.kind = "ImageStream"
      else (any plural in split(dependentsOf[withoutEnd(object.kind + "." + object.group, ".")], " ")
      where name in [plural, countName(plural) otherwise ""])
  growsWithoutBound:
    about: Whether nothing bounds what a VerticalPodAutoscaler gives a container, under a key of a quota.
    given: {scaler: Object, name: text}
    is: >-
      any target in objects where resizes(scaler, target) and (any pod in target.created where any container in pod.containers
      where any resource in ["cpu", "memory"] where name in [resource, "requests." + resource, "limits." + resource]
      and isResized(scaler, container, resource) and highestRequest(scaler, container, resource) is absent
      and not (startsWith(name, "limits.") and keepsLimits(scaler, container)))
  hasNewRelease:
    about: Whether Helm manages an object that is not stored yet. The usage includes the Secrets of a stored release.
    is: any object in objects where object.existing is absent and (object.labels["app.kubernetes.io/managed-by"] otherwise "") = "Helm"
  releaseSecrets:
    about: The Secrets of one release, with the default of `helm upgrade --history-max`.
    is: if hasNewRelease then counted(["secrets", "count/secrets"], 10) else {}
