"""Chooses the two versions of a cluster: that of its control plane, and that of a node's kubelet.

They differ during an upgrade, because the control plane goes first. Everything that needs a version asks here.
"""

from collections.abc import Iterable, Sequence
from enum import Enum
from typing import Any, Final, NamedTuple

from podlaw.engine import Policy, Request
from podlaw.engine.questions import VERSION
from podlaw.engine.values.minors import number
from podlaw.manifests.json_path import text_at
from podlaw.messages.requests.nearest_version import kubelet_version, nearest_version
from podlaw.v1 import policy_pb2 as pb

_OLDEST_ASSUMED: Final = "1.34"
"""Earlier API servers drop fields of a Pod, so their rules apply only if somebody names the version."""
_ADMITTED_OBJECTS: Final = ("pod", "persistentVolumeClaim", "limitRanges", "resourceQuotas")


class Origin(Enum):
    """Where a version came from. The values are the words for readers."""

    NAMED = ""
    SERVER = "from the API server"
    NODE = "from {node}"
    ASSUMED = "assumed although {node} is older"
    DEFAULT = "the default"


class Version(NamedTuple):
    """A version to evaluate with; "" stands for the default of the rules."""

    minor: str = ""
    origin: Origin = Origin.DEFAULT
    notice: str = ""
    """The warning that the rules lack the real version, so that this is only the nearest."""
    node: str = ""
    doubt: str = ""
    """A remark on why this version may be wrong. Unlike a warning, it fails no run."""

    @property
    def origin_text(self) -> str:
        """Such as "from Node a"; "" if the user named the version."""
        return self.origin.value.format(node=self.node_title)

    @property
    def node_title(self) -> str:
        """How a sentence names the Node that the version came from."""
        return f"Node {self.node}" if self.node else "the Node"


class ClusterVersions(NamedTuple):
    """The version for admission and the scheduler, and that for the kubelet of one node."""

    control_plane: Version = Version()
    kubelet: Version = Version()

    @property
    def notices(self) -> list[str]:
        """What to say, once each, about the versions that the rules lack."""
        of_kubelet = self.kubelet.notice if self.kubelet.origin is Origin.NODE else ""
        return list(filter(None, dict.fromkeys((self.control_plane.notice, of_kubelet))))

    def as_request(self) -> pb.EvaluateRequest:
        """Return the settings with which a request about any Node of the cluster gets the right versions."""
        minor, origin = self.control_plane.minor, self.control_plane.origin
        if origin is Origin.NAMED:
            return pb.EvaluateRequest(kubernetes=minor)
        if origin in (Origin.SERVER, Origin.NODE):
            return pb.EvaluateRequest(control_plane=minor, allow_nearest_kubernetes=True)
        return pb.EvaluateRequest()  # each call makes the same assumption, and warns if it matters

    def of_verdict(self, request: Request, policy: Policy) -> Version:
        """Return the version of a request's verdict: that of the control plane, unless only the kubelet is asked."""
        if request.operation not in policy.operations:  # a binding: the scheduler has already decided
            return self.kubelet
        if request.question:
            asks_control_plane = any(question.name == request.question for question in policy.outline.policy.questions)
        else:
            asks_control_plane = not request.inputs.keys().isdisjoint(_ADMITTED_OBJECTS)
        return self.control_plane if asks_control_plane else self.kubelet


DEFAULT_VERSIONS: Final = ClusterVersions()


def choose_versions(
    minors: Sequence[str] = (), *, named: str = "", server: str = "", nodes: Iterable[Any] = (), configured: str = ""
) -> ClusterVersions:
    """Return the versions of a cluster, from the first that is known: ``named``, ``server``, ``configured``, ``nodes``.

    :param minors: the versions that the rules cover. Without them, each call has to find the nearest.
    :param named: what the user asks for. It stands for both versions.
    :param server: what the API server reports.
    :param nodes: Node objects. The result has the kubelet of the first.
    :param configured: what the settings name. It stands for both versions.
    """
    if named:
        version = Version(named, Origin.NAMED)
        return ClusterVersions(version, version)

    nodes = list(nodes)
    kubelets = [kubelet_of(node, minors) for node in nodes]
    if server:
        minor, notice = nearest_version(server, minors)
        control_plane = Version(without_patch(minor), Origin.SERVER, notice)
    elif configured:
        version = Version(configured, Origin.NAMED, doubt=_doubt_about_setting(configured, newest_of(kubelets)))
        return ClusterVersions(version, version)
    else:
        control_plane = _control_plane_above(kubelets, minors)

    if not kubelets or not kubelets[0].minor:
        return ClusterVersions(control_plane, control_plane)
    kubelet = kubelets[0]
    if kubelet.notice and kubelet.minor != control_plane.minor:
        effect = f"a kubelet of {kubelet.minor} stands in for it, and may differ"
        kubelet = kubelet._replace(notice=f"the rules do not cover Kubernetes {kubelet_version(nodes[0])}: {effect}")
    return ClusterVersions(control_plane, kubelet)


