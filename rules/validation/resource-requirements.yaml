# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: resource-requirements
version: 0.4.1
about: >-
  API validation of requests and limits of all containers, of the Pod, and of its overhead. All errors are reported.
on: [CREATE, UPDATE, UPDATE/resize]

# A `list` is one list of requests or of limits, and `requirements` are the two lists that belong together. A limit without a request
# has become the request by now, so an example with one wrong limit can get each error twice.
rules:
- name: resource name
  about: >-
    A container can use standard resources and those of device plugins, pod-level resources only some of the
    standard ones.
  source: validation.validateContainerResourceName, validatePodResourceName
  for each: {list: pod.amountLists, resource: keys of list.quantities}
  explain:
    badValue: quoted(resource)
    subject: list.owner
    resource: resource
    at: entry(list.field, resource)
    topic: '"resourceName"'
    # An empty summary leaves Kubernetes' own message.
    summary: >-
      if contains(resource, "/") then ""
      else if list.level = "pod" then message "pod-level resources support only cpu, memory and huge pages, not {quoted(resource)}"
      else message "{list.owner} has the unknown resource {quoted(resource)}{resourceHint(resource, containerResourceNames)}"
  first:
  - when: list.level = "container" and containerResourceNameErrors(resource) is not empty
    deny: {field: "{list.field}[{resource}]", type: FieldValueInvalid, detail: "{error}"}
    each: {error: containerResourceNameErrors(resource)}
  - when: list.field = "spec.resources.limits" and resource = "pids"
    since: "1.38"
    deny: {field: "{list.field}[{resource}]", type: FieldValueForbidden, detail: requires the PerPodPIDLimit feature gate}
    explain: {summary: '"a limit on pids needs the feature gate PerPodPIDLimit, which is off by default"'}
  - when: list.field = "spec.resources.requests" and resource = "pids"
    since: "1.38"
    deny: {field: "{list.field}[{resource}]", type: FieldValueForbidden, detail: "pids may only be specified in limits, not requests"}
  - when: list.level = "pod" and resourceNameErrors(resource) is not empty
    deny: {field: "{list.field}[{resource}]", type: FieldValueInvalid, detail: "{error}"}
    each: {error: resourceNameErrors(resource)}
  - when: list.level = "pod" and not isPodLevelName(resource)
    deny:
      field: "{list.field}[{resource}]"
      type: FieldValueNotSupported
      detail: 'supported values: "cpu", "hugepages-", "memory"'
  examples:
  - given: {container: {limits: {gpus: 1}}}
    denies:
    - must be a standard resource type or fully qualified
    - must be a standard resource type or fully qualified
    - must be a standard resource for containers
    - must be a standard resource for containers
  - given: {container: {}, podLevel: {requests: {ephemeral-storage: 1Gi}}}
    denies: ['supported values: "cpu", "hugepages-", "memory"']
  - given: {container: {limits: {cpu: 1}}}
    silent: true
  - given: {container: {}, podLevel: {requests: {gpus: 1}, limits: {gpus: 1}}}
    denies: [must be a standard resource type or fully qualified, must be a standard resource type or fully qualified]
  - since: "1.38"
    given: {container: {}, podLevel: {limits: {pids: 1024}}}
    denies: [requires the PerPodPIDLimit feature gate]
  - since: "1.38"
    given: {container: {}, podLevel: {requests: {pids: 1024}}}
    denies: ["pids may only be specified in limits, not requests"]
  - until: "1.38"
    given: {container: {}, podLevel: {requests: {pids: 1024}, limits: {pids: 1024}}}
    denies: [must be a standard resource type or fully qualified, must be a standard resource type or fully qualified]

- name: negative amount
  source: validation.ValidateResourceQuantityValue
  for each: {list: pod.amountLists, resource: keys of list.quantities}
  let: {amount: "list.quantities[resource]"}
  explain:
    subject: list.owner
    resource: resource
    observed: amount
    summary: 'message "{list.owner} has a negative amount of {resource}: {amount}"'
    at: entry(list.field, resource)
    atLeast: "0"
  when: amount < 0
  deny: {field: "{list.field}[{resource}]", type: FieldValueInvalid, detail: must be greater than or equal to 0}
  examples:
  - given: {container: {requests: {cpu: -1}}}
    denies: [must be greater than or equal to 0]
  - given: {container: {requests: {cpu: 0}}}
    silent: true
  - about: overhead counts as limits
    given: {container: {}, pod.spec.overhead: {cpu: -1}}
    denies: [must be greater than or equal to 0]

