"""Finds the cluster and the user as kubectl does. The client library merges files in another order."""

import os
import re
from base64 import b64decode
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final, NamedTuple

import yaml

from podlaw.cluster.errors import ClusterError

_ACCOUNT: Final = Path("/var/run/secrets/kubernetes.io/serviceaccount")
_SECTIONS: Final = ("cluster", "user", "context")
_PATH_FIELDS: Final = ("certificate-authority", "client-certificate", "client-key", "tokenFile")
_FIELD_TYPES: Final[dict[str, type]] = {
    **dict.fromkeys((*_PATH_FIELDS, "server", "proxy-url", "tls-server-name", "token", "as", "as-uid"), str),
    **dict.fromkeys(("cluster", "user", "namespace", "command", "apiVersion"), str),
    **dict.fromkeys(("exec", "auth-provider", "as-user-extra"), dict),
    **dict.fromkeys(("as-groups", "args", "env", "extensions"), list),
    "insecure-skip-tls-verify": bool,
}


class UserSource(NamedTuple):
    """The file that defines a user, and the name of the user in it."""

    file: Path
    name: str


@dataclass(frozen=True, slots=True)
class Target:
    """The cluster to connect to, and the user to connect as.

    ``cluster`` and ``user`` are entries of a kubeconfig, with absolute paths. ``name`` is for messages, such as
    "context prod". ``context`` is empty if the service account of podlaw's Pod is used.
    """

    name: str
    namespace: str
    cluster: dict[str, Any] = field(repr=False)
    user: dict[str, Any] = field(repr=False)
    context: str = ""
    user_source: UserSource | None = None


@dataclass(slots=True, repr=False)
class _Kubeconfig:
    """The content of one file, or of several merged ones."""

    current_context: str = ""
    entries: dict[tuple[str, str], dict[str, Any]] = field(default_factory=dict)
    """By section and name, such as ``("user", "admin")``."""
    user_sources: dict[str, UserSource] = field(default_factory=dict)


def no_connection(reason: str) -> ClusterError:
    """Return the error for settings that cannot be used."""
    return ClusterError(f"no connection to a cluster: {reason}")


def find_target(kubeconfig: str, context: str) -> Target:
    """Return the named or current context, or else the service account of the Pod that podlaw runs in."""
    path_list = kubeconfig or os.environ.get("KUBECONFIG") or "~/.kube/config"
    files = _existing_files(path_list)
    config = _read_files(files)
    context = context or config.current_context

    runs_in_pod = bool(os.environ.get("KUBERNETES_SERVICE_HOST"))
    if runs_in_pod and not context and not kubeconfig:
        return _in_cluster_target()
    if not files:
        raise _missing_file_error(path_list)
    return _context_target(config, context)


def _existing_files(path_list: str) -> list[Path]:
    """Return the files that exist in a list such as ``$KUBECONFIG``."""
    if os.access(path_list, os.F_OK):  # the name of a single file can contain the separator
        names = [path_list]
    else:
        names = path_list.split(os.pathsep)
    files = [Path(name).expanduser() for name in names if name]
    return [file for file in files if os.access(file, os.F_OK)]


def _missing_file_error(path_list: str) -> ClusterError:
    # A kubeconfig in YAML, JSON or base64 contains secrets, which the error must not repeat.
    looks_like_content = re.search(r"[\n{]|[A-Za-z0-9]{100}", path_list)
    if looks_like_content:
        return no_connection("name the file of the kubeconfig, not its content")
    return no_connection(f"there is no kubeconfig {path_list}")


def _context_target(config: _Kubeconfig, name: str) -> Target:
    """Look up a context, and the cluster and user that it refers to."""
    context = config.entries.get(("context", name))
    if context is None:
        known = sorted(other for section, other in config.entries if section == "context")
        problem = f"there is no context {name!r}" if name else "there is no current context: use --context"
        raise no_connection(f"{problem}; the kubeconfig has: {', '.join(known) or 'none'}")

    cluster = config.entries.get(("cluster", context.get("cluster", "")), {})
    user = config.entries.get(("user", context.get("user", "")), {})
    if "server" not in cluster:
        raise no_connection(f"context {name} names no cluster with a server")
    source = config.user_sources.get(context.get("user", ""))
    return Target(
        f"context {name}", context.get("namespace", "default"), cluster, user, context=name, user_source=source
    )


