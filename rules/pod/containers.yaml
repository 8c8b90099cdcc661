# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: containers
version: 0.2.0
about: Definitions about containers and their place in the Pod.

define:
  allContainers:
    about: The regular containers, then the init containers including sidecars. No ephemeral containers.
    given: {pod: Pod}
    is: pod.containers + pod.initContainers
  everyContainer:
    about: All containers. Ephemeral ones come last.
    given: {pod: Pod}
    is: pod.allContainers + pod.ephemeralContainers
  sidecar:
    about: Whether an init container is a sidecar, which keeps running beside the regular containers.
    given: {container: Container}
    is: container.restartPolicy = "Always"
  sidecars:
    about: The sidecars.
    given: {pod: Pod}
    is: list of container for container in pod.initContainers where container.sidecar
  title:
    about: What people call a container.
    given: {container: Container}
    is: container.role + " " + container.name
  role:
    about: What messages call a container.
    given: {container: Container}
    is: 'if any other in pod.initContainers where other = container then "init container" else "container"'
