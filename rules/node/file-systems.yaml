# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: file-systems
version: 0.1.0
about: >-
  Which file systems of a node are separate. The kubelet compares devices (stats.HasDedicatedImageFs), which its
  summary does not name. Without `diskInfo`, file systems of different capacity count as separate.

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
      Whether statistics are of different file systems. Free space and inodes are not evidence: they change between
      two measurements.
    given: {left: FileSystem, right: FileSystem}
    is: left.capacity is present and right.capacity is present and left.capacity != right.capacity
