# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: quoted-bounds
version: 0.1.0
about: Finds the LimitRange behind a rejection. The API server quotes the bounds, but does not name their LimitRange.

rules:
- name: only LimitRange with the bounds
  about: LimitRanger stops at the first LimitRange that rejects a Pod, so all bounds in a message come from one.
  source: limitranger.Validate
  let:
    candidates: >-
      list of range for range in rejectedPod.ranges where range.quotedBounds is not empty
      and (no other in rejectedPod.ranges where size(other.quotedBounds) > size(range.quotedBounds))
  when: size(candidates) = 1
  conclude:
    rejectingBounds: join(list of bound for range in candidates for bound in range.quotedBounds, " and ")
  examples:
  - about: one of two LimitRanges has the minimum
    given:
      rejectedPod:
        message: minimum cpu usage per Container is 100m, but request is 10m
        limitRanges:
        - {metadata: {name: low}, spec: {limits: [{type: Container, min: {cpu: 10m}}]}}
        - {metadata: {name: floor}, spec: {limits: [{type: Container, min: {cpu: 100m}}]}}
    concludes: {rejectingBounds: the min.cpu of 100m per Container in LimitRange floor}
  - about: both have it
    given:
      rejectedPod:
        message: minimum cpu usage per Container is 100m, but request is 10m
        limitRanges:
        - {metadata: {name: twin}, spec: {limits: [{type: Container, min: {cpu: 100m}}]}}
        - {metadata: {name: floor}, spec: {limits: [{type: Container, min: {cpu: 100m}}]}}
    silent: true
  - about: only one has both of the quoted bounds
    given:
      rejectedPod:
        message: '[maximum cpu usage per Pod is 1, but limit is 2, maximum memory usage per Pod is 1Gi, but limit is 2Gi]'
        limitRanges:
        - {metadata: {name: one}, spec: {limits: [{type: Pod, max: {cpu: 1}}]}}
        - {metadata: {name: both}, spec: {limits: [{type: Pod, max: {cpu: 1, memory: 1Gi}}]}}
    concludes: {rejectingBounds: the max.cpu of 1 per Pod in LimitRange both and the max.memory of 1Gi per Pod in LimitRange both}
  - about: the minimum has been changed
    given:
      rejectedPod:
        message: minimum cpu usage per Container is 100m, but request is 10m
        limitRanges: [{metadata: {name: floor}, spec: {limits: [{type: Container, min: {cpu: 10m}}]}}]
    silent: true

internal: true
define:
  quotedBounds:
    about: The bounds of a LimitRange that the message quotes, in words.
    given: {range: Range}
    is: list of bound for entry in range.items for bound in brokenBounds(range, entry)
