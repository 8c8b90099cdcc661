"""Reads what the objects of Flux and Argo CD say about the folders that they deploy. Start at :mod:`.targets`."""
