# Three Pods, one of each QoS class. low-memory.json has their usage.
apiVersion: v1
kind: Pod
metadata: {name: a}
spec:
  containers:
  - name: app
    image: registry.example/a:1
---
apiVersion: v1
kind: Pod
metadata: {name: b}
spec:
  containers:
  - name: app
    image: registry.example/b:1
    resources:
      requests: {cpu: 500m, memory: 256Mi}
---
apiVersion: v1
kind: Pod
metadata: {name: c}
spec:
  containers:
  - name: app
    image: registry.example/c:1
    resources:
      limits: {cpu: 1, memory: 1Gi}
