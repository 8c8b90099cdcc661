# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: limit-range
version: 0.3.2
about: >-
  LimitRanger checks every container against min, max and maxLimitRequestRatio of each Container item, and the whole
  Pod against those of each Pod item. Only the first LimitRange with a violation is reported.
on: [CREATE, UPDATE/resize]

for each:
  range: limitRanges where not pod.isBeingDeleted
  item: range.items
  resource: keys of item.min, item.max, item.maxLimitRequestRatio
  usage: pod.usages where usage.scope = item.type
let:
  request: usage.requests[resource]
  limit: usage.limits[resource]
explain:
  limitRange: range.name
  item: item.position
  subject: usage.name
  resource: resource
stop after: range

# Kubernetes compares thousandths if request, limit and bound are small enough, otherwise whole units.
rules:
- name: minimum
  source: limitranger.minConstraint
  let:
    min: stored(item.min[resource])
    inMilli: inThousandths(request, limit, min)
    minAmount: if inMilli then milliValue(min) else value(min)
    requestAmount: if inMilli then milliValue(request) else value(request)
    limitAmount: if inMilli then milliValue(limit) else value(limit)
  explain: {bound: min, atLeast: asCompared(min)}
  when: min is present
  first:
  - when: request is absent
    deny: minimum {resource} usage per {item.type} is {min}.  No request is specified
    explain:
      summary: 'message "{usage.title} has no {resource} request, but LimitRange {range.name} requires at least {min}"'
      at: entry(usage.requestsField, resource)
  - when: requestAmount < minAmount
    deny: minimum {resource} usage per {item.type} is {min}, but request is {request}
    explain:
      summary: 'message "{usage.title} requests {request} {resource}, but LimitRange {range.name} requires at least {min}"'
      observed: request
      at: entry(usage.requestsField, resource)
  - when: limit is present and limitAmount < minAmount
    deny: minimum {resource} usage per {item.type} is {min}, but limit is {limit}
    explain:
      summary: 'message "the {resource} limit of {usage.title} is {limit}, but LimitRange {range.name} requires at least {min}"'
      observed: limit
      at: entry(usage.limitsField, resource)
  examples:
  - given: {container: {requests: {cpu: 49m}, limits: {cpu: 1}}, limitRange: {min: {cpu: 50m}}}
    denies: ["minimum cpu usage per Container is 50m, but request is 49m"]
  - given: {container: {requests: {cpu: 50m}, limits: {cpu: 50m}}, limitRange: {min: {cpu: 50m}}}
    silent: true
  - given: {container: {requests: {cpu: 50m}, limits: {cpu: 40m}}, limitRange: {min: {cpu: 50m}}}
    denies: ["minimum cpu usage per Container is 50m, but limit is 40m"]
  - about: amounts up to 9223372036854775 are compared in thousandths
    given:
      container: {requests: {memory: 9223372036854774400m}, limits: {memory: 9223372036854774400m}}
      limitRange: {min: {memory: 9223372036854774500m}}
    denies: ["minimum memory usage per Container is 9223372036854774500m, but request is 9223372036854774400m"]
  - about: larger ones in whole units
    given:
      container: {requests: {memory: 9223372036854775200m}, limits: {memory: 9223372036854775200m}}
      limitRange: {min: {memory: 9223372036854775300m}}
    silent: true

- name: maximum
  source: limitranger.maxConstraint
  let:
    max: stored(item.max[resource])
    inMilli: inThousandths(request, limit, max)
    maxAmount: if inMilli then milliValue(max) else value(max)
    requestAmount: if inMilli then milliValue(request) else value(request)
    limitAmount: if inMilli then milliValue(limit) else value(limit)
  explain: {bound: max, atMost: asCompared(max)}
  when: max is present
  first:
  - when: limit is absent
    deny: maximum {resource} usage per {item.type} is {max}.  No limit is specified
    explain:
      summary: 'message "{usage.title} has no {resource} limit, but LimitRange {range.name} allows at most {max}"'
      at: entry(usage.limitsField, resource)
  - when: limitAmount > maxAmount
    deny: maximum {resource} usage per {item.type} is {max}, but limit is {limit}
    explain:
      summary: 'message "the {resource} limit of {usage.title} is {limit}, but LimitRange {range.name} allows at most {max}"'
      observed: limit
      at: entry(usage.limitsField, resource)
  - when: request is present and requestAmount > maxAmount
    deny: maximum {resource} usage per {item.type} is {max}, but request is {request}
    explain:
      summary: 'message "{usage.title} requests {request} {resource}, but LimitRange {range.name} allows at most {max}"'
      observed: request
      at: entry(usage.requestsField, resource)
  examples:
  - about: a Pod item limits the totals
    given:
      container: {limits: {cpu: 600m}}
      sidecar: {limits: {cpu: 500m}}
      limitRange: {type: Pod, max: {cpu: 1}}
    denies: ["maximum cpu usage per Pod is 1, but limit is 1100m"]
  - about: the Pod has no default limit
    given: {container: {}, limitRange: {type: Pod, max: {cpu: 1}}}
    denies: ["maximum cpu usage per Pod is 1.  No limit is specified"]
  - given: {container: {limits: {memory: 1Gi}}, limitRange: {max: {memory: 768Mi}}}
    denies: ["maximum memory usage per Container is 768Mi, but limit is 1Gi"]
  - about: an amount equal to the maximum is valid
    given: {container: {limits: {memory: 768Mi}}, limitRange: {max: {memory: 768Mi}}}
    silent: true
  - about: of two violations, the one of the limit is reported
    given: {container: {requests: {cpu: 3}, limits: {cpu: 2}}, limitRange: {max: {cpu: 1}}}
    denies: ["maximum cpu usage per Container is 1, but limit is 2"]
  - given: {container: {requests: {cpu: 2}, limits: {cpu: 1}}, limitRange: {max: {cpu: 1}}}
    denies: ["maximum cpu usage per Container is 1, but request is 2"]

