"""A namespace with workloads, for the reviews of new labels, LimitRanges and quotas."""

from podlaw.manifests.units.subjects import Subject
from podlaw.messages.requests.status import BusyError
from podlaw.server.jobs import failure
from podlaw.v1 import policy_pb2 as pb
from podlaw.webhook.modes import Modes
from tests.webhook.in_process import Calls, View, answered, review_of
from tests.webhook.manifests import objects

PODS = [{"operations": ["CREATE"], "apiGroups": [""], "resources": ["pods"]}]
MESH = {"mesh": "on"}
INJECTOR = {"name": "mesh.example.com", "rules": PODS, "namespaceSelector": {"matchLabels": MESH}}


class Running(View):
    """A namespace with workloads, in a cluster with the shipped registration."""

    def __init__(self, *workloads, limits=(), mutators=(), unread=(), modes=None, **options):
        super().__init__(*limits, **options)
        self.limits("shop")["mutators"]["all"] = list(mutators)
        self.modes = modes or Modes()
        self.entry = next(one for one in objects() if "webhooks" in one)["webhooks"][0]
        self.entry["namespaceSelector"]["matchExpressions"].pop(0)  # it is for the default modes
        self._workloads = [stored(value) for value in workloads]
        self._unread = unread

    async def controllers(self, _):
        return [Subject(value["kind"], value, "", "shop") for value in self._workloads], list(self._unread)

    async def own_webhooks(self):
        return [self.entry]


def stored(value, **metadata):
    return value | {"metadata": value["metadata"] | {"uid": value["metadata"]["name"], **metadata}}


def limited_by(policy, view, constraint, **options):
    return answered(policy, review_of(constraint), view, **options)


def counting(counts, max_batches=None):
    """Return calls that note the size of each batch, and fail after some batches."""

    class Counting(Calls):
        async def answer(self, *words):
            if len(counts) == max_batches:
                return failure(BusyError(), "1")
            found = await super().answer(*words)
            counts.append(len(pb.BatchEvaluateResponse.FromString(found.data).results))
            return found

    return Counting
