# yaml-language-server: $schema=../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: names
version: 0.3.0
about: The names that Kubernetes accepts for objects and resources, with its error messages for the others.

internal: true
define:
  entry:
    internal: false
    about: The path of an entry in a list of amounts.
    given: {field: text, resource: text}
    is: message "{field}[{resource}]"

  # Names of objects.
  subdomainErrors:
    about: The errors in a DNS subdomain. Kubernetes counts bytes, and its messages call them bytes or characters.
    given: {name: text, unit: text}
    let:
      lengthErrors: if bytes(name) > 253 then [message "must be no more than 253 {unit}"] else []
      characterErrors: if isSubdomain(name) then [] else [subdomainRule]
    is: lengthErrors + characterErrors
  isSubdomain:
    about: Whether a text has the characters of a DNS subdomain, whatever its length.
    given: {name: text}
    is: matches(name, "[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*")
  subdomainRule:
    about: The error message for a DNS subdomain with wrong characters.
    is: >-
      "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and
      end with an alphanumeric character (e.g. 'example.com', regex used for validation is
      '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')"

  # Qualified names, such as example.com/gpu.
  qualifiedNameErrors:
    about: The errors in a name of the form prefix/name, with an optional prefix.
    given: {name: text}
    is: >-
      if size(split(name, "/")) > 2
      then [message "{nameKind} {nameRule} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')"]
      else if contains(name, "/") then prefixErrors(upTo(name, "/"), nameUnit) + namePartErrors(after(name, "/"), nameUnit)
      else namePartErrors(name, nameUnit)
  nameKind:
    about: What Kubernetes calls such a name in its messages.
    versions:
    - {since: "1.35", is: '"a valid label key"'}
    - {until: "1.35", is: '"a qualified name"'}
  nameUnit:
    about: The unit in Kubernetes' messages about length.
    versions:
    - {since: "1.35", is: '"bytes"'}
    - {until: "1.35", is: '"characters"'}
  prefixErrors:
    about: The errors in the part before the slash.
    given: {prefix: text, unit: text}
    is: >-
      if prefix is empty then ["prefix part must be non-empty"]
      else list of "prefix part " + error for error in subdomainErrors(prefix, unit)
  namePartErrors:
    about: The errors in the part after the slash.
    given: {part: text, unit: text}
    let:
      emptyErrors: if part is empty then ["name part must be non-empty"] else []
      lengthErrors: if bytes(part) > 63 then [message "name part must be no more than 63 {unit}"] else []
      characterErrors: if matches(part, "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]") then [] else ["name part " + nameRule]
    is: emptyErrors + lengthErrors + characterErrors
  nameRule:
    about: The error message for a name with wrong characters.
    is: >-
      "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character
      (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is
      '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]')"

  # Names of resources.
  isStandard:
    about: Whether a resource can have a name without a prefix.
    given: {name: text}
    is: >-
      name in ["cpu", "memory", "ephemeral-storage", "storage", "requests.cpu", "requests.memory",
      "requests.ephemeral-storage", "requests.storage", "limits.cpu", "limits.memory", "limits.ephemeral-storage"]
      or isCountable(name) or startsWith(name, "hugepages-") or startsWith(name, "requests.hugepages-")
  isCountable:
    about: Whether a resource counts objects.
    given: {name: text}
    is: >-
      name in ["pods", "resourcequotas", "services", "replicationcontrollers", "secrets", "configmaps",
      "persistentvolumeclaims", "services.nodeports", "services.loadbalancers"]
  resourceNameErrors:
    about: The errors in a resource name.
    given: {name: text}
    let:
      formatErrors: qualifiedNameErrors(name)
    is: >-
      if formatErrors is not empty then formatErrors
      else if not contains(name, "/") and not isStandard(name) then ["must be a standard resource type or fully qualified"]
      else []
  containerResourceNameErrors:
    about: The errors in the name of a container's resource - those of any resource name, and those that only containers have.
    given: {name: text}
    let:
      hasPrefix: contains(name, "/")
      containerErrors: >-
        if not hasPrefix and not isContainerStandard(name) then ["must be a standard resource for containers"]
        else if hasPrefix and not isNative(name) and not isExtended(name) then ["doesn't follow extended resource name standard"]
        else []
    is: resourceNameErrors(name) + containerErrors
  isContainerStandard:
    about: Whether a container can use a resource without a prefix.
    given: {name: text}
    is: name in ["cpu", "memory", "ephemeral-storage"] or startsWith(name, "hugepages-")
  isPodLevelName:
    about: Whether a resource can be set at pod level.
    given: {name: text}
    is: name in ["cpu", "memory"] or startsWith(name, "hugepages-")
  isNative:
    about: Whether a resource belongs to Kubernetes itself.
    given: {name: text}
    is: not contains(name, "/") or contains(name, "kubernetes.io/")
  isExtended:
    internal: false
    about: Whether a resource comes from a device plugin.
    given: {name: text}
    is: not isNative(name) and not startsWith(name, "requests.") and qualifiedNameErrors("requests." + name) is empty
  isInteger:
    about: Whether a resource can only be used in whole units.
    given: {name: text}
    versions:
    - {since: "1.38", is: isCountable(name) or isExtended(name) or name = "pids"}
    - {until: "1.38", is: isCountable(name) or isExtended(name)}
  isLimitOnly:
    about: >-
      Whether a resource can have a limit, but no request. From 1.38, these are swap and pids, each behind a feature gate that is off
      by default.
    given: {name: text}
    versions:
    - {since: "1.38", is: 'name in ["swap", "pids"]'}
    - {until: "1.38", is: "false"}
  allowsOvercommit:
    about: Whether the limit can exceed the request.
    given: {name: text}
    is: isNative(name) and not startsWith(name, "hugepages-")

  # Hints about a wrong name.
  didYouMean:
    about: The end of a message that suggests the name behind a typo or an abbreviation. Absent if no name is similar.
    given: {name: text, known: list of text}
    let:
      completed: first other in known where bytes(name) > 2 and startsWith(other, lowercased(name))
      suggestion: closest(name, known) otherwise completed
    is: '"; did you mean " + quoted(suggestion) + "?"'
  resourceHint:
    about: The end of a message about a wrong resource name.
    given: {name: text, known: list of text}
    is: >-
      didYouMean(name, known)
      otherwise ("; use " + join(known, ", ") + ", or a name with a domain, such as nvidia.com/gpu")
  containerResourceNames:
    about: The resources to suggest for a container.
    is: '["cpu", "memory", "ephemeral-storage"]'
