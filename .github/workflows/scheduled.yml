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
          python-3.12, python-3.13, python-3.14, kubelet, cluster-newest, cluster-all, long-all,
          python-3.11-all, python-3.15-all, search, engines,
        ]
    steps:
    - run: |
        apt-get update -qq
        apt-get install -qq -y build-essential ca-certificates curl git jq procps python3-dev python3-venv
        git config --global --add safe.directory '*'
    - uses: actions/checkout@v5
      with:
        fetch-depth: 0 # the stage wheel needs the whole history
    - uses: actions/setup-go@v6
      with:
        go-version: "1.26"
        cache-dependency-path: recorder/versions/*.sum
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    - run: .ci/run ${{ matrix.stage }}
  vulnerabilities:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
    - uses: actions/checkout@v5
    - run: pipx run pip-audit --strict --disable-pip --require-hashes -r requirements.txt -r requirements-dev.txt
