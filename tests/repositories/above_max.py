"""A Deployment whose memory limit is above the max of a LimitRange in its namespace, also as a chart."""

import yaml

from tests.builders import container, deployment, limit_range
from tests.repositories.manifests import CHART

LARGE = yaml.dump(deployment(container(limits={"memory": "3Gi"})))
BOUNDS = yaml.dump(limit_range(max={"memory": "1Gi"}))
WEB = {"web/Chart.yaml": CHART, "web/templates/app.yaml": LARGE}
