# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: fix-spelling
version: 0.3.0
about: A misspelt amount is mended to what was meant. If that is not clear, there is no fix.

internal: true
tables:
  byteSuffixes:
    about: The suffixes that people write for bytes, in lower case.
    by: [suffix]
    gives: text
    rows: {b: "", k: k, kb: k, ki: Ki, kib: Ki, m: M, mb: M, mi: Mi, mib: Mi, g: G, gb: G, gi: Gi, gib: Gi,
      t: T, tb: T, ti: Ti, tib: Ti}
  cpuSuffixes:
    about: The suffixes that people write for cpu, in lower case.
    by: [suffix]
    gives: text
    rows: {m: m, mi: m, mc: m, mcpu: m, millicores: m, core: "", cores: "", cpu: "", cpus: "", vcpu: "", vcpus: ""}

rules:
- name: no quantity
  about: Kubernetes cannot read 4GB, 2 cores or 1,5. A comma is a decimal point, unless it can separate thousands.
  source: resource.ParseQuantity
  let:
    suffix: >-
      if written.suffix is empty then ""
      else if written.resource = "cpu" then cpuSuffixes[written.suffix]
      else byteSuffixes[written.suffix]
    maySeparateThousands: matches(written.number, "[1-9][0-9]{0,2}(,[0-9]{3})+")
  when: written.quantity is absent and suffix is present
  first:
  - when: not maySeparateThousands
    conclude: {meantAmount: 'join(split(written.number, ","), ".") + suffix'}
  # Small units come in thousands. 1,500Gi can mean either.
  - when: matches(suffix, "m|k|Ki|M|Mi")
    conclude: {meantAmount: 'join(split(written.number, ","), "") + suffix'}
  examples:
  - given: {written: {resource: memory, number: "4", suffix: gb}}
    concludes: {meantAmount: 4G}
  - given: {written: {resource: cpu, number: "1,5"}}
    concludes: {meantAmount: "1.5"}
  - given: {written: {resource: cpu, number: "2", suffix: cores}}
    concludes: {meantAmount: "2"}
  - given: {written: {resource: memory, number: "1,024", suffix: mi}}
    concludes: {meantAmount: 1024Mi}
  - given: {written: {resource: memory, number: "2,5", suffix: mi}}
    concludes: {meantAmount: 2.5Mi}
  - given: {written: {resource: memory, number: "1,500", suffix: gi}}
    silent: true
  - given: {written: {resource: cpu, number: "4", suffix: gb}}
    silent: true
  - given: {written: {resource: memory, number: "4", suffix: gi, quantity: 4Gi}}
    silent: true

- name: milli or mega
  about: Kubernetes reads 512m of memory as half a byte, and 500M of cpu as 500 million CPUs.
  source: resource.ParseQuantity
  when: written.quantity is present and matches(written.number + written.suffix, "[1-9][0-9]{0,4}mi?")
  first:
  - when: written.resource = "cpu"
    conclude: {meantAmount: written.number + "m"}
  # The suffix is in lower case, so only the quantity tells 512m from 512M.
  - when: matches(written.resource, "memory|(ephemeral-)?storage") and written.quantity = (quantity(written.number + "m") otherwise 0)
    conclude: {meantAmount: written.number + "Mi"}
  examples:
  - given: {written: {resource: cpu, number: "500", suffix: mi, quantity: 500Mi}}
    concludes: {meantAmount: 500m}
  - given: {written: {resource: memory, number: "512", suffix: m, quantity: 512m}}
    concludes: {meantAmount: 512Mi}
  - given: {written: {resource: memory, number: "512", suffix: m, quantity: 512M}}
    silent: true
  - given: {written: {resource: example.com/gpu, number: "500", suffix: m, quantity: 500m}}
    silent: true
  - given: {written: {resource: cpu, number: "2", quantity: 2}}
    silent: true

- name: fraction of a byte
  about: Kubernetes warns about such an amount. Most tenths of a Gi are one.
  source: pod.warningsForPodSpecAndMeta, persistentvolumeclaim.GetWarningsForPersistentVolumeClaimSpec
  when: written.quantity is present and hasPartOfByte(written.resource, written.quantity)
  conclude: {wholeAmounts: '[text(nextMebibyte(written.quantity)), text(nextMebibyte(written.quantity) - 1Mi)]'}
  examples:
  - given: {written: {resource: memory, quantity: 1.1Gi}}
    concludes: {wholeAmounts: [1127Mi, 1126Mi]}
  - given: {written: {resource: storage, quantity: 1048576001m}}
    concludes: {wholeAmounts: [2Mi, 1Mi]}
  - given: {written: {resource: memory, quantity: 1.5Gi}}
    silent: true
  - given: {written: {resource: example.com/gpu, quantity: 1.1Gi}}
    silent: true
  - about: a mistaken suffix, for which 1Mi would be a guess
    given: {written: {resource: memory, quantity: 512m}}
    silent: true

- name: never written
  about: If no whole amount near it is admitted, as under a maximum of 512m, the object's amounts are left to people.
  source: podlaw's judgement
  when: written.quantity is present and splitsByte(written.resource, written.quantity)
  conclude: {isFractionOfByte: true}
  examples:
  - given: {written: {resource: memory, quantity: 512m}}
    concludes: {isFractionOfByte: true}
  - given: {written: {resource: cpu, quantity: 512m}}
    silent: true

define:
  splitsByte:
    about: Whether an amount of a resource or of a key of a quota is no whole number of bytes.
    given: {resource: text, size: quantity}
    is: matches(resource, ".*(memory|storage)") and not isWhole(size)
  hasPartOfByte:
    about: Whether an amount of a resource or of a key of a quota is above 1Mi, but no whole number of bytes.
    given: {resource: text, size: quantity}
    is: splitsByte(resource, size) and size > 1Mi
  nextMebibyte:
    about: An amount, rounded up to whole Mi.
    given: {size: quantity}
    is: 1Mi * roundUp(amount(size) / amount(1Mi) otherwise 0)
  toTypeAtMost:
    about: An amount as advice names it, if a higher one would not help.
    given: {resource: text, spelling: text}
    let:
      size: quantity(spelling) otherwise 0
    is: if hasPartOfByte(resource, size) then text(nextMebibyte(size) - 1Mi) else spelling
  toType:
    about: An amount as advice names it.
    given: {resource: text, size: quantity}
    is: text(if hasPartOfByte(resource, size) then nextMebibyte(size) else size)
