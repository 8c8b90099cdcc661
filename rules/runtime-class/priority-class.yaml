# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/ruleset.schema.json
ruleset: priority-class
version: 0.1.1
about: The Priority plugin rejects a new Pod whose PriorityClass does not exist, or has a different priority.
on: [CREATE]

# A Pod with a UID is already stored, so it has passed the plugin.
rules:
- name: class not found
  about: No cluster can have a PriorityClass with the prefix `system-`, except the two of Kubernetes.
  source: priority.admitPod, validation.ValidatePriorityClass
  # An empty PriorityClass in the request is how a caller says that the cluster lacks the class.
  when: >-
    pod.priorityClassName is not empty and not pod.hasUid
    and ((priorityClass is present and priorityClass.name is empty and priorityClass.value = 0)
      or (startsWith(pod.priorityClassName, "system-") and pod.priorityByPlugin is absent))
  deny: no PriorityClass with name {pod.priorityClassName} was found
  explain: {at: '"spec.priorityClassName"'}
  examples:
  - about: an empty class says that the cluster lacks it
    given: {container: {}, pod.spec: {priorityClassName: high}, priorityClass: {}}
    denies: [no PriorityClass with name high was found]
  - about: the prefix is reserved
    given: {container: {}, pod.spec: {priorityClassName: system-low}}
    denies: [no PriorityClass with name system-low was found]
  - {about: a class of the system, given: {container: {}, pod.spec: {priorityClassName: system-node-critical}}, silent: true}
  - about: the class of another Pod says nothing about this one
    given: {container: {}, pod.spec: {priorityClassName: high}, priorityClass: {metadata: {name: low}}}
    silent: true
  - about: a class with a value exists
    given: {container: {}, pod.spec: {priorityClassName: high}, priorityClass: {value: 1}}
    silent: true
  - about: a negative value, too
    given: {container: {}, pod.spec: {priorityClassName: high}, priorityClass: {value: -1}}
    silent: true
  - about: a Pod can do without a class
    given: {container: {}, priorityClass: {}}
    silent: true
  - about: a stored Pod outlives its class
    given: {container: {}, pod.metadata: {uid: u}, pod.spec: {priorityClassName: high}, priorityClass: {}}
    silent: true

- name: priority differs
  source: priority.admitPod
  when: >-
    pod.writtenPriority is present and pod.priorityByPlugin is present and pod.writtenPriority != pod.priorityByPlugin
    and not pod.hasUid
  deny: >-
    the integer value of priority ({pod.writtenPriority}) must not be provided in pod spec; priority admission controller computed
    {pod.priorityByPlugin} from the given PriorityClass name
  explain:
    at: '"spec.priority"'
    summary: message "spec.priority is {pod.writtenPriority}, but only a PriorityClass can set it. Remove it"
  examples:
  - about: the class has another value
    given: {container: {}, pod.spec: {priorityClassName: high, priority: 8}, priorityClass: {metadata: {name: high}, value: 7}}
    denies:
    - >-
      the integer value of priority (8) must not be provided in pod spec; priority admission controller computed 7 from the given
      PriorityClass name
  - about: a Pod without a class gets the default one
    given: {container: {}, pod.spec: {priority: 0}, priorityClass: {metadata: {name: usual}, value: 7, globalDefault: true}}
    denies:
    - >-
      the integer value of priority (0) must not be provided in pod spec; priority admission controller computed 7 from the given
      PriorityClass name
  - about: no default class can have such a value
    given: {container: {}, pod.spec: {priority: 1000000001}}
    denies:
    - >-
      the integer value of priority (1000000001) must not be provided in pod spec; priority admission controller computed 0 from the
      given PriorityClass name
  - about: every cluster has the classes of the system
    given: {container: {}, pod.spec: {priorityClassName: system-node-critical, priority: 5}}
    denies:
    - >-
      the integer value of priority (5) must not be provided in pod spec; priority admission controller computed 2000001000 from the
      given PriorityClass name
  - about: the other class of the system
    given: {container: {}, pod.spec: {priorityClassName: system-cluster-critical, priority: 2000000000}}
    silent: true
  - about: a default class may have this value
    given: {container: {}, pod.spec: {priority: 1000000000}, priorityClass: {metadata: {name: high}, value: 7}}
    silent: true
  - about: the default class says nothing about a named one
    given:
      container: {}
      pod.spec: {priorityClassName: high, priority: 1000000001}
      priorityClass: {metadata: {name: usual}, globalDefault: true}
    silent: true
  - about: a stored Pod has passed the plugin
    given: {container: {}, pod.metadata: {uid: u}, pod.spec: {priority: 1000000001}}
    silent: true

internal: true
define:
  hasUid:
    about: >-
      Whether the API server has stored the Pod. It does not read the UID itself, so that replicas share a cached answer.
    given: {pod: Pod}
    is: '"uid" in pod.metadataNames'
  priorityByPlugin:
    about: >-
      The priority that the API server gives a new Pod. Absent if the request does not tell. A Pod without a class
      counts as having 0 if it asks for that, or for more than a default class can have.
    given: {pod: Pod}
    let:
      className: pod.priorityClassName
      isClassInRequest: >-
        priorityClass is present and (if className is empty then priorityClass.isDefault else priorityClass.name = className)
      countsAsZero: >-
        className is empty and pod.writtenPriority is present and (pod.writtenPriority = 0 or pod.writtenPriority > 1000000000)
    is: >-
      if className = "system-node-critical" then 2000001000
      else if className = "system-cluster-critical" then 2000000000
      else if isClassInRequest then priorityClass.value
      else if countsAsZero then 0
      else absent
