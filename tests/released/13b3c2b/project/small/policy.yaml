
policy: small
version: 0.1.0
kubernetes: ["1.35", "1.36", "1.37"]
operations: [CREATE]
stages:
- {stage: only, code: 422, rulesets: [one]}
