name: swarmsim
description: Runs scenarios or a fuzzing campaign on a simulated Docker Swarm or Kubernetes, or checks manifests.
inputs:
  command:
    description: run, fuzz or check. Empty only puts swarmsim on the PATH.
    default: run
  arguments:
    description: Scenarios and options, separated by white space. Quote a path that contains spaces. run and check need some.
    default: ''
  report:
    description: Path of the JUnit report, unless the arguments have their own --format or -o.
    default: swarmsim-reports/junit.xml
runs:
  using: composite
  steps:
    - name: Check the inputs
      shell: bash
      env:
        COMMAND: ${{ inputs.command }}
        ARGUMENTS: ${{ inputs.arguments }}
      run: |
        fail() {
          echo "::error title=swarmsim::$1"
          exit 2
        }
        mkdir -p "$RUNNER_TEMP/swarmsim"
        # xargs splits at white space and honours quotes, but evaluates nothing.
        xargs -r printf '%s\0' <<<"$ARGUMENTS" >"$RUNNER_TEMP/swarmsim/arguments" ||
          fail 'The input "arguments" has a quote that is not closed.'
        if [ ! -s "$RUNNER_TEMP/swarmsim/arguments" ]; then
          case $COMMAND in
            run) fail 'Name your scenarios in the input "arguments", such as: scenarios/' ;;
            check) fail 'Name what to check in the input "arguments", such as: -f rendered.yaml' ;;
          esac
        fi
    - id: source
      shell: bash
      run: |
        cd "$GITHUB_ACTION_PATH"
        hash=$(find pom.xml raft scheduler kubernetes simulator server cli scenarios -name target -prune -o -type f -print0 |
          sort -z | xargs -0 sha256sum | sha256sum)
        echo "hash=${hash%% *}" >>"$GITHUB_OUTPUT"
    - uses: actions/cache@v6
      with:
        path: ${{ runner.temp }}/swarmsim/swarmsim.jar
        key: swarmsim-${{ steps.source.outputs.hash }}
    - name: Install swarmsim
      shell: bash
      run: |
        cd "$GITHUB_ACTION_PATH"
        home=$RUNNER_TEMP/swarmsim
        jdk=$(SWARMSIM_PRINT_JDK=1 ./swarmsim)
        if [ ! -f "$home/swarmsim.jar" ]; then
          maven=$(JAVA_HOME=$jdk scripts/install-maven "$home")
          JAVA_HOME=$jdk "$maven/mvn" -B -q -Pquick -Dswarmsim.single.jar.skip=false -pl cli -am package
          cp cli/target/swarmsim-all.jar "$home/swarmsim.jar"
        fi
        printf '#!/usr/bin/env bash\njava=%q jar=%q cache=\n' "$jdk/bin/java" "$home/swarmsim.jar" |
          cat - packaging/start.sh >"$home/swarmsim"
        chmod +x "$home/swarmsim"
        echo "$home" >>"$GITHUB_PATH"
    - name: Run swarmsim
      if: inputs.command != ''
      shell: bash
      env:
        COMMAND: ${{ inputs.command }}
        REPORT: ${{ inputs.report }}
      run: |
        mapfile -d '' arguments <"$RUNNER_TEMP/swarmsim/arguments"
        report=()
        case $COMMAND in run | fuzz | check) report=(--format junit -o "$REPORT") ;; esac
        for word in "${arguments[@]}"; do
          case $word in --format | --format=* | -o* | --output | --output=* | --show-run) report=() ;; esac
        done
        swarmsim "$COMMAND" "${report[@]}" "${arguments[@]}"
