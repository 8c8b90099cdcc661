"""The ``podlaw`` command."""
