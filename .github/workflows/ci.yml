name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - name: Install Maven
        shell: bash
        run: scripts/install-maven "$RUNNER_TEMP" >>"$GITHUB_PATH"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # As root, because the script installs packages and tests the image in a mount namespace.
      - run: sudo --preserve-env=CI,JAVA_HOME env "PATH=$PATH" .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports
          path: |
            **/target/surefire-reports/
            target/*.log

  # The commands of docs/start/install.md.
  first-run:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Install Maven
        shell: bash
        run: scripts/install-maven "$RUNNER_TEMP" >>"$GITHUB_PATH"
      - if: runner.os == 'macOS'
        shell: bash
        run: ./swarmsim run quorum-loss | tee run.txt
      # Two steps, because PowerShell continues after a program has failed.
      - if: runner.os == 'Windows'
        run: mvn -Pquick -pl cli -am package
      - if: runner.os == 'Windows'
        run: java -jar cli/target/swarmsim.jar run quorum-loss | Tee-Object run.txt
      # TutorialTest compares the README's hash with a run on Linux.
      - name: Compare the trace hash with the README's
        shell: bash
        run: |
          expected=$(grep -m 1 -oE 'trace [0-9a-f]{16}' README.md)
          grep -F "$expected" run.txt || { echo "::error::quorum-loss does not have the $expected"; exit 1; }
