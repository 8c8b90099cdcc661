"""Manifests that several tests paste into the page."""


def deployment(namespace="", replicas=1):
    return f"""\
apiVersion: apps/v1
kind: Deployment
metadata: {{name: web, namespace: "{namespace}"}}
spec:
  replicas: {replicas}
  selector: {{matchLabels: {{app: web}}}}
  template:
    metadata: {{labels: {{app: web}}}}
    spec:
      containers:
      - {{name: app, image: "a:1", resources: {{limits: {{cpu: 350m, memory: 1Gi}}}}}}
"""


def limit_range(namespace, maximum):
    return f"""\
---
apiVersion: v1
kind: LimitRange
metadata: {{name: limits, namespace: "{namespace}"}}
spec:
  limits:
  - type: Container
    max: {{cpu: {maximum}}}
    defaultRequest: {{cpu: 10m}}
    default: {{cpu: 100m}}
"""
