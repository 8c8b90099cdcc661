"""Records the shipped cases of the whole call, of common statements, and of a real kubelet."""
