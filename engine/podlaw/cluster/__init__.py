"""Reads objects from a cluster's API server, with the extra ``podlaw[cluster]``. Start at :mod:`.connection`."""
