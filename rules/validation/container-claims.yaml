# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: container-claims
version: 0.3.2
about: >-
  API validation of device claims. A container can claim a device as a whole or by its requests, but not both, and only devices that
  the Pod lists.
on: [CREATE, UPDATE, UPDATE/resize]

# A claimant is a container, or the pod-level resources. A claim without a `request` claims the whole device.
for each:
  claimant: pod.claimants where not dropsDeviceClaims
  claim: claimant.claims
let:
  isWholeClaimedBefore: any other in before(claimant.claims, claim) where other.name = claim.name and other.request = ""
  isSameClaimedBefore: >-
    any other in before(claimant.claims, claim) where other.name = claim.name and other.request = claim.request

# Many errors of Kubernetes have only a field and a type. Their detail is empty, so their examples expect `denies: [""]`.
rules:
- name: claim without a name
  source: validation.validateResourceClaimNames
  when: claim.name is empty
  deny: {field: "{claim.path}", type: FieldValueRequired, detail: ""}
  examples:
  - kubernetes: "1.34"
    given: {pod.spec.resourceClaims: [{name: gpu}], container: {claims: [{}]}}
    denies: [""]
  - given: {pod.spec.resourceClaims: [{name: gpu}], container: {claims: [{name: gpu, request: a}]}}
    silent: true
  - about: pod-level claims need a name, too, except on Windows, which has none
    given: {container: {}, podLevel: {claims: [{}]}}
    denies: [""]
  - given: {container: {}, pod.spec.os: {name: windows}, podLevel: {claims: [{}]}}
    silent: true

- name: request that is not a label
  source: validation.validateResourceClaimNames
  when: >-
    claim.name is not empty and not isWholeClaimedBefore and claim.request is not empty
    and not matches(claim.request, "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?")
  deny:
    field: "{claim.path}.request"
    type: FieldValueInvalid
    detail: "{error}"
  each: {error: labelErrors(claim.request)}
  explain: {badValue: quoted(claim.request)}
  examples:
  - kubernetes: "1.34"
    given: {pod.spec.resourceClaims: [{name: gpu}], container: {claims: [{name: gpu, request: A}]}}
    denies:
    - >-
      a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with
      an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is
      '[a-z0-9]([-a-z0-9]*[a-z0-9])?')
  - given: {pod.spec.resourceClaims: [{name: gpu}], container: {claims: [{name: gpu, request: a}]}}
    silent: true
  - about: another claim before it does not matter
    kubernetes: "1.34"
    given: {pod.spec.resourceClaims: [{name: nic}, {name: gpu}], container: {claims: [{name: nic}, {name: gpu, request: A}]}}
    denies:
    - >-
      a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with
      an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is
      '[a-z0-9]([-a-z0-9]*[a-z0-9])?')

- name: claimed before
  source: validation.validateResourceClaimNames
  when: claim.name is not empty and (isWholeClaimedBefore or isSameClaimedBefore)
  deny: {field: "{claim.path}", type: FieldValueDuplicate, detail: ""}
  explain: {badValue: 'quoted(if isWholeClaimedBefore then claim.name else claim.name + "/" + claim.request)'}
  examples:
  - kubernetes: "1.34"
    given: {pod.spec.resourceClaims: [{name: gpu}], container: {claims: [{name: gpu}, {name: gpu}]}}
    denies: [""]
  - given: {pod.spec.resourceClaims: [{name: gpu}], container: {claims: [{name: gpu, request: a}]}}
    silent: true
  - about: another claim, or another request of the same claim, is not a duplicate
    given:
      pod.spec.resourceClaims: [{name: nic}, {name: gpu}]
      container: {claims: [{name: nic, request: a}, {name: gpu, request: a}, {name: gpu, request: b}]}
    silent: true
  - kubernetes: "1.34"
    given: {pod.spec.resourceClaims: [{name: gpu}], container: {claims: [{name: gpu, request: a}, {name: gpu, request: a}]}}
    denies: [""]

- name: claimed whole after one of its requests
  source: validation.validateResourceClaimNames
  let:
    earlierRequests: >-
      list of other.request for other in before(claimant.claims, claim) where other.name = claim.name and other.request is not empty
  when: claim.name is not empty and claim.request is empty and not isWholeClaimedBefore
  deny: {field: "{claim.path}", type: FieldValueDuplicate, detail: ""}
  each: {request: distinct(earlierRequests)}  # one error for each, so none without such a request
  explain: {badValue: quoted(claim.name)}
  examples:
  - kubernetes: "1.34"
    given: {pod.spec.resourceClaims: [{name: gpu}], container: {claims: [{name: gpu, request: a}, {name: gpu}]}}
    denies: [""]
  - given: {pod.spec.resourceClaims: [{name: gpu}], container: {claims: [{name: gpu, request: a}]}}
    silent: true

- name: claim that the Pod does not list
  source: validation.validateResourceClaimNames
  let:
    listedNames: list of listed.name for listed in pod.resourceClaims
  when: claim.name is not empty and (no listed in pod.resourceClaims where listed.name = claim.name)
  first:
  - when: pod.resourceClaims is empty
    deny:
      field: "{claim.path}"
      type: FieldValueNotFound
      detail: must be one of the names in pod.spec.resourceClaims which is empty
  - deny:
      field: "{claim.path}"
      type: FieldValueNotFound
      detail: 'must be one of the names in pod.spec.resourceClaims: {join(sorted(listedNames), ", ")}'
  explain: {badValue: quoted(claim.name)}
  examples:
  - kubernetes: "1.34"
    given: {container: {claims: [{name: gpu}]}}
    denies: [must be one of the names in pod.spec.resourceClaims which is empty]
  - kubernetes: "1.34"
    given: {pod.spec.resourceClaims: [{name: b}, {name: a}], container: {claims: [{name: gpu}]}}
    denies: ["must be one of the names in pod.spec.resourceClaims: a, b"]
  - given: {pod.spec.resourceClaims: [{name: gpu}], container: {claims: [{name: gpu, request: a}]}}
    silent: true
  - kubernetes: "1.33"
    given: {container: {claims: [{name: gpu}]}}
    silent: true
  - about: before 1.34, claims stay if the stored Pod lists some
    kubernetes: "1.33"
    on: UPDATE
    given: {container: {claims: [{name: gpu}]}, oldContainer: {}, oldPod.spec.resourceClaims: [{name: gpu}]}
    denies: [must be one of the names in pod.spec.resourceClaims which is empty]
  - kubernetes: "1.33"
    on: UPDATE
    given: {container: {claims: [{name: gpu}]}, oldContainer: {}, pod.spec.resourceClaims: [{name: nic}]}
    silent: true

internal: true
define:
  claimants:
    about: Everything in a Pod that can claim devices.
    given: {pod: Pod}
    let:
      containers: 'list of Claimant(claims: container.claims) for container in pod.everyContainer'
      podLevel: 'if pod.resources is present and pod.osName != "windows" then [Claimant(claims: pod.resources.claims)] else []'
    is: containers + podLevel
  dropsDeviceClaims:
    about: >-
      Whether the API server drops the device claims of the request. Before 1.34, it does unless the stored Pod lists some. A new Pod
      has no stored one, so there the rules that use this do not apply at all.
    versions:
    - {since: "1.34", is: "false"}
    - {until: "1.34", is: oldPod.resourceClaims is empty}
