apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: podlaw
  annotations:
    cert-manager.io/inject-ca-from: podlaw/podlaw-webhook # without cert-manager: set caBundle below
webhooks:
- name: defaults.podlaw.dev # podlaw tells itself from other mutating webhooks by this name
  admissionReviewVersions: [v1]
  clientConfig:
    service: {name: podlaw-webhook, namespace: podlaw, path: /mutate}
  failurePolicy: Ignore
  timeoutSeconds: 1
  sideEffects: None
  reinvocationPolicy: IfNeeded # for containers that later webhooks add
  namespaceSelector:
    matchExpressions:
    - {key: podlaw.dev/mode, operator: NotIn, values: ["off"]}
    - {key: kubernetes.io/metadata.name, operator: NotIn, values: [podlaw, kube-system]}
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    resources: [pods]
    operations: [CREATE]
    scope: Namespaced
