kind: ResourceQuota
metadata: {name: team}
spec: {hard: {pods: 4}}
---
kind: Deployment
metadata: {name: web}
spec:
  replicas: 6
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: app, image: app}
      - {name: agent, image: agent, resources: {limits: {ephemeral-storage: 5Mi}}}
---
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
