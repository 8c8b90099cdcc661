"""Converts the messages of the API to requests of the engine, and its answers to messages."""

import _podlaw_moved  # noqa: F401 - keeps the old names of moved modules
