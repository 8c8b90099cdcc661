# Which Pod goes first? Change their usage.
apiVersion: v1
kind: Pod
metadata: {name: a, namespace: shop}
spec:
  nodeName: node-1
  containers:
  - name: app
    image: example.com/shop/a:1
---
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
---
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
---
apiVersion: v1
kind: Node
metadata: {name: node-1}
status:
  capacity: {cpu: 4, memory: 4Gi, pods: 110}
  allocatable: {cpu: 3, memory: 3Gi, pods: 110}
