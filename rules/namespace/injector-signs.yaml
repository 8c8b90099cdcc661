# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: injector-signs
version: 0.3.0
about: >-
  The names from the tables in injectors.yaml. A call about a single Pod runs the rules about injectors only if the Pod or its Namespace
  has one of these labels or annotations, so that other calls lose no time.

rules:
- name: names
  source: the documentation of each injector
  let:
    templatesKeys: list of knownInjectors[injector].templatesKey otherwise "" for injector in keys of knownInjectors
    amountKeys: >-
      list of name for row in keys of sidecarAmounts
      for name in [sidecarAmounts[row].request otherwise "", sidecarAmounts[row].limit otherwise ""]
  conclude:
    injectorKeys: list of name for name in allSwitches + templatesKeys + amountKeys where name is not empty
    injectedNames: list of name for injector in keys of knownInjectors for name in knownInjectors[injector].containers
  example tables:
    knownInjectors:
      rows: {Mesh: {podSwitches: [inject], switches: [mesh], containers: [proxy], templatesKey: templates}, Other: {}}
    sidecarAmounts: {rows: {Mesh cpu: {request: proxyCPU}}}
  examples:
  - question: injectorSigns
    given: {objects: []}
    concludes: {injectorKeys: [inject, mesh, templates, proxyCPU], injectedNames: [proxy]}
