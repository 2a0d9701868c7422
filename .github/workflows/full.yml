name: All tests

# The workflow CI runs only a fifth of the slow tests.
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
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
      - run: sudo --preserve-env=CI,JAVA_HOME env "PATH=$PATH" .ci/run --full
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports
          path: |
            **/target/surefire-reports/
            target/*.log
