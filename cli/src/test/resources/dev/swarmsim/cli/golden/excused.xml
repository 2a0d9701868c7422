<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="swarmsim development">
  <testsuite name="one" file="src/test/resources/dev/swarmsim/cli/stories/one.yaml" tests="1" failures="0" errors="0" skipped="0" time="SECONDS">
    <properties>
      <property name="seed" value="42"/>
      <property name="traceHash" value="0123456789abcdef"/>
      <property name="commit" value="COMMIT"/>
      <property name="tested" value="a check failed, as the scenario expects; 1 built-in check failed, 20 switched off"/>
      <property name="warnings" value=""/>
      <property name="virtualSeconds" value="10"/>
    </properties>
    <testcase name="always log-matching" classname="one" file="src/test/resources/dev/swarmsim/cli/stories/one.yaml" line="8" time="SECONDS">
      <system-out>broken as expected: n1 and n2 &lt;differ&gt; at 4</system-out>
    </testcase>
  </testsuite>
</testsuites>
