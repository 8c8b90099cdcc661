# The gRPC service: see docs/deploy.md.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [service.yaml]
images:
- {name: podlaw, newName: podlaw, newTag: 0.17.0} # your image
