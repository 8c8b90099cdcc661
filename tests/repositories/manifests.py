"""Small manifests. Kubernetes rejects the Pod of a Deployment whose memory limit is above the LimitRange's maximum."""

import json

CHART = "apiVersion: v2\nname: web\nversion: 0.1.0\n"
MEMORY_LINE = 15
ABOVE_MAX = "allows at most 1Gi"


def deployment(memory="3Gi", name="web", namespace=""):
    return f"""\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {name}
  {f"namespace: {namespace}" if namespace else ""}
spec:
  selector: {{matchLabels: {{app: web}}}}
  template:
    metadata: {{labels: {{app: web}}}}
    spec:
      containers:
      - name: main
        resources:
          limits:
            memory: {memory}
        image: web
"""


def limit_range(most="1Gi", namespace="", name="bounds"):
    return f"""\
apiVersion: v1
kind: LimitRange
metadata: {{name: {name}{f", namespace: {namespace}" if namespace else ""}}}
spec:
  limits: [{{type: Container, max: {{memory: {most}}}, default: {{memory: {most}}}, defaultRequest: {{memory: 1Mi}}}}]
"""


def words(ran):
    return " ".join((ran.out + ran.err).split())


def rejections(ran):
    """Return the file and line of each error in SARIF."""
    results = [result for result in json.loads(ran.out)["runs"][0]["results"] if result["level"] == "error"]
    places = [result["locations"][0]["physicalLocation"] for result in results]
    return [(place["artifactLocation"]["uri"], place["region"]["startLine"]) for place in places]