- name: limit to request ratio
  about: Kubernetes divides in float64. It compares thousandths unless the ratio is huge.
  source: limitranger.limitRequestRatioConstraint
  let:
    ratio: stored(item.maxLimitRequestRatio[resource])
    inMilli: inThousandths(request, limit, ratio)
    requestAmount: if inMilli then milliValue(request) else value(request)
    limitAmount: if inMilli then milliValue(limit) else value(limit)
    limitPerRequest: float64(limitAmount) / float64(requestAmount)
    isSmall: value(ratio otherwise 0) <= maxMilliValue
    provided: if isSmall then limitPerRequest * 1000 else limitPerRequest
    allowed: if isSmall then float64(milliValue(ratio)) else float64(value(ratio))
    # The largest limit that passes with this request. Because of rounding in float64, it can be less than the product.
    product: if isSmall then requestAmount * milliValue(ratio) div 1000 else requestAmount * value(ratio)
    productPerRequest: float64(product) / float64(requestAmount)
    productPasses: (if isSmall then productPerRequest * 1000 else productPerRequest) otherwise 0.0
    mostAmount: if productPasses <= (allowed otherwise 0.0) then product else product - 1
  explain: {bound: ratio}
  when: ratio is present
  first:
  - when: request is absent or requestAmount = 0
    deny: "{resource} max limit to request ratio per {item.type} is {ratio}, but no request is specified or request is 0"
    explain:
      summary: 'message "{usage.title} has no {resource} request, but LimitRange {range.name} limits the ratio of limit to request"'
      at: entry(usage.requestsField, resource)
  - when: limit is absent or limitAmount = 0
    deny: "{resource} max limit to request ratio per {item.type} is {ratio}, but no limit is specified or limit is 0"
    explain:
      summary: 'message "{usage.title} has no {resource} limit, but LimitRange {range.name} limits the ratio of limit to request"'
      at: entry(usage.limitsField, resource)
      atMost: if inMilli then quantity(text(mostAmount) + "m") else quantity(text(mostAmount))
  - when: provided > allowed
    deny: "{resource} max limit to request ratio per {item.type} is {ratio}, but provided ratio is {limitPerRequest as %f}"
    explain:
      summary: >-
        message "the {resource} limit of {usage.title} is {limit}, more than {ratio} times its request of {request},
        but LimitRange {range.name} allows a ratio of at most {ratio}"
      observed: limitPerRequest
      at: entry(usage.limitsField, resource)
      atMost: if inMilli then quantity(text(mostAmount) + "m") else quantity(text(mostAmount))
  examples:
  - given: {container: {requests: {cpu: 100m}, limits: {cpu: 900m}}, limitRange: {maxLimitRequestRatio: {cpu: 4}}}
    denies: ["cpu max limit to request ratio per Container is 4, but provided ratio is 9.000000"]
  - given: {container: {requests: {cpu: 100m}, limits: {cpu: 400m}}, limitRange: {maxLimitRequestRatio: {cpu: 4}}}
    silent: true
  - given: {container: {limits: {cpu: 0}}, limitRange: {maxLimitRequestRatio: {cpu: 4}}}
    denies: ["cpu max limit to request ratio per Container is 4, but no request is specified or request is 0"]
  - given: {container: {requests: {cpu: 100m}, limits: {cpu: 0}}, limitRange: {maxLimitRequestRatio: {cpu: 4}}}
    denies: ["cpu max limit to request ratio per Container is 4, but no limit is specified or limit is 0"]
  - about: a ratio up to 9223372036854775 is compared in thousandths, which are rounded in float64
    given:
      container: {requests: {memory: 1}, limits: {memory: 9223372036854776}}
      limitRange: {maxLimitRequestRatio: {memory: 9223372036854775}}
    denies:
    - "memory max limit to request ratio per Container is 9223372036854775, but provided ratio is 9223372036854776.000000"

define:
  usages:
    about: >-
      What LimitRanger checks - every container and init container by itself, and the Pod with its totals (without
      overhead).
    given: {pod: Pod}
    is: >-
      (list of Usage(scope: "Container", name: container.name, title: container.title, requests: container.requests, limits: container.limits,
      requestsField: container.path + ".resources.requests", limitsField: container.path + ".resources.limits")
      for container in pod.allContainers)
      + [Usage(scope: "Pod", name: pod.name, title: "the pod", requests: pod.limitRangerRequests, limits: pod.limitRangerLimits,
      requestsField: "the sum of requests", limitsField: "the sum of limits")]
  maxMilliValue:
    about: The largest amount whose thousandths fit into int64.
    is: 9223372036854775
  asCompared:
    about: An amount as the number that Kubernetes compares. It can overflow int64.
    given: {bound: optional quantity}
    is: >-
      if bound is absent then absent
      else if value(bound) <= maxMilliValue and amount(bound) * 1000 != exact(milliValue(bound)) then milliQuantity(milliValue(bound))
      else if value(bound) > maxMilliValue and amount(bound) != exact(value(bound)) then decimalQuantity(value(bound))
      else bound
  inThousandths:
    about: Whether request, limit and bound are small enough to be compared in thousandths. An absent one counts as 0.
    given: {request: optional quantity, limit: optional quantity, bound: optional quantity}
    is: >-
      value(request otherwise 0) <= maxMilliValue and value(limit otherwise 0) <= maxMilliValue
      and value(bound otherwise 0) <= maxMilliValue
