# Expected: rejected by API validation (422). The limit that is missing is filled in with the default of 300m, and the
# declared request of 350m is above it: the trap of declaring a request alone.
apiVersion: v1
kind: Pod
metadata:
  name: request-above-default-limit
  namespace: telemetry-ingest
spec:
  containers:
  - name: app
    image: registry.example/telemetry/ingest:1.4
    resources:
      requests: {cpu: 350m}
