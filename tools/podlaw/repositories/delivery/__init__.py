"""Checks objects as Flux and Argo CD deliver them, or says why it cannot. Start at :mod:`.deliveries`."""
