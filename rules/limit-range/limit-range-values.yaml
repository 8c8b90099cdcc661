# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: limit-range-values
version: 0.2.2
about: API validation of the amounts in a LimitRange, per resource. Comparisons are exact, and all errors are reported.
on: [CREATE, UPDATE, UPDATE/resize, UPDATE/status]

for each:
  range: limitRanges
  item: range.items
  resource: keys of item.max, item.min, amountsIn(item, "default"), amountsIn(item, "defaultRequest"), item.maxLimitRequestRatio
let:
  max: item.max[resource]
  min: item.min[resource]
  default: amountsIn(item, "default")[resource]
  defaultRequest: amountsIn(item, "defaultRequest")[resource]
  ratio: item.maxLimitRequestRatio[resource]
explain:
  limitRange: range.name
  item: item.position
  resource: resource

rules:
- name: min above max
  source: validation.ValidateLimitRange
  explain:
    observed: min
    bound: max
    at: entry(item.path + ".min", resource)
    atMost: max
  when: min is present and max is present and min > max
  deny: {field: "{item.path}.min[{resource}]", type: FieldValueInvalid, detail: "min value {min} is greater than max value {max}"}
  examples:
  - given: {limitRange: {min: {cpu: 2}, max: {cpu: 1}}}
    denies: [min value 2 is greater than max value 1]
  - given: {limitRange: {min: {cpu: 1}, max: {cpu: 1}}}
    silent: true

- name: min above default request
  source: validation.ValidateLimitRange
  explain:
    observed: defaultRequest
    bound: min
    at: entry(item.path + ".defaultRequest", resource)
    atLeast: min
  when: min is present and defaultRequest is present and min > defaultRequest
  deny:
    field: "{item.path}.defaultRequest[{resource}]"
    type: FieldValueInvalid
    detail: min value {min} is greater than default request value {defaultRequest}
  examples:
  - given: {limitRange: {min: {cpu: 2}, defaultRequest: {cpu: 1}}}
    denies: [min value 2 is greater than default request value 1]
  - given: {limitRange: {min: {cpu: 1}, defaultRequest: {cpu: 1}}}
    silent: true

- name: default request above max
  source: validation.ValidateLimitRange
  explain:
    observed: defaultRequest
    bound: max
    at: entry(item.path + ".defaultRequest", resource)
    atMost: max
  when: defaultRequest is present and max is present and defaultRequest > max
  deny:
    field: "{item.path}.defaultRequest[{resource}]"
    type: FieldValueInvalid
    detail: default request value {defaultRequest} is greater than max value {max}
  examples:
  - given: {limitRange: {max: {cpu: 1}, defaultRequest: {cpu: 2}}}
    denies: [default request value 2 is greater than max value 1]
  - given: {limitRange: {max: {cpu: 1}, defaultRequest: {cpu: 1}}}
    silent: true

- name: default request above default
  source: validation.ValidateLimitRange
  explain:
    observed: defaultRequest
    bound: default
    at: entry(item.path + ".defaultRequest", resource)
    atMost: default
  when: defaultRequest is present and default is present and defaultRequest > default
  deny:
    field: "{item.path}.defaultRequest[{resource}]"
    type: FieldValueInvalid
    detail: default request value {defaultRequest} is greater than default limit value {default}
  examples:
  - given: {limitRange: {default: {cpu: 1}, defaultRequest: {cpu: 2}}}
    denies: [default request value 2 is greater than default limit value 1]
  - given: {limitRange: {default: {cpu: 1}, defaultRequest: {cpu: 1}}}
    silent: true

- name: min above default
  source: validation.ValidateLimitRange
  explain:
    badValue: quoted(text(min))
    observed: default
    bound: min
    at: entry(item.path + ".default", resource)
    atLeast: min
  when: min is present and default is present and min > default
  deny:
    field: "{item.path}.default[{resource}]"
    type: FieldValueInvalid
    detail: min value {min} is greater than default value {default}
  examples:
  - given: {limitRange: {min: {cpu: 2}, default: {cpu: 1}}}
    denies: [min value 2 is greater than default value 1]
  - given: {limitRange: {min: {cpu: 1}, default: {cpu: 1}}}
    silent: true

- name: default above max
  source: validation.ValidateLimitRange
  explain:
    badValue: quoted(text(max))
    observed: default
    bound: max
    at: entry(item.path + ".default", resource)
    atMost: max
  when: default is present and max is present and default > max
  deny:
    field: "{item.path}.default[{resource}]"
    type: FieldValueInvalid
    detail: default value {default} is greater than max value {max}
  examples:
  - given: {limitRange: {max: {cpu: 1}, default: {cpu: 2}}}
    denies: [default value 2 is greater than max value 1]
  - given: {limitRange: {max: {cpu: 1}, default: {cpu: 1}}}
    silent: true

