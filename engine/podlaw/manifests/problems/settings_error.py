"""The error of ``podlaw.yaml``, kept apart so that commands without settings need not import their reader."""


class SettingsError(Exception):
    """Settings that cannot be used."""
