# The webhook with rules of your own: see docs/house-rules.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../webhook-with-cert-manager
# - ../webhook-defaults # if your rules set values
patches:
- path: mount.yaml
  target: {kind: Deployment}
- path: registration.yaml # rejects objects under deny while the webhook is down
