# The quota has room for three Pods with the higher default limit.
apiVersion: v1
kind: LimitRange
metadata: {name: a, namespace: shop}
spec:
  limits:
  - {type: Container, default: {cpu: 500m}}
---
apiVersion: v1
kind: LimitRange
metadata: {name: b, namespace: shop}
spec:
  limits:
  - {type: Container, default: {cpu: 900m}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: app
        image: app:1
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: budget, namespace: shop}
spec:
  hard: {limits.cpu: 2700m}
