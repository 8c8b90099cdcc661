# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: limit-range-names
version: 0.3.1
about: API validation of the names in a LimitRange, and of the lists that an item of each type may or must have.
on: [CREATE, UPDATE, UPDATE/resize, UPDATE/status]

rules:
- name: name of the range
  source: validation.ValidateLimitRange
  for each: {range: limitRanges where range.name is not empty}
  when: subdomainErrors(range.name, "characters") is not empty
  deny: {field: metadata.name, type: FieldValueInvalid, detail: "{error}"}
  each: {error: 'subdomainErrors(range.name, "characters")'}
  explain: {badValue: quoted(range.name)}
  examples:
  - given: {limitRange: {max: {cpu: 1}}, limitRanges.0.metadata: {name: Bad_Name}}
    denies:
    - >-
      a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and
      end with an alphanumeric character (e.g. 'example.com', regex used for validation is
      '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
  - given: {limitRange: {max: {cpu: 1}}}
    silent: true

- name: type of an item
  source: validation.validateLimitRangeTypeName
  for each: {range: limitRanges, item: range.items}
  let:
    types: '["Container", "Pod", "PersistentVolumeClaim"]'
    problem: if item.type is empty then "is required" else "cannot be " + quoted(item.type)
    hint: didYouMean(item.type, types) otherwise ("; use one of " + join(types, ", "))
  explain:
    badValue: quoted(item.type)
    summary: item.path + ".type " + problem + hint
  first:
  - when: qualifiedNameErrors(item.type) is not empty
    deny: {field: "{item.path}.type", type: FieldValueInvalid, detail: "{error}"}
    each: {error: qualifiedNameErrors(item.type)}
  - when: not contains(item.type, "/") and item.type not in types
    deny:
      field: "{item.path}.type"
      type: FieldValueInvalid
      detail: must be a standard limit type or fully qualified
  examples:
  - given: {limitRange: {type: Deployment}}
    denies: [must be a standard limit type or fully qualified]
  - given: {limitRange: {type: example.com/thing}}
    silent: true

- name: type seen before
  source: validation.ValidateLimitRange
  for each: {range: limitRanges, item: range.items}
  when: any other in before(range.items, item) where other.type = item.type
  deny: {field: "{item.path}.type", type: FieldValueDuplicate, detail: ""}
  explain: {badValue: quoted(item.type)}
  examples:
  - about: an error about a duplicate has no detail
    given: {"limitRanges.0.spec.limits": [{type: Container}, {type: Container}]}
    denies: [""]
  - given: {"limitRanges.0.spec.limits": [{type: Container}, {type: Pod}]}
    silent: true

- name: name of a resource
  source: validation.validateLimitRangeResourceName
  for each:
    range: limitRanges
    item: range.items
    list: '["max", "min", "default", "defaultRequest", "maxLimitRequestRatio"]'
    resource: keys of amountsIn(item, list)
  let:
    suggestions: if item.type = "PersistentVolumeClaim" then ["storage"] else containerResourceNames
  explain:
    badValue: quoted(resource)
    resource: resource
    topic: '"resourceName"'
    # The summary names no list, because the API server copies the name from one list to the others.
    # An empty summary leaves Kubernetes' own message.
    summary: >-
      if contains(resource, "/") then ""
      else item.path + " has the unknown resource " + quoted(resource) + resourceHint(resource, suggestions)
  first:
  - when: itemNameErrors(item, resource) is not empty and not isLimitOnly(resource)
    deny: {field: "{item.path}.{list}[{resource}]", type: FieldValueInvalid, detail: "{error}"}
    each: {error: "itemNameErrors(item, resource)"}
  # Only swap and pids, from 1.38.
  - when: isLimitOnly(resource)
    deny:
      field: "{item.path}.{list}[{resource}]"
      type: FieldValueForbidden
      detail: "{resource} may only be specified in pod and container limits, not in a LimitRange"
    explain: {summary: 'message "{item.path} names {resource}, which a LimitRange cannot limit; remove it"'}
  examples:
  - given: {limitRange: {type: Pod, max: {storage: 1Gi}}}
    denies: [must be a standard resource for containers]
  - about: an item for claims can use any standard or qualified resource name
    given: {limitRange: {type: PersistentVolumeClaim, max: {storage: 1Gi, cpu: 1}}}
    silent: true
  - since: "1.38"
    given: {limitRange: {type: Pod, max: {pids: 1024}}}
    denies: ["pids may only be specified in pod and container limits, not in a LimitRange"]

- name: defaults of a Pod
  source: validation.ValidateLimitRange
  for each:
    range: limitRanges
    item: range.items where item.type = "Pod"
    list: '["default", "defaultRequest"]'
  when: (list = "default" and item.default is not empty) or (list = "defaultRequest" and item.defaultRequest is not empty)
  deny: {field: "{item.path}.{list}", type: FieldValueForbidden, detail: may not be specified when `type` is 'Pod'}
  examples:
  - given: {limitRange: {type: Pod, default: {cpu: 1}}}
    denies: [may not be specified when `type` is 'Pod']
  - given: {limitRange: {default: {cpu: 1}}}
    silent: true

- name: claims without bounds
  source: validation.ValidateLimitRange
  for each: {range: limitRanges, item: range.items where item.type = "PersistentVolumeClaim"}
  when: '"storage" not in item.min and "storage" not in item.max'
  deny:
    field: "{item.path}.limits"
    type: FieldValueRequired
    detail: either minimum or maximum storage value is required, but neither was provided
  examples:
  - given: {limitRange: {type: PersistentVolumeClaim, max: {cpu: 1}}}
    denies: ["either minimum or maximum storage value is required, but neither was provided"]
  - given: {limitRange: {type: PersistentVolumeClaim, min: {storage: 1Gi}}}
    silent: true

internal: true
define:
  amountsIn:
    about: The amounts in one list of an item. An item for Pods has no defaults.
    given: {item: LimitRangeItem, list: text}
    is: >-
      if list = "max" then item.max
      else if list = "min" then item.min
      else if list = "maxLimitRequestRatio" then item.maxLimitRequestRatio
      else if item.type = "Pod" then {}
      else if list = "default" then item.default
      else item.defaultRequest
  itemNameErrors:
    about: The errors in a resource name, by type of the item.
    given: {item: LimitRangeItem, name: text}
    is: >-
      if item.type in ["Pod", "Container"] then containerResourceNameErrors(name) else resourceNameErrors(name)
