# Each container is within its bounds, but the Pod as a whole is not.
apiVersion: batch/v1
kind: Job
metadata:
  name: report
  namespace: batch
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: reader
        image: example.com/batch/reader:3
        resources:
          requests: {cpu: 500m, memory: 512Mi}
          limits: {cpu: "1", memory: 1Gi}
      - name: writer
        image: example.com/batch/writer:3
        resources:
          limits: {cpu: 1500m, memory: 768Mi}
---
apiVersion: v1
kind: LimitRange
metadata:
  name: small-jobs
  namespace: batch
spec:
  limits:
  - type: Container
    max: {cpu: "2", memory: 1Gi}
  - type: Pod
    max: {cpu: "2", memory: 1536Mi}
