# Kubernetes takes the LimitRanges of a namespace in random order: podlaw evaluate --orders -f examples/orders
apiVersion: v1
kind: LimitRange
metadata: {name: small, namespace: batch}
spec:
  limits:
  - {type: Container, default: {memory: 256Mi}, defaultRequest: {memory: 256Mi}}
---
apiVersion: v1
kind: LimitRange
metadata: {name: large, namespace: batch}
spec:
  limits:
  - {type: Container, default: {memory: 1Gi}, defaultRequest: {memory: 512Mi}}
  - {type: Pod, max: {memory: 768Mi}}
---
apiVersion: v1
kind: Pod
metadata: {name: report, namespace: batch}
spec:
  containers:
  - {name: app, image: "registry.example/report:1.0"}
