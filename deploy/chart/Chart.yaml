apiVersion: v2
name: podlaw
description: Says what Kubernetes will do with the resources of a Pod, and enforces house rules
type: application
version: 0.17.0
appVersion: 0.17.0
kubeVersion: ">=1.30.0-0" # for the match conditions of webhooks
annotations:
  podlaw.dev/kubernetes: 1.33 1.34 1.35 1.36 1.37 1.38 # the versions that the built-in rules cover
