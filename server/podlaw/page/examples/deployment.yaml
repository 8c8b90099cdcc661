# kubectl accepts this Deployment, but it gets no Pods.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: checkout
  namespace: shop
spec:
  replicas: 3
  selector:
    matchLabels: {app: checkout}
  template:
    metadata:
      labels: {app: checkout}
    spec:
      containers:
      - name: web
        image: example.com/shop/checkout:2.4
        resources:
          requests: {cpu: 100m}
          limits: {cpu: 900m, memory: 512Mi}
      - name: metrics
        image: example.com/shop/metrics:1.0
---
apiVersion: v1
kind: LimitRange
metadata:
  name: team-defaults
  namespace: shop
spec:
  limits:
  - type: Container
    defaultRequest: {cpu: 100m, memory: 128Mi}
    default: {cpu: 300m, memory: 256Mi}
    min: {cpu: 50m, memory: 64Mi}
    max: {cpu: "2", memory: 2Gi}
    maxLimitRequestRatio: {cpu: "4"}
