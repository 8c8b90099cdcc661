facts: 1

inputs:
  pod: {type: Pod, about: The Pod.}
kinds:
  Pod:
    about: A Pod.
    fields:
      name: {type: text, path: metadata.name, about: Its name.}
      steps: {type: list of text, path: spec.steps, about: What it does.}
