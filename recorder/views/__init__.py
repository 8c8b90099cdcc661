"""Compares what podlaw says about a node from partial input with what Kubernetes does on the whole node."""
