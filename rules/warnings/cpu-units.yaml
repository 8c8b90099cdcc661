# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: cpu-units
version: 0.1.0
about: What the warnings about containers, Pods and LimitRanges advise for an amount of cpu that is far too large.

internal: true
define:
  hasUnitOfMemory:
    about: Whether an amount of cpu is so large that its suffix must be one for bytes, as in 500M or 500Mi.
    given: {cores: quantity}
    is: cores >= 1M
  cpuUnitAdvice:
    about: How to write the amount that was meant. Only a number without a suffix is corrected by adding an m.
    given: {cores: quantity}
    is: >-
      if hasUnitOfMemory(cores) then "thousandths of a core are written m"
      else message "thousandths are written {value(cores)}m"
