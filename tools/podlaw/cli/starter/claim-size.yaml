ruleset: house-claim-size
version: 1.0.0
about: No claim requests more than `maxClaimSize`.
stage: houseRules
when: not isExempt(persistentVolumeClaim.metadata.namespace, "")
let:
  most: parameters[teamOf(persistentVolumeClaim.metadata.namespace)].maxClaimSize
  size: persistentVolumeClaim.spec.resources.requests["storage"] otherwise 0
explain: {resource: '"storage"', at: 'entry("spec.resources.requests", "storage")', observed: size, bound: most, atMost: most}
rules:
- name: too large
  source: https://kubernetes.io/docs/tasks/administer-cluster/limit-storage-consumption/
  when: most is present and size > most
  deny: 'the claim requests {size} of storage, more than {most}'
  example tables: {parameters: {otherwise: {maxClaimSize: 10Gi}}}
  examples:
  - about: Above the maximum.
    given: {claim: {requests: {storage: 11Gi}}}
    denies: ["the claim requests 11Gi of storage, more than 10Gi"]
  - about: The maximum itself is allowed.
    given: {claim: {requests: {storage: 10Gi}}}
    silent: true
- name: grows too large
  source: https://kubernetes.io/docs/tasks/administer-cluster/limit-storage-consumption/
  "on": [UPDATE]
  when: most is present and size > most and size > (oldPersistentVolumeClaim.requests["storage"] otherwise 0)
  deny: 'the claim grows to {size} of storage, more than {most}'
  example tables: {parameters: {otherwise: {maxClaimSize: 10Gi}}}
  examples:
  - about: It grows beyond the maximum.
    given: {claim: {requests: {storage: 11Gi}}, oldClaim: {requests: {storage: 10Gi}}}
    denies: ["the claim grows to 11Gi of storage, more than 10Gi"]
  - about: It grows up to the maximum.
    given: {claim: {requests: {storage: 10Gi}}, oldClaim: {requests: {storage: 5Gi}}}
    silent: true
  - about: A claim that was too large before can still be changed, and so be deleted.
    given: {claim: {requests: {storage: 11Gi}}, oldClaim: {requests: {storage: 11Gi}}}
    silent: true
