# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: file-systems
version: 0.2.1
about: >-
  Which file systems of a node are separate. The kubelet compares devices (stats.HasDedicatedImageFs), which its
  summary does not name. Without `diskInfo`, file systems count as separate if their capacities differ,
  or if their free space is far apart.

internal: true
define:
  hasImageFs:
    about: Whether images have a separate file system.
    is: diskInfo.imageFs otherwise (areSeparate(summary.nodeFs, summary.imageFs) or hasContainerFs)
  hasContainerFs:
    about: Whether containers and images are on different file systems.
    is: diskInfo.containerFs otherwise areSeparate(summary.imageFs, summary.containerFs)
  areSeparate:
    about: >-
      Whether statistics are of different file systems. The free space of one changes between two measurements, so it
      counts only if it differs by more than a twentieth of the capacity, taken as at least 1Gi and at most 10Gi.
    given: {left: FileSystem, right: FileSystem}
    let:
      gap: >-
        if left.available is absent or right.available is absent then 0
        else larger(left.available, right.available) - smaller(left.available, right.available)
    is: >-
      left.capacity is present and right.capacity is present
      and (left.capacity != right.capacity or gap > smaller(larger(left.capacity div 20, 1073741824), 10737418240))