- name: part of a whole
  source: validation.ValidateResourceQuantityValue
  for each: {list: pod.amountLists, resource: keys of list.quantities}
  let:
    amount: list.quantities[resource]
    # `value` rounds up.
    whole: value(amount)
  explain:
    subject: list.owner
    resource: resource
    observed: amount
    summary: 'message "{list.owner} has {amount} {resource}, which must be a whole number"'
    at: entry(list.field, resource)
    atLeast: whole
    atMost: whole
  when: isInteger(resource) and milliValue(amount) mod 1000 != 0
  deny: {field: "{list.field}[{resource}]", type: FieldValueInvalid, detail: must be an integer}
  examples:
  - given: {container: {limits: {example.com/gpu: 500m}}}
    denies: [must be an integer, must be an integer]
  - given: {container: {limits: {example.com/gpu: 2}}}
    silent: true
  - {given: {container: {requests: {pods: 500m, cpu: 500m}}}, denies: [must be an integer]}
  - {since: "1.38", given: {container: {limits: {pids: 500m}}}, denies: [must be an integer]}
  - {until: "1.38", given: {container: {limits: {pids: 500m}}}, silent: true}

- name: indivisible huge pages
  source: validation.validateResourceQuantityHugePageValue
  on: [CREATE]
  for each: {list: pod.amountLists, resource: keys of list.quantities}
  let:
    # The amount itself. An earlier comparison with the limit can change how Kubernetes stores it, which shows only near 2^63.
    amount: comparedWith(list.quantities[resource], list.limits[resource] otherwise 0)
    size: pageSize(resource)
    # For a fix: the amount rounded down to whole pages, but at least one page.
    isPageSize: size is present and size > 0 and isWhole(size)
    pages: larger(value(amount) div value(size), 1)
    multiple: 'quantity(if isPageSize then text(pages * value(size)) else "")'
  explain:
    subject: list.owner
    resource: resource
    observed: amount
    summary: 'message "{list.owner} has {amount} {resource}, which is not a number of whole pages"'
    at: entry(list.field, resource)
    atLeast: multiple
    atMost: multiple
  when: >-
    startsWith(resource, "hugepages-")
    and (size is absent or size <= 0 or not isWhole(size) or not isMultipleOf(amount, size))
  deny:
    field: "{list.field}[{resource}]"
    type: FieldValueInvalid
    detail: "{amount} is not positive integer multiple of {resource}"
  examples:
  - given: {container: {limits: {hugepages-2Mi: 3Mi, cpu: 1}}}
    denies:
    - 3Mi is not positive integer multiple of hugepages-2Mi
    - 3Mi is not positive integer multiple of hugepages-2Mi
  - given: {container: {limits: {hugepages-2Mi: 4Mi, cpu: 1}}}
    silent: true
  - about: every amount is a multiple of a page size of one byte
    given: {container: {limits: {hugepages-1: 3, cpu: 1}}}
    silent: true
  - about: the overhead has the notation of the RuntimeClass
    given:
      container: {}
      pod.spec: {runtimeClassName: kata, overhead: {cpu: 1, hugepages-2Mi: "3145728"}}
      runtimeClass: {metadata: {name: kata}, overhead: {podFixed: {cpu: 1, hugepages-2Mi: 3Mi}}}
    denies: [3Mi is not positive integer multiple of hugepages-2Mi]
  - about: a request of 10E counts as 0 until Kubernetes compares it with a limit that it stores differently
    given:
      container:
        requests: {hugepages-2Mi: 10E}
        limits: {hugepages-2Mi: 10000000000000000000, cpu: 1}
    denies:
    - 10E is not positive integer multiple of hugepages-2Mi
    - 10E is not positive integer multiple of hugepages-2Mi

