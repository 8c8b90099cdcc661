# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: quota-validation
version: 0.1.4
about: API validation of the names, amounts and scopes in a ResourceQuota.
on: [CREATE, UPDATE, UPDATE/resize, UPDATE/status]

rules:
- name: name of the quota
  source: validation.ValidateResourceQuota
  for each: {quota: resourceQuotas}
  first:
  - when: quota.name is empty and quota.generateName is empty
    deny: {field: metadata.name, type: FieldValueRequired, detail: name or generateName is required}
  - when: quota.name is not empty and subdomainErrors(quota.name, "characters") is not empty
    deny: {field: metadata.name, type: FieldValueInvalid, detail: "{error}"}
    each: {error: 'subdomainErrors(quota.name, "characters")'}
  explain: {badValue: quoted(quota.name)}
  examples:
  - given: {quotaSpec: {hard: {cpu: 1}}, resourceQuotas.0.metadata: {name: ""}}
    denies: [name or generateName is required]
  - given: {quotaSpec: {hard: {cpu: 1}}, resourceQuotas.0.metadata: {name: "", generateName: team-}}
    silent: true
  - given: {quotaSpec: {hard: {cpu: 1}}, resourceQuotas.0.metadata: {name: Bad_Name}}
    denies:
    - >-
      a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and
      end with an alphanumeric character (e.g. 'example.com', regex used for validation is
      '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
  - given: {quotaSpec: {hard: {cpu: 1}}}
    silent: true

- name: name of a limited resource
  source: validation.ValidateResourceQuotaResourceName
  for each: {quota: resourceQuotas, resource: keys of quota.specified}
  let:
    hint: didYouMean(resource, commonInQuotas) otherwise "; use a name such as requests.cpu or count/jobs.batch"
  when: quotaNameErrors(resource) is not empty
  deny: {field: "spec.hard[{resource}]", type: FieldValueInvalid, detail: "{error}"}
  each: {error: quotaNameErrors(resource)}
  explain:
    badValue: quoted(resource)
    # An empty summary leaves Kubernetes' own message.
    summary: >-
      if contains(resource, "/") then ""
      else message "spec.hard[{resource}] is not a resource that a quota can limit" + hint
  examples:
  - given: {quotaSpec: {hard: {cores: 1}}}
    denies: [must be a standard resource type or fully qualified, must be a standard resource for quota]
  - given: {quotaSpec: {hard: {storage: 1Gi}}}
    denies: [must be a standard resource for quota]
  - given: {quotaSpec: {hard: {requests.example.com/gpu: 1, count/pods: 1, hugepages-2Mi: 2Mi}}}
    silent: true

- name: negative limit
  source: validation.ValidateResourceQuantityValue
  for each: {quota: resourceQuotas, resource: keys of quota.specified}
  let: {limit: "quota.specified[resource]"}
  when: limit < 0
  deny: {field: "spec.hard[{resource}]", type: FieldValueInvalid, detail: must be greater than or equal to 0}
  explain: {resource: resource, badValue: quoted(text(limit))}
  examples:
  - given: {quotaSpec: {hard: {cpu: -1}}}
    denies: [must be greater than or equal to 0]
  - given: {quotaSpec: {hard: {cpu: 0}}}
    silent: true

- name: part of an object
  source: validation.ValidateResourceQuantityValue
  for each: {quota: resourceQuotas, resource: keys of quota.specified}
  when: isInteger(resource) and milliValue(quota.specified[resource]) mod 1000 != 0
  deny: {field: "spec.hard[{resource}]", type: FieldValueInvalid, detail: must be an integer}
  explain: {resource: resource, badValue: 'quoted(text(quota.specified[resource]))'}
  examples:
  - given: {quotaSpec: {hard: {pods: 500m}}}
    denies: [must be an integer]
  - given: {quotaSpec: {hard: {cpu: 500m, pods: 5}}}
    silent: true

- name: scope
  source: validation.validateResourceQuotaScopes
  for each: {quota: resourceQuotas, scope: quota.scopes}
  when: not isScope(scope)
  deny: {field: spec.scopes, type: FieldValueInvalid, detail: unsupported scope}
  explain: {summary: 'message "ResourceQuota {quota.name} has the unsupported scope {scope}"', badValue: asJson(quota.scopes)}
  examples:
  - given: {quotaSpec: {scopes: [Foo]}}
    denies: [unsupported scope]
  - given: {quotaSpec: {scopes: [Terminating]}}
    silent: true

- name: scope of a resource
  source: validation.validateResourceQuotaScopes
  for each: {quota: resourceQuotas, scope: quota.scopes, resource: keys of quota.specified}
  when: not isCountedIn(resource, scope)
  deny: {field: spec.scopes, type: FieldValueInvalid, detail: unsupported scope applied to resource}
  explain:
    summary: 'message "ResourceQuota {quota.name} cannot limit {resource} in scope {scope}"'
    badValue: asJson(quota.scopes)
  examples:
  - given: {quotaSpec: {scopes: [BestEffort], hard: {cpu: 1, pods: 1}}}
    denies: [unsupported scope applied to resource]
  - given: {quotaSpec: {scopes: [NotBestEffort], hard: {cpu: 1, pods: 1, example.com/gpu: 1}}}
    silent: true
  - given: {quotaSpec: {scopes: [VolumeAttributesClass], hard: {pods: 1, persistentvolumeclaims: 1, requests.storage: 1Gi}}}
    denies: [unsupported scope applied to resource]

- name: opposite scopes
  source: validation.validateResourceQuotaScopes
  for each: {quota: resourceQuotas, scope: '["BestEffort", "Terminating"]'}
  when: scope in quota.scopes and "Not" + scope in quota.scopes
  deny: {field: spec.scopes, type: FieldValueInvalid, detail: conflicting scopes}
  explain: {badValue: asJson(quota.scopes)}
  examples:
  - given: {quotaSpec: {scopes: [Terminating, NotTerminating]}}
    denies: [conflicting scopes]
  - given: {quotaSpec: {scopes: [Terminating, BestEffort]}}
    silent: true

# The remaining rules check the expressions of `spec.scopeSelector`, which are another way to write scopes.
- name: scope in an expression
  source: validation.validateScopedResourceSelectorRequirement
  for each: {quota: resourceQuotas, one: quota.expressions}
  when: not isScope(one.scope)
  deny: {field: spec.scopeSelector.matchExpressions.scopeName, type: FieldValueInvalid, detail: unsupported scope}
  explain: {summary: 'message "ResourceQuota {quota.name} has the unsupported scope {one.scope}"', badValue: quoted(one.scope)}
  examples:
  - given: {quotaSpec: {scopeSelector: {matchExpressions: [{scopeName: Foo, operator: Exists}]}}}
    denies: [unsupported scope]
  - given: {quotaSpec: {scopeSelector: {matchExpressions: [{scopeName: Terminating, operator: Exists}]}}}
    silent: true

- name: scope of a resource in an expression
  source: validation.validateScopedResourceSelectorRequirement
  for each: {quota: resourceQuotas, one: quota.expressions, resource: keys of quota.specified}
  when: not isCountedIn(resource, one.scope)
  deny:
    field: spec.scopeSelector.matchExpressions
    type: FieldValueInvalid
    detail: unsupported scope applied to resource
  explain: {summary: 'message "ResourceQuota {quota.name} cannot limit {resource} in scope {one.scope}"'}
  examples:
  - given: {quotaSpec: {scopeSelector: {matchExpressions: [{scopeName: BestEffort, operator: Exists}]}, hard: {cpu: 1}}}
    denies: [unsupported scope applied to resource]
  - given: {quotaSpec: {scopeSelector: {matchExpressions: [{scopeName: BestEffort, operator: Exists}]}, hard: {pods: 1}}}
    silent: true

- name: operator for a scope without values
  source: validation.validateScopedResourceSelectorRequirement
  for each: {quota: resourceQuotas, one: quota.expressions}
  when: >-
    one.scope in ["BestEffort", "NotBestEffort", "Terminating", "NotTerminating", "CrossNamespacePodAffinity"]
    and one.operator != "Exists"
  deny:
    field: spec.scopeSelector.matchExpressions.operator
    type: FieldValueInvalid
    detail: >-
      must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating,
      ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity
  explain: {badValue: quoted(one.operator)}
  examples:
  - given: {quotaSpec: {scopeSelector: {matchExpressions: [{scopeName: Terminating, operator: DoesNotExist}]}}}
    denies:
    - >-
      must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating,
      ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity
  - given: {quotaSpec: {scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: DoesNotExist}]}}}
    silent: true