- name: ratio below one
  source: validation.ValidateLimitRange
  explain:
    observed: ratio
    bound: "1"
    at: entry(item.path + ".maxLimitRequestRatio", resource)
    atLeast: "1"
  when: ratio is present and ratio < 1
  deny: {field: "{item.path}.maxLimitRequestRatio[{resource}]", type: FieldValueInvalid, detail: "ratio {ratio} is less than 1"}
  examples:
  - given: {limitRange: {maxLimitRequestRatio: {cpu: 500m}}}
    denies: [ratio 500m is less than 1]
  - given: {limitRange: {maxLimitRequestRatio: {cpu: 1}}}
    silent: true

- name: ratio that no pair of bounds allows
  about: Kubernetes divides in float64. If all three quantities are small enough, it uses thousandths.
  source: validation.ValidateLimitRange
  let:
    # An absent amount counts as 0 in these steps. The rule applies only if the ratio, min and max are all present.
    # `storedMin` has the value of `min`, but earlier comparisons can change how Kubernetes stores it. That shows only near 2^63.
    minAfterMax: comparedWith(min otherwise 0, max otherwise 0)
    storedMin: comparedWith(comparedWith(minAfterMax, defaultRequest otherwise 0), default otherwise 0)
    inMilli: value(ratio otherwise 0) < maxMilliValue and value(storedMin) < maxMilliValue and value(max otherwise 0) < maxMilliValue
    # max / min
    allowed: >-
      if inMilli then float64(milliValue(max otherwise 0)) / float64(milliValue(storedMin))
      else float64(value(max otherwise 0)) / float64(value(storedMin))
    # maxLimitRequestRatio
    asked: >-
      if inMilli then float64(milliValue(ratio otherwise 0)) / 1000
      else float64(value(ratio otherwise 0))
    # The largest ratio that passes, for a fix. Because of rounding in float64, it can be one thousandth less.
    thousandths: int64(allowed * 1000)
    mostMilli: if float64(thousandths) / 1000 <= allowed then thousandths else thousandths - 1
  explain:
    observed: ratio
    bound: allowed
    at: entry(item.path + ".maxLimitRequestRatio", resource)
    atMost: if inMilli then quantity(text(mostMilli) + "m") else quantity(text(int64(allowed)))
  when: ratio is present and min is present and max is present and asked > allowed
  deny:
    field: "{item.path}.maxLimitRequestRatio[{resource}]"
    type: FieldValueInvalid
    detail: ratio {ratio} is greater than max/min = {allowed as %f}
  examples:
  - given: {limitRange: {min: {cpu: 1}, max: {cpu: 2}, maxLimitRequestRatio: {cpu: 3}}}
    denies: [ratio 3 is greater than max/min = 2.000000]
  - given: {limitRange: {min: {cpu: 1}, max: {cpu: 2}, maxLimitRequestRatio: {cpu: 2}}}
    silent: true
  - given: {limitRange: {min: {cpu: 1}, max: {cpu: 2}, maxLimitRequestRatio: {cpu: 2001m}}}
    denies: [ratio 2001m is greater than max/min = 2.000000]
  - about: from 9223372036854775, the ratio is compared in whole units
    given: {limitRange: {min: {memory: 500m}, max: {memory: 9223372036854774}, maxLimitRequestRatio: {memory: 9223372036854775}}}
    denies: [ratio 9223372036854775 is greater than max/min = 9223372036854774.000000]
  - about: so it is with such a minimum
    given: {limitRange: {min: {memory: 9223372036854774001m}, max: {memory: 9223372036854774}, maxLimitRequestRatio: {memory: 1}}}
    denies: [ratio 1 is greater than max/min = 1.000000]
  - about: or such a maximum
    given: {limitRange: {min: {memory: 1500m}, max: {memory: 9223372036854775}, maxLimitRequestRatio: {memory: 5P}}}
    denies: [ratio 5P is greater than max/min = 4611686018427388.000000]

# Devices and huge pages cannot be overcommitted.
- name: default that must equal the default request
  source: validation.ValidateLimitRange
  explain:
    observed: defaultRequest
    bound: default
    at: entry(item.path + ".defaultRequest", resource)
    atLeast: default
    atMost: default
  when: not allowsOvercommit(resource) and default is present and defaultRequest is present and default != defaultRequest
  deny:
    field: "{item.path}.defaultRequest[{resource}]"
    type: FieldValueInvalid
    detail: default value {default} must equal to defaultRequest value {defaultRequest} in {resource}
  examples:
  - given: {limitRange: {default: {example.com/gpu: 2}, defaultRequest: {example.com/gpu: 1}}}
    denies: [default value 2 must equal to defaultRequest value 1 in example.com/gpu]
  - given: {limitRange: {default: {cpu: 2}, defaultRequest: {cpu: 1}}}
    silent: true
