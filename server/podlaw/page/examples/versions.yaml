# Choose another version of Kubernetes to compare with: what changes is marked.
apiVersion: v1
kind: LimitRange
metadata:
  name: defaults
  namespace: market
spec:
  limits:
  - type: Container
    defaultRequest: {cpu: 500m, memory: 128Mi}
    default: {cpu: "1", memory: 256Mi}
---
apiVersion: v1
kind: Pod
metadata:
  name: cart
  namespace: market
spec:
  resources:
    limits: {cpu: "2", memory: 1Gi}
  containers:
  - name: app
    image: example.com/market/cart:1.4
  - name: cache
    image: example.com/market/cache:2.1
    resources:
      requests: {cpu: 250m}
---
apiVersion: v1
kind: Pod
metadata:
  name: search
  namespace: market
spec:
  resources: {}
  containers:
  - name: app
    image: example.com/market/search:3.0
    resources:
      limits: {cpu: 500m, memory: 256Mi}
