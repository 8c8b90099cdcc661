# What `podlaw cases record --audit-log` needs in the --audit-policy-file of an API server: see docs/conformance.md.
# The first matching rule counts, so put these before your own. The log then contains the environment variables of Pods.
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
omitManagedFields: true
rules:
- level: RequestResponse
  verbs: [create]
  resources:
  - {group: "", resources: [pods, persistentvolumeclaims, namespaces]}
# Only for updates and resizes. Changes of the status make the log several times larger.
- level: RequestResponse
  verbs: [create, update, patch, delete]
  resources:
  - {group: "", resources: [pods, pods/resize, pods/status, pods/binding, pods/eviction, pods/ephemeralcontainers]}
  - {group: "", resources: [persistentvolumeclaims, persistentvolumeclaims/status]}
- level: RequestResponse
  verbs: [create, update, patch, delete, deletecollection, list]
  resources:
  - {group: "", resources: [limitranges, resourcequotas, resourcequotas/status]}
  - {group: node.k8s.io, resources: [runtimeclasses]}
  - {group: admissionregistration.k8s.io, resources: [mutatingadmissionpolicies]}
