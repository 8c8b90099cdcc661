"""Decodes YAML and JSON as Kubernetes does, keeping the spelling of numbers. Start at :mod:`.decoder`."""
