# Generated from deploy/chart by `make kustomizations`.
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: podlaw
  labels:
    app.kubernetes.io/name: podlaw
    app.kubernetes.io/instance: "podlaw"
  annotations:
    admissions.enforcer/disabled: "true" # or AKS changes the namespaceSelector, and the next upgrade conflicts with that
    cert-manager.io/inject-ca-from: podlaw/podlaw-webhook # without cert-manager: set caBundle
webhooks:
- name: defaults.podlaw.dev # podlaw tells itself from other mutating webhooks by this name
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
  reinvocationPolicy: IfNeeded # for containers that later webhooks add
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [pods, persistentvolumeclaims]
    operations: [CREATE]
    scope: Namespaced
- name: warn.defaults.podlaw.dev # podlaw tells itself from other mutating webhooks by this name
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
  reinvocationPolicy: IfNeeded # for containers that later webhooks add
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [pods, persistentvolumeclaims]
    operations: [CREATE]
    scope: Namespaced
