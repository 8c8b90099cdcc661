# Expected: rejected by LimitRanger (403). The limit of 1Gi is above the maximum of 768Mi.
apiVersion: v1
kind: Pod
metadata:
  name: memory-limit-above-max
  namespace: telemetry-ingest
spec:
  containers:
  - name: app
    image: registry.example/telemetry/ingest:1.4
    resources:
      limits: {memory: 1Gi}
