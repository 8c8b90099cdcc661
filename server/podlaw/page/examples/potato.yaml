# The limit of bar is the budget of the Pod.
apiVersion: v1
kind: Pod
metadata: {name: potato, namespace: shop}
spec:
  containers:
  - name: foo
    image: example.com/shop/foo:1
    resources:
      requests: {ephemeral-storage: 14Gi}
    volumeMounts:
    - {name: foo-data, mountPath: /var/data}
  - name: bar
    image: example.com/shop/bar:1
    resources:
      limits: {ephemeral-storage: 6Gi}
    volumeMounts:
    - {name: bar-data, mountPath: /var/data}
  volumes:
  - name: foo-data
    emptyDir: {sizeLimit: 14Gi}
  - name: bar-data
    emptyDir: {sizeLimit: 6Gi}
