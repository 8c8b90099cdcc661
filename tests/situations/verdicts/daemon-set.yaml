# Three Nodes get a Pod each, and the quota has room for two.
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent, namespace: shop}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      containers:
      - {name: app, image: "app:1"}
---
apiVersion: v1
kind: Node
metadata: {name: node-1}
status:
  allocatable: {cpu: "4", memory: 4Gi, pods: "110"}
---
apiVersion: v1
kind: Node
metadata: {name: node-2}
status:
  allocatable: {cpu: "4", memory: 4Gi, pods: "110"}
---
apiVersion: v1
kind: Node
metadata: {name: node-3}
status:
  allocatable: {cpu: "4", memory: 4Gi, pods: "110"}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: budget, namespace: shop}
spec:
  hard: {pods: "2"}
