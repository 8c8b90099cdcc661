"""Inputs for the cases of profiles. A language model wrote them; the answers come from Kubernetes."""
