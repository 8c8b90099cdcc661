# Expected: admitted, Burstable. The memory limit is exactly the maximum of 768Mi, and only more than the maximum is
# rejected. Change `>` to `>=` in the rule `maximum` of rules/limit-range/limit-range.yaml and it is rejected:
#   podlaw evaluate -f examples/limit-range.yaml examples/at-the-maximum.yaml
apiVersion: v1
kind: Pod
metadata:
  name: at-the-maximum
  namespace: telemetry-ingest
spec:
  containers:
  - name: app
    image: registry.example/telemetry/ingest:1.4
    resources:
      limits: {memory: 768Mi}
