# The Pods of pods.yaml. Pod a now requests more memory than it uses, so b is the first to be evicted.
apiVersion: v1
kind: Pod
metadata: {name: a}
spec:
  containers:
  - name: app
    image: registry.example/a:1
    resources:
      requests: {memory: 1700Mi}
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
