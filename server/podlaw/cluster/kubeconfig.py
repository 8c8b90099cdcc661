"""Finds the cluster and the user as kubectl does. The client library merges files in another order."""

import os
import re
from base64 import b64decode
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final

import yaml

from podlaw.cluster.errors import ClusterError

_ACCOUNT: Final = Path("/var/run/secrets/kubernetes.io/serviceaccount")
_SECTIONS: Final = ("cluster", "user", "context")
_PATHS: Final = ("certificate-authority", "client-certificate", "client-key", "tokenFile")
_TYPES: Final[dict[str, type]] = {
    **dict.fromkeys((*_PATHS, "server", "proxy-url", "tls-server-name", "token", "as", "as-uid"), str),
    **dict.fromkeys(("cluster", "user", "namespace", "command", "apiVersion"), str),
    **dict.fromkeys(("exec", "auth-provider", "as-user-extra"), dict),
    **dict.fromkeys(("as-groups", "args", "env", "extensions"), list),
    "insecure-skip-tls-verify": bool,
}


@dataclass(frozen=True, slots=True)
class Target:
    """A context: its name in the output, its namespace, and its entries with absolute paths."""

    name: str
    namespace: str
    cluster: dict[str, Any] = field(repr=False)
    user: dict[str, Any] = field(repr=False)
    context: str = ""


def no_connection(reason: str) -> ClusterError:
    """Return the error for settings that cannot be used."""
    return ClusterError(f"no connection to a cluster: {reason}")


def find_target(kubeconfig: str, context: str) -> Target:
    """Return the named or current context, else the account of this Pod. The first file that has an entry wins."""
    listed = kubeconfig or os.environ.get("KUBECONFIG") or "~/.kube/config"
    names = [listed] if os.access(listed, os.F_OK) else filter(None, listed.split(os.pathsep))
    files = [file for name in names if os.access(file := Path(name).expanduser(), os.F_OK)]
    entries: dict[tuple[str, str], dict[str, Any]] = {}
    for file in files:
        current, own = _read(file)
        context, entries = context or current, own | entries
    if not context and not kubeconfig and os.environ.get("KUBERNETES_SERVICE_HOST"):
        return _own_cluster()
    if not files:
        is_content = re.search(r"[\n{]|[A-Za-z0-9]{100}", listed)  # YAML, JSON or base64
        raise no_connection(
            "name the file of the kubeconfig, not its content" if is_content else f"there is no kubeconfig {listed}"
        )
    if ("context", context) not in entries:
        known = ", ".join(sorted(name for section, name in entries if section == "context")) or "none"
        problem = f"there is no context {context!r}" if context else "there is no current context: use --context"
        raise no_connection(f"{problem}; the kubeconfig has: {known}")
    chosen = entries["context", context]
    cluster, user = (entries.get((section, chosen.get(section, "")), {}) for section in ("cluster", "user"))
    if "server" not in cluster:
        raise no_connection(f"context {context} names no cluster with a server")
    return Target(f"context {context}", chosen.get("namespace", "default"), cluster, user, context)


def content_of(entry: dict[str, Any], key: str) -> bytes:
    """Return the data of a certificate or key, which is in the entry or in a file; empty if there is none."""
    try:
        if f"{key}-data" in entry:
            return b64decode(entry[f"{key}-data"])
        return Path(entry[key]).read_bytes() if key in entry else b""
    except OSError as error:  # without the name: people paste the secret itself there
        raise no_connection(f"the file of {key} cannot be read: {error.strerror}") from None
    except (TypeError, ValueError):
        raise no_connection(f"{key}-data is not base64") from None


def _read(file: Path) -> tuple[str, dict[tuple[str, str], dict[str, Any]]]:
    """Return the current context of a file, and its entries by section and name."""
    try:
        config = yaml.safe_load(file.read_bytes())
        config = {} if config is None else config
        return str(config.get("current-context") or ""), {
            (section, str(item["name"])): _entry(item.get(section) or {}, file)
            for section in _SECTIONS
            for item in config.get(f"{section}s") or ()
        }
    except OSError as error:
        raise no_connection(f"{file}: {error.strerror}") from None
    except (yaml.YAMLError, AttributeError, LookupError, TypeError, ValueError, RecursionError) as error:
        mark = getattr(error, "problem_mark", None)  # its text would quote the file
        raise no_connection(f"{file}{f':{mark.line + 1}' if mark else ''} is not a kubeconfig") from None


def _entry(written: dict[str, Any], file: Path) -> dict[str, Any]:
    """Return an entry without empty fields; paths are relative to its file."""
    entry = {str(key): value for key, value in written.items() if value}
    for key, value in entry.items():
        if not isinstance(value, _TYPES.get(key, object)):
            raise no_connection(f"{file}: {key} has the wrong type")
    for key, value in entry.items():
        if key in _PATHS or (key == "command" and os.sep in value):
            entry[key] = str(file.absolute().parent / value)
        elif key == "exec":
            entry[key] = _entry(value, file)
        elif key == "env":
            entry[key] = {str(variable["name"]): str(variable.get("value", "")) for variable in value}
    return entry


def _own_cluster() -> Target:
    host, port = os.environ["KUBERNETES_SERVICE_HOST"], os.environ.get("KUBERNETES_SERVICE_PORT", "443")
    server = f"https://[{host}]:{port}" if ":" in host else f"https://{host}:{port}"
    try:
        namespace = os.environ.get("POD_NAMESPACE") or (_ACCOUNT / "namespace").read_text("utf-8").strip()
    except OSError as error:
        raise no_connection(f"there is no current context, and {error.filename}: {error.strerror}") from None
    cluster = {"server": server, "certificate-authority": str(_ACCOUNT / "ca.crt")}
    return Target("this cluster", namespace, cluster, {"tokenFile": str(_ACCOUNT / "token")})
