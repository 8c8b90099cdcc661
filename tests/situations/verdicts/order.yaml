# The request is above the default limit of one of the two LimitRanges.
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
  - {type: Container, default: {cpu: 200m}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: shop}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: app
        image: app:1
        resources: {requests: {cpu: 300m}}
