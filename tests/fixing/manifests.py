"""Manifests with a safe fix: Kubernetes rejects a request below the minimum of a LimitRange."""

from pathlib import Path


def minimum(least="64Mi", namespace="", more=""):
    return f"""\
apiVersion: v1
kind: LimitRange
metadata: {{name: bounds{f", namespace: {namespace}" if namespace else ""}}}
spec:
  limits: [{{type: Container, min: {{memory: {least}}}{more}}}]
"""


def app(resources="requests:\n            memory: 20Mi  # measured", name="web"):
    return f"""\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {name}
spec:
  selector: {{matchLabels: {{app: web}}}}
  template:
    metadata: {{labels: {{app: web}}}}
    spec:
      containers:
      - name: main
        image: web
        resources:
          {resources}
"""


def contents():
    """Return the bytes of all files in the current folder."""
    return {str(path): path.read_bytes() for path in sorted(Path().rglob("*")) if path.is_file()}
