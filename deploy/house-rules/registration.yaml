# Generated from deploy/chart by `make kustomizations`.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: podlaw
  labels:
    app.kubernetes.io/name: podlaw
    app.kubernetes.io/instance: "podlaw"
  annotations:
    admissions.enforcer/disabled: "true" # or AKS changes the namespaceSelector, and the next upgrade conflicts with that
    cert-manager.io/inject-ca-from: podlaw/podlaw-webhook # without cert-manager: set caBundle
webhooks:
- name: resources.podlaw.dev
  admissionReviewVersions: [v1]
  clientConfig:
    service: # the webhook writes the path, which is a secret
      name: podlaw-webhook
      namespace: podlaw
  failurePolicy: Fail
  timeoutSeconds: 3 # podlaw answers within a second; the rest is for the transfer of a large object
  sideEffects: None
  namespaceSelector:
    matchExpressions:
    - {key: podlaw.dev/mode, operator: In, values: ["deny"]}
    - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["podlaw","kube-system"]}
  rules:
  - apiGroups: [apps]
    apiVersions: [v1]
    resources: [deployments, statefulsets, daemonsets, replicasets, deployments/scale, statefulsets/scale, replicasets/scale]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  - apiGroups: [batch]
    apiVersions: [v1]
    resources: [jobs, cronjobs]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [replicationcontrollers, replicationcontrollers/scale, limitranges, resourcequotas]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [pods, pods/resize, pods/ephemeralcontainers, persistentvolumeclaims]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  # podlaw would not check other objects, so the API server does not call it for them.
  matchConditions:
  - name: something-changes
    # House rules can read labels and annotations.
    expression: >-
      oldObject == null || object.spec != oldObject.spec ||
      (request.kind.kind in ["Pod", "PersistentVolumeClaim", "LimitRange", "ResourceQuota"] &&
      (object.metadata.?labels != oldObject.metadata.?labels ||
      object.metadata.?annotations != oldObject.metadata.?annotations))
  - name: house-rules-apply-or-no-workload-owns-it
    expression: >-
      request.kind.kind in ["Pod", "PersistentVolumeClaim", "LimitRange", "ResourceQuota"] ||
      !has(object.metadata.ownerReferences) || !object.metadata.ownerReferences.exists(owner, has(owner.controller) &&
      owner.controller && owner.apiVersion in ["apps/v1", "batch/v1", "v1"] && owner.kind in ["Deployment",
      "ReplicaSet", "StatefulSet", "DaemonSet", "Job", "CronJob", "ReplicationController"])
- name: warn.resources.podlaw.dev
  admissionReviewVersions: [v1]
  clientConfig:
    service: # the webhook writes the path, which is a secret
      name: podlaw-webhook
      namespace: podlaw
  failurePolicy: Ignore
  timeoutSeconds: 3 # podlaw answers within a second; the rest is for the transfer of a large object
  sideEffects: None
  namespaceSelector:
    matchExpressions:
    - {key: podlaw.dev/mode, operator: NotIn, values: ["off","deny"]}
    - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["podlaw","kube-system"]}
  rules:
  - apiGroups: [apps]
    apiVersions: [v1]
    resources: [deployments, statefulsets, daemonsets, replicasets, deployments/scale, statefulsets/scale, replicasets/scale]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  - apiGroups: [batch]
    apiVersions: [v1]
    resources: [jobs, cronjobs]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [replicationcontrollers, replicationcontrollers/scale, limitranges, resourcequotas]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [pods, pods/resize, pods/ephemeralcontainers, persistentvolumeclaims]
    operations: [CREATE, UPDATE]
    scope: Namespaced
  # podlaw would not check other objects, so the API server does not call it for them.
  matchConditions:
  - name: something-changes
    # House rules can read labels and annotations.
    expression: >-
      oldObject == null || object.spec != oldObject.spec ||
      (request.kind.kind in ["Pod", "PersistentVolumeClaim", "LimitRange", "ResourceQuota"] &&
      (object.metadata.?labels != oldObject.metadata.?labels ||
      object.metadata.?annotations != oldObject.metadata.?annotations))
  - name: house-rules-apply-or-no-workload-owns-it
    expression: >-
      request.kind.kind in ["Pod", "PersistentVolumeClaim", "LimitRange", "ResourceQuota"] ||
      !has(object.metadata.ownerReferences) || !object.metadata.ownerReferences.exists(owner, has(owner.controller) &&
      owner.controller && owner.apiVersion in ["apps/v1", "batch/v1", "v1"] && owner.kind in ["Deployment",
      "ReplicaSet", "StatefulSet", "DaemonSet", "Job", "CronJob", "ReplicationController"])
# Warns if new labels of a namespace get the Pods of its workloads rejected. It never denies, and is skipped in an outage.
- name: namespaces.podlaw.dev
  admissionReviewVersions: [v1]
  clientConfig:
    service: # the webhook writes the path, which is a secret
      name: podlaw-webhook
      namespace: podlaw
  failurePolicy: Ignore
  timeoutSeconds: 2 # podlaw answers within a second; the rest is for the transfer of a large object
  sideEffects: None
  namespaceSelector:
    matchExpressions:
    - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["podlaw","kube-system"]}
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [namespaces]
    operations: [UPDATE]
    scope: Cluster
  matchConditions:
  - name: labels-change
    expression: object.metadata.?labels != oldObject.metadata.?labels