- name: operator and values
  source: validation.validateScopedResourceSelectorRequirement
  for each: {quota: resourceQuotas, one: quota.expressions}
  first:
  - when: one.operator in ["In", "NotIn"] and one.values is empty
    deny:
      field: spec.scopeSelector.matchExpressions.values
      type: FieldValueRequired
      detail: must be at least one value when `operator` is 'In' or 'NotIn' for scope selector
  - when: one.operator in ["Exists", "DoesNotExist"] and one.values is not empty
    deny:
      field: spec.scopeSelector.matchExpressions.values
      type: FieldValueInvalid
      detail: must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector
  - when: one.operator not in ["In", "NotIn", "Exists", "DoesNotExist"]
    deny:
      field: spec.scopeSelector.matchExpressions.operator
      type: FieldValueInvalid
      detail: not a valid selector operator
    explain: {summary: 'message "ResourceQuota {quota.name} has the unknown operator {one.operator}"'}
  explain: {badValue: 'if one.operator in ["Exists", "DoesNotExist"] then asJson(one.values) else quoted(one.operator)'}
  examples:
  - given: {quotaSpec: {scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In}]}}}
    denies: [must be at least one value when `operator` is 'In' or 'NotIn' for scope selector]
  - given: {quotaSpec: {scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: Exists, values: [high]}]}}}
    denies: [must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector]
  - given: {quotaSpec: {scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: Inn, values: [high]}]}}}
    denies: [not a valid selector operator]
  - given: {quotaSpec: {scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: NotIn, values: [high]}]}}}
    silent: true

