# In addition to the webhook: applies house defaults to new Pods. See docs/webhook.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [defaults.yaml]
