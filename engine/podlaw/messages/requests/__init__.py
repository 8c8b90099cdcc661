"""Reads the message of a call, and chooses the policy and the Kubernetes version. Start at :mod:`.request`."""
