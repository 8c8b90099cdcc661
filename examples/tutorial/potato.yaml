# Expected: admitted, with a warning. The limit of bar is the only one, so its 6Gi become the budget of the whole Pod.
apiVersion: v1
kind: Pod
metadata: {name: potato}
spec:
  containers:
  - name: foo
    image: registry.example/foo:1
    resources:
      requests: {ephemeral-storage: 14Gi}
  - name: bar
    image: registry.example/bar:1
    resources:
      limits: {ephemeral-storage: 6Gi}
