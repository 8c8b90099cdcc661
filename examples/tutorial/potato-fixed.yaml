# Expected: admitted, without warnings. Both containers have a limit, so the budget of the Pod is 20Gi.
apiVersion: v1
kind: Pod
metadata: {name: potato-fixed}
spec:
  containers:
  - name: foo
    image: registry.example/foo:1
    resources:
      requests: {ephemeral-storage: 14Gi}
      limits: {ephemeral-storage: 14Gi}
  - name: bar
    image: registry.example/bar:1
    resources:
      limits: {ephemeral-storage: 6Gi}