def read_user(source: UserSource) -> dict[str, Any]:
    """Read the entry of a user again; it is empty if the user is gone."""
    return _read_files([source.file]).entries.get(("user", source.name), {})


def content_of(entry: dict[str, Any], key: str) -> bytes:
    """Return the data of a certificate or key, which is in the entry or in a file; empty if there is none."""
    try:
        if f"{key}-data" in entry:
            return b64decode(entry[f"{key}-data"])
        return Path(entry[key]).read_bytes() if key in entry else b""
    except OSError as error:  # without the name: people paste the secret itself there
        raise no_connection(f"the file of {key} cannot be read: {error.strerror}") from None
    except TypeError, ValueError:
        raise no_connection(f"{key}-data is not base64") from None


def _read_files(files: list[Path]) -> _Kubeconfig:
    """Merge the files; the first one that has an entry or a current context wins."""
    config = _Kubeconfig()
    for file in reversed(files):
        _add_file(config, file)
    return config


def _add_file(config: _Kubeconfig, file: Path) -> None:
    try:
        document = yaml.safe_load(file.read_bytes())
        if document is not None:  # the file is not empty
            _add_document(config, document, file)
    except OSError as error:
        raise no_connection(f"{file}: {error.strerror}") from None
    except (yaml.YAMLError, AttributeError, LookupError, TypeError, ValueError, RecursionError) as error:
        # Report only the line: the text of the error would quote the file, and so its secrets.
        mark = getattr(error, "problem_mark", None)
        place = f"{file}:{mark.line + 1}" if mark else str(file)
        raise no_connection(f"{place} is not a kubeconfig") from None


def _add_document(config: _Kubeconfig, document: Any, file: Path) -> None:
    config.current_context = str(document.get("current-context") or config.current_context)
    for section in _SECTIONS:
        for item in document.get(f"{section}s") or ():
            name = str(item["name"])
            config.entries[section, name] = _read_entry(item.get(section) or {}, file)
            if section == "user":
                config.user_sources[name] = UserSource(file.absolute(), name)


def _read_entry(written: dict[str, Any], file: Path) -> dict[str, Any]:
    """Check an entry, and return it without empty fields, with absolute paths, and with ``env`` as a dictionary."""
    entry = {str(key): value for key, value in written.items() if value}
    for key, value in entry.items():
        if not isinstance(value, _FIELD_TYPES.get(key, object)):
            raise no_connection(f"{file}: {key} has the wrong type")

    for key, value in entry.items():
        is_command_path = key == "command" and os.sep in value  # a bare name is looked up in $PATH
        if key in _PATH_FIELDS or is_command_path:
            entry[key] = str(file.absolute().parent / value)
        elif key == "exec":
            entry[key] = _read_entry(value, file)
        elif key == "env":
            entry[key] = {str(variable["name"]): str(variable.get("value", "")) for variable in value}
    return entry


def _in_cluster_target() -> Target:
    """Return the cluster that podlaw runs in, with the service account of its Pod."""
    host = os.environ["KUBERNETES_SERVICE_HOST"]
    if ":" in host:  # IPv6
        host = f"[{host}]"
    port = os.environ.get("KUBERNETES_SERVICE_PORT", "443")
    server = f"https://{host}:{port}"

    try:
        namespace = os.environ.get("POD_NAMESPACE") or (_ACCOUNT / "namespace").read_text("utf-8").strip()
    except OSError as error:
        raise no_connection(f"there is no current context, and {error.filename}: {error.strerror}") from None
    cluster = {"server": server, "certificate-authority": str(_ACCOUNT / "ca.crt")}
    return Target("this cluster", namespace, cluster, {"tokenFile": str(_ACCOUNT / "token")})
