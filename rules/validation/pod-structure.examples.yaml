examples of:
  name of the Pod:
  - given: {pod: {metadata: {name: "", generateName: web-}}, container: {}}
    silent: true
  - given: {pod: {metadata: {name: Web}}, container: {}}
    denies:
    - >-
      a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an
      alphanumeric character (e.g. 'example.com', regex used for validation is
      '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')
  - about: 253 bytes are the maximum
    given:
      pod:
        metadata:
          name: "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa.\
            aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa.\
            aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa.\
            aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
      container: {}
    silent: true
  - given:
      pod:
        metadata:
          name: "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa.\
            aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa.\
            aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa.\
            aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
      container: {}
    denies: [must be no more than 253 characters]

  name of a container:
  - given: {pod.spec.containers: [{name: App, image: a}]}
    denies:
    - >-
      a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an
      alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')
  - given: {pod.spec.containers: [{name: a.b, image: a}]}
    denies: [must not contain dots]
  - about: 63 bytes are the maximum
    given: {pod.spec.containers: [{name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa, image: a}]}
    silent: true
  - given: {pod.spec.containers: [{name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa, image: a}]}
    denies: [must be no more than 63 characters]

  name used before:
  - about: an empty name counts as one, but not among init containers
    given: {"pod.spec.containers": [{image: b}], pod.spec.initContainers: [{image: b}]}
    denies: [""]
  - given: {container: {}}
    silent: true

  resources of an ephemeral container:
  - about: an empty list is one
    given: {container: {}, ephemeralContainer: {resources: {limits: {}}}}
    denies: [cannot be set for an Ephemeral Container]
  - given: {container: {}, ephemeralContainer: {resources: {requests: {cpu: 1}}}}
    denies: [cannot be set for an Ephemeral Container]

  storage of an ephemeral volume:
  - given: {container: {}, volume: {ephemeral: {}}}
    denies: [""]
  - given: {container: {}, volume: {ephemeral: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 0}}}}}}}
    denies: [must be greater than zero]
  - given: {container: {}, volume: {emptyDir: {}}}
    silent: true

  negative size of an emptyDir:
  - given: {container: {}, volume: {emptyDir: {sizeLimit: 0}}}
    silent: true
  - given: {container: {}, volume: {emptyDir: {sizeLimit: -1m}}}
    denies: [SizeLimit field must be a valid resource quantity]

  deadline:
  - given: {container: {}, pod.spec.activeDeadlineSeconds: 2147483648}
    denies: ["must be between 1 and 2147483647, inclusive"]
  - given: {container: {}, pod.spec.activeDeadlineSeconds: 2147483647}
    silent: true
