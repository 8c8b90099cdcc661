"""`order/random` hides the warnings that had this name in 0.10.0, and no others."""

import pytest
import yaml

from tests.builders import limit_range, pod
from tests.repositories.manifests import words

RANDOM = "order/random"
DEFAULTS = "default-limits/order-of-the-limitranges-decides"
PLATFORM = limit_range("platform", default={"memory": "512Mi"}, defaultRequest={"memory": "128Mi"})
OTHER_REQUEST = limit_range("team", default={"memory": "512Mi"}, defaultRequest={"memory": "256Mi"})
OTHER_LIMIT = limit_range("team", default={"memory": "1Gi"}, defaultRequest={"memory": "128Mi"})
ONLY_REQUESTS = [limit_range("a", defaultRequest={"cpu": "100m"}), limit_range("b", defaultRequest={"cpu": "200m"})]


def files(ranges, ignored):
    settings = {"ignore": [{"finding": ignored, "reason": "Either default is fine."}]}
    return {"all.yaml": yaml.dump_all([*ranges, pod()]), "podlaw.yaml": yaml.dump(settings)}


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize(
    ("ranges", "ignored", "status"),
    [
        pytest.param([PLATFORM, OTHER_REQUEST], RANDOM, 0, id="requests under equal limits"),
        pytest.param([PLATFORM, OTHER_LIMIT], RANDOM, 1, id="limits"),
        pytest.param(ONLY_REQUESTS, RANDOM, 1, id="requests without limits"),
        pytest.param([PLATFORM, OTHER_REQUEST], DEFAULTS, 0, id="requests by their present name"),
        pytest.param([PLATFORM, OTHER_LIMIT], DEFAULTS, 0, id="limits by their own name"),
    ],
)
def test_different_defaults(repository, command, ranges, ignored, status):
    ran = repository(files(ranges, ignored), "-f", "all.yaml", "--strict", command=command)
    assert ran.status == status, ran.out


@pytest.mark.parametrize("command", ["evaluate", "audit"])
def test_a_hidden_warning_does_not_hide_another_of_its_rule(repository, command):
    ran = repository(files([PLATFORM, OTHER_REQUEST, *ONLY_REQUESTS], RANDOM), "-f", "all.yaml", command=command)
    assert "defaults for the cpu request" in words(ran)
    assert "defaults for the memory request" not in words(ran)
