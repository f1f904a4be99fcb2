name: CI

on:
  pull_request:
  push:
    branches: [main]
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

# A new push cancels the previous run of the same pull request. Every other run has a group of its own.
concurrency:
  group: ci-${{ github.event.pull_request.number || github.run_id }}
  cancel-in-progress: true

# The tests run as root, because they create network namespaces and trace etcd. GitHub sets CI=true, which makes a missing tool an error.
jobs:
  quick:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The upgrade tests read the previous release from the history.
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      - run: ./eng/checks/lint.sh
      - run: sudo --preserve-env env "PATH=$PATH" HOME=/root ./eng/test.sh
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-quick
          path: artifacts/test-results

  # Elsewhere, the etcd 3.5 job includes this check.
  analyzers:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      - run: dotnet build EtcdProbeExporter.sln -c Release

  # Only this job and the release's gate run the rule tests with the whole rule files.
  rules:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      - run: TEST_EXHAUSTIVE=true ./eng/test.sh 'PromtoolRuleTests|MinimalRulesReplayTests|ProbeToPageTests'

  # Elsewhere, the etcd 3.5 job includes these tests.
  # The job compares the files itself, because a required check stays pending if a "paths" filter skips its workflow.
  runbooks:
    if: github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 2 # HEAD is the pull request's merge commit, and its first parent is the base branch.
          persist-credentials: false
      - id: diff
        run: |
          git diff --quiet HEAD^ HEAD -- rules/runbooks rules/etcd-functions.sh tests/EtcdProbeExporter.IntegrationTests/Runbooks \
            || echo changed=true >>"$GITHUB_OUTPUT"
      - if: steps.diff.outputs.changed == 'true'
        uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      - if: steps.diff.outputs.changed == 'true'
        run: |
          sudo --preserve-env env "PATH=$PATH" HOME=/root ./eng/tools/install-test-tools.sh --all
          sudo --preserve-env env "PATH=$PATH" HOME=/root ./eng/test.sh IntegrationTests.Runbooks.

  etcd:
    name: etcd ${{ matrix.release }}
    if: github.event_name != 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
          - { release: "3.4", arguments: Run=each-release }
          - { release: "3.5", arguments: --all }
          - { release: "3.6", arguments: Run=each-release }
          - { release: "3.7", arguments: Run=each-release }
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-dotnet@v6
        with:
          global-json-file: global.json
      - run: sudo --preserve-env env "PATH=$PATH" HOME=/root ./eng/tools/install-test-tools.sh --all
      - run: sudo --preserve-env env "PATH=$PATH" HOME=/root ETCD_TEST_RELEASE=${{ matrix.release }} ./eng/test.sh ${{ matrix.arguments }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-etcd-${{ matrix.release }}
          path: artifacts/test-results

  image:
    if: github.event_name != 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: docker build --platform linux/arm64 . # Uses the real base images and the cross compiler.
