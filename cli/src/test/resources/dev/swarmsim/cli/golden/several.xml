<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="swarmsim development">
  <testsuite name="one" file="src/test/resources/dev/swarmsim/cli/stories/one.yaml" tests="4" failures="1" errors="0" skipped="1" time="SECONDS">
    <properties>
      <property name="seed" value="42"/>
      <property name="traceHash" value="0123456789abcdef"/>
      <property name="commit" value="COMMIT"/>
      <property name="tested" value="it has no expectations; 1 built-in check failed, 20 switched off"/>
      <property name="warnings" value=""/>
      <property name="virtualSeconds" value="10"/>
    </properties>
    <testcase name="always one-leader-per-term" classname="one" file="src/test/resources/dev/swarmsim/cli/stories/one.yaml" line="7" time="SECONDS">
    </testcase>
    <testcase name="always log-matching" classname="one" file="src/test/resources/dev/swarmsim/cli/stories/one.yaml" line="8" time="SECONDS">
      <failure message="n1 and n2 &lt;differ&gt; at 4">n1 and n2 &lt;differ&gt; at 4
repeat with: swarmsim run src/test/resources/dev/swarmsim/cli/stories/one.yaml --seed 42
  swarmsim explain src/test/resources/dev/swarmsim/cli/stories/one.yaml --seed 42             see why it happened
  swarmsim report src/test/resources/dev/swarmsim/cli/stories/one.yaml --seed 42 -o run.html  write an HTML report
  swarmsim shrink src/test/resources/dev/swarmsim/cli/stories/one.yaml --seed 42              reduce it to a smaller scenario
  swarmsim cause src/test/resources/dev/swarmsim/cli/stories/one.yaml --seed 42               find when the failure became inevitable</failure>
    </testcase>
    <testcase name="within 1m of 3s: leader exists" classname="one" file="src/test/resources/dev/swarmsim/cli/stories/one.yaml" line="9" time="SECONDS">
    </testcase>
    <testcase name="at 20s: running(web) == 1" classname="one" file="src/test/resources/dev/swarmsim/cli/stories/one.yaml" line="10" time="SECONDS">
      <skipped message="not tested: the run ended before"/>
    </testcase>
  </testsuite>
  <testsuite name="src/test/resources/dev/swarmsim/cli/mistaken/mistaken.yaml" file="src/test/resources/dev/swarmsim/cli/mistaken/mistaken.yaml" tests="1" failures="0" errors="1" skipped="0" time="SECONDS">
    <testcase name="is a scenario" classname="src/test/resources/dev/swarmsim/cli/mistaken/mistaken.yaml" file="src/test/resources/dev/swarmsim/cli/mistaken/mistaken.yaml" line="4" time="SECONDS">
      <error message="cluster has no &quot;managers&quot;">error: cluster has no "managers"                        src/test/resources/dev/swarmsim/cli/mistaken/mistaken.yaml:4:10
    4 | cluster: {mangers: 1}
      |          ^^^^^^^^^^^^
error: unknown key "mangers" in cluster                 src/test/resources/dev/swarmsim/cli/mistaken/mistaken.yaml:4:11
    4 | cluster: {mangers: 1}
      |           ^^^^^^^
  did you mean: managers
error: unknown check "one-leader-per-trem"              src/test/resources/dev/swarmsim/cli/mistaken/mistaken.yaml:7:12
    7 |   always: [one-leader-per-trem]
      |            ^^^^^^^^^^^^^^^^^^^
  did you mean: one-leader-per-term
</error>
    </testcase>
  </testsuite>
</testsuites>
