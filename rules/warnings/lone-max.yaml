# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: lone-max
version: 0.2.1
about: A max without defaults becomes the default limit and the default request, so containers reserve all of it.
on: [CREATE]

rules:
- name: container reserves the max
  source: v1.SetDefaults_LimitRangeItem, limitranger.mergeContainerResources
  for each:
    injection: injections where injection.side = "request"
  let:
    request: injection.container.requests[injection.resource]
  when: >-
    request is present and (any item in injection.range.items where isLoneMax(injection.range, item, injection.resource))
    and injection.isIntact
  warn: >-
    {injection.container.title} reserves {request} of {injection.resource}, because the max of LimitRange
    {injection.range.name} is also its default request
  explain:
    limitRange: injection.range.name
    subject: injection.container.name
    resource: injection.resource
    observed: request
    at: entry(injection.container.path + ".resources.requests", injection.resource)
  examples:
  - given: {container: {}, limitRange: {max: {memory: 768Mi}}}
    warns: ["container app reserves 768Mi of memory, because the max of LimitRange bounds is also its default request"]
  - about: the amount is the request, even if an invalid LimitRange sets a higher limit
    given:
      container: {}
      limitRange: {max: {cpu: 1}, default: {cpu: 2}, defaultRequest: {cpu: 1}}
      limitRanges.0.metadata.uid: stored
    warns: ["container app reserves 1 of cpu, because the max of LimitRange bounds is also its default request"]
  - about: a min does not help
    given: {container: {}, limitRange: {min: {cpu: 1}, max: {cpu: 2}}}
    warns: ["container app reserves 2 of cpu, because the max of LimitRange bounds is also its default request"]
  - about: a stored LimitRange already has its defaults
    given:
      container: {}
      limitRange: {max: {cpu: 2}, default: {cpu: 2}, defaultRequest: {cpu: 2}}
      limitRanges.0.metadata.uid: stored
    warns: ["container app reserves 2 of cpu, because the max of LimitRange bounds is also its default request"]
  - given: {container: {}, limitRange: {max: {cpu: 2}, defaultRequest: {cpu: 1}}, limitRanges.0.metadata.uid: stored}
    silent: true
  - about: the author chose the default request
    given: {container: {}, limitRange: {max: {cpu: 2}, defaultRequest: {cpu: 2}}}
    silent: true
  - given: {container: {}, limitRange: {max: {cpu: 2}, default: {cpu: 2}}}
    silent: true
  - given: {container: {requests: {cpu: 1}}, limitRange: {max: {cpu: 2}}}
    silent: true
  - about: no other request is allowed
    given: {container: {}, limitRange: {min: {cpu: 2}, max: {cpu: 2}}}
    silent: true
  - about: a max of zero reserves nothing
    given: {container: {}, limitRange: {max: {cpu: 0}}}
    silent: true

# The next two rules only note in `limitedObjects` that the request has a Pod or a claim, so their examples expect just that they
# fire. Warnings for the author of a LimitRange, such as the last rule, stay quiet then.
- name: request about a pod
  source: limitranger.SupportsAttributes
  choose: pod.path
  into: limitedObjects
  examples:
  - given: {container: {}}
    concludes: {}

- name: request about a claim
  source: limitranger.SupportsAttributes
  choose: persistentVolumeClaim.path
  into: limitedObjects
  examples:
  - given: {claim: {requests: {storage: 1Gi}}}
    concludes: {}

- name: max becomes the default request
  about: The same warning for the author of the LimitRange.
  source: v1.SetDefaults_LimitRangeItem
  for each:
    range: limitRanges where limitedObjects is empty
    item: range.items
    resource: keys of item.max
  let:
    # The consequence is left out if a folder changes which defaults a container gets, because it could then be false.
    consequence: >-
      if "limit-range-injection" in changedRuleSets or "house defaults" in changedRuleSets then ""
      else if replacedIn(appliesTo(range, pod)) is present then ""
      else message ": each container that declares no {resource} reserves {item.max[resource]}"
  when: isLoneMax(range, item, resource)
  warn: the max of {resource} is also the default request{consequence}
  explain:
    limitRange: range.name
    resource: resource
    observed: item.max[resource]
    at: entry(item.path + ".max", resource)
  examples:
  - given: {limitRange: {max: {memory: 768Mi}}}
    warns: ["the max of memory is also the default request: each container that declares no memory reserves 768Mi"]
  - {given: {changedRuleSets: [house defaults], limitRange: {max: {cpu: 1}}}, warns: [the max of cpu is also the default request]}
  - {given: {changedRuleSets: [limit-range-injection], limitRange: {max: {cpu: 1}}}, warns: [the max of cpu is also the default request]}
  - given: {limitRange: {max: {memory: 768Mi}, defaultRequest: {memory: 64Mi}}}
    silent: true
  - given: {limitRange: {type: Pod, max: {memory: 768Mi}}}
    silent: true
  - about: a Pod gets a warning of its own
    given: {container: {}, limitRange: {max: {memory: 768Mi}}}
    silent: true
  - given: {claim: {requests: {storage: 1Gi}}, limitRange: {max: {memory: 768Mi}}}
    silent: true

internal: true
define:
  isLoneMax:
    about: >-
      Whether the default request comes from the max, although less is allowed. A stored LimitRange does not show
      what its author wrote, so there it is enough that both are equal.
    given: {range: LimitRange, item: LimitRangeItem, resource: text}
    let:
      max: item.max[resource]
      defaultRequest: item.defaultRequest[resource]
      isStored: range.uid != ""
      hasNoWrittenDefault: item.writtenDefault[resource] is absent and item.writtenDefaultRequest[resource] is absent
    is: >-
      max is present and defaultRequest is present and defaultRequest = max
      and max > (item.min[resource] otherwise 0)
      and (isStored or hasNoWrittenDefault)
