name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  stage:
    name: ${{ matrix.stage }} ${{ matrix.third }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        stage: [example, static, browser, cluster, comparison, wheel, test]
        include:
        - {stage: long, third: "0"}
        - {stage: long, third: "1"}
        - {stage: long, third: "2"}
    steps:
    - uses: actions/checkout@v5
      with:
        fetch-depth: 0 # the stage wheel needs the whole history
    - uses: actions/setup-python@v6
      with:
        python-version-file: .python-version
    - uses: actions/setup-node@v6
      with:
        node-version: "26"
    - uses: actions/setup-go@v6
      with:
        go-version: "1.27"
        cache-dependency-path: recorder/versions/*.sum
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    - if: github.event_name == 'push' && !github.event.created && !github.event.forced # the change is all that was pushed
      run: git update-ref refs/remotes/origin/main ${{ github.event.before }}
    - if: matrix.stage == 'long' # three successive seeds have all three thirds
      run: echo "SEED=$((3 * ${{ github.run_number }} + ${{ matrix.third }}))" >>"$GITHUB_ENV"
    - run: .ci/run ${{ matrix.stage }}
