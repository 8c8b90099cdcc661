"""The errors of reading from a cluster."""


class ClusterError(Exception):
    """A cluster that cannot be used; the text is for the user."""


class NoResponseError(ClusterError):
    """A request that got no answer; ``reason`` is what the network or TLS reported."""

    def __init__(self, host: str, reason: str) -> None:
        super().__init__(host, reason)
        self.host, self.reason = host, reason

    def __str__(self) -> str:
        return f"{self.host} cannot be reached: {self.reason}"


class UnreadableError(ClusterError):
    """Objects that the cluster does not return: they do not exist, or the user has no right to read them."""


class NoReadAccessError(UnreadableError):
    """Objects that the user has no right to read."""


class GoneError(ClusterError):
    """Changes that the server does not have any more, because they are too old: the objects must be listed again."""


class NotFoundError(UnreadableError):
    """An object or an API that the cluster does not have."""


def innermost_reason(error: BaseException) -> str:
    """Return the innermost reason of an error, in one line."""
    while error.__cause__ or error.__context__:
        error = error.__cause__ or error.__context__ or error
    text = error.strerror if isinstance(error, OSError) else ""
    return " ".join((text or str(error)).split())