def versions_of_request(
    request: pb.EvaluateRequest | pb.EvaluateManifestsRequest, minors: Sequence[str] = (), node: Any = None
) -> ClusterVersions:
    """Return the versions for a call. An unknown one becomes the nearest only if the call allows that."""
    named = request.kubernetes
    server = request.control_plane if isinstance(request, pb.EvaluateRequest) else ""
    if not (named or server or node):
        return DEFAULT_VERSIONS

    minor, notice = named or server, ""
    if request.allow_nearest_kubernetes and VERSION.fullmatch(minor.strip()):
        minor, notice = nearest_version(without_patch(minor), minors)
    if named:
        version = Version(minor, Origin.NAMED, notice)
        return ClusterVersions(version, version)

    versions = choose_versions(minors, server=server, nodes=[node])
    if server:
        return versions._replace(control_plane=Version(without_patch(minor), Origin.SERVER, notice))
    return versions


def assume_control_plane(request: pb.EvaluateRequest, version: str) -> None:
    """Give a request that names no version the ``version`` of a server's ``--control-plane``, unless that is ""."""
    if version and not (request.kubernetes or request.control_plane):
        request.control_plane = version


def overruled_kubelet(versions: ClusterVersions, minors: Sequence[str], node: Any) -> Version | None:
    """Return the version of a Node's own kubelet, if it is older than the one that the user has named."""
    if versions.kubelet.origin is not Origin.NAMED:
        return None
    own, named = kubelet_of(node, minors), without_patch(versions.kubelet.minor)
    return own if own.minor and named in minors and number(own.minor) < number(named) else None


def kubelet_of(node: Any, minors: Sequence[str]) -> Version:
    """Return the version of a Node's kubelet, or the nearest of ``minors``."""
    minor, notice = nearest_version(kubelet_version(node), minors)
    return Version(minor, Origin.NODE, notice, text_at(node, "metadata", "name"))


def newest_of(kubelets: Iterable[Version]) -> Version:
    """Return the newest kubelet, whatever the order; the default if none reports a version."""
    by_name = sorted((kubelet for kubelet in kubelets if kubelet.minor), key=lambda kubelet: kubelet.node)
    return max(by_name, key=lambda kubelet: number(kubelet.minor), default=Version())


def is_older(first: str, second: str) -> bool:
    """Whether both texts are versions, and the first has the lower minor version."""
    first_match, second_match = VERSION.fullmatch(first.strip()), VERSION.fullmatch(second.strip())
    return bool(first_match and second_match and number(first_match[1]) < number(second_match[1]))


def _doubt_about_setting(configured: str, newest: Version) -> str:
    if not is_older(configured, newest.minor):
        return ""
    return (
        f"the settings name Kubernetes {without_patch(configured)}, but {newest.node_title} has {newest.minor}"
        f"{' or later' if newest.notice else ''}, and no API server is older than its Nodes: correct `kubernetes` there"
    )


def _control_plane_above(kubelets: Iterable[Version], minors: Sequence[str]) -> Version:
    """A control plane is at least as new as its newest kubelet."""
    newest = newest_of(kubelets)
    if is_older(newest.minor, _OLDEST_ASSUMED) and (not minors or _OLDEST_ASSUMED in minors):
        return Version(_OLDEST_ASSUMED, Origin.ASSUMED, node=newest.node)
    return newest


def without_patch(version: str) -> str:
    """Return "1.38" for "v1.38.2"."""
    match = VERSION.fullmatch(version.strip())
    return match[1] if match else version
