package dev.swarmsim.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code scripts/test} on two modules, with a script in the place of Maven. */
class TestScriptTest {
  private static final String PASSED = "  <testcase name=\"holds\" classname=\"ATest\"/>";
  private static final String FAILED =
      """
        <testcase name="breaks" classname="BTest" time="0.1">
          <failure message="no" type="AssertionError"><![CDATA[AssertionError: unexpected text
        <testcase name="quoted"/>
        at BTest.breaks(BTest.java:7)
      ]]></failure>
          <system-out><![CDATA[seed = 17]]></system-out>
        </testcase>
      """;

  @TempDir private Path root;

  @BeforeEach
  void createProject() throws IOException {
    for (String script : List.of("scripts/test", "scripts/test-results.awk")) {
      write(script, Files.readString(SourceTree.root().resolve(script)));
    }
    write("swarmsim", "#!/bin/sh\n");
    write("a/src/test/java/ATest.java", "");
    write("deep/b/src/test/java/BTest.java", "");
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    assertTrue(Files.writeString(root.resolve(name), text).toFile().setExecutable(true));
  }

  private static String reports(String module, String cases) {
    return "mkdir -p %1$s; echo '%2$s' >%1$s/TEST-1.xml\n"
        .formatted(module + "/target/surefire-reports", cases);
  }

  private String run(String maven, int exitCode) throws IOException, InterruptedException {
    write("mvn", "#!/bin/sh\necho '[INFO] Scanning'\n" + maven);
    var command = new ProcessBuilder("bash", root + "/scripts/test").redirectErrorStream(true);
    command.environment().put("PATH", root + ":" + System.getenv("PATH"));
    Process process = command.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(exitCode, process.waitFor(), output);
    return output;
  }

  @Test
  void lastLineCountsAllModulesButNoEarlierRun() throws Exception {
    write("a/target/surefire-reports/TEST-old.xml", FAILED);

    String output = run(reports("a", PASSED) + reports("deep/b", PASSED), 0);

    assertTrue(output.endsWith("\n2 passed, 0 failed\n"), output);
    assertFalse(output.contains("Scanning"), output);
    assertEquals("[INFO] Scanning\n", Files.readString(root.resolve("target/test.log")));
  }

  @Test
  void failureIsShownWithItsTraceAndOutput() throws Exception {
    String output = run(reports("a", PASSED) + reports("deep/b", FAILED), 1);

    assertTrue(output.matches("(?s).*FAILED BTest breaks.*BTest.java:7.*seed = 17.*"), output);
    assertTrue(output.endsWith("\n1 passed, 1 failed\n"), output);
  }

  @Test
  void testOfAnotherSampleCountsNeitherAsPassedNorAsSkipped() throws Exception {
    String notRun =
        "\n<testcase name=\"a\" classname=\"ATest\">\n<skipped message=\"%s\"/>\n</testcase>";
    String cases =
        PASSED
            + notRun.replace("%s", "left to sample 12").repeat(2)
            + notRun.replace("%s", "no docker");

    String output = run(reports("a", cases), 0);

    assertTrue(output.contains("\n1 skipped;"), output);
    assertTrue(output.endsWith("\n2 left to the other samples.\n1 passed, 0 failed\n"), output);
  }

  @Test
  void sampleWithoutAnyTestDoesNotPass() throws Exception {
    String leftOut = "<testcase name=\"a\">\n<skipped message=\"left to sample 2\"/>";

    assertTrue(run(reports("a", leftOut), 2).contains("no test ran"));
  }

  @Test
  void brokenBuildFailsAlthoughNoTestHas() throws Exception {
    String output =
        run(reports("a", PASSED) + "echo '[ERROR] BUILD FAILURE\n[ERROR] B.java:3'; exit 1", 1);

    assertTrue(output.endsWith("B.java:3\nThe build FAILED after 1 passed, 0 failed\n"), output);
  }

  @Test
  void failureWithoutAReportStillFails() throws Exception {
    String output = run(reports("a", PASSED) + "echo '[ERROR] Tests run: 2, Failures: 1'", 1);

    assertTrue(output.contains("Failures: 1"), output);
  }
}
