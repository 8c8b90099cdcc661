name: podlaw
description: Checks whether Kubernetes accepts the resources in manifests, and annotates the pull request.
inputs:
  files:
    description: Files and folders with manifests, charts and kustomizations, separated by blanks.
    default: .
  arguments:
    description: Further arguments of `podlaw evaluate`.
    default: ""
runs:
  using: composite
  steps:
  - id: python
    uses: actions/setup-python@v6
    with:
      python-version: "3.15"
      update-environment: false # the other steps of the job keep their Python
  - name: Install podlaw
    shell: bash
    env:
      CPPFLAGS: -DPyEval_CallObject=PyObject_CallObject # for durable_rules: see docs/install.md
      PYTHON: ${{ steps.python.outputs.python-path }}
    run: |
      "$PYTHON" -m venv "$RUNNER_TEMP/podlaw"
      "$RUNNER_TEMP/podlaw/bin/pip" install --quiet "$GITHUB_ACTION_PATH"
  - name: Check manifests
    shell: bash
    env:
      FILES: ${{ inputs.files }}
      ARGUMENTS: ${{ inputs.arguments }}
    run: |
      # Both are lists of words.
      "$RUNNER_TEMP/podlaw/bin/podlaw" evaluate -o github -f $FILES $ARGUMENTS