- name: indivisible huge pages in an update
  about: If the existing Pod already has such a quantity, Kubernetes does not check this.
  source: validation.validateResourceQuantityHugePageValue
  on: [UPDATE, UPDATE/resize]
  for each: {list: pod.amountLists, resource: keys of list.quantities}
  let:
    # The amount itself. An earlier comparison with the limit can change how Kubernetes stores it, which shows only near 2^63.
    amount: comparedWith(list.quantities[resource], list.limits[resource] otherwise 0)
    size: pageSize(resource)
    # For a fix: the amount rounded down to whole pages, but at least one page.
    isPageSize: size is present and size > 0 and isWhole(size)
    pages: larger(value(amount) div value(size), 1)
    multiple: 'quantity(if isPageSize then text(pages * value(size)) else "")'
  explain:
    subject: list.owner
    resource: resource
    observed: amount
    summary: 'message "{list.owner} has {amount} {resource}, which is not a number of whole pages"'
    at: entry(list.field, resource)
    atLeast: multiple
    atMost: multiple
  when: >-
    startsWith(resource, "hugepages-") and not oldPod.hasIndivisiblePages
    and (size is absent or size <= 0 or not isWhole(size) or not isMultipleOf(amount, size))
  deny:
    field: "{list.field}[{resource}]"
    type: FieldValueInvalid
    detail: "{amount} is not positive integer multiple of {resource}"
  examples:
  - on: UPDATE
    given: {container: {limits: {hugepages-2Mi: 3Mi, cpu: 1}}, oldContainer: {}}
    denies:
    - 3Mi is not positive integer multiple of hugepages-2Mi
    - 3Mi is not positive integer multiple of hugepages-2Mi
  - on: UPDATE
    given: {container: {limits: {hugepages-2Mi: 3Mi, cpu: 1}}, oldContainer: {limits: {hugepages-2Mi: 5Mi, cpu: 1}}}
    silent: true
  - on: UPDATE
    given: {container: {limits: {hugepages-1: 3, cpu: 1}}, oldContainer: {}}
    silent: true
  - on: UPDATE
    given: {container: {limits: {hugepages-2Mi: 3Mi, cpu: 1}}, oldContainer: {limits: {hugepages-1: 3, cpu: 1}}}
    denies:
    - 3Mi is not positive integer multiple of hugepages-2Mi
    - 3Mi is not positive integer multiple of hugepages-2Mi
  - about: such an amount at pod level is no excuse
    until: "1.38"
    on: UPDATE
    given:
      container: {}
      oldContainer: {}
      podLevel: {requests: {cpu: 1, hugepages-2Mi: 3Mi}, limits: {cpu: 1, hugepages-2Mi: 3Mi}}
      oldPodLevel: {requests: {cpu: 1, hugepages-2Mi: 3Mi}, limits: {cpu: 1, hugepages-2Mi: 3Mi}}
    denies:
    - 3Mi is not positive integer multiple of hugepages-2Mi
    - 3Mi is not positive integer multiple of hugepages-2Mi
  - about: from 1.38, it is
    since: "1.38"
    on: UPDATE
    given:
      container: {}
      oldContainer: {}
      podLevel: {requests: {cpu: 1, hugepages-2Mi: 3Mi}, limits: {cpu: 1, hugepages-2Mi: 3Mi}}
      oldPodLevel: {requests: {cpu: 1, hugepages-2Mi: 3Mi}, limits: {cpu: 1, hugepages-2Mi: 3Mi}}
    silent: true
  - about: no amount is a multiple of an invalid page size
    on: UPDATE
    given: {container: {limits: {hugepages-2Mi: 3Mi, cpu: 1}}, oldContainer: {limits: {hugepages-large: 1, cpu: 1}}}
    silent: true

- name: request within limit
  source: validation.validateResourceRequirements
  for each: {requirements: pod.requirements, resource: keys of requirements.requests where not isLimitOnly(resource)}
  let:
    request: requirements.requests[resource]
    limit: requirements.limits[resource]
  explain:
    summary: 'message "{requirements.owner} requests {request} {resource}, more than its limit of {limit}"'
    subject: requirements.owner
    resource: resource
    observed: request
    bound: limit
    at: entry(requirements.field + ".requests", resource)
    atMost: limit
  when: limit is present
  first:
  - when: not allowsOvercommit(resource) and request != limit
    explain:
      summary: 'message "{requirements.owner} requests {request} {resource}, but its limit is {limit}: they must be equal"'
      atLeast: limit
    deny:
      field: "{requirements.field}.requests"
      type: FieldValueInvalid
      detail: must be equal to {resource} limit of {limit}
  - when: request > limit
    deny:
      field: "{requirements.field}.requests"
      type: FieldValueInvalid
      detail: must be less than or equal to {resource} limit of {limit}
  examples:
  - given: {container: {requests: {cpu: 350m}, limits: {cpu: 300m}}}
    denies: [must be less than or equal to cpu limit of 300m]
  - given: {container: {requests: {cpu: 300m}, limits: {cpu: 300m}}}
    silent: true
  - given: {container: {requests: {example.com/gpu: 1}, limits: {example.com/gpu: 2}}}
    denies: [must be equal to example.com/gpu limit of 2]
  - {since: "1.38", given: {container: {requests: {swap: 2Gi}, limits: {swap: 1Gi}}}, silent: true}

- name: swap on windows
  since: "1.38"
  source: validation.validateWindows
  for each: {container: pod.allContainers}
  when: pod.osName = "windows" and (any name in keys of container.limits where name = "swap")
  deny: {field: "{container.path}.resources.limits[swap]", type: FieldValueForbidden, detail: cannot be set for a windows pod}
  examples:
  - {given: {pod.spec.os: {name: windows}, container: {limits: {swap: 1Gi}}}, denies: [cannot be set for a windows pod]}
  - {given: {pod.spec.os: {name: windows}, container: {requests: {swap: 1Gi}}}, silent: true}
  - {given: {container: {limits: {swap: 1Gi}}}, silent: true}
  - {given: {pod.spec.os: {name: windows}, initContainer: {limits: {swap: 1Gi}}, container: {}}, denies: [cannot be set for a windows pod]}
  - {given: {pod.spec.os: {name: windows}, pod.spec.overhead: {swap: 1Gi}, container: {}}, silent: true}

