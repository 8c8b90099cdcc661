# The part of a kubelet's summary that says how much potato has written.
pods:
- podRef: {name: potato, namespace: default}
  ephemeral-storage: {usedBytes: 7Gi}
