# A LimitRange adds defaults, then checks bounds.
apiVersion: v1
kind: LimitRange
metadata:
  name: container-defaults
  namespace: shop
spec:
  limits:
  - type: Container
    defaultRequest: {cpu: 120m, memory: 384Mi}
    default: {cpu: 300m, memory: 512Mi}
    min: {cpu: 50m, memory: 64Mi}
    max: {cpu: 1500m, memory: 768Mi}
    maxLimitRequestRatio: {cpu: "4"}
---
apiVersion: v1
kind: Pod
metadata: {name: nothing, namespace: shop}
spec:
  containers:
  - name: app
    image: example.com/shop/app:1
---
apiVersion: v1
kind: Pod
metadata: {name: only-limits, namespace: shop}
spec:
  containers:
  - name: app
    image: example.com/shop/app:1
    resources:
      limits: {cpu: 600m, memory: 700Mi}
---
apiVersion: v1
kind: Pod
metadata: {name: only-request, namespace: shop}
spec:
  containers:
  - name: app
    image: example.com/shop/app:1
    resources:
      requests: {cpu: 350m}
---
apiVersion: v1
kind: Pod
metadata: {name: ratio-nine, namespace: shop}
spec:
  containers:
  - name: app
    image: example.com/shop/app:1
    resources:
      requests: {cpu: 100m}
      limits: {cpu: 900m}
---
apiVersion: v1
kind: Pod
metadata: {name: above-max, namespace: shop}
spec:
  containers:
  - name: app
    image: example.com/shop/app:1
    resources:
      limits: {memory: 1Gi}
