# One pull request a month for each language. The recorder is left out: its modules are those of a Kubernetes release.
version: 2
updates:
- package-ecosystem: pip
  directories: [/, /tests/audit, /tests/fuzz, /tests/page]
  schedule: {interval: monthly}
  versioning-strategy: increase-if-necessary # users of the library rely on the lower bounds in pyproject.toml
  groups: {python: {patterns: ["*"]}}
  ignore: # constraints.txt gives it a version for each platform
  - dependency-name: cryptography
- package-ecosystem: gomod
  directories: [/clients/go, /clients/go-webhook, /examples/go-test, /tests/go_client]
  schedule: {interval: monthly}
  groups: {go: {patterns: ["*"]}}
- package-ecosystem: maven
  directory: /clients/java
  schedule: {interval: monthly}
  groups: {java: {patterns: ["*"]}}
- package-ecosystem: npm
  directories: [/clients/node, /examples/server]
  schedule: {interval: monthly}
  groups: {node: {patterns: ["*"]}}
- package-ecosystem: github-actions
  directory: /
  schedule: {interval: monthly}
  groups: {actions: {patterns: ["*"]}}
