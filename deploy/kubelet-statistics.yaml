# Optional: lets `kubectl podlaw node` read the usage of Pods and the settings of the kubelet.
#
# The API server passes on calls to a kubelet only with `nodes/proxy`, which also allows to read all logs of a node, and to
# run commands in every Pod on it. Give it only to people who administer the cluster. For a service, see node-caller.yaml.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: podlaw-kubelet-statistics
rules:
- apiGroups: [""]
  resources: [nodes/proxy]
  verbs: [get]
