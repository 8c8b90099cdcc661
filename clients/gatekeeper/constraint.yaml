# Apply this after podlaw.yaml, which defines the kind.
apiVersion: constraints.gatekeeper.sh/v1beta1
kind: Podlaw
metadata:
  name: pods
spec:
  match:
    kinds:
    - {apiGroups: [""], kinds: [Pod]}
    excludedNamespaces: [kube-system, podlaw]
