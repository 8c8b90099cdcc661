policy: more-rules
version: 1.0.0
extends: kubernetes-resources
stages:
- {stage: houseRules, after: runtimeClassCheck, code: 403}
