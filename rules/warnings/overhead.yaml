# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: overhead
version: 0.1.1
about: Overhead that only a RuntimeClass can set.
on: [CREATE]

rules:
- name: without runtime class
  about: >-
    The RuntimeClass plugin rejects such a Pod. podlaw does not if the request has no RuntimeClass, because a Pod that
    is already in a cluster can be evaluated without its class.
  source: runtimeclass.validateOverhead
  when: runtimeClass is absent and pod.runtimeClassName is absent and pod.overheadList is present
  warn: "the pod has an overhead but no RuntimeClass, so an API server rejects it: remove the overhead"
  explain: {at: '"spec.overhead"'}
  examples:
  - given: {container: {}, pod.spec: {overhead: {cpu: 250m}}}
    warns: ["the pod has an overhead but no RuntimeClass, so an API server rejects it: remove the overhead"]
  - given: {container: {}, pod.spec: {overhead: {cpu: 250m}, runtimeClassName: kata}}
    silent: true
  - about: the RuntimeClass plugin rejects it
    given: {container: {}, pod.spec: {overhead: {cpu: 250m}}, runtimeClass: {metadata: {name: kata}}}
    silent: true
  - given: {container: {}}
    silent: true
