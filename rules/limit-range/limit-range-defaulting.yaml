# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: limit-range-defaulting
version: 0.2.0
about: >-
  Defaults of a LimitRange, per resource and in this order. A max alone creates a default limit and a default request.
  A min becomes the default request only if nothing else sets one.
on: [CREATE, UPDATE, UPDATE/resize, UPDATE/status]

rules:
- name: max becomes default
  source: v1.SetDefaults_LimitRangeItem
  for each:
    range: limitRanges
    item: range.items where item.type = "Container"
    resource: keys of item.max
  when: item.default[resource] is absent
  copy: item.max[resource]
  to: item.default[resource]
  examples:
  - given: {limitRange: {max: {memory: 768Mi}}}
    fills: {limitRange.default.memory: 768Mi}
  - about: an existing default stays
    given: {limitRange: {max: {memory: 768Mi}, default: {memory: 1Mi}}}
    silent: true

- name: default becomes default request
  source: v1.SetDefaults_LimitRangeItem
  for each:
    range: limitRanges
    item: range.items where item.type = "Container"
    resource: keys of item.default
  when: item.defaultRequest[resource] is absent
  copy: item.default[resource]
  to: item.defaultRequest[resource]
  examples:
  - given: {limitRange: {default: {cpu: 300m}}}
    fills: {limitRange.defaultRequest.cpu: 300m}
  - about: a max sets the default, which sets the default request
    given: {limitRange: {max: {memory: 768Mi}}}
    fills: {limitRange.defaultRequest.memory: 768Mi}

- name: min becomes default request
  source: v1.SetDefaults_LimitRangeItem
  for each:
    range: limitRanges
    item: range.items where item.type = "Container"
    resource: keys of item.min
  when: item.defaultRequest[resource] is absent
  copy: item.min[resource]
  to: item.defaultRequest[resource]
  examples:
  - given: {limitRange: {min: {cpu: 50m}}}
    fills: {limitRange.defaultRequest.cpu: 50m}
  - about: a max takes precedence
    given: {limitRange: {min: {cpu: 50m}, max: {cpu: 1}}}
    silent: true
  - about: an existing default request stays
    given: {limitRange: {min: {cpu: 50m}, defaultRequest: {cpu: 1}}}
    silent: true
