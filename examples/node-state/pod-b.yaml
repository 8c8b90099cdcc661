apiVersion: v1
kind: Pod
metadata: {name: b, namespace: shop}
spec:
  nodeName: node-1
  containers:
  - name: app
    image: example.com/shop/b:1
    resources:
      requests: {cpu: 500m, memory: 256Mi}
