examples of:
  volume:
  - about: the claim of a volume keeps its size
    given:
      container: {}
      oldContainer: {}
      pod.spec.volumes:
      - {name: a, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}}}
      oldPod.spec.volumes:
      - {name: a, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}
    denies: [only sizeLimit of memory-backed emptyDir volumes is mutable on resize]
  - about: the stored volume has its defaults, and the request does not
    given:
      container: {}
      oldContainer: {}
      pod.spec.volumes: [{name: a, configMap: {name: c}}]
      oldPod.spec.volumes: [{name: a, configMap: {name: c, defaultMode: 420}}]
    silent: true
  - about: volumes are not compared if one was removed
    given:
      container: {}
      oldContainer: {}
      pod.spec.volumes: [{name: b, emptyDir: {}}]
      oldPod.spec.volumes: [{name: a, emptyDir: {}}, {name: b, emptyDir: {}}]
    silent: true
  - about: of two changes, the name is reported
    given:
      container: {}
      oldContainer: {}
      pod.spec.volumes: [{name: a, emptyDir: {medium: Memory}}]
      oldPod.spec.volumes: [{name: b, emptyDir: {}}]
    denies: ["volumes may not be renamed or reordered on resize"]
  - kubernetes: "1.37"
    given:
      container: {}
      oldContainer: {}
      sidecar: {}
      pod.spec.volumes: [{name: a, emptyDir: {}}]
      oldPod.spec.volumes: [{name: b, emptyDir: {}}]
    silent: true

  number of volumes:
  - kubernetes: "1.37"
    given: {container: {}, oldContainer: {}, sidecar: {}, volume: {emptyDir: {}}}
    silent: true

  regular container:
  - kubernetes: "1.37"
    given: {container: {limits: {example.com/gpu: 2}}, oldContainer: {limits: {example.com/gpu: 1}}}
    silent: true

  init container:
  - kubernetes: "1.37"
    given: {container: {}, oldContainer: {}, sidecar: {limits: {example.com/gpu: 2}}, oldSidecar: {limits: {example.com/gpu: 1}}}
    silent: true
