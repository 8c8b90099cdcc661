examples of:
  fraction of a byte:
  - given: {container: {requests: {ephemeral-storage: 100m}}}
    warns:
    - "ephemeral-storage request 100m of container app is a fraction of a byte: the suffix m means thousandths, Mi mebibytes"
  - about: the amount keeps its unit and all its decimals
    given: {container: {requests: {memory: 0.85Gi, ephemeral-storage: 0.1Ti}, limits: {memory: 900.1Mi}}}
    warns:
    - >-
      memory request 0.85Gi of container app is not a whole number of bytes, so Kubernetes prints it as 912680550400m: write 871Mi or 870Mi
    - >-
      ephemeral-storage request 0.1Ti of container app is not a whole number of bytes, so Kubernetes prints it as 109951162777600m:
      write 104858Mi or 104857Mi
    - >-
      memory limit 900.1Mi of container app is not a whole number of bytes, so Kubernetes prints it as 943823257600m: write 901Mi or 900Mi
  - about: just above 1Mi, and in no unit
    given: {container: {requests: {memory: "1048576.5"}}}
    warns:
    - >-
      memory request 1048576.5 of container app is not a whole number of bytes, so Kubernetes prints it as 1048576500m: write 2Mi or 1Mi

  missing unit:
  - given: {container: {requests: {ephemeral-storage: 1}}}
    warns: ["ephemeral-storage request 1 of container app is in bytes: mebibytes are written Mi, gibibytes Gi"]
  - given: {container: {requests: {memory: 99999}}}
    warns: ["memory request 99999 of container app is in bytes: mebibytes are written Mi, gibibytes Gi"]

  cpu with a unit of memory:
  - about: a lone limit becomes the request
    given: {container: {limits: {cpu: 1M}}}
    warns: ["container app requests 1M cores, which no node has: thousandths of a core are written m"]
  - about: a default limit is not its author's slip
    given: {container: {requests: {cpu: 100m}}, limitRange: {default: {cpu: 1M}}}
    silent: true
  - given: {container: {requests: {cpu: 1M}}}
    warns: ["container app requests 1M cores, which no node has: thousandths of a core are written m"]
  - given: {container: {requests: {cpu: 500m, memory: 500Mi}}}
    silent: true
  - given: {container: {requests: {cpu: 999999}}}
    silent: true

  too many cores:
  - about: a limit without its m
    given: {container: {requests: {cpu: 250m}, limits: {cpu: 500}}}
    warns: ["cpu limit 500 of container app is in whole cores: thousandths are written 500m"]
  - about: a large machine without limits
    given: {container: {requests: {cpu: 128, memory: 32Gi}}}
    silent: true
  - about: below the bound, and what has its own warning
    given: {container: {requests: {cpu: 99}, limits: {cpu: 1M}}}
    silent: true

  too much memory:
  - about: the same in a limit
    given: {container: {requests: {memory: 127Gi}, limits: {cpu: 500m, memory: 512Gi}}}
    warns: ["memory limit 512Gi of container app is very large for 500m cpu: mebibytes are written Mi"]
  - about: nothing else says that the container is large
    given: {container: {limits: {memory: 512Gi}}}
    warns: ["memory limit 512Gi of container app is very large without any cpu: mebibytes are written Mi"]
  - about: a device does
    given: {container: {limits: {memory: 512Gi, example.com/gpu: 8}}}
    silent: true
  - about: a device without a limit is rejected, and says nothing
    given: {container: {requests: {example.com/gpu: 8}, limits: {memory: 512Gi}}}
    warns: ["memory limit 512Gi of container app is very large without any cpu: mebibytes are written Mi"]
  - about: 1024Gi is read as 1Ti
    given: {container: {requests: {cpu: 1, memory: 1024Gi}}}
    warns: ["memory request 1Ti of container app is very large for 1 cpu: gibibytes are written Gi, as in 1Gi"]
  - about: Ti for Gi
    given: {container: {requests: {cpu: 1, memory: 2Ti}}}
    warns: ["memory request 2Ti of container app is very large for 1 cpu: gibibytes are written Gi, as in 2Gi"]
  - about: another unit is no slip of this kind
    given: {container: {requests: {cpu: 1, memory: 512G}}}
    silent: true
  - about: a limit that stands for none
    given: {container: {requests: {cpu: 1, memory: 1Gi}, limits: {memory: 1Ti}}}
    silent: true

  tiny memory limit:
  - about: the least amount that has a unit
    given: {container: {limits: {memory: 100k}}}
    warns: ["memory limit 100k of container app is too small to start it: gibibytes are written Gi"]
  - about: a number without a unit has its own warning
    given: {container: {limits: {memory: 99999}}}
    silent: true

  too many cores at pod level:
  - about: M for m, which no amount of memory explains
    given: {container: {}, podLevel: {limits: {cpu: 500M, memory: 32Gi}}}
    warns: ["cpu limit 500M of the pod is in whole cores: thousandths of a core are written m"]
  - about: a limit without its m
    given: {container: {requests: {cpu: 99}}, podLevel: {limits: {cpu: 100}}}
    warns: ["cpu limit 100 of the pod is in whole cores: thousandths are written 100m"]
  - about: a large machine without limits
    given: {container: {}, podLevel: {requests: {cpu: 128, memory: 32Gi}}}
    silent: true
  - about: below the bound
    given: {container: {}, podLevel: {limits: {cpu: 99}}}
    silent: true
  - about: the container has the warning
    given: {container: {requests: {cpu: 100}}, podLevel: {limits: {memory: 1Gi}}}
    silent: true
  - about: or a sidecar, for its limit
    given: {container: {}, sidecar: {limits: {cpu: 100}}, podLevel: {limits: {memory: 1Gi}}}
    silent: true
  - about: a request above a proper limit
    given: {container: {}, podLevel: {requests: {cpu: 100}, limits: {cpu: 99}}}
    warns: ["cpu request 100 of the pod is in whole cores: thousandths are written 100m"]

  tiny memory limit at pod level:
  - about: no unit
    given: {container: {}, podLevel: {limits: {memory: 1}}}
    warns: ["memory limit 1 of the pod is too small to start it: mebibytes are written Mi, gibibytes Gi"]
  - about: a limit of 0 is none
    given: {container: {}, podLevel: {limits: {memory: 0}}}
    silent: true
  - about: the container has the warning
    given: {container: {limits: {memory: 2Mi}}, podLevel: {limits: {memory: 2Mi}}}
    silent: true
  - about: or a sidecar
    given: {container: {}, sidecar: {limits: {memory: 2Mi}}, podLevel: {limits: {memory: 2Mi}}}
    silent: true
