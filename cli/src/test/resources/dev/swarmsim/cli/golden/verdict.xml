<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="swarmsim development">
  <testsuite name="one" file="src/test/resources/dev/swarmsim/cli/stories/one.yaml" tests="2" failures="1" errors="0" skipped="0" time="SECONDS">
    <properties>
      <property name="seed" value="42"/>
      <property name="traceHash" value="0123456789abcdef"/>
      <property name="commit" value="COMMIT"/>
      <property name="tested" value="no check failed, but the scenario expects one to (verdict:); 1 built-in check passed, 20 switched off"/>
      <property name="warnings" value=""/>
      <property name="virtualSeconds" value="10"/>
    </properties>
    <testcase name="always one-leader-per-term" classname="one" file="src/test/resources/dev/swarmsim/cli/stories/one.yaml" line="7" time="SECONDS">
    </testcase>
    <testcase name="verdict" classname="one" file="src/test/resources/dev/swarmsim/cli/stories/one.yaml" time="SECONDS">
      <failure message="the run did not end with the expected verdict: no check failed, but the scenario expects one to (verdict:); 1 built-in check passed, 20 switched off">repeat with: swarmsim run src/test/resources/dev/swarmsim/cli/stories/one.yaml --seed 42
  swarmsim report src/test/resources/dev/swarmsim/cli/stories/one.yaml --seed 42 -o run.html  write an HTML report</failure>
    </testcase>
  </testsuite>
</testsuites>
