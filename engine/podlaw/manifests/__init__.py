"""Decodes YAML and JSON manifests as Kubernetes does; every number keeps its literal."""
