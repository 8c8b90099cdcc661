apiVersion: v1
kind: Node
metadata: {name: node-1}
status:
  capacity: {cpu: 4, memory: 4Gi, pods: 110}
  allocatable: {cpu: 3, memory: 3Gi, pods: 110}
  conditions:
  - {type: MemoryPressure, status: "False"}
  - {type: DiskPressure, status: "False"}
  - {type: PIDPressure, status: "False"}
