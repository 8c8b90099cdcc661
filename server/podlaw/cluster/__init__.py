"""Reads objects from the API server of a Kubernetes cluster. The extra ``podlaw[cluster]`` installs what it needs."""

import _podlaw_moved  # noqa: F401 - keeps the old names of moved modules
