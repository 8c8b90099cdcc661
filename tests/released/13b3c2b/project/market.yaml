# What an upgrade of Kubernetes changes: podlaw upgrade --from 1.35 --to 1.37 -f examples/upgrade
apiVersion: v1
kind: LimitRange
metadata: {name: defaults, namespace: market}
spec:
  limits:
  - type: Container
    defaultRequest: {cpu: 500m, memory: 128Mi}
    default: {cpu: "1", memory: 256Mi}
---
# Up to 1.36 the Pod's own requests are fixed before LimitRanger injects; from 1.37 after it.
apiVersion: v1
kind: Pod
metadata: {name: cart, namespace: market}
spec:
  resources:
    limits: {cpu: "2", memory: 1Gi}
  containers:
  - {name: app, image: "registry.example/cart:1.4"}
  - {name: cache, image: "registry.example/cache:2.1", resources: {requests: {cpu: 250m}}}
---
# From 1.37 an empty block of the Pod no longer hides what its containers say.
apiVersion: v1
kind: Pod
metadata: {name: search, namespace: market}
spec:
  resources: {}
  containers:
  - name: app
    image: registry.example/search:3.0
    resources: {limits: {cpu: 500m, memory: 256Mi}}
---
# Since 1.36 a plain init container cannot ask to be started again when it is resized.
apiVersion: v1
kind: Pod
metadata: {name: import, namespace: market}
spec:
  initContainers:
  - name: fetch
    image: registry.example/fetch:1.0
    resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]
  containers:
  - {name: app, image: "registry.example/import:1.0"}
---
# Nothing changes for this one.
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: market}
spec:
  containers:
  - {name: app, image: "registry.example/web:5.2", resources: {limits: {cpu: 300m, memory: 128Mi}}}