- name: opposite scopes in expressions
  source: validation.validateScopedResourceSelectorRequirement
  for each: {quota: resourceQuotas, scope: '["BestEffort", "Terminating"]'}
  when: (any one in quota.expressions where one.scope = scope) and (any one in quota.expressions where one.scope = "Not" + scope)
  deny: {field: spec.scopeSelector.matchExpressions, type: FieldValueInvalid, detail: conflicting scopes}
  explain: {badValue: asJson(quota.scopes)}
  examples:
  - given:
      quotaSpec:
        scopeSelector:
          matchExpressions: [{scopeName: Terminating, operator: Exists}, {scopeName: NotTerminating, operator: Exists}]
    denies: [conflicting scopes]
  - given:
      quotaSpec:
        scopeSelector:
          matchExpressions: [{scopeName: PriorityClass, operator: Exists}, {scopeName: NotTerminating, operator: Exists}]
    silent: true
  - given:
      quotaSpec:
        scopeSelector:
          matchExpressions: [{scopeName: PriorityClass, operator: Exists}, {scopeName: Terminating, operator: Exists}]
    silent: true

internal: true
define:
  asJson:
    about: A list of texts, as an error of the API server shows it.
    given: {texts: list of text}
    is: if texts is empty then "null" else "[" + join((list of quoted(one) for one in texts), ",") + "]"
  quotaNameErrors:
    about: The errors in the name of a resource that a ResourceQuota limits.
    given: {name: text}
    is: >-
      resourceNameErrors(name)
      + (if contains(name, "/") or isStandardInQuotas(name) then [] else ["must be a standard resource for quota"])
  commonInQuotas:
    about: The names to suggest for a misspelt one.
    is: >-
      ["cpu", "memory", "ephemeral-storage", "requests.cpu", "requests.memory", "requests.ephemeral-storage", "requests.storage",
      "limits.cpu", "limits.memory", "limits.ephemeral-storage", "pods", "services", "services.nodeports", "services.loadbalancers",
      "secrets", "configmaps", "persistentvolumeclaims"]
  isStandardInQuotas:
    about: Whether a ResourceQuota can limit a resource whose name has no prefix.
    given: {name: text}
    is: isStandard(name) and name != "storage"
  isScope:
    about: Whether ResourceQuotas can have a scope.
    given: {scope: text}
    is: >-
      scope in ["Terminating", "NotTerminating", "BestEffort", "NotBestEffort", "PriorityClass",
      "CrossNamespacePodAffinity", "VolumeAttributesClass"]
  isCountedIn:
    about: Whether a ResourceQuota with a scope can limit a resource. Only standard resources and known scopes are restricted.
    given: {resource: text, scope: text}
    let:
      isCpuOrMemory: resource in ["cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory"]
    is: >-
      if not isStandardInQuotas(resource) or not isScope(scope) then true
      else if scope = "VolumeAttributesClass" then resource in ["persistentvolumeclaims", "requests.storage"]
      else resource = "pods" or (scope != "BestEffort" and isCpuOrMemory)
