examples of:
  volume:
  - about: the claim of a volume keeps its size
    given:
      container: {}
      oldContainer: {}
      pod.spec.volumes: [{name: a, ephemeral: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 2Gi}}}}}}]
      oldPod.spec.volumes: [{name: a, ephemeral: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 1Gi}}}}}}]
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
