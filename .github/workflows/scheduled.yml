name: All stages, and the search
on:
  schedule:
  - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  stage:
    name: ${{ matrix.stage }}
    runs-on: ubuntu-24.04
    container:
      image: debian:12 # the guest of the kubelet is made of its packages
      options: --init --privileged # the stages image, ray and engines create namespaces
      volumes: [/var/lib/containers] # podman cannot keep its layers on those of Docker
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        stage: [
          static, kubelet-newest, clients, ray, browser-all, image, repositories, comparison-all, wheel-all,
          kubelet, cluster-newest, cluster-all, long-all, python-3.14, python-3.15, search, engines,
        ]
    steps:
    - run: |
        apt-get update -qq
        apt-get install -qq -y build-essential ca-certificates curl git jq procps
        git config --global --add safe.directory '*'
    - uses: actions/checkout@v5
      with:
        fetch-depth: 0 # the stage wheel needs the whole history
    - uses: actions/setup-node@v6
      with:
        node-version: "26"
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: "25"
    - uses: actions/setup-go@v6
      with:
        go-version: "1.27"
        cache-dependency-path: recorder/versions/*.sum
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    - run: scripts/conda_forge.sh "python=$(cat .python-version)" >>"$GITHUB_PATH" # Debian's is too old
    - uses: stCarolas/setup-maven@v5
      with:
        maven-version: 3.10.3
    - run: .ci/run ${{ matrix.stage }}
  vulnerabilities:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
    - uses: actions/checkout@v5
    - run: pipx run pip-audit --strict --disable-pip --require-hashes -r requirements.txt -r requirements-dev.txt
