# What a service reads to ask podlaw with a node, as clients/go-webhook does. Give it to the service's account:
#   kubectl create clusterrolebinding NAME --clusterrole=podlaw-node-caller --serviceaccount=NAMESPACE:ACCOUNT
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: podlaw-node-caller
rules:
- apiGroups: [""]
  resources: [namespaces, nodes, pods]
  verbs: [get]
- apiGroups: [""]
  resources: [limitranges, pods]
  verbs: [list]
# /stats/summary and /configz, from the kubelet itself. Unlike nodes/proxy, these do not allow commands in Pods.
- apiGroups: [""]
  resources: [nodes/stats, nodes/configz]
  verbs: [get]
