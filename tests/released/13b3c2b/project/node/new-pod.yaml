apiVersion: v1
kind: Pod
metadata: {name: new, namespace: shop}
spec:
  containers:
  - name: app
    image: registry.example/new:1
    resources:
      requests: {cpu: "6", memory: 2Gi}
