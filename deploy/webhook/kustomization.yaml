# The admission webhook, without a certificate: see docs/webhook.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [webhook.yaml]
images:
- {name: podlaw, newName: podlaw, newTag: 0.17.0} # your image
