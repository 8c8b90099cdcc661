# Registers the example, if it runs behind the Service go-webhook in the namespace podlaw. Enter your caBundle.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: go-webhook
webhooks:
- name: example.podlaw.dev
  admissionReviewVersions: [v1]
  sideEffects: NoneOnDryRun  # -reserve-disks remembers the bindings that it allows
  failurePolicy: Fail
  clientConfig:
    service: {name: go-webhook, namespace: podlaw}
    caBundle: ""
  rules:
  - apiGroups: [""]
    apiVersions: [v1]
    operations: [CREATE]
    resources: [pods, pods/binding]
  # The Pods of this webhook, of podlaw and of the network plugin must be able to start while the webhook is down.
  namespaceSelector:
    matchExpressions:
    - {key: kubernetes.io/metadata.name, operator: NotIn, values: [podlaw, kube-system]}
