"""The errors of reading from a cluster."""


class ClusterError(Exception):
    """A cluster that cannot be used; the text is for the user."""


class UnreadableError(ClusterError):
    """Objects that the cluster does not return: they do not exist, or the user has no right to read them."""


class GoneError(ClusterError):
    """Changes that the server does not have any more, because they are too old: the objects must be listed again."""


class NotFoundError(UnreadableError):
    """An object or an API that the cluster does not have."""
