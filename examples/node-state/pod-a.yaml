apiVersion: v1
kind: Pod
metadata: {name: a, namespace: shop}
spec:
  nodeName: node-1
  containers:
  - name: app
    image: example.com/shop/a:1
