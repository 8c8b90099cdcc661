"""Connects to the cluster that the options name, and repeats these options in proposed commands."""

import argparse

from podlaw.cluster.connection import Connection, connect


def connection_for(options: argparse.Namespace, context: str | None = None) -> Connection:
    """Connect to a context, by default that of the options; raise :class:`ClusterError`."""
    fields = {"as": options.as_user, "as-uid": options.as_uid, "as-groups": options.as_groups}
    impersonation = {key: value for key, value in fields.items() if value}
    return connect(options.kubeconfig, options.context if context is None else context, impersonation)


def impersonation_flags(options: argparse.Namespace) -> list[str]:
    """Return the flags with which podlaw and kubectl act as the same user."""
    flags = [("as", options.as_user), ("as-uid", options.as_uid)]
    flags += [("as-group", group) for group in options.as_groups or ()]
    return [f"--{name}={value}" for name, value in flags if value]