- name: request without limit
  source: validation.validateResourceRequirements
  for each: {requirements: pod.requirements, resource: keys of requirements.requests}
  explain:
    summary: 'message "{requirements.owner} requests {resource}, but has no limit: it needs an equal one"'
    subject: requirements.owner
    resource: resource
    at: entry(requirements.field + ".limits", resource)
    atLeast: requirements.requests[resource]
    atMost: requirements.requests[resource]
  when: requirements.limits[resource] is absent and not allowsOvercommit(resource)
  deny:
    field: "{requirements.field}.limits"
    type: FieldValueRequired
    detail: Limit must be set for non overcommitable resources
  examples:
  - given: {container: {requests: {example.com/gpu: 1}}}
    denies: [Limit must be set for non overcommitable resources]
  - given: {container: {requests: {cpu: 1}}}
    silent: true

- name: huge pages alone
  source: validation.validateResourceRequirements
  for each: {requirements: pod.requirements}
  let: {names: "keys of requirements.limits, requirements.requests"}
  explain:
    summary: 'message "{requirements.owner} uses huge pages, but has neither cpu nor memory"'
    subject: requirements.owner
    at: requirements.field
  when: (any name in names where startsWith(name, "hugepages-")) and "cpu" not in names and "memory" not in names
  deny: {field: "{requirements.field}", type: FieldValueForbidden, detail: HugePages require cpu or memory}
  examples:
  - given: {container: {limits: {hugepages-2Mi: 4Mi}}}
    denies: [HugePages require cpu or memory]
  - given: {container: {}, pod.spec.overhead: {hugepages-2Mi: 4Mi}}
    denies: [HugePages require cpu or memory]
  - given: {container: {limits: {hugepages-2Mi: 4Mi, memory: 1Gi}}}
    silent: true

internal: true
define:
  requirements:
    about: Everything in a Pod that has requests and limits.
    given: {pod: Pod}
    let:
      ofContainers: >-
        list of Requirements(
          owner: container.title, field: container.path + ".resources", level: "container",
          requests: container.requests, limits: container.limits)
        for container in pod.everyContainer
      ofPod: >-
        if pod.resources is present and pod.osName != "windows"
        then [Requirements(
          owner: "the pod", field: "spec.resources", level: "pod", requests: pod.resources.requests, limits: pod.resources.limits)]
        else []
      # Kubernetes validates the overhead like the limits of a container.
      ofOverhead: >-
        if pod.overheadInForce is not empty
        then [Requirements(owner: "the overhead", field: "spec.overhead", level: "container", requests: {}, limits: pod.overheadInForce)]
        else []
    is: ofContainers + ofPod + ofOverhead
  amountLists:
    about: Every list of limits, then every list of requests.
    given: {pod: Pod}
    let:
      limitLists: >-
        list of Amounts(owner: each.owner, field: each.field + ".limits", quantities: each.limits, limits: {}, level: each.level)
        for each in pod.requirements
      requestLists: >-
        list of Amounts(owner: each.owner, field: each.field + ".requests", quantities: each.requests, limits: each.limits, level:
        each.level)
        for each in pod.requirements
    is: limitLists + requestLists
  pageSize:
    about: The page size in the name of a huge page resource. Absent if it is not a quantity.
    given: {name: text}
    is: quantity(after(name, "hugepages-"))
  hasIndivisiblePages:
    about: >-
      Whether a container or the overhead of the stored Pod has a huge page amount that is not a multiple of the
      page size. From 1.38, its pod-level resources count too.
    given: {pod: Pod}
    versions:
    - {since: "1.38", is: any list in pod.amountLists where list.hasPartOfPage}
    - {until: "1.38", is: any list in pod.amountLists where list.level = "container" and list.hasPartOfPage}
  hasPartOfPage:
    about: Whether a list has a huge page amount that is not a multiple of the page size.
    given: {list: Amounts}
    is: any name in keys of list.quantities where isPartOfPage(name, list.quantities[name])
  isPartOfPage:
    about: Whether an amount is not a multiple of the page size in its name.
    given: {name: text, amount: quantity}
    let:
      size: pageSize(name)
      isWholePages: if size is present then size > 0 and isWhole(size) and isMultipleOf(amount, size) else false
    is: startsWith(name, "hugepages-") and not isWholePages
