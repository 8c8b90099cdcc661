# What `kubectl podlaw why` and `kubectl podlaw node` read. To give it to a user in one namespace, bind it there:
#   kubectl create rolebinding podlaw --clusterrole=podlaw-reader --user=NAME -n NAMESPACE
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: podlaw-reader
rules:
- apiGroups: [""]
  resources: [limitranges, resourcequotas, pods, persistentvolumeclaims, replicationcontrollers, nodes]
  verbs: [get, list]
- apiGroups: [apps]
  resources: [deployments, statefulsets, daemonsets, replicasets]
  verbs: [get, list]
- apiGroups: [batch]
  resources: [jobs, cronjobs]
  verbs: [get, list]
# Most controllers report a rejected Pod only in an event.
- apiGroups: [""]
  resources: [events]
  verbs: [list]
# For `node`, if it may not read the kubelet's summary.
- apiGroups: [metrics.k8s.io]
  resources: [nodes, pods]
  verbs: [get, list]
# To see whether a namespace asks for a sidecar, and for rules of your own that read them.
- apiGroups: [""]
  resources: [namespaces]
  verbs: [get, list]
# For default classes and overhead. Classes belong to no namespace: they need a ClusterRoleBinding.
- apiGroups: [scheduling.k8s.io]
  resources: [priorityclasses]
  verbs: [get, list]
- apiGroups: [node.k8s.io]
  resources: [runtimeclasses]
  verbs: [get, list]
- apiGroups: [storage.k8s.io]
  resources: [storageclasses]
  verbs: [get, list]
