# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: containers
version: 0.2.1
about: The kinds of containers in a Pod, and what messages call them.

internal: true
define:
  allContainers:
    internal: false
    about: The regular containers, then the init containers including sidecars. No ephemeral containers.
    given: {pod: Pod}
    is: pod.containers + pod.initContainers
  everyContainer:
    internal: false
    about: All containers. Ephemeral ones come last.
    given: {pod: Pod}
    is: pod.allContainers + pod.ephemeralContainers
  sidecar:
    internal: false
    about: Whether an init container is a sidecar, which keeps running beside the regular containers.
    given: {container: Container}
    is: container.restartPolicy = "Always"
  sidecars:
    internal: false
    about: The sidecars.
    given: {pod: Pod}
    is: list of container for container in pod.initContainers where container.sidecar
  title:
    internal: false
    about: The role and the name of a container, such as `container app`.
    given: {container: Container}
    is: container.role + " " + container.name
  role:
    internal: false
    about: The kind of container as messages name it, such as `init container`.
    given: {container: Container}
    let:
      isInit: any other in pod.initContainers where other = container
    is: if isInit then "init container" else "container"
