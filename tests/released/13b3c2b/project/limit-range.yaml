# The LimitRange that every pod of this folder is created under. It fills in what a container leaves out, and bounds
# what containers may ask for: 50m to 1500m of cpu, 64Mi to 768Mi of memory, a cpu limit of at most 4 times the request.
apiVersion: v1
kind: LimitRange
metadata:
  name: container-defaults
  namespace: telemetry-ingest
spec:
  limits:
  - type: Container
    defaultRequest: {cpu: 120m, memory: 384Mi}
    default: {cpu: 300m, memory: 512Mi}
    min: {cpu: 50m, memory: 64Mi}
    max: {cpu: 1500m, memory: 768Mi}
    maxLimitRequestRatio: {cpu: "4"}
