"""The HTTP side of the server: the same calls as JSON, health and metrics. It needs the extra ``podlaw[web]``."""
