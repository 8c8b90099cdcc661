apiVersion: v1
kind: Pod
metadata: {name: c, namespace: shop}
spec:
  nodeName: node-1
  containers:
  - name: app
    image: example.com/shop/c:1
    resources:
      limits: {cpu: 1, memory: 1Gi}
