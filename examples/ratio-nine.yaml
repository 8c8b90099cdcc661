# Expected: rejected by LimitRanger (403). The limit of 900m is 9 times the request of 100m, where 4 times is the most.
apiVersion: v1
kind: Pod
metadata:
  name: ratio-nine
  namespace: telemetry-ingest
spec:
  containers:
  - name: app
    image: registry.example/telemetry/ingest:1.4
    resources:
      requests: {cpu: 100m}
      limits: {cpu: 900m}
