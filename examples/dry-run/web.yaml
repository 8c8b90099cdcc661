# Under ../limit-range.yaml, `kubectl apply --dry-run=server` accepts this Deployment, and it then gets no Pods.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: telemetry-ingest
spec:
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: app
        image: registry.example/telemetry/web:1.4
        resources:
          requests: {cpu: 350m}
