# Generated from deploy/chart by `make kustomizations`.
- op: add
  path: /spec/template/spec/containers/0/args/-
  value: --rules=/house
- op: add
  path: /spec/template/spec/containers/0/volumeMounts/-
  value:
    name: house-rules
    mountPath: /house
    readOnly: true
- op: add
  path: /spec/template/spec/volumes/-
  value:
    name: house-rules
    configMap:
      name: podlaw-rules
