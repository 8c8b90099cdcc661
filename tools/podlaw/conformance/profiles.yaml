# The profiles of `podlaw cases replay --profile`; docs/profiles.md specifies them.
#
# prefix    the ids of its cases begin with this
# facets    what is compared
# fields    the fields of a server's response that are judged
# byValue   whether amounts are compared by value, as with --by-value
# rules     the files under rules/ that specify it, each with its rules and definitions that do, or `all`
# includes  other profiles, whose cases, facets, fields and rules it has

limit-range:
  prefix: profile/limit-range/
  facets: [admission]
  fields:
  - outcome
  - verdict.allowed
  - verdict.stage
  - verdict.findings
  - verdict.json_patch
  - verdict.pod
  - verdict.persistent_volume_claim
  - verdict.conclusions.annotation
  rules:
    limit-range/limit-range-defaulting.yaml: all
    pod/pod-defaulting.yaml: all
    limit-range/limit-range-injection.yaml: all
    validation/resource-requirements.yaml: [request within limit]
    limit-range/limit-range.yaml: all
    limit-range/limit-range-claims.yaml: all
    limit-range/limit-range-arithmetic.yaml: [scaleFor, scaled, ratioOf, providedRatio, allowedRatio, compared, ratioToCompare, maxRatioToCompare]
    pod/effective-totals.yaml: [effectiveRequests, effectiveLimits, limitRangerRequests, limitRangerLimits]
    pod/containers.yaml: [allContainers, sidecar, sidecars, role]

qos:
  prefix: profile/qos/
  facets: [qosClass]
  fields: [verdict.conclusions.qos_class]
  rules:
    pod/pod-defaulting.yaml: all
    pod/pod-level-defaulting.yaml:
    - pod-level request from the containers
    - pod-level limit becomes request
    - hasOwnResources
    - writtenRequestsWithLimits
    - writtenEffectiveRequests
    pod/pod-level-preparation.yaml:
    - prepared request from the containers
    - prepared limit becomes request
    - limit of the Pod from its containers
    qos/qos-class.yaml:
    - class
    - computedClass
    - isClassedAsAWhole
    - hasPodLevelAmounts
    - qosClassOf
    - classResources
    - notGuaranteed
    - ownClass

local-storage:
  prefix: profile/local-storage/
  facets: [localStorageEviction]
  fields: [verdict.conclusions.more.localStorageCause, verdict.conclusions.more.localStorageMessage]
  rules:
    node/local-storage/local-storage.yaml: all
    pod/storage-budget.yaml: all
    node/pods.yaml: [isProtected]

eviction:
  prefix: profile/eviction/
  facets: [evicted, ranking]
  fields: [verdict.conclusions.more.evicted, verdict.conclusions.more.ranking]
  rules:
    node/eviction/ranking.yaml: all
    node/eviction/eviction.yaml: [eviction, firstEvictable]
    node/pods.yaml: [isProtected]

requests:
  prefix: profile/requests/
  facets: [podRequests]
  fields: [verdict.conclusions.pod_requests]
  byValue: true
  rules:
    node/totals.yaml: [requestsOfPod]
    pod/effective-totals.yaml: [withSidecars, effectiveRequests, podLevelRequests]
    pod/containers.yaml: [sidecar]
    node/pods.yaml: [gate, podLevelBlock]

quantities:
  prefix: profile/quantities/
  facets: [quantity]
  fields: [verdict.conclusions.pod_requests]
  rules: {}

# It gets no further profiles, so that a program that conforms to it still does.
all:
  includes: [limit-range, qos, local-storage, eviction]
