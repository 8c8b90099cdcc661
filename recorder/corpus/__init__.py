"""Records the built-in cases for calls with a node, common statements about Kubernetes, and a real kubelet."""
