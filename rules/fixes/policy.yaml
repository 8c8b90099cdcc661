# yaml-language-server: $schema=../../engine/podlaw/engine/syntax/schema/policy.schema.json
policy: fixes
version: 0.1.0
about: >-
  Which fix of a rejected object to prefer, and what to say about it. These rules are podlaw's judgement, not the
  behaviour of Kubernetes. Only the search for a fix uses them.
internal: true
# podlaw loads this folder by itself, and its rules are the same for all Kubernetes versions.
kubernetes: ["1.35"]
operations: [CREATE]

questions:
- question: fixSpelling
  internal: true
  about: What a misspelt amount was meant to be.
  stages: [fixSpelling]
  needs: [written]
- question: fixHarm
  internal: true
  about: How much harm a kind of change can do to a container.
  stages: [fixHarm]
  needs: [change]
- question: fixCandidates
  internal: true
  about: Whether to solve a rejection by changing the object, and which amounts to try.
  stages: [fixCandidates]
  needs: [rejection]
- question: fixAdvice
  internal: true
  about: The risks of a fix, what would do instead, and the quota that all replicas need.
  stages: [fixAdvice]
  needs: [fix]
- question: fixWriting
  internal: true
  about: Whether to write a fix into the files, what would do instead, and what else it moves.
  stages: [fixWriting]
  needs: [edit]

stages:
- {stage: fixSpelling, about: A misspelt amount keeps its size., rulesets: [fix-spelling]}
- {stage: fixHarm, about: The least harmful change comes first., rulesets: [fix-harm]}
- {stage: fixCandidates, about: The amounts that are worth trying., rulesets: [fix-candidates]}
- {stage: fixAdvice, about: What people must know before they apply a fix., rulesets: [fix-advice]}
- {stage: fixWriting, about: What is written without asking., rulesets: [fix-writing]}
